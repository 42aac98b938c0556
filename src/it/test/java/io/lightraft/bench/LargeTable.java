package io.lightraft.bench;

import java.io.IOException;
import java.util.Locale;

/**
 * Measures whether writes get slower in a large table, with rows of 1 kB and an index in random order. A small table is
 * measured before and after, because the JVM gets faster in the meantime.
 */
final class LargeTable {

    private static final int SMALL_MEGABYTES = 10;
    private static final int ROWS_A_REQUEST = 5_000;
    private static final int CLIENTS = 64;

    private final LightraftCluster cluster;
    private final int seconds;

    private LargeTable(LightraftCluster cluster, int seconds) {
        this.cluster = cluster;
        this.seconds = seconds;
    }

    static void measure(int megabytes, int seconds) throws Exception {
        try (LightraftCluster cluster = LightraftCluster.byScript()) {
            cluster.start();
            cluster.load(Work.WRITES, cluster.awaitLeader(), CLIENTS, Trial.WARM_UP_SECONDS, 0);
            new LargeTable(cluster, seconds).run(megabytes);
        }
    }

    private void run(int megabytes) throws Exception {
        empty();
        grow(SMALL_MEGABYTES);
        double before = writesPerSecond();
        grow(megabytes);
        double large = writesPerSecond();
        long reached = cluster.databaseMegabytes();
        empty();
        insert(SMALL_MEGABYTES * 1_000 / ROWS_A_REQUEST);
        double after = writesPerSecond();
        System.out.printf(
                Locale.ROOT,
                "writes/s, %d clients: %,.0f with %,d MB; %,.0f before and %,.0f after it with %d MB; ratio %.2f%n",
                CLIENTS,
                large,
                reached,
                before,
                after,
                SMALL_MEGABYTES,
                2 * large / (before + after));
    }

    private void empty() throws IOException {
        execute("DROP TABLE written");
        execute("CREATE TABLE written(id INTEGER PRIMARY KEY, value TEXT, key INTEGER DEFAULT (random()))");
        execute("CREATE INDEX written_key ON written(key)");
    }

    private void grow(int megabytes) throws IOException {
        while (cluster.databaseMegabytes() < megabytes) {
            insert(1);
        }
    }

    private void insert(int requests) throws IOException {
        for (int i = 0; i < requests; i++) {
            execute("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < " + ROWS_A_REQUEST
                    + ") INSERT INTO written(value) SELECT hex(randomblob(500)) FROM n");
        }
    }

    private void execute(String sql) throws IOException {
        cluster.post(0, "/db/execute?timeout=60s", "[\"" + sql + "\"]");
    }

    private double writesPerSecond() throws Exception {
        return cluster.load(Work.WRITES, cluster.awaitLeader(), CLIENTS, 3, seconds)
                .perSecond();
    }
}
