package io.lightraft.jdbc.liquibase;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.liquibase.TableDefinition.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import liquibase.Scope;
import liquibase.exception.UnexpectedLiquibaseException;
import liquibase.executor.ExecutorService;

/**
 * Gives the statements that replace a table by one with another definition, all or nothing. The rows wait in a second
 * table meanwhile. No table is renamed, because SQLite would carry the new name into views and foreign keys.
 */
final class TableRebuild {

    private static final String COPY = "liquibase_rebuild";

    private TableRebuild() {}

    static TableDefinition definition(LightraftDatabase database, String table) {
        if (!Scope.getCurrentScope()
                .getSingleton(ExecutorService.class)
                .getExecutor("jdbc", database)
                .updatesDatabase()) {
            // Earlier changes in the script would outdate the definition, and a rebuild would undo them.
            throw new UnexpectedLiquibaseException("This change to " + table + " depends on the table's current"
                    + " definition, so it is not available in SQL output mode. Run update instead.");
        }
        return database.schema()
                .definition("table", table)
                .map(TableDefinition::new)
                .orElseThrow(() -> new UnexpectedLiquibaseException("No such table: " + table));
    }

    /** @param edit may add columns, and change types and constraints; it may not remove columns */
    static List<String> statements(LightraftDatabase database, String table, Consumer<TableDefinition> edit) {
        TableDefinition definition = definition(database, table);
        boolean hadRowid = definition.hasHiddenRowid();
        boolean hadAutoincrement = definition.hasAutoincrement();
        List<String> columns = definition.columns.stream()
                .filter(column -> !isGenerated(column))
                .map(column -> quote(column.name))
                .collect(Collectors.toCollection(ArrayList::new));
        edit.accept(definition);
        if (hadRowid && definition.hasHiddenRowid()) {
            columns.add("_rowid_"); // a full-text index may refer to it
        }
        String names = String.join(", ", columns);
        String name = quote(table);

        List<String> sql = new ArrayList<>();
        sql.add("SAVEPOINT rebuild");
        sql.add("CREATE TABLE " + COPY + "(" + names + ")"); // without types, so that no value is converted
        sql.add("INSERT INTO " + COPY + " SELECT " + names + " FROM " + name);
        List<String> recreation = recreate(table, definition);
        boolean keepsCounter = hadAutoincrement && definition.hasAutoincrement();
        sql.addAll(keepsCounter ? keepingCounter(table, recreation) : recreation);
        sql.addAll(database.schema().definitionsOn(table, "index")); // a foreign key to the table itself may need one
        // OR ABORT overrules an ON CONFLICT clause, which would drop rows without a word.
        sql.add("INSERT OR ABORT INTO " + name + "(" + names + ") SELECT * FROM " + COPY);
        sql.add("DROP TABLE " + COPY);
        if (database.schema().firstColumn("PRAGMA foreign_keys").contains("1")) {
            sql.addAll(checkReferencesFrom(table));
        }
        sql.add(checkReferencesTo(table));
        sql.addAll(database.schema().definitionsOn(table, "trigger"));
        sql.add("RELEASE rebuild");
        return sql;
    }

    private static List<String> recreate(String table, TableDefinition definition) {
        // Within a transaction, the PRAGMA only keeps DROP TABLE from deleting or refusing the rows of other tables.
        return List.of(
                "PRAGMA foreign_keys = OFF",
                "DROP TABLE " + quote(table),
                "PRAGMA foreign_keys = ON",
                definition.sql());
    }

    /** Saves and restores the table's AUTOINCREMENT counter around statements that drop it. */
    private static List<String> keepingCounter(String table, List<String> recreation) {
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
    private static List<String> checkReferencesFrom(String table) {
        return checkNoRows(
                "pragma_foreign_key_check(" + literal(table) + ")",
                "rows of " + table + " violate a FOREIGN KEY. Correct or delete them first");
    }

    /** Returns statements that fail with the message if this FROM clause gives a row. */
    static List<String> checkNoRows(String from, String message) {
        return List.of(
                "SAVEPOINT check_rows",
                "CREATE TABLE " + COPY + "(n CONSTRAINT " + quote(message) + " CHECK (n = 0))",
                "INSERT INTO " + COPY + " SELECT EXISTS (SELECT 1 FROM " + from + ")",
                "DROP TABLE " + COPY,
                "RELEASE check_rows");
    }

    /** Returns a statement that fails with "foreign key mismatch" if a table references a key that is gone. */
    static String checkReferencesTo(String table) {
        return "DELETE FROM " + quote(table) + " WHERE 0";
    }

    private static boolean isGenerated(Column column) {
        return column.has("GENERATED") || column.has("AS");
    }

    static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
