package io.lightraft.sql.transaction;

import io.lightraft.sql.text.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The rest of a database, around the tables that a test writes. Like a real one it has keys, indexes, triggers and views.
 *
 * @param rows how many each table has that refers to one of the test's
 */
record Surroundings(int tables, int rows) {

    static final Surroundings SMALL = new Surroundings(10, 3);
    static final Surroundings LARGE = new Surroundings(300, 3_000);

    static String table(int number) {
        return "around_" + number;
    }

    /** Returns the statements that create its own tables. */
    List<String> definitions() {
        List<String> definitions = new ArrayList<>();
        for (int i = 0; i < tables; i++) {
            String table = table(i);
            definitions.add("CREATE TABLE %s(id INTEGER PRIMARY KEY, code TEXT UNIQUE, up INT REFERENCES %s, name TEXT)"
                    .formatted(table, table(i / 2)));
            if (i % 10 == 0) {
                definitions.add("CREATE INDEX %1$s_up ON %1$s(up)".formatted(table));
                definitions.add("CREATE VIEW %1$s_names AS SELECT name FROM %1$s".formatted(table));
                definitions.add(
                        "CREATE TRIGGER %1$s_named AFTER UPDATE OF code ON %1$s BEGIN UPDATE %1$s SET name = 1; END"
                                .formatted(table));
            }
        }
        return definitions;
    }

    /** Returns the statements that give a table a child without an index. Its keys are NULL, so no answer depends on it. */
    List<String> childOf(String table, int keyColumns) {
        String child = Token.quoted("child of " + table);
        String columns = IntStream.range(0, keyColumns).mapToObj(i -> "k" + i).collect(Collectors.joining(", "));
        return List.of(
                "CREATE TABLE %1$s(n, %2$s, FOREIGN KEY(%2$s) REFERENCES %3$s)"
                        .formatted(child, columns, Token.quoted(table)),
                "WITH RECURSIVE s(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM s LIMIT %d) INSERT INTO %s(n) SELECT i FROM s"
                        .formatted(rows, child));
    }
}
