package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.keys.RebuildScript;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads and changes the schema with SQLite's statements. Nothing is cached. */
final class Schema {

    private final Compatibility.Session session;

    Schema(Compatibility.Session session) {
        this.session = session;
    }

    void run(String sql) throws SQLException {
        session.execute(sql);
    }

    /** See {@link Compatibility.Session#executeTyped}. */
    void runTyped(String sql) throws SQLException {
        session.executeTyped(sql);
    }

    boolean isAutoCommitting() {
        return session.isAutoCommitting();
    }

    List<@Nullable Object[]> rows(String query, Object... values) throws SQLException {
        return session.run(query, values);
    }

    List<String> names(String query, Object... values) throws SQLException {
        return rows(query, values).stream().map(row -> String.valueOf(row[0])).toList();
    }

    /** Whether a table, view or index has this name. */
    boolean has(String name) throws SQLException {
        return !rows("SELECT 1 FROM sqlite_schema WHERE name = ? COLLATE NOCASE AND type <> 'trigger'", name)
                .isEmpty();
    }

    Optional<String> definition(String type, String name) throws SQLException {
        return names("SELECT sql FROM sqlite_schema WHERE type = ? AND name = ? COLLATE NOCASE", type, name).stream()
                .findFirst();
    }

    /** Returns empty also for a view, and for a virtual or temporary table. */
    Optional<CreateTable> findTable(String name) throws SQLException {
        return definition("table", name).map(CreateTable::parse);
    }

    Optional<CreateTable> findTemporaryTable(String name) throws SQLException {
        return names("SELECT sql FROM sqlite_temp_schema WHERE type = 'table' AND name = ? COLLATE NOCASE", name)
                .stream()
                .findFirst()
                .map(CreateTable::parse);
    }

    CreateTable table(String name) throws SQLException {
        Optional<CreateTable> table = findTable(name);
        if (table.isEmpty() && findTemporaryTable(name).isPresent()) {
            throw new Refusal(name, "A TEMP table can't be altered. Create it with all its columns.");
        }
        return table.orElseThrow(() -> new SQLSyntaxErrorException("no such table: " + name, "42S02"));
    }

    List<String> columns(String table) throws SQLException {
        return names("SELECT name FROM pragma_table_info(?)", table);
    }

    /** Returns the tables whose definitions contain a text, whatever its case. */
    List<String> tablesWith(String text) throws SQLException {
        return names("SELECT name FROM sqlite_schema WHERE type = 'table' AND instr(lower(sql), lower(?))", text);
    }

    /** Returns the tables that have a foreign key to a table, which may be itself. */
    List<String> children(String table) throws SQLException {
        return names("""
                SELECT DISTINCT t.name FROM sqlite_schema t, pragma_foreign_key_list(t.name) k
                WHERE t.type = 'table' AND k."table" = ? COLLATE NOCASE""", table);
    }

    /** Returns the definitions of the views that read a table or view, by their names. */
    Map<String, String> viewsOf(String table) throws SQLException {
        Map<String, String> views = new LinkedHashMap<>();
        for (@Nullable
        Object[] view :
                rows("SELECT name, sql FROM sqlite_schema WHERE type = 'view' AND name <> ? COLLATE NOCASE", table)) {
            String sql = String.valueOf(view[1]);
            if (ParsedSql.of(sql).tables().stream().anyMatch(read -> SqlNames.same(read, table))) {
                views.put(String.valueOf(view[0]), sql);
            }
        }
        return views;
    }

    /** Returns the indexes that CREATE INDEX has made. */
    List<String> indexes(String table) throws SQLException {
        return names("SELECT name FROM pragma_index_list(?) WHERE origin = 'c'", table);
    }

    /** See {@link RebuildScript#statements}. */
    void rebuild(String table, CreateTable after, Map<String, String> conversions) throws SQLException {
        for (String sql : new RebuildScript(session, table).statements(table(table), after, conversions)) {
            run(sql);
        }
    }

    /** Returns the error for a statement that PostgreSQL refuses too. */
    static SQLException invalid(String message) {
        return new SQLSyntaxErrorException(message, "42000");
    }
}
