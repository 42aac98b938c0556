package io.lightraft.load;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.NodeFault;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.guard.Rowids;
import io.lightraft.sql.guard.ShadowTables;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.TableColumn;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.SqlText.Kind;
import io.lightraft.sql.text.Token;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.sqlite.SQLiteConnection;

/**
 * Removes from a schema whatever would stop a node at a later write, or make nodes differ: objects that touch
 * Lightraft's own tables or the shadow tables of a virtual table. Also rebuilds or refuses damaged virtual tables.
 * Confined to the request.
 */
final class SchemaRepair {

    /** The largest rowid. Once a table has it, SQLite picks new rowids at random. */
    private static final long LARGEST_ROWID = Long.MAX_VALUE;

    private static final String CREATE_TRIGGER = "CREATE TRIGGER";

    private final SQLiteConnection connection;
    private final JdbcTemplate jdbc;
    private final List<String> notes;

    /** @param notes receives notes on what was changed and what can't be used */
    SchemaRepair(SQLiteConnection connection, JdbcTemplate jdbc, List<String> notes) {
        this.connection = connection;
        this.jdbc = jdbc;
        this.notes = notes;
    }

    /**
     * Checks every object of the schema, and repairs what it can.
     *
     * @throws IOException if something can't be repaired
     */
    void run() throws SQLException, IOException {
        Rowids.lowerInSystemTables(connection);
        SchemaReader schema = SchemaReader.of(connection);
        List<SchemaObject> newestFirst = new ArrayList<>(schema.objects());
        newestFirst.removeIf(object -> object.sql().isEmpty());
        Collections.reverse(newestFirst);
        boolean hasVirtualTables = newestFirst.stream().anyMatch(SchemaObject::isVirtualTable);
        for (SchemaObject object : newestFirst) {
            if (object.isVirtualTable()) {
                checkVirtual(schema, object.name());
            } else if (!object.isStoredTable()) {
                checkDependent(object, hasVirtualTables);
            } else if (!isReserved(object.name())) {
                checkLargestRowid(schema, object);
            }
        }
    }

    /** Checks an index, a view or a trigger. */
    private void checkDependent(SchemaObject object, boolean hasVirtualTables) throws SQLException {
        boolean isOnOwnTable = object.type() != SchemaObject.Type.VIEW && isReserved(object.table());
        if (namesReserved(object.name(), object.sql()) && !isOnOwnTable) {
            leaveOut(object, "it refers to Lightraft's own tables");
        } else if (hasVirtualTables && ShadowTables.violation(connection, object.sql()) != null) {
            leaveOut(object, "it modifies a shadow table of a virtual table");
        } else if (object.type() != SchemaObject.Type.INDEX) {
            checkWhatItReads(object);
        }
    }

    private static boolean isReserved(String name) {
        return AsciiCase.lower(name).startsWith(SqlText.RESERVED_PREFIX);
    }

    /** Whether an object has a reserved name, or is a trigger that mentions one. A view may read any table. */
    private static boolean namesReserved(String name, String sql) {
        if (isReserved(name)) {
            return true;
        }
        boolean isTrigger = sql.regionMatches(true, 0, CREATE_TRIGGER, 0, CREATE_TRIGGER.length());
        return isTrigger && SqlLexer.tokens(sql).stream().anyMatch(token -> isReserved(token.text()));
    }

    private void checkWhatItReads(SchemaObject object) throws SQLException {
        SqlText definition = SqlText.parse(object.sql());
        if (definition.kind() != Kind.REFUSED) {
            return;
        }
        if (object.type() == SchemaObject.Type.TRIGGER) {
            leaveOut(object, definition.refusal());
        } else {
            notes.add("the view " + Token.quoted(object.name()) + " can't be used in a write: " + definition.refusal());
        }
    }

    private void leaveOut(SchemaObject object, String why) throws SQLException {
        String typeAndName = object.type().word() + " " + Token.quoted(object.name());
        SqliteConnections.execute(connection, "DROP " + typeAndName);
        notes.add("the " + typeAndName + " was left out: " + why);
    }

    private void checkVirtual(SchemaReader schema, String name) throws SQLException, IOException {
        String table = Token.quoted(name);
        String values;
        try {
            values = schema.columns(name).stream()
                    .filter(column -> column.kind() == TableColumn.Kind.ORDINARY)
                    .map(column -> "'1'")
                    .collect(Collectors.joining(","));
        } catch (SQLException e) {
            rethrowUnlessOfContent(e);
            String why = NodeFault.reason(e);
            if (!why.startsWith("no such module")) { // SchemaReview reports that
                notes.add("the virtual table " + table + " can't be opened: " + why);
            }
            return;
        }
        checkForDamage(name, values);
    }

