package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Column;
import io.lightraft.jdbc.metadata.ColumnsMetaData.Origin;
import io.lightraft.jdbc.text.SelectList;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Asks a node where the columns of a query come from, and caches that, since some programs ask after every query. */
final class ColumnOrigins {

    /** See {@link Origin#integerType}. */
    interface IntegerTypes {
        DeclaredType of(String query, String label) throws SQLException;
    }

    private static final int MAX_QUERIES = 100;

    private final Map<String, List<Column>> described = new ConcurrentHashMap<>();
    private final DriverSession session;
    private final GeneratedKeys.Tables tables;
    private final IntegerTypes integerTypes;

    ColumnOrigins(DriverSession session, GeneratedKeys.Tables tables, IntegerTypes integerTypes) {
        this.integerTypes = integerTypes;
        this.session = session;
        this.tables = tables;
    }

    Origin of(String query) {
        return new Origin() {
            @Override
            public String table(int column) {
                List<Column> columns = describe(query);
                String table =
                        columns.size() < column ? null : columns.get(column - 1).table();
                return table == null ? "" : table;
            }

            @Override
            public DeclaredType integerType(String label) throws SQLException {
                return integerTypes.of(query, label);
            }

            @Override
            public boolean isRowid(int column, String label) throws SQLException {
                String table = table(column);
                return !table.isEmpty() && tables.keyOf(table).isRowid(SelectList.columnName(query, label));
            }
        };
    }

    /** Returns an empty list on failure. */
    private List<Column> describe(String query) {
        List<Column> columns = described.get(query);
        if (columns == null) {
            try {
                columns = session.describe(query);
            } catch (SQLException e) {
                return List.of();
            }
            if (described.size() >= MAX_QUERIES) {
                described.clear();
            }
            described.put(query, columns);
        }
        return columns;
    }
}
