package io.lightraft.cli.source;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;

/** The database to copy, and the JDBC driver that reads it. */
public final class Source {

    private final String url;
    private final Properties login;
    private final List<Path> driverJars;

    public Source(String url, Properties login, List<Path> driverJars) {
        this.url = url;
        this.login = login;
        this.driverJars = driverJars;
    }

    Dialect dialect() throws CopyException {
        String subprotocol = url.split(":", -1)[1]; // jdbc:SUBPROTOCOL:...
        return switch (subprotocol) {
            case "postgresql" -> new PostgresDialect();
            case "mariadb" -> new MariaDbDialect();
            case "h2" -> new H2Dialect();
            default ->
                throw new CopyException("only jdbc:postgresql, jdbc:mariadb and jdbc:h2 URLs are supported."
                        + " Import a SQLite file by its name, and other databases as CSV");
        };
    }

    Connection connect() throws SQLException, IOException {
        Properties properties = new Properties();
        properties.putAll(login);
        dialect().configure(url, properties);
        try {
            for (Driver driver : ServiceLoader.load(Driver.class, driverLoader())) {
                if (driver.acceptsURL(url)) {
                    return driver.connect(url, properties);
                }
            }
        } catch (ServiceConfigurationError | LinkageError e) {
            throw new CopyException("the JDBC driver can't be loaded: " + e.getMessage());
        }
        throw new CopyException(
                "no JDBC driver accepts the URL. Check it, and name the driver's jar with --driver JAR");
    }

    /** The loader is never closed, because drivers load classes in their shutdown hooks. */
    private ClassLoader driverLoader() throws IOException, CopyException {
        List<URL> jars = new ArrayList<>();
        for (Path jar : driverJars) {
            if (!Files.isRegularFile(jar)) {
                throw new CopyException("the driver " + jar + " is not a file");
            }
            jars.add(jar.toUri().toURL());
        }
        return new URLClassLoader(jars.toArray(URL[]::new), Source.class.getClassLoader());
    }
}