    /**
     * Rebuilds a damaged virtual table. If that doesn't help, only damage that would stop a node refuses the file.
     *
     * @param values the values of a row to insert as a test
     */
    private void checkForDamage(String name, String values) throws SQLException, IOException {
        String table = Token.quoted(name);
        List<String> writes = List.of(
                "INSERT INTO " + table + " VALUES(" + values + ")",
                "DELETE FROM " + table + " WHERE rowid = (SELECT rowid FROM " + table + " LIMIT 1)");
        String violation = integrityViolation(name);
        String fatalError = fatalWriteError(writes);
        if (violation == null && fatalError == null) {
            return;
        }
        boolean isRepaired = tryRebuild(table) && integrityViolation(name) == null && fatalWriteError(writes) == null;
        if (isRepaired) {
            notes.add("the index of the full-text table " + table + " didn't match its rows, and was rebuilt");
        } else if (fatalError != null) {
            throw new IOException("its virtual table " + table + " is damaged ("
                    + (violation == null ? fatalError : violation) + "). Drop or recreate it, and load the file again");
        } else {
            notes.add("the virtual table " + table + " is damaged: " + violation);
        }
    }

    /** Returns the first message of a table's integrity check, or null if it passes. */
    private @Nullable String integrityViolation(String table) throws SQLException {
        try {
            String violation = jdbc.queryForList("PRAGMA integrity_check(" + Token.literal(table) + ")", String.class)
                    .get(0);
            return violation.equals("ok") ? null : violation;
        } catch (DataAccessException e) {
            if (e.getMostSpecificCause() instanceof SQLException cause) {
                rethrowUnlessOfContent(cause);
            }
            return NodeFault.reason(e);
        }
    }

    private boolean tryRebuild(String table) throws SQLException {
        return tryWrite("INSERT INTO " + table + "(" + table + ") VALUES('rebuild')");
    }

    /** Tries the writes and rolls them back. Returns the error that would stop a node, or null if there is none. */
    private @Nullable String fatalWriteError(List<String> writes) throws SQLException {
        for (String write : writes) {
            boolean isFlushing = false;
            try (Transaction transaction = new Transaction()) {
                transaction.execute(write);
                isFlushing = true;
                transaction.execute("SAVEPOINT written"); // makes full-text tables flush to the file
            } catch (SQLException e) {
                rethrowUnlessOfContent(e);
                if (isFlushing || SqlErrors.isDamagedFile(e)) {
                    return SqlErrors.message(e);
                } // else it is an ordinary error, such as a duplicate key
            }
        }
        return null;
    }

    /** Runs a write in its own transaction. Returns false if it failed and was rolled back. */
    private boolean tryWrite(String write) throws SQLException {
        try (Transaction transaction = new Transaction()) {
            transaction.execute(write);
            transaction.execute("COMMIT");
            return true;
        } catch (SQLException e) {
            rethrowUnlessOfContent(e);
            return false;
        }
    }

    /** A cancelled load or a failing disk says nothing about the file's content, and ends the repair. */
    private static void rethrowUnlessOfContent(SQLException e) throws SQLException {
        if (SqlErrors.isPrimary(e, SqlErrors.INTERRUPT)
                || SqlErrors.isPrimary(e, SqlErrors.IO_ERROR)
                || SqlErrors.isDiskFull(e)) {
            throw e;
        }
    }

    /** Closing it rolls back whatever has not been committed. */
    private final class Transaction implements AutoCloseable {

        Transaction() throws SQLException {
            SqliteConnections.execute(connection, "BEGIN");
        }

        void execute(String sql) throws SQLException {
            SqliteConnections.execute(connection, sql);
        }

        @Override
        public void close() throws SQLException {
            try {
                execute("ROLLBACK");
            } catch (SQLException e) {
                if (!SqlErrors.isMissingTransaction(e)) { // some errors end the transaction too
                    throw e;
                }
            }
        }
    }

    private void checkLargestRowid(SchemaReader schema, SchemaObject object) throws SQLException {
        String table = object.name();
        TableDefinition definition = schema.table(object);
        String rowid = definition.hasRowid() ? schema.rowidName(object) : null;
        if (rowid == null || definition.hasAutoincrement() || !hasLargestRowid(table, rowid)) {
            return;
        }
        boolean isKey = definition.rowidColumn() != null;
        boolean hasTriggers = !schema.triggersOn(table).isEmpty();
        String renumber = "UPDATE " + Token.quoted(table) + " SET " + rowid + " = (SELECT coalesce(max(" + rowid
                + "), 0) + 1 FROM " + Token.quoted(table) + " WHERE " + rowid + " < " + LARGEST_ROWID + ") WHERE "
                + rowid + " = " + LARGEST_ROWID;
        if (isKey || hasTriggers || !tryWrite(renumber)) {
            notes.add("the table " + Token.quoted(table) + " has a row with the largest rowid, " + LARGEST_ROWID
                    + ", after which SQLite picks rowids at random: give that row a smaller one");
        } else {
            notes.add("a row of the table " + Token.quoted(table)
                    + " had the largest rowid possible, and was given a smaller one");
        }
    }

    private boolean hasLargestRowid(String table, String rowid) {
        String query = "SELECT 1 FROM " + Token.quoted(table) + " WHERE " + rowid + " = " + LARGEST_ROWID;
        return !jdbc.queryForList(query).isEmpty();
    }
}
