package io.lightraft.jdbc.hibernate;

import io.lightraft.jdbc.keys.ConnectionQuery;
import io.lightraft.jdbc.keys.TableKeys;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.hibernate.engine.jdbc.connections.spi.JdbcConnectionAccess;
import org.hibernate.engine.jdbc.spi.JdbcServices;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.jspecify.annotations.Nullable;

/** Runs statements while Hibernate starts. It connects for the first one, as some applications start without a database. */
final class StartupConnection implements TableKeys.Query, AutoCloseable {

    private final JdbcConnectionAccess connections;
    private @Nullable Connection connection;

    StartupConnection(SessionFactoryImplementor factory) {
        connections =
                factory.getServiceRegistry().requireService(JdbcServices.class).getBootstrapJdbcConnectionAccess();
    }

    @Override
    public List<@Nullable Object[]> run(String sql, Object... values) throws SQLException {
        return new ConnectionQuery(connection()).run(sql, values);
    }

    /** Runs a change, and commits it also if the pool has turned auto-commit off. */
    void commit(String sql) throws SQLException {
        try (Statement statement = connection().createStatement()) {
            statement.execute(sql);
        }
        if (!connection().getAutoCommit()) {
            connection().commit();
        }
    }

    private Connection connection() throws SQLException {
        if (connection == null) {
            connection = connections.obtainConnection();
        }
        return connection;
    }

    @Override
    public void close() throws SQLException {
        if (connection == null) {
            return;
        }
        try {
            if (!connection.getAutoCommit()) {
                connection.rollback();
            }
        } finally {
            connections.releaseConnection(connection);
        }
    }
}
