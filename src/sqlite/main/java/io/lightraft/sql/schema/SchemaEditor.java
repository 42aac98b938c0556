package io.lightraft.sql.schema;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.Cleanup;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.WorkMeter;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Makes changes for which SQLite has no statement, by writing to {@code sqlite_schema}. Nothing checks them, so a
 * mistake leaves a file that can't be opened. Each method changes the connection's {@code changes()}.
 */
public final class SchemaEditor {

    private static final String IMPLIED_INDEX = "sqlite_autoindex_";

    private interface Edit {
        void run() throws SQLException;
    }

    /** Its definition need not be valid UTF-8. */
    private record TriggerRow(long rowid, String name, String table, byte[] sql) {}

    /**
     * Definitions that only the connection gets.
     *
     * @param added an added trigger runs after the others. An index that is added to a table of the file must be empty
     * @param redefined tables and triggers with other definitions
     */
    public record Overlay(List<SchemaObject> added, List<SchemaObject> redefined) {}

    private final Connection connection;
    private final String schemaTable;

    /** @param database main or temp */
    public SchemaEditor(Connection connection, String database) {
        this.connection = connection;
        schemaTable = database + ".sqlite_schema";
    }

    /** Gives tables the definitions that they had when these objects were read. */
    public void restoreDefinitions(List<SchemaObject> tables) throws SQLException {
        edit(() -> {
            for (SchemaObject table : tables) {
                update("sql = ? WHERE type = 'table' AND name = ?", table.sql(), table.name());
            }
        });
    }

    /** Turns a virtual table into a view, which can be dropped without the table's module. */
    public void turnIntoView(SchemaObject table) throws SQLException {
        String view = "CREATE VIEW " + Token.quoted(table.name()) + " AS SELECT 1";
        edit(() -> update("type = 'view', sql = ? WHERE type = 'table' AND name = ?", view, table.name()));
    }

    /**
     * Renames a table. Unlike with ALTER TABLE, foreign keys go on naming the old one.
     *
     * @param table must have no triggers, and no indexes but those that its constraints imply
     * @param name must need no quotes
     */
    public void rename(SchemaObject table, String name) throws SQLException {
        String oldPrefix = IMPLIED_INDEX + table.name();
        int suffixStart = oldPrefix.codePointCount(0, oldPrefix.length()) + 1;
        edit(() -> {
            update(
                    "tbl_name = ?, name = ? || substr(name, ?) WHERE type = 'index' AND tbl_name = ?",
                    name,
                    IMPLIED_INDEX + name,
                    suffixStart,
                    table.name());
            update(
                    "name = ?, tbl_name = ?, sql = ? WHERE type = 'table' AND name = ?",
                    name,
                    name,
                    renamedDefinition(table, name),
                    table.name());
        });
    }

    /** Returns a table's definition under another name, including qualified columns as in {@code CHECK(t.a > 0)}. */
    private static String renamedDefinition(SchemaObject table, String name) {
        List<Token> tokens = SqlLexer.tokens(table.sql());
        int columns = 0;
        while (!tokens.get(columns).isOther('(')) {
            columns++;
        }
        StringBuilder renamed = new StringBuilder(table.sql());
        for (int i = tokens.size() - 2; i > columns; i--) { // backwards, so that earlier offsets stay valid
            Token token = tokens.get(i);
            if (tokens.get(i + 1).isOther('.') && token.text().equalsIgnoreCase(table.name())) {
                renamed.replace(token.start(), token.end(), name);
            }
        }
        return "CREATE TABLE " + name + renamed.substring(tokens.get(columns).start());
    }

    /** Gives an index another name, table and definition. Its b-tree stays as it is, and must fit them. */
    public void redefineIndex(String index, String name, String table, String sql) throws SQLException {
        edit(() ->
                update("name = ?, tbl_name = ?, sql = ? WHERE type = 'index' AND name = ?", name, table, sql, index));
    }

    /** Adds objects whose b-trees belong to others. They must be removed before anything is dropped or committed. */
    public void addAliases(List<SchemaObject> aliases) throws SQLException {
        edit(() -> {
            for (SchemaObject alias : aliases) {
                insert(alias);
            }
        });
    }

    private void insert(SchemaObject object) throws SQLException {
        execute(
                "INSERT INTO " + schemaTable + " VALUES(?, ?, ?, ?, nullif(?, ''))",
                object.type().word(),
                object.name(),
                object.table(),
                object.rootPage(),
                object.sql());
    }

