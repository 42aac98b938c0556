package io.lightraft;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** The releases of sqlite-jdbc that applications may have instead of ours. The pom of src/sqlite copies them. */
public enum OtherSqlite {

    /** What Spring Boot gave the starter of earlier releases. */
    OF_SPRING_BOOT("3.53.4.0"),

    OLDEST("3.51.3.0");

    public final String version;
    private @Nullable Driver driver;

    OtherSqlite(String version) {
        this.version = version;
    }

    public Path jar() {
        return Path.of("target/other-sqlite/sqlite-jdbc-" + version + ".jar").toAbsolutePath();
    }

    /** Opens an empty database in memory. */
    public synchronized Connection connect() throws IOException, ReflectiveOperationException, SQLException {
        if (driver == null) {
            ClassLoader own =
                    new URLClassLoader(new URL[] {jar().toUri().toURL()}, ClassLoader.getPlatformClassLoader());
            driver = (Driver) own.loadClass("org.sqlite.JDBC").getConstructor().newInstance();
        }
        return driver.connect("jdbc:sqlite::memory:", new Properties());
    }
}
