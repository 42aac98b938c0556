package io.lightraft.bench;

import io.lightraft.sql.connection.PageCache;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;

/** Statements that write many rows, on one node and in the same SQLite library without Lightraft. */
final class SqliteComparison {

    private static final int ROWS = 200_000;
    private static final int RUNS_PER_ROUND = 2;
    private static final String GENERATED = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < "
            + ROWS + ") SELECT i * 7919 % 1000003, 'row ' || i FROM n";
    private static final String STORED = "SELECT number, name FROM source";

    private record Shape(String title, String verb, String table, String query) {}

    private static final List<Shape> SHAPES = List.of(
            new Shape("from another table", "INSERT", "plain", STORED),
            new Shape("from a recursive query", "INSERT", "plain", GENERATED),
            new Shape("into a table with an index", "INSERT", "sorted", STORED),
            new Shape("from another table, with `OR REPLACE`", "INSERT OR REPLACE", "plain", STORED));

    private final Options options;

    SqliteComparison(Options options) {
        this.options = options;
    }

    List<Table> measure() throws Exception {
        try (LightraftCluster node = new LightraftCluster(options.script(), 1)) {
            node.start();
            String plainUrl =
                    "jdbc:sqlite:" + node.directory.resolve("plain.sqlite") + "?journal_mode=WAL&synchronous=FULL";
            try (AppSession ours = new AppSession(DriverManager.getConnection(node.url()), 0, 0);
                    Connection sqlite = DriverManager.getConnection(plainUrl)) {
                PageCache.LARGE.applyTo(sqlite); // as on a node's writer
                AppSession plain = new AppSession(sqlite, 0, 0);
                prepare(ours);
                prepare(plain);
                return List.of(compare(ours, plain));
            }
        }
    }

    private Table compare(AppSession ours, AppSession plain) {
        Table table = new Table("bulk", String.format(Locale.ROOT, "ms for %,d rows; less is better", ROWS), "SQLite");
        for (int round = 0; round < options.rounds(); round++) {
            for (Shape shape : SHAPES) {
                table.row(shape.title).ours().measure(() -> millis(ours, shape));
                table.row(shape.title).theirs().measure(() -> millis(plain, shape));
            }
        }
        return table;
    }

    private static void prepare(AppSession db) throws SQLException {
        for (String table : List.of("source", "plain", "sorted")) {
            db.update("CREATE TABLE " + table + "(id INTEGER PRIMARY KEY, number INTEGER, name TEXT)");
        }
        db.update("CREATE INDEX by_number ON sorted(number)");
        db.update("INSERT INTO source(number, name) " + GENERATED);
        millis(db, SHAPES.get(0)); // warm-up
    }

    private static double millis(AppSession db, Shape shape) throws SQLException {
        long nanos = 0;
        for (int run = 0; run < RUNS_PER_ROUND; run++) {
            long start = System.nanoTime();
            db.update(shape.verb + " INTO " + shape.table + "(number, name) " + shape.query);
            nanos += System.nanoTime() - start;
            db.checkEqual("SELECT count(*) FROM " + shape.table, "SELECT " + ROWS);
            db.update("DELETE FROM " + shape.table);
        }
        return nanos / 1e6 / RUNS_PER_ROUND;
    }
}
