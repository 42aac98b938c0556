package io.lightraft.sql.connection;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowCallbackHandler;

/**
 * Reads the rows of Lightraft's own queries. Unlike JdbcTemplate it leaves an {@link SQLException} unwrapped, for
 * callers that turn SQLite's error into a statement's result.
 */
public final class Queries {

    /** Converts the current row. */
    public interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    private Queries() {}

    public static void forEach(
            Connection connection, String sql, RowCallbackHandler handler, @Nullable Object... parameters)
            throws SQLException {
        try (PreparedStatement select = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                select.setObject(i + 1, parameters[i]);
            }
            try (ResultSet row = select.executeQuery()) {
                while (row.next()) {
                    handler.processRow(row);
                }
            }
        }
    }

    public static <T> List<T> list(
            Connection connection, String sql, RowReader<T> reader, @Nullable Object... parameters)
            throws SQLException {
        List<T> rows = new ArrayList<>();
        forEach(connection, sql, row -> rows.add(reader.read(row)), parameters);
        return rows;
    }
}
