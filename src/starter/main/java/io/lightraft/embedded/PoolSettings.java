package io.lightraft.embedded;

import io.lightraft.app.config.StartupException;
import io.lightraft.jdbc.url.Property;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.support.JdbcUtils;

/**
 * Those of HikariCP's settings that change what a connection does. The node's DataSource has no pool, but an application
 * relies on them: if it has turned auto-commit off there, Hibernate may never begin a transaction itself.
 */
record PoolSettings(
        @Nullable Boolean autoCommit,
        @Nullable Boolean readOnly,
        @Nullable Level transactionIsolation,
        @Nullable String catalog,
        @Nullable String schema,
        @Nullable String connectionInitSql) {

    private static final String PREFIX = "spring.datasource.hikari";

    /** Named as HikariCP names them. */
    enum Level {
        TRANSACTION_READ_UNCOMMITTED(Connection.TRANSACTION_READ_UNCOMMITTED),
        TRANSACTION_READ_COMMITTED(Connection.TRANSACTION_READ_COMMITTED),
        TRANSACTION_REPEATABLE_READ(Connection.TRANSACTION_REPEATABLE_READ),
        TRANSACTION_SERIALIZABLE(Connection.TRANSACTION_SERIALIZABLE);

        private final int number;

        Level(int number) {
            this.number = number;
        }
    }

    /**
     * Returns a DataSource whose connections have the application's settings.
     *
     * @throws StartupException if they include one of the driver's properties
     */
    static DataSource applyTo(DataSource node, Environment environment) {
        Binder binder = Binder.get(environment);
        binder.bind(PREFIX + ".data-source-properties", Bindable.mapOf(String.class, String.class))
                .ifBound(PoolSettings::refuseDriverProperties);
        return binder.bind(PREFIX, PoolSettings.class)
                .map(settings -> settings.around(node))
                .orElse(node);
    }

    /** The defaults for Hibernate and Flyway follow {@code lightraft.jdbc}, so the driver's properties must all be there. */
    private static void refuseDriverProperties(Map<String, String> given) {
        for (String name : given.keySet()) {
            if (Stream.of(Property.values()).anyMatch(property -> property.key().equalsIgnoreCase(name))) {
                throw new StartupException(PREFIX + ".data-source-properties." + name
                        + " doesn't reach the node's DataSource, which has no pool. Set lightraft.jdbc." + name
                        + " instead, or remove it");
            }
        }
    }

    private DataSource around(DataSource node) {
        return new DelegatingDataSource(node) {
            @Override
            public Connection getConnection() throws SQLException {
                return prepared(super.getConnection());
            }

            @Override
            public Connection getConnection(String user, String password) throws SQLException {
                return prepared(super.getConnection(user, password));
            }
        };
    }

    private Connection prepared(Connection connection) throws SQLException {
        try {
            prepare(connection);
            return connection;
        } catch (SQLException | RuntimeException e) {
            JdbcUtils.closeConnection(connection);
            throw e;
        }
    }

    /** Auto-commit comes last, so that the connection has no open transaction when the application gets it. */
    private void prepare(Connection connection) throws SQLException {
        if (transactionIsolation != null) {
            connection.setTransactionIsolation(transactionIsolation.number);
        }
        if (catalog != null) {
            connection.setCatalog(catalog);
        }
        if (schema != null) {
            connection.setSchema(schema);
        }
        if (readOnly != null) {
            connection.setReadOnly(readOnly);
        }
        if (connectionInitSql != null && !connectionInitSql.isBlank()) {
            try (Statement statement = connection.createStatement()) {
                statement.execute(connectionInitSql);
            }
        }
        if (autoCommit != null) {
            connection.setAutoCommit(autoCommit);
        }
    }
}
