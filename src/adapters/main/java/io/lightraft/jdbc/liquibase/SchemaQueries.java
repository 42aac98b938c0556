package io.lightraft.jdbc.liquibase;

import io.lightraft.jdbc.keys.ColumnTypes;
import io.lightraft.jdbc.keys.ConnectionQuery;
import io.lightraft.jdbc.keys.UuidColumn;
import io.lightraft.jdbc.text.SqlNames;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import liquibase.exception.UnexpectedLiquibaseException;

/** Reads the schema for Liquibase's generators, which may throw no SQLException. Nothing is cached: changes alter it. */
final class SchemaQueries {

    /** How many values of a column without an index are read to learn how it stores UUIDs. */
    private static final int UUID_SAMPLE_SIZE = 1;

    private final ConnectionQuery query;

    SchemaQueries(Connection connection) {
        query = new ConnectionQuery(connection);
    }

    /**
     * Returns the CREATE statement of an object.
     *
     * @param type {@code table} or {@code view}
     */
    Optional<String> definition(String type, String name) {
        return firstColumn("SELECT sql FROM sqlite_schema WHERE type = ? AND name = ? COLLATE NOCASE", type, name)
                .stream()
                .findFirst();
    }

    /** Returns the CREATE statements of all triggers, and of all views but one. */
    List<String> viewsAndTriggersExcept(String name) {
        return firstColumn(
                "SELECT sql FROM sqlite_schema WHERE type = 'trigger' OR (type = 'view' AND name <> ? COLLATE NOCASE)",
                name);
    }

    /** Returns the other tables that have a foreign key to a table. */
    List<String> children(String table) {
        return firstColumn("""
                SELECT DISTINCT t.name FROM sqlite_schema t, pragma_foreign_key_list(t.name) k
                WHERE t.type = 'table' AND k."table" = ?1 COLLATE NOCASE AND t.name <> ?1 COLLATE NOCASE""", table);
    }

    boolean isOwnedSequence(String table) {
        return columnTypes(table).keySet().containsAll(List.of("next_val", "is_owned"))
                && !firstColumn("SELECT 1 FROM " + SqlNames.quote(table) + " WHERE is_owned")
                        .isEmpty();
    }

    Map<String, DeclaredType> columnTypes(String table) {
        try {
            return ColumnTypes.read(query, table);
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    Optional<UuidColumn> uuidColumn(String table, String column) {
        try {
            return UuidColumn.read(query, table, column, UUID_SAMPLE_SIZE);
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    List<String> firstColumn(String sql, Object... values) {
        try {
            return query.run(sql, values).stream()
                    .map(row -> String.valueOf(row[0]))
                    .toList();
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    private static UnexpectedLiquibaseException failure(SQLException cause) {
        return new UnexpectedLiquibaseException("Could not read the schema: " + cause.getMessage(), cause);
    }
}
