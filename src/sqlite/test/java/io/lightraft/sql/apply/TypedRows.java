package io.lightraft.sql.apply;

import io.lightraft.sql.connection.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** Query results as texts that differ whenever a value or its type does. */
final class TypedRows {

    private TypedRows() {}

    static List<String> rows(Connection connection, String sql) throws SQLException {
        return Queries.list(connection, sql, row -> {
            List<String> values = new ArrayList<>();
            for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
                Object value = row.getObject(i);
                Object shown = value instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : value;
                values.add(value == null ? "NULL" : value.getClass().getSimpleName() + " " + shown);
            }
            return values.toString();
        });
    }
}
