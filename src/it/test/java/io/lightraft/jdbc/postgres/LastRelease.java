package io.lightraft.jdbc.postgres;

import io.lightraft.Oracles;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.Properties;
import java.util.stream.Stream;

/** The driver of the last release, beside this one. */
final class LastRelease implements AutoCloseable {

    private final URLClassLoader classes;

    /** Skips the test if that release has not been built. */
    LastRelease() throws IOException {
        try (Stream<Path> files = Files.list(Oracles.folder("previous-release", "target"))) {
            Path jar = files.filter(
                            file -> file.getFileName().toString().matches("lightraft-jdbc-[\\d.]+(-SNAPSHOT)?\\.jar"))
                    .findFirst()
                    .orElseThrow();
            classes = new URLClassLoader(new URL[] {jar.toUri().toURL()}, ClassLoader.getPlatformClassLoader());
        }
    }

    /** Returns a connection without auto-commit. */
    Connection connect(String url) throws ReflectiveOperationException, SQLException {
        Driver driver = (Driver)
                classes.loadClass("io.lightraft.jdbc.Driver").getConstructor().newInstance();
        Connection connection = driver.connect(url, new Properties());
        connection.setAutoCommit(false);
        return connection;
    }

    @Override
    public void close() throws IOException {
        classes.close();
    }
}
