package io.lightraft.jdbc.hibernate;

import io.lightraft.jdbc.keys.TableKeys;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.hibernate.engine.jdbc.connections.spi.JdbcConnectionAccess;
import org.hibernate.engine.jdbc.spi.JdbcServices;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.jspecify.annotations.Nullable;

/** Runs queries while Hibernate starts. It connects for the first one, as some applications start without a database. */
final class StartupConnection implements TableKeys.Query, AutoCloseable {

    private final JdbcConnectionAccess connections;
    private @Nullable Connection connection;

    StartupConnection(SessionFactoryImplementor factory) {
        connections =
                factory.getServiceRegistry().requireService(JdbcServices.class).getBootstrapJdbcConnectionAccess();
    }

    @Override
    public List<@Nullable Object[]> run(String sql, String... values) throws SQLException {
        if (connection == null) {
            connection = connections.obtainConnection();
        }
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                query.setString(i + 1, values[i]);
            }
            return rows(query.executeQuery());
        }
    }

    private static List<@Nullable Object[]> rows(ResultSet result) throws SQLException {
        List<@Nullable Object[]> rows = new ArrayList<>();
        int width = result.getMetaData().getColumnCount();
        while (result.next()) {
            @Nullable Object[] row = new Object[width];
            for (int i = 0; i < width; i++) {
                row[i] = result.getObject(i + 1);
            }
            rows.add(row);
        }
        return rows;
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
