package io.lightraft.load;

import io.lightraft.load.IntegrityViolation.Kind;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.StandIns;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.Token;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.sqlite.SQLiteConnection;

/**
 * Checks all pages, rows and indexes of a database from elsewhere. Rebuilds indexes that don't match their tables,
 * because a node stops when it deletes a row that is missing from an index. Confined to the request.
 */
final class IntegrityCheck {

    /** The number of messages at which SQLite's check stops by default. */
    private static final int DEFAULT_LIMIT = 100;

    private final Connections connections;
    private final List<String> notes;

    /** @param notes receives notes on what was repaired and what can't be used */
    IntegrityCheck(Connections connections, List<String> notes) {
        this.connections = connections;
        this.notes = notes;
    }

    /** Opens a new connection to the database, set up like a node's, for a single use. */
    interface Connections {
        SQLiteConnection open() throws SQLException;
    }

    /**
     * Checks the database and rebuilds broken indexes.
     *
     * @throws IOException if the damage can't be repaired
     */
    void run() throws SQLException, IOException {
        Set<String> handled = new HashSet<>();
        while (true) {
            Set<IntegrityViolation> violations = violations();
            Map<String, Kind> indexes = brokenIndexes(violations);
            indexes.keySet().removeAll(handled);
            if (indexes.isEmpty()) {
                violations.stream()
                        .filter(violation -> violation.kind() == Kind.CONSTRAINT)
                        .forEach(violation ->
                                notes.add("some rows violate their table's constraints: " + violation.message()));
                return;
            }
            rebuildAll(indexes, violations);
            handled.addAll(indexes.keySet());
        }
    }

    /**
     * Returns the first fault of each index that has any. Duplicates count only if the index has no other fault.
     *
     * @throws IOException if a violation is about the file's structure
     */
    private static Map<String, Kind> brokenIndexes(Set<IntegrityViolation> violations) throws IOException {
        Map<String, Kind> indexes = new LinkedHashMap<>();
        for (IntegrityViolation violation : violations) {
            if (violation.kind() == Kind.DAMAGE) {
                throw new IOException("it is damaged: " + violation.message()
                        + ". Run sqlite3's .recover on it, and load the SQL that it writes");
            }
            if (violation.kind() != Kind.CONSTRAINT) {
                indexes.merge(
                        violation.index(),
                        violation.kind(),
                        (first, later) -> first == Kind.DUPLICATES ? later : first);
            }
        }
        return indexes;
    }

    /** Returns the distinct findings of SQLite's integrity check. */
    private Set<IntegrityViolation> violations() throws SQLException {
        try (SQLiteConnection connection = connections.open()) {
            StandIns standIns = new StandIns(connection, StandIns.Behavior.GUESS);
            Set<IntegrityViolation> found = new LinkedHashSet<>();
            try {
                standIns.run(() -> found.addAll(ofWholeFile(connection)));
            } catch (SQLException e) {
                if (!SqlErrors.isDeterministic(e)) {
                    throw e;
                }
                // A virtual table can't be opened, e.g. its tokenizer is missing.
                standIns.run(() -> found.addAll(ofOrdinaryTables(connection)));
            }
            return found;
        }
    }

    /** Checks each table alone. SQLite then always stops at its default limit, so indexes may remain unchecked. */
    private static Set<IntegrityViolation> ofOrdinaryTables(SQLiteConnection connection) throws SQLException {
        Set<IntegrityViolation> found = new LinkedHashSet<>();
        SchemaCatalog catalog = SchemaCatalog.read(connection);
        for (SchemaObject table : catalog.objects()) {
            if (!table.isStoredTable()) {
                continue;
            }
            int messages = check(connection, Token.literal(table.name()), found);
            if (messages >= DEFAULT_LIMIT) {
                catalog.objects(SchemaObject.Type.INDEX).stream()
                        .filter(index -> index.table().equalsIgnoreCase(table.name()))
                        .forEach(index -> found.add(IntegrityViolation.unchecked(index.name())));
            }
        }
        return found;
    }

    private static Set<IntegrityViolation> ofWholeFile(SQLiteConnection connection) throws SQLException {
        Set<IntegrityViolation> found = new LinkedHashSet<>();
        // Try with a limit first: a damaged b-tree may produce more messages than fit in memory.
        int messages = check(connection, String.valueOf(DEFAULT_LIMIT), found);
        if (messages >= DEFAULT_LIMIT && found.stream().noneMatch(violation -> violation.kind() == Kind.DAMAGE)) {
            check(connection, String.valueOf(Integer.MAX_VALUE), found);
        }
        return found;
    }

    /**
     * Adds the messages of one integrity check to {@code found}, and returns how many there were.
     *
     * @param what a limit for the whole file, or a table's name as a literal; SQLite can't take both
     */
    private static int check(SQLiteConnection connection, String what, Set<IntegrityViolation> found)
            throws SQLException {
        int count = 0;
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("PRAGMA integrity_check(" + what + ")")) {
            while (rows.next()) {
                String line = rows.getString(1);
                if (!line.equals("ok")) {
                    found.add(IntegrityViolation.parse(line));
                    count++;
                }
            }
        }
        return count;
    }

    private void rebuildAll(Map<String, Kind> indexes, Set<IntegrityViolation> violations)
            throws SQLException, IOException {
        try (SQLiteConnection connection = connections.open()) {
            for (Map.Entry<String, Kind> index : indexes.entrySet()) {
                boolean hasWrongCount = violations.stream()
                        .anyMatch(violation -> violation.kind() == Kind.WRONG_COUNT
                                && violation.index().equals(index.getKey()));
                rebuild(connection, Token.quoted(index.getKey()), index.getValue(), hasWrongCount);
            }
        }
    }

    private void rebuild(SQLiteConnection connection, String name, Kind fault, boolean hasWrongCount)
            throws SQLException, IOException {
        try {
            SqliteConnections.execute(connection, "REINDEX " + name);
            String reason = fault == Kind.UNCHECKED ? "couldn't be checked" : "didn't match its table";
            notes.add("the index " + name + " " + reason + ", and was rebuilt");
        } catch (SQLException e) {
            String why = SqlErrors.message(e);
            if (SqlErrors.isPrimary(e, SqlErrors.CONSTRAINT)) {
                reportDuplicates(name, fault, why);
            } else if (!StandIns.isMissing(e)) {
                throw e;
            } else if (hasWrongCount) {
                // Queries such as count(*) would still read it. libSQL keeps its vector indexes empty.
                SqliteConnections.execute(connection, "DROP INDEX " + name);
                notes.add("the index " + name + " was left out: it doesn't match its table, and can't be rebuilt ("
                        + why + ")");
            } // else it has an entry for each row, and no node can write to its table
        }
    }

    /** An index that duplicates keep from being rebuilt may stay if they are its only fault. */
    private void reportDuplicates(String name, Kind fault, String why) throws IOException {
        if (fault != Kind.DUPLICATES) {
            throw new IOException("the index " + name + " doesn't match its table, and can't be rebuilt: " + why
                    + ". Remove the duplicate rows, and load it again");
        }
        notes.add("the index " + name + " is unique, but its table has duplicate rows: " + why);
    }
}
