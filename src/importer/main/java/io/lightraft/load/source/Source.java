package io.lightraft.load.source;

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

    /** Asks the server what it is, because the drivers of MySQL and MariaDB connect to both. */
    Dialect dialect(Connection connection) throws SQLException {
        return switch (subprotocol()) {
            case "postgresql" -> new PostgresDialect();
            case "h2" -> new H2Dialect(connection.getMetaData());
            default -> MySqlFamilyDialect.of(connection);
        };
    }

    private String subprotocol() {
        return url.split(":", -1)[1]; // jdbc:SUBPROTOCOL:...
    }

    Connection connect() throws SQLException, IOException {
        if (!List.of("postgresql", "mysql", "mariadb", "h2").contains(subprotocol())) {
            throw new CopyException("only jdbc:postgresql, jdbc:mysql, jdbc:mariadb and jdbc:h2 URLs are supported."
                    + " Import a SQLite file by its name, and other databases as CSV");
        }
        Properties properties = new Properties();
        properties.putAll(login);
        if (subprotocol().equals("h2")) {
            H2Dialect.configure(url, properties);
        }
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
