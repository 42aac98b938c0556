package io.lightraft.bench;

import io.lightraft.bench.Load.Client;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/**
 * Measures whether a cluster gets slower or larger over time. Rows are inserted, updated, deleted and read, and their
 * number stays the same. Prints a Markdown table with a row for each minute.
 */
final class Ageing {

    private static final int CLIENTS = 16;
    private static final int ROWS = 10_000;

    private final AtomicLong lastRow = new AtomicLong();
    private final LongAdder writes = new LongAdder();
    private final LongAdder reads = new LongAdder();

    private Ageing() {}

    static void measure(int minutes) throws Exception {
        try (LightraftCluster cluster = LightraftCluster.byScript()) {
            cluster.start();
            new Ageing().run(cluster, minutes);
        }
    }

    private void run(LightraftCluster cluster, int minutes) throws Exception {
        cluster.post(0, "/db/execute", "[\"CREATE TABLE aged(id INTEGER PRIMARY KEY, value TEXT)\"]");
        System.out.println(
                "| minute | writes/s | reads/s | MB resident, all nodes | MB of logs |\n|---|---|---|---|---|");
        List<Long> writesByMinute = new ArrayList<>();
        for (int minute = 0; minute <= minutes; minute++) {
            Load.run(CLIENTS, 0, 60, client -> new MixedLoad(cluster.address(client % MeasuredCluster.NODES)));
            writesByMinute.add(writes.sum());
            System.out.printf(
                    Locale.ROOT,
                    "| %d | %,d | %,d | %d | %d |%n",
                    minute,
                    writes.sumThenReset() / 60,
                    reads.sumThenReset() / 60,
                    cluster.residentMegabytes(),
                    cluster.logMegabytes());
        }
        // Skip the first minute, in which the JIT compiles.
        int tenth = (minutes + 9) / 10;
        System.out.printf(
                Locale.ROOT,
                "%nWrites of the last %d minutes to those of the first, without minute 0: %.2f%n",
                tenth,
                (double) sum(writesByMinute.subList(minutes + 1 - tenth, minutes + 1))
                        / sum(writesByMinute.subList(1, 1 + tenth)));
    }

    private static long sum(List<Long> values) {
        return values.stream().mapToLong(Long::longValue).sum();
    }

    /** A client that does as many reads as writes. */
    private final class MixedLoad implements Client {

        private final HttpConnection connection;
        private long row;

        MixedLoad(String address) throws IOException {
            connection = new HttpConnection(address);
        }

        @Override
        public void once(long n) throws IOException {
            switch ((int) (n % 6)) {
                case 0 -> {
                    row = lastRow.incrementAndGet();
                    write("INSERT INTO aged VALUES(?, 'new')");
                }
                case 2 -> write("UPDATE aged SET value = 'changed' WHERE id = ?");
                case 4 -> write("DELETE FROM aged WHERE id = ? - " + ROWS);
                default -> {
                    connection.post("/db/query", "[[\"SELECT value FROM aged WHERE id = ?\"," + row + "]]");
                    reads.increment();
                }
            }
        }

        private void write(String sql) throws IOException {
            connection.post("/db/execute", "[[\"" + sql + "\"," + row + "]]");
            writes.increment();
        }

        @Override
        public void close() throws IOException {
            connection.close();
        }
    }
}
