package io.lightraft.jdbc.keys;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs queries through JDBC, for the adapters of frameworks, whose connections may be a pool's. */
public final class ConnectionQuery implements TableKeys.Query {

    private final Connection connection;

    public ConnectionQuery(Connection connection) {
        this.connection = connection;
    }

    @Override
    public List<@Nullable Object[]> run(String sql, Object... values) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                query.setObject(i + 1, values[i]);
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
}
