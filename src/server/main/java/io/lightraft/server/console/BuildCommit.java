package io.lightraft.server.console;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Properties;

/** The commit that this release was built from. Releases share one Maven version, so only this tells them apart. */
public final class BuildCommit {

    /** A source archive's own file comes first: it may have been unpacked within another repository. */
    public static final String ID =
            read("archived.properties").or(() -> read("built.properties")).orElse("unknown");

    private BuildCommit() {}

    private static Optional<String> read(String file) {
        Properties properties = new Properties();
        try (InputStream in = BuildCommit.class.getResourceAsStream("/lightraft/commit/" + file)) {
            if (in != null) {
                properties.load(in);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Optional.ofNullable(properties.getProperty("git.commit.id")).filter(id -> id.matches("\\p{XDigit}+"));
    }
}
