package io.lightraft.bench;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;

/** Reports and batches in the same SQL beside PostgreSQL, from one client. */
final class ReportsComparison {

    private static final int ROWS = 300_000;
    private static final int RUNS_PER_ROUND = 3;
    private static final int BATCHES_PER_ROUND = 20;

    private final Options options;

    ReportsComparison(Options options) {
        this.options = options;
    }

    List<Table> measure() throws Exception {
        try (PostgresCluster postgres = new PostgresCluster();
                LightraftCluster lightraft = new LightraftCluster(options.script(), MeasuredCluster.NODES)) {
            postgres.start(PostgresCluster.PORT);
            lightraft.start();
            try (Connection ours = DriverManager.getConnection(lightraft.recommendedUrl());
                    Connection theirs = DriverManager.getConnection(PostgresCluster.URL)) {
                fill(ours);
                fill(theirs);
                Settling.settle(() -> runOnBoth(ours, theirs));
                String unit = String.format(Locale.ROOT, "ms, with %,d rows", ROWS);
                return List.of(
                        compare(ours, theirs, Table.ofTimes("reports", unit, "PostgreSQL " + postgres.version())));
            }
        }
    }

    private static void fill(Connection connection) throws SQLException {
        Report.createTables(connection);
        millisToInsert(connection, 0, ROWS / Report.BATCH_ROWS);
        try (Statement statement = connection.createStatement()) {
            statement.execute("ANALYZE");
        }
    }

    private static void runOnBoth(Connection ours, Connection theirs) throws SQLException {
        for (Report report : Report.values()) {
            if (report.run(ours) != report.run(theirs)) {
                throw new IllegalStateException(report + " has another number of rows than on PostgreSQL");
            }
        }
    }

    private Table compare(Connection ours, Connection theirs, Table table) {
        for (int round = 0; round < options.rounds(); round++) {
            for (Report report : Report.values()) {
                Table.Pair times = table.row("`" + Options.nameOf(report) + "`: " + report.description);
                times.ours().measure(() -> millis(ours, report));
                times.theirs().measure(() -> millis(theirs, report));
            }
        }
        for (int round = 0; round < options.rounds(); round++) { // last, because the table grows
            long firstId = ROWS + (long) round * BATCHES_PER_ROUND * Report.BATCH_ROWS;
            Table.Pair times = table.row("`fill`: 20 times `executeBatch` of 1,000 rows");
            times.ours().measure(() -> millisToInsert(ours, firstId, BATCHES_PER_ROUND));
            times.theirs().measure(() -> millisToInsert(theirs, firstId, BATCHES_PER_ROUND));
        }
        return table;
    }

    private static double millis(Connection connection, Report report) throws SQLException {
        long start = System.nanoTime();
        for (int run = 0; run < RUNS_PER_ROUND; run++) {
            report.run(connection);
        }
        return (System.nanoTime() - start) / 1e6 / RUNS_PER_ROUND;
    }

    private static double millisToInsert(Connection connection, long firstId, int batches) throws SQLException {
        long start = System.nanoTime();
        for (long batch = 0; batch < batches; batch++) {
            Report.insertBatch(connection, firstId + batch * Report.BATCH_ROWS);
        }
        return (System.nanoTime() - start) / 1e6;
    }
}
