package io.lightraft.jdbc.keys;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.text.CreateTable;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Gives the statements that replace a table by one with another definition. The rows wait in a second table meanwhile.
 * No table is renamed, because SQLite would carry the new name into views and foreign keys.
 */
public final class RebuildScript {

    private static final String COPY = "table_being_rebuilt";

    /** Ends the name of the CHECK that stands in for a foreign key. */
    public static final String VIOLATES_KEY = " violate a FOREIGN KEY. Correct or delete them first";

    private final TableKeys.Query query;
    private final String table;

    public RebuildScript(TableKeys.Query query, String table) {
        this.query = query;
        this.table = table;
    }

    /**
     * Returns the statements, which must run in one transaction. Columns that both definitions have keep their values.
     *
     * @param conversions by a column's name, the SQL that computes its new value from the old row
     */
    public List<String> statements(CreateTable before, CreateTable after, Map<String, String> conversions)
            throws SQLException {
        Map<String, String> values = new LinkedHashMap<>();
        for (CreateTable.Column column : after.columns()) {
            if (!column.isGenerated()
                    && (before.findColumn(column.name()).isPresent() || conversions.containsKey(column.name()))) {
                values.put(quote(column.name()), conversions.getOrDefault(column.name(), quote(column.name())));
            }
        }
        if (before.hasHiddenRowid() && after.hasHiddenRowid()) {
            values.put("_rowid_", "_rowid_"); // a full-text index may refer to it
        }
        String names = String.join(", ", values.keySet());
        String name = quote(table);
        List<String> sql = new ArrayList<>();
        sql.add("CREATE TABLE " + COPY + "(" + names + ")"); // without types, so that no value is converted
        sql.add("INSERT INTO " + COPY + " SELECT " + String.join(", ", values.values()) + " FROM " + name);
        boolean keepsCounter = hasAutoincrement(before) && hasAutoincrement(after);
        sql.addAll(keepsCounter ? keepingCounter(recreate(after)) : recreate(after));
        sql.addAll(definitions("index")); // a foreign key to the table itself may need one
        // OR ABORT overrules an ON CONFLICT clause, which would drop rows without a word.
        sql.add("INSERT OR ABORT INTO " + name + "(" + names + ") SELECT * FROM " + COPY);
        sql.add("DROP TABLE " + COPY);
        if (TableKey.isTrue(query.run("PRAGMA foreign_keys").get(0)[0])) {
            sql.addAll(checkReferencesFrom(table));
        }
        sql.add(checkReferencesTo(table));
        sql.addAll(definitions("trigger"));
        return sql;
    }

    /** Returns the CREATE statements of the table's indexes or triggers, in the order of their creation. */
    private List<String> definitions(String type) throws SQLException {
        return query
                .run(
                        "SELECT sql FROM sqlite_schema WHERE tbl_name = ? COLLATE NOCASE AND type = ? AND sql NOT NULL ORDER BY rowid",
                        table,
                        type)
                .stream()
                .map(row -> String.valueOf(row[0]))
                .toList();
    }

    private static boolean hasAutoincrement(CreateTable definition) {
        return definition.allConstraints().stream().anyMatch(CreateTable.Constraint::isAutoincrement);
    }

    private List<String> recreate(CreateTable definition) {
        List<String> sql = new ArrayList<>(dropKeepingChildren(table));
        sql.add(definition.sql());
        return sql;
    }

    /** Within a transaction, the PRAGMA only keeps DROP TABLE from deleting or refusing the rows of other tables. */
    public static List<String> dropKeepingChildren(String table) {
        return List.of("PRAGMA foreign_keys = OFF", "DROP TABLE " + quote(table), "PRAGMA foreign_keys = ON");
    }

    /** Saves and restores the table's AUTOINCREMENT counter around statements that drop it. */
    private List<String> keepingCounter(List<String> recreation) {
        String saved = COPY + "_counter";
        List<String> sql = new ArrayList<>();
        sql.add("CREATE TABLE " + saved + " AS SELECT name, seq FROM sqlite_sequence WHERE name = " + literal(table)
                + " COLLATE NOCASE");
        sql.addAll(recreation);
        sql.add("INSERT INTO sqlite_sequence SELECT * FROM " + saved);
        sql.add("DROP TABLE " + saved);
        return sql;
    }

    /**
     * Returns statements that fail if a row violates a foreign key. The INSERT alone may not: SQLite only counts
     * violations, and subtracts one for each row of another table that gets its parent back.
     */
    public static List<String> checkReferencesFrom(String table) {
        return checkNoRows("pragma_foreign_key_check(" + literal(table) + ")", "rows of " + table + VIOLATES_KEY);
    }

    /** Returns statements that fail with the message if this FROM clause gives a row. */
    public static List<String> checkNoRows(String from, String message) {
        return List.of(
                "SAVEPOINT check_rows",
                "CREATE TABLE " + COPY + "(n CONSTRAINT " + quote(message) + " CHECK (n = 0))",
                "INSERT INTO " + COPY + " SELECT EXISTS (SELECT 1 FROM " + from + ")",
                "DROP TABLE " + COPY,
                "RELEASE check_rows");
    }

    /** Returns a statement that fails with "foreign key mismatch" if a table references a key that is gone. */
    public static String checkReferencesTo(String table) {
        return "DELETE FROM " + quote(table) + " WHERE 0";
    }

    public static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
