package io.lightraft.sql.apply;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Generates tables with the columns k, a, b and p, and statements for them that collide often. Many fail. */
final class FeedWorkload {

    static final List<String> TABLES = List.of("t0", "t1", "t2");

    private final Random random;

    FeedWorkload(Random random) {
        this.random = random;
    }

    private String oneOf(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    String table() {
        return TABLES.get(random.nextInt(TABLES.size()));
    }

    List<String> schema() {
        List<String> schema = new ArrayList<>();
        TABLES.forEach(table -> schema.add(createTable(table)));
        for (int i = random.nextInt(4); i > 0; i--) {
            schema.add(oneOf(createIndex(), createTrigger()));
        }
        return schema;
    }

    private String createTable(String name) {
        String onConflict = oneOf("", "", "", " ON CONFLICT REPLACE", " ON CONFLICT IGNORE");
        String key = oneOf("", "k", "k", "k", "k DESC", "k, a", "a COLLATE NOCASE, k");
        String k = oneOf("INTEGER", "INTEGER", "TEXT", "TEXT COLLATE NOCASE", "REAL", "", "INT NOT NULL DEFAULT 2");
        String a = oneOf("", "UNIQUE" + onConflict, "TEXT COLLATE RTRIM UNIQUE", "NOT NULL DEFAULT b UNIQUE", "REAL");
        String b = oneOf("", "NUMERIC", "NOT NULL DEFAULT (abs(random() % 3)) UNIQUE", "CHECK (b IS NOT 3)");
        String action = oneOf("CASCADE", "CASCADE", "SET NULL", "NO ACTION DEFERRABLE INITIALLY DEFERRED");
        String p = oneOf("", "REFERENCES " + table() + "(k) ON UPDATE CASCADE ON DELETE " + action);
        String generated =
                oneOf("", "", ", g AS (a || b) STORED", ", g AS (a + b) UNIQUE", ", g AS (b * 2) STORED UNIQUE");
        return "CREATE TABLE " + name + "(k " + k + ", a " + a + ", b " + b + ", p " + p + generated
                + (key.isEmpty()
                        ? ", UNIQUE(k))"
                        : ", PRIMARY KEY(" + key + ")" + onConflict + oneOf(")", ")", ") WITHOUT ROWID"));
    }

    private String createIndex() {
        return "CREATE UNIQUE INDEX i" + random.nextInt(3) + " ON " + table()
                + oneOf("(k)", "(a, b)", "(lower(a) DESC, b)", "(b) WHERE a > 1", "(b ->> '$') WHERE json_valid(b)");
    }

    /** No BEFORE trigger changes its own table, as SQLite leaves the result of that undefined. */
    private String createTrigger() {
        int index = random.nextInt(TABLES.size());
        String own = TABLES.get(index);
        String head = "CREATE TRIGGER g" + random.nextInt(3);
        return head
                + oneOf(
                        " AFTER INSERT ON " + own + " BEGIN UPDATE " + own + " SET b = 5 WHERE k = new.k; END",
                        " AFTER UPDATE OF a ON " + own + " BEGIN REPLACE INTO " + table()
                                + "(k, a) VALUES(new.b, old.a); END",
                        " AFTER DELETE ON " + own + " BEGIN DELETE FROM " + table() + " WHERE a = old.k; END",
                        " AFTER UPDATE ON " + own + " WHEN new.b = 4 BEGIN SELECT RAISE(FAIL, 'four'); END",
                        " BEFORE INSERT ON " + own + " WHEN new.a = 1 BEGIN SELECT RAISE(IGNORE); END");
    }

    private String value() {
        return random.nextInt(3) > 0
                ? String.valueOf(random.nextInt(8) - 1)
                : oneOf(
                        "NULL",
                        "NULL",
                        "'b'",
                        "'B'",
                        "'b '",
                        "'2'",
                        "2.0",
                        "-0.0",
                        "2.5",
                        "''",
                        "x''",
                        "x'62'",
                        "CAST(x'ff00' AS TEXT)",
                        "1 << 40");
    }

    private String row() {
        return "(" + value() + ", " + value() + ", " + value() + ", " + oneOf("NULL", value()) + ")";
    }

    private String where() {
        return oneOf("", " WHERE k = " + value(), " WHERE a > " + value(), " WHERE b IS NOT " + value());
    }

    String write() {
        String or = oneOf("", "", "", " OR REPLACE", " OR REPLACE", " OR IGNORE", " OR IGNORE", " OR FAIL");
        String insert =
                "INSERT" + (random.nextInt(40) == 0 ? " OR ROLLBACK" : or) + " INTO " + table() + "(k, a, b, p)";
        String column = oneOf("k", "a", "b", "p", "rowid");
        return switch (random.nextInt(10)) {
            case 0, 1, 2 -> insert + " VALUES" + row();
            case 3 -> insert + " VALUES" + row() + ", " + row() + ", " + row() + oneOf("", " RETURNING k");
            case 4 -> insert + " SELECT a, k, b, p FROM " + table() + " LIMIT 4";
            case 5 -> insert + " VALUES" + row() + " ON CONFLICT DO UPDATE SET " + column + " = excluded.b";
            case 6, 7 -> "UPDATE" + or + " " + table() + " SET " + column + " = " + value() + where();
            case 8 ->
                "UPDATE" + or + " " + table() + " SET "
                        + oneOf("k = k + 1", "a = b, b = a", "b = changes()", "b = last_insert_rowid()") + where();
            default -> "DELETE FROM " + table() + where();
        };
    }

    String savepoint() {
        return oneOf("SAVEPOINT s", "SAVEPOINT s", "ROLLBACK TO s", "ROLLBACK TO s", "RELEASE s");
    }

    List<String> migration() {
        String table = table();
        return switch (random.nextInt(10)) {
            case 0, 1 -> List.of("ALTER TABLE " + table + " ADD x DEFAULT " + random.nextInt(3));
            case 2 -> List.of("ALTER TABLE " + table + oneOf(" DROP x", " RENAME x TO y", " DROP y"));
            case 3 -> List.of(createIndex());
            case 4 -> List.of(createTrigger());
            case 5 -> List.of(oneOf("DROP INDEX i", "DROP TRIGGER g") + random.nextInt(3));
            case 6 -> List.of("DROP TABLE " + table, createTable(table));
            case 7 ->
                List.of(
                        "ALTER TABLE " + table + " RENAME TO away",
                        "UPDATE away SET b = b + 10",
                        "ALTER TABLE away RENAME TO " + table);
            default ->
                List.of(
                        "PRAGMA foreign_keys = 0",
                        createTable("rebuilt"),
                        "INSERT OR IGNORE INTO rebuilt(k, a, b) SELECT k, a, b FROM " + table
                                + " WHERE typeof(k) = 'integer'",
                        "DROP TABLE " + table,
                        "PRAGMA legacy_alter_table = 1",
                        "ALTER TABLE rebuilt RENAME TO " + table);
        };
    }
}
