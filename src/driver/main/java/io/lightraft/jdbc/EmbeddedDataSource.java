package io.lightraft.jdbc;

import io.lightraft.jdbc.base.SelfWrapper;
import io.lightraft.jdbc.hrana.LocalNode;
import io.lightraft.jdbc.url.ConnectionUrl;
import io.lightraft.jdbc.url.Property;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Arrays;
import java.util.Properties;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A {@code DataSource} for a node in this process. Opening and closing a connection costs next to nothing, so it needs no
 * pool.
 */
public final class EmbeddedDataSource implements DataSource, SelfWrapper {

    private final LocalNode node;
    private final ConnectionUrl url;
    private final ConnectionUrl urlForSchema;

    /**
     * Creates a data source for the node.
     *
     * @param info the driver's properties, named as in a URL
     * @throws SQLException if a property is unknown or has an invalid value
     */
    public EmbeddedDataSource(LocalNode node, Properties info) throws SQLException {
        this.node = node;
        Properties known = known(info);
        url = new ConnectionUrl(node, known);
        Properties immediate = new Properties();
        immediate.putAll(known);
        immediate.setProperty(Property.BEGIN.key(), "immediate");
        urlForSchema = new ConnectionUrl(node, immediate);
    }

    /**
     * Maps the property names to the driver's spelling. Spring Boot and environment variables separate words
     * differently.
     */
    private static Properties known(Properties info) throws SQLException {
        Properties known = new Properties();
        for (String name : info.stringPropertyNames()) {
            Property property = Arrays.stream(Property.values())
                    .filter(candidate -> letters(candidate.key()).equalsIgnoreCase(letters(name)))
                    .findFirst()
                    .orElseThrow(() -> Property.unknown(name));
            known.setProperty(property.key(), info.getProperty(name));
        }
        return known;
    }

    private static String letters(String name) {
        return name.replaceAll("[^A-Za-z]", "");
    }

    /** Opens a connection. Waits while there is no leader. */
    @Override
    public Connection getConnection() throws SQLException {
        if (!node.changesSchema()) {
            return LightraftConnection.open(url);
        }
        Connection migration = LightraftConnection.open(urlForSchema);
        migration.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
        return migration;
    }

    /** Opens a connection and ignores the credentials: a node in the same process needs no login. */
    @Override
    public Connection getConnection(@Nullable String user, @Nullable String password) throws SQLException {
        return getConnection();
    }

    @Override
    public @Nullable PrintWriter getLogWriter() {
        return null;
    }

    @Override
    public void setLogWriter(@Nullable PrintWriter out) {
        // The driver writes no such log.
    }

    @Override
    public void setLoginTimeout(int seconds) {
        // There is no login.
    }

    @Override
    public int getLoginTimeout() {
        return 0;
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        return Logger.getLogger("io.lightraft.jdbc");
    }
}
