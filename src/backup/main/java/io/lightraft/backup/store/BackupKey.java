package io.lightraft.backup.store;

import io.lightraft.backup.store.api.PlaceException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The user's key for encrypted backups, read from a file. Any text of at least 32 characters will do. White space is
 * ignored, because editors add some. In a binary file every byte counts.
 */
final class BackupKey {

    static final int FINGERPRINT_BYTES = 8;

    private static final int MIN_LENGTH = 32;
    private static final int MAX_LENGTH = 1 << 16;
    private static final String HMAC = "HmacSHA256";
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private final Path file;
    private final SecretKeySpec secret;

    private BackupKey(Path file, byte[] secret) {
        this.file = file;
        this.secret = new SecretKeySpec(secret, HMAC);
    }

    static BackupKey read(Path file) throws IOException {
        byte[] content;
        try (InputStream in = Files.newInputStream(file)) {
            content = in.readNBytes(MAX_LENGTH + 1);
        } catch (NoSuchFileException e) {
            throw PlaceException.permanent(
                    "there is no key file " + file.toAbsolutePath()
                            + ". An existing backup needs the key that it was written with. To create a key for a new"
                            + " backup: openssl rand -hex 32 > "
                            + file,
                    e);
        } catch (IOException e) {
            throw PlaceException.permanent(
                    "the user " + System.getProperty("user.name") + " can't read the key file " + file.toAbsolutePath()
                            + ": " + e.getMessage(),
                    e);
        }
        byte[] secret = withoutWhiteSpace(content);
        if (secret.length < MIN_LENGTH || content.length > MAX_LENGTH) {
            throw PlaceException.permanent(
                    "the key file " + file.toAbsolutePath() + " has "
                            + (content.length > MAX_LENGTH ? "more than " + MAX_LENGTH : secret.length)
                            + " characters, but a key needs " + MIN_LENGTH + " to " + MAX_LENGTH
                            + ". To create one: openssl rand -hex 32",
                    null);
        }
        return new BackupKey(file, secret);
    }

    private static byte[] withoutWhiteSpace(byte[] content) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(content))
                    .toString()
                    .replace(BYTE_ORDER_MARK, "")
                    .replaceAll("\\s", "")
                    .getBytes(StandardCharsets.UTF_8);
        } catch (CharacterCodingException e) {
            return content;
        }
    }

    /** A short hash that tells keys apart, and reveals nothing about them. */
    byte[] fingerprint() {
        return Arrays.copyOf(derive("fingerprint", new byte[0]), FINGERPRINT_BYTES);
    }

    /** Derives a key for one file, so that its frames can be numbered from 0. */
    SecretKeySpec forFile(byte[] salt) {
        return new SecretKeySpec(derive("piece", salt), "AES");
    }

    private byte[] derive(String purpose, byte[] salt) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(secret);
            mac.update(("lightraft backup " + purpose + "\0").getBytes(StandardCharsets.US_ASCII));
            return mac.doFinal(salt);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e); // every JDK has it
        }
    }

    /** Names the key by its file and fingerprint, so that users know which one it is. */
    @Override
    public String toString() {
        return file + " (" + describe(fingerprint()) + ")";
    }

    static String describe(byte[] fingerprint) {
        return HexFormat.of().formatHex(fingerprint);
    }
}
