package io.lightraft.app;

import io.lightraft.app.config.FileErrors;
import io.lightraft.app.config.SecurityConfig;
import io.lightraft.app.config.StartupException;
import io.lightraft.common.HowTo;
import io.lightraft.common.tls.Tls;
import io.lightraft.common.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the files that {@code lightraft.toml} names for encryption and logins. Any mistake in them is a StartupException.
 */
final class SecurityFiles {

    private static final int MIN_PASSWORD = 8;

    private interface Source<T> {
        T read() throws IOException, GeneralSecurityException;
    }

    private SecurityFiles() {}

    /** Returns the TLS setup between nodes, or null if nodes trust whoever connects. */
    static @Nullable Tls peerTls(SecurityConfig security, HowTo howTo) {
        String secretFile = security.secretFile();
        return secretFile == null
                ? ofFiles("[peerTls]", security.peerTls())
                : read(
                        howTo.secretSetting(),
                        () -> Tls.of(Files.readString(Path.of(secretFile)).strip(), howTo));
    }

    /** Returns the TLS setup for clients, or null if clients connect without encryption. */
    static @Nullable Tls clientTls(SecurityConfig security) {
        return ofFiles("[clientTls]", security.clientTls());
    }

    /** Returns the first user's password, or null if none is configured. */
    static @Nullable String adminPassword(SecurityConfig security, HowTo howTo) {
        String file = security.adminPasswordFile();
        if (file == null) {
            return null;
        }
        String setting = howTo.passwordSetting();
        String password = read(setting, () -> Files.readString(Path.of(file)).strip());
        if (password.length() < MIN_PASSWORD) {
            throw new StartupException(
                    setting + ": the password in " + file + " must have at least " + MIN_PASSWORD + " characters");
        }
        return password;
    }

    private static @Nullable Tls ofFiles(String block, @Nullable TlsFiles files) {
        return files == null ? null : read(block, () -> Tls.of(files));
    }

    private static <T> T read(String setting, Source<T> source) {
        try {
            return source.read();
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            throw new StartupException(setting + " can't be used: " + FileErrors.reason(e));
        }
    }
}
