package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.text.CreateTable.Constraint;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps SQLite's count of the rows that violate a deferred foreign key, which is all that its COMMIT looks at. Dropping or
 * filling a parent table lowers that count, and turning {@code defer_foreign_keys} off clears it.
 */
final class DeferredChecks {

    private static final String DEFER_ALL = "PRAGMA defer_foreign_keys = ON";
    private static final String DEFER_DECLARED = "PRAGMA defer_foreign_keys = OFF";

    private final Schema schema;
    private final Dependents dependents;

    DeferredChecks(Schema schema, Dependents dependents) {
        this.schema = schema;
        this.dependents = dependents;
    }

    /** Runs statements that drop or rebuild a table. */
    void replace(String table, List<String> statements) throws SQLException {
        boolean lowersCount = false;
        for (String child : dependents.children(table)) {
            lowersCount |= schema.table(child).allConstraints().stream().anyMatch(Constraint::defers) || defersAll();
        }
        if (lowersCount) {
            runAndRecount(statements);
        } else {
            schema.runAll(statements);
        }
    }

    /**
     * Runs the rebuild of a table that refers to itself, which checks that key on its own. SQLite's count would not end at
     * zero: a row that comes before its parent starts it, and each row of another table then lowers it.
     */
    void replaceOwnParent(List<String> statements) throws SQLException {
        boolean keepsCount = defersAll();
        defer(statements);
        if (keepsCount && schema.isOn("foreign_keys")) {
            setCount(violations());
        }
    }

    /** Runs statements after all of which the keys hold, but not after each. */
    void defer(List<String> statements) throws SQLException {
        List<String> all = new ArrayList<>(statements);
        if (!defersAll()) {
            all.add(0, DEFER_ALL);
            all.add(DEFER_DECLARED);
        }
        runAndRecount(all);
    }

    private boolean defersAll() throws SQLException {
        return schema.isOn("defer_foreign_keys");
    }

    private void runAndRecount(List<String> statements) throws SQLException {
        boolean hasViolations = schema.isOn("foreign_keys") && violations() > 0;
        schema.runAll(statements);
        if (hasViolations) {
            setCount(violations());
        }
    }

    private long violations() throws SQLException {
        String query = """
                SELECT count(*) FROM sqlite_schema t, pragma_foreign_key_check(t.name)
                WHERE t.type = 'table' AND (? OR instr(upper(t.sql), 'DEFERRED'))""";
        return Long.parseLong(schema.names(query, defersAll() ? 1L : 0L).get(0));
    }

    /** Inserts that many rows without a parent. They stay counted, because their key is dropped before they are. */
    private void setCount(long count) throws SQLException {
        boolean defersAll = defersAll();
        schema.runAll(List.of(
                DEFER_ALL,
                "CREATE TABLE violations_being_counted(id INTEGER PRIMARY KEY, parent REFERENCES violations_being_counted"
                        + (defersAll ? ")" : " DEFERRABLE INITIALLY DEFERRED)"),
                DEFER_DECLARED,
                "DELETE FROM violations_being_counted", // a node applies a setting with the next write
                defersAll ? DEFER_ALL : DEFER_DECLARED,
                """
                WITH RECURSIVE n(id) AS (SELECT %d UNION ALL SELECT id - 1 FROM n WHERE id > 1)
                INSERT INTO violations_being_counted SELECT id, 0 FROM n WHERE id > 0""".formatted(count),
                "ALTER TABLE violations_being_counted DROP COLUMN parent",
                "DROP TABLE violations_being_counted"));
    }
}