    /**
     * Makes this connection see further views and triggers, and none of some tables' own triggers, until the next {@link
     * #reload}. The file has its old schema again when this returns. If it throws, the caller must roll back.
     *
     * @param withoutTriggers in lower case
     * @return false if SQLite can't read the new objects
     */
    public boolean overlay(List<String> withoutTriggers, List<SchemaObject> added) throws SQLException {
        List<TriggerRow> hidden = Queries.list(
                        connection,
                        "SELECT rowid, name, tbl_name, CAST(sql AS BLOB) FROM " + schemaTable
                                + " WHERE type = 'trigger'",
                        row -> new TriggerRow(row.getLong(1), row.getString(2), row.getString(3), row.getBytes(4)))
                .stream()
                .filter(trigger -> withoutTriggers.contains(AsciiCase.lower(trigger.table)))
                .toList();
        long last = Queries.list(connection, "SELECT max(rowid) FROM " + schemaTable, row -> row.getLong(1))
                .get(0);
        edit(() -> {
            for (SchemaObject object : added) {
                insert(object);
            }
            for (TriggerRow trigger : hidden) {
                execute("DELETE FROM " + schemaTable + " WHERE rowid = ?", trigger.rowid);
            }
        });
        boolean isLoaded = tryLoad();
        SqliteConnections.execute(connection, "PRAGMA writable_schema = ON");
        execute("DELETE FROM " + schemaTable + " WHERE rowid > ?", last);
        for (TriggerRow trigger : hidden) {
            execute(
                    "INSERT INTO " + schemaTable
                            + "(rowid, type, name, tbl_name, rootpage, sql) VALUES(?, 'trigger', ?, ?, 0, CAST(? AS TEXT))",
                    trigger.rowid,
                    trigger.name,
                    trigger.table,
                    trigger.sql);
        }
        SqliteConnections.execute(
                connection, isLoaded ? "PRAGMA writable_schema = OFF" : "PRAGMA writable_schema = RESET");
        return isLoaded;
    }

    /**
     * Makes this connection see other definitions until the next {@link #reload}. The file has its old schema again when this
     * returns. If it throws, the caller must roll back.
     *
     * @return false if SQLite can't read them
     */
    public boolean overlay(Overlay overlay) throws SQLException {
        long last = Queries.list(connection, "SELECT max(rowid) FROM " + schemaTable, row -> row.getLong(1))
                .get(0);
        long shift = last + overlay.added.size();
        // A savepoint won't do, as its rollback drops the loaded schema if the transaction has had any DDL.
        Deque<Edit> undo = new ArrayDeque<>();
        SqliteConnections.execute(connection, "PRAGMA writable_schema = ON");
        boolean isLoaded;
        try {
            undo.push(() -> execute("DELETE FROM " + schemaTable + " WHERE rowid > ?", last));
            for (SchemaObject object : overlay.added) {
                insert(object);
            }
            if (overlay.added.stream().anyMatch(object -> object.type() == SchemaObject.Type.TRIGGER)) {
                update("rowid = rowid + ? WHERE type = 'trigger' AND rowid <= ?", shift, last); // the last runs first
                undo.push(() -> update("rowid = rowid - ?1 WHERE rowid > ?1", shift));
            }
            Map<List<String>, Long> rowids = overlay.redefined.isEmpty() ? Map.of() : rowidsByTypeAndName();
            for (SchemaObject object : overlay.redefined) {
                undo.push(redefine(
                        object,
                        Objects.requireNonNull(rowids.get(List.of(object.type().word(), object.name())))));
            }
            undo.push(addStatistics(overlay.added));
            reload();
            isLoaded = tryLoad();
        } catch (SQLException e) {
            if (!SqlErrors.isPrimary(e, SqlErrors.TOO_BIG)) {
                throw e;
            }
            isLoaded = false;
        }
        SqliteConnections.execute(connection, "PRAGMA writable_schema = ON");
        for (Edit edit : undo) {
            edit.run();
        }
        SqliteConnections.execute(
                connection, isLoaded ? "PRAGMA writable_schema = OFF" : "PRAGMA writable_schema = RESET");
        return isLoaded;
    }

    /** The schema table has no index, so finding each of many objects by its name would take quadratic time. */
    private Map<List<String>, Long> rowidsByTypeAndName() throws SQLException {
        Map<List<String>, Long> rowids = new HashMap<>();
        Queries.forEach(
                connection,
                "SELECT lower(type), name, rowid FROM " + schemaTable,
                row -> rowids.put(List.of(row.getString(1), row.getString(2)), row.getLong(3)));
        return rowids;
    }

