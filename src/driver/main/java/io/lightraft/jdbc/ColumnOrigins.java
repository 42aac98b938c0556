package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Column;
import io.lightraft.jdbc.metadata.ColumnsMetaData.Origin;
import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Syntax.Item;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.value.CompatibilityMode;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Asks a node where the columns of a query come from, and caches that, since some programs ask after every query. */
final class ColumnOrigins {

    /** See {@link Origin#computedType}. */
    interface ResultTypes {
        List<DeclaredType> of(String query, List<@Nullable Object> values) throws SQLException;
    }

    private static final int MAX_QUERIES = 100;

    private final Map<String, List<Column>> described = new ConcurrentHashMap<>();
    private final DriverSession session;
    private final GeneratedKeys.Tables tables;
    private final ResultTypes resultTypes;
    private final CompatibilityMode mode;

    ColumnOrigins(DriverSession session, GeneratedKeys.Tables tables, ResultTypes resultTypes, CompatibilityMode mode) {
        this.mode = mode;
        this.resultTypes = resultTypes;
        this.session = session;
        this.tables = tables;
    }

    /** @param written the query as the program gave it, with these values */
    Origin of(String query, String written, List<@Nullable Object> values) {
        return new Origin() {
            private @Nullable List<DeclaredType> types;

            @Override
            public CompatibilityMode mode() {
                return mode;
            }

            @Override
            public String table(int column) {
                List<Column> columns = describe(query);
                String table =
                        columns.size() < column ? null : columns.get(column - 1).table();
                return table == null ? "" : table;
            }

            @Override
            public DeclaredType computedType(int column, int columns) throws SQLException {
                if (types == null) {
                    types = resultTypes.of(written, values);
                }
                // A star for a function's columns may have hidden the positions.
                return types.size() == columns ? types.get(column - 1) : DeclaredType.of(null);
            }

            @Override
            public boolean isRowid(int column, String label) throws SQLException {
                String table = table(column);
                return !table.isEmpty() && tables.keyOf(table).isRowid(columnName(query, label));
            }
        };
    }

    /** Returns {@code id} for the label {@code k} in {@code SELECT t.id AS k}, or the label if it is no alias. */
    private static String columnName(String query, String label) throws SQLException {
        return SyntaxTree.parse(query, Dialect.SQLITE).stream()
                .flatMap(tree -> tree.root().all(Item.class).stream())
                .filter(item -> item.alias().filter(alias -> alias.is(label)).isPresent())
                .map(item ->
                        item.value() instanceof Reference column ? column.name().text() : label)
                .findFirst()
                .orElse(label);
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
