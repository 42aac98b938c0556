package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.keys.RebuildScript;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.value.TimeKind;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads and changes the schema with SQLite's statements. Nothing is cached. */
final class Schema {

    private final Compatibility.Session session;
    private final String zoneComment;

    Schema(Compatibility.Session session) {
        this(session, "");
    }

    /** @param zoneComment is given to the statements that fill tables, as they may evaluate defaults and views */
    Schema(Compatibility.Session session, String zoneComment) {
        this.zoneComment = zoneComment;
        this.session = session;
    }

    void run(String sql) throws SQLException {
        boolean fillsTable = !zoneComment.isEmpty() && new Cursor(sql).sees("INSERT", "UPDATE", "DELETE");
        session.execute(fillsTable ? ParsedSql.of(sql).withComment(zoneComment) : sql);
    }

    void runAll(List<String> statements) throws SQLException {
        for (String sql : statements) {
            run(sql);
        }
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
            throw new Refusal("Altering the TEMP table " + name, "Create it with all its columns.");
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

    /** Whether the cluster has left the rules of the last release, whose nodes and drivers convert times by class. */
    boolean hasRules11() throws SQLException {
        // A node of the last release doesn't know this pragma, and gives no row.
        return names("PRAGMA rules_version").stream()
                .anyMatch(version -> Integer.parseInt(version) >= TimeKind.FIRST_RULES);
    }

    boolean isOn(String pragma) throws SQLException {
        return names("PRAGMA " + pragma).equals(List.of("1"));
    }

    /**
     * Gives single quotes to each quoted name in a view or trigger that is no column, and so a text. SQLite does that when
     * any column is renamed, and fails for any other unknown name.
     */
    void resolveQuotedTexts() throws SQLException {
        runAll(List.of(
                "CREATE TABLE triggers_being_checked(a)",
                "ALTER TABLE triggers_being_checked RENAME COLUMN a TO b",
                "DROP TABLE triggers_being_checked"));
    }

    /** Fails if a view or trigger uses a column that has gone since {@link #resolveQuotedTexts}. */
    void checkViewsAndTriggers() throws SQLException {
        String query = "SELECT sql FROM sqlite_schema WHERE type IN ('view', 'trigger')";
        List<String> definitions = new ArrayList<>(names(query));
        resolveQuotedTexts();
        definitions.removeAll(names(query));
        if (!definitions.isEmpty()) {
            throw invalid("A column can't be dropped while this uses it: " + definitions.get(0));
        }
    }

    /** See {@link RebuildScript#statements}. */
    List<String> rebuildScript(String table, CreateTable after, Map<String, String> conversions) throws SQLException {
        return new RebuildScript(session, table).statements(table(table), after, conversions);
    }

    /** Returns the error for a statement that PostgreSQL refuses too. */
    static SQLException invalid(String message) {
        return new SQLSyntaxErrorException(message, "42000");
    }
}
