package io.lightraft.load;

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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.sqlite.SQLiteConnection;

/**
 * Checks all pages, rows and indexes of a database from elsewhere. Rebuilds indexes that don't match their tables,
 * because a node stops when it deletes a row that is missing from an index. Confined to the request.
 */
final class IntegrityCheck {

    private static final Pattern OF_INDEX =
            Pattern.compile("(a row|rowid|non-unique|wrong|unchecked) .* index (?<name>.*)");
    private static final String DUPLICATES = "non-unique";
    private static final String WRONG_COUNT = "wrong # of entries in index ";
    /** Begins a message of our own, about an index that SQLite's check did not get through. */
    private static final String UNCHECKED = "unchecked entries in index ";

    /** Matches messages about rows that violate their table's definition, because it was changed later. */
    private static final Pattern OF_VALUES = Pattern.compile("(NULL|\\S+) value in .*|CHECK constraint failed in .*");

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
        Set<String> seen = new HashSet<>();
        while (true) {
            Set<String> violations = violations();
            Map<String, String> indexes = brokenIndexes(violations);
            indexes.keySet().removeAll(seen);
            if (indexes.isEmpty()) {
                violations.stream()
                        .filter(violation -> OF_VALUES.matcher(violation).matches())
                        .forEach(violation -> notes.add("some rows violate their table's constraints: " + violation));
                return;
            }
            rebuildAll(indexes, violations);
            seen.addAll(indexes.keySet());
        }
    }

    /**
     * Returns a violation for each index that has any. It is about duplicates only if the index has no other.
     *
     * @throws IOException if a violation is about the file's structure
     */
    private static Map<String, String> brokenIndexes(Set<String> violations) throws IOException {
        Map<String, String> indexes = new LinkedHashMap<>();
        for (String violation : violations) {
            Matcher ofIndex = OF_INDEX.matcher(violation);
            if (ofIndex.matches()) {
                indexes.merge(ofIndex.group("name"), violation, (a, b) -> a.startsWith(DUPLICATES) ? b : a);
            } else if (!OF_VALUES.matcher(violation).matches()) {
                throw new IOException("it is damaged: " + violation
                        + ". Run sqlite3's .recover on it, and load the SQL that it writes");
            }
        }
        return indexes;
    }

    /** Returns the distinct messages of SQLite's integrity check, without row numbers. */
    private Set<String> violations() throws SQLException {
        try (SQLiteConnection connection = connections.open()) {
            StandIns standIns = new StandIns(connection, StandIns.Behavior.GUESS);
            Set<String> kinds = new LinkedHashSet<>();
            try {
                standIns.run(() -> kinds.addAll(ofWholeFile(connection)));
            } catch (SQLException e) {
                if (!SqlErrors.isDeterministic(e)) {
                    throw e;
                }
                // A virtual table can't be opened, e.g. its tokenizer is missing.
                standIns.run(() -> kinds.addAll(ofOrdinaryTables(connection)));
            }
            return kinds;
        }
    }

    /** Checks each table alone. SQLite then always stops at its default limit, so indexes may remain unchecked. */
    private static Set<String> ofOrdinaryTables(SQLiteConnection connection) throws SQLException {
        Set<String> kinds = new LinkedHashSet<>();
        SchemaCatalog catalog = SchemaCatalog.read(connection);
        for (SchemaObject table : catalog.objects()) {
            if (table.isStoredTable() && check(connection, Token.literal(table.name()), kinds) >= DEFAULT_LIMIT) {
                catalog.objects(SchemaObject.Type.INDEX).stream()
                        .filter(index -> index.table().equalsIgnoreCase(table.name()))
                        .forEach(index -> kinds.add(UNCHECKED + index.name()));
            }
        }
        return kinds;
    }

    private static Set<String> ofWholeFile(SQLiteConnection connection) throws SQLException {
        Set<String> kinds = new LinkedHashSet<>();
        // Try with a limit first: a damaged b-tree may produce more messages than fit in memory.
        if (check(connection, String.valueOf(DEFAULT_LIMIT), kinds) >= DEFAULT_LIMIT
                && kinds.stream().allMatch(IntegrityCheck::isOfRows)) {
            check(connection, String.valueOf(Integer.MAX_VALUE), kinds);
        }
        return kinds;
    }

    private static boolean isOfRows(String violation) {
        return OF_INDEX.matcher(violation).matches()
                || OF_VALUES.matcher(violation).matches();
    }

    /**
     * Adds the messages of one integrity check to {@code kinds}, and returns how many there were.
     *
     * @param what a limit for the whole file, or a table's name as a literal; SQLite can't take both
     */
    private static int check(SQLiteConnection connection, String what, Set<String> kinds) throws SQLException {
        int count = 0;
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("PRAGMA integrity_check(" + what + ")")) {
            while (rows.next()) {
                kinds.add(rows.getString(1).replaceFirst("\\brow \\d+", "a row"));
                count++;
            }
        }
        kinds.remove("ok");
        return count;
    }

    private void rebuildAll(Map<String, String> indexes, Set<String> violations) throws SQLException, IOException {
        try (SQLiteConnection connection = connections.open()) {
            for (Map.Entry<String, String> index : indexes.entrySet()) {
                boolean hasWrongCount = violations.contains(WRONG_COUNT + index.getKey());
                rebuild(connection, Token.quoted(index.getKey()), index.getValue(), hasWrongCount);
            }
        }
    }

    private void rebuild(SQLiteConnection connection, String name, String violation, boolean hasWrongCount)
            throws SQLException, IOException {
        try {
            SqliteConnections.execute(connection, "REINDEX " + name);
            String reason = violation.startsWith(UNCHECKED) ? "couldn't be checked" : "didn't match its table";
            notes.add("the index " + name + " " + reason + ", and was rebuilt");
        } catch (SQLException e) {
            String why = SqlErrors.message(e);
            if (SqlErrors.isPrimary(e, SqlErrors.CONSTRAINT)) {
                reportDuplicates(name, violation, why);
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
    private void reportDuplicates(String name, String violation, String why) throws IOException {
        if (!violation.startsWith(DUPLICATES)) {
            throw new IOException("the index " + name + " doesn't match its table, and can't be rebuilt: " + why
                    + ". Remove the duplicate rows, and load it again");
        }
        notes.add("the index " + name + " is unique, but its table has duplicate rows: " + why);
    }
}