    /** Returns what undoes it. */
    private Edit redefine(SchemaObject object, long rowid) throws SQLException {
        String query = "SELECT CAST(sql AS BLOB) FROM " + schemaTable + " WHERE rowid = ?";
        byte[] before = Queries.list(connection, query, found -> found.getBytes(1), rowid)
                .get(0);
        update("sql = ? WHERE rowid = ?", object.sql(), rowid);
        return () -> update("sql = CAST(? AS TEXT) WHERE rowid = ?", before, rowid);
    }

    /** With an index that has no statistics, SQLite would assume that its table has at least a thousand rows. */
    private Edit addStatistics(List<SchemaObject> added) throws SQLException {
        Set<String> names = added.stream().map(SchemaObject::name).collect(Collectors.toSet());
        List<SchemaObject> indexes = added.stream()
                .filter(object -> object.type() == SchemaObject.Type.INDEX && !names.contains(object.table()))
                .toList();
        if (indexes.isEmpty() || !SchemaReader.of(connection).contains("sqlite_stat1")) {
            return () -> {};
        }
        List<Long> rowids = new ArrayList<>();
        for (SchemaObject index : indexes) {
            String insert = "INSERT INTO main.sqlite_stat1 VALUES(?, ?, '1') RETURNING rowid";
            rowids.addAll(Queries.list(connection, insert, row -> row.getLong(1), index.table(), index.name()));
        }
        return () -> {
            for (long rowid : rowids) {
                execute("DELETE FROM main.sqlite_stat1 WHERE rowid = ?", rowid);
            }
        };
    }

    /** Call it before a reload, which would miss the writes that a full-text index still has in memory. */
    public void flushVirtualTables() throws SQLException {
        SqliteConnections.execute(connection, "SAVEPOINT _lightraft_overlay");
        SqliteConnections.execute(connection, "RELEASE _lightraft_overlay");
    }

    /**
     * Only after DDL does a rollback make SQLite reopen its virtual tables. A full-text index that has only been read since
     * a reload would otherwise remember segments that are gone.
     */
    public void reopenVirtualTablesOnRollback() throws SQLException {
        SqliteConnections.execute(connection, "CREATE TEMP VIEW _lightraft_overlay AS SELECT 1");
        SqliteConnections.execute(connection, "DROP VIEW temp._lightraft_overlay");
    }

    private boolean tryLoad() throws SQLException {
        try {
            SqliteConnections.loadSchema(connection);
            return true;
        } catch (SQLException e) {
            if (SqlErrors.isPrimary(e, SqlErrors.CORRUPT)) {
                return false;
            }
            throw e;
        }
    }

    /** Removes what {@link #addAliases} has added, and leaves the b-trees to their owners. */
    public void removeAliases(List<SchemaObject> aliases) throws SQLException {
        edit(() -> {
            for (SchemaObject alias : aliases) {
                execute("DELETE FROM " + schemaTable + " WHERE name = ?", alias.name());
            }
        });
    }

    /** Gives the schema's rows the rowids that they have in the file of which this one is a copy. */
    public void copyOrderFrom(Connection original) throws SQLException {
        edit(() -> {
            update("rowid = -rowid"); // frees the original rowids
            Queries.forEach(
                    original,
                    "SELECT rowid, type, name FROM " + schemaTable,
                    row -> update(
                            "rowid = ? WHERE type = ? AND name = ?",
                            row.getLong(1),
                            row.getString(2),
                            row.getString(3)));
        });
    }

    /** Makes SQLite read the schema again. Call it after an edit was rolled back, which SQLite doesn't notice. */
    public void reload() throws SQLException {
        WorkMeter.of(connection).schemaLoad();
        SqliteConnections.execute(connection, "PRAGMA writable_schema = RESET"); // also turns it off
    }

    @SuppressWarnings("try")
    private void edit(Edit edit) throws SQLException {
        SqliteConnections.execute(connection, "PRAGMA writable_schema = ON");
        try (Cleanup reload = this::reload) {
            edit.run();
        }
    }

    private void update(String clauses, Object... parameters) throws SQLException {
        execute("UPDATE " + schemaTable + " SET " + clauses, parameters);
    }

    private void execute(String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            statement.execute();
        }
    }
}
