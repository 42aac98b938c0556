package io.lightraft.bench;

import io.lightraft.bench.Load.Result;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Runs nc sessions that each wait for every answer. TRANSACTIONS sends {@code BEGIN IMMEDIATE}, two UPDATEs and {@code
 * COMMIT} on four lines. LINES sends the same on one line. PLAIN sends single UPDATEs. PLAIN_BESIDE_READER and
 * PLAIN_BESIDE_BEGUN do so while another session has an open transaction that has read, or only begun.
 *
 * <p>Usage: {@code TransactionBenchmark WORKLOAD SESSIONS SECONDS HOST:PORT...}; sessions are spread over the
 * addresses.
 */
final class TransactionBenchmark {

    private static final int WARM_UP_SECONDS = 3;
    private static final int ROWS = 1_000;

    enum Workload {
        TRANSACTIONS,
        LINES,
        PLAIN,
        PLAIN_BESIDE_READER,
        PLAIN_BESIDE_BEGUN
    }

    private TransactionBenchmark() {}

    public static void main(String[] args) throws Exception {
        Workload workload = Workload.valueOf(args[0].toUpperCase(Locale.ROOT));
        int sessions = Integer.parseInt(args[1]);
        List<String> addresses = Arrays.asList(args).subList(3, args.length);
        try (Nc setUp = new Nc(addresses.get(0));
                Nc idle = new Nc(addresses.get(0))) {
            setUp.ask("CREATE TABLE IF NOT EXISTS tx_bench(id INTEGER PRIMARY KEY, n INTEGER)");
            setUp.ask("INSERT OR IGNORE INTO tx_bench WITH RECURSIVE i(x) AS (VALUES(0) UNION ALL SELECT x + 1 FROM i"
                    + " WHERE x < " + (ROWS - 1) + ") SELECT x, 0 FROM i");
            if (workload == Workload.PLAIN_BESIDE_READER || workload == Workload.PLAIN_BESIDE_BEGUN) {
                idle.ask("BEGIN");
            }
            if (workload == Workload.PLAIN_BESIDE_READER) {
                idle.ask("SELECT sum(n) FROM tx_bench");
            }
            Result result = Load.run(
                    sessions,
                    WARM_UP_SECONDS,
                    Integer.parseInt(args[2]),
                    session -> Nc.client(
                            addresses.get(session % addresses.size()),
                            (nc, n) -> once(workload, nc, (int) ((session + 7 * n) % ROWS))));
            System.out.printf(
                    Locale.ROOT,
                    "%s sessions=%d per second=%.0f mean=%.2f ms%n",
                    workload,
                    sessions,
                    result.perSecond(),
                    sessions * 1e3 / result.perSecond());
        }
    }

    private static void once(Workload workload, Nc nc, int row) throws IOException {
        String take = "UPDATE tx_bench SET n = n - 1 WHERE id = " + row;
        String give = "UPDATE tx_bench SET n = n + 1 WHERE id = " + (row + 1) % ROWS;
        switch (workload) {
            case TRANSACTIONS -> {
                nc.ask("BEGIN IMMEDIATE");
                nc.ask(take);
                nc.ask(give);
                nc.ask("COMMIT");
            }
            case LINES -> nc.ask("BEGIN; " + take + "; " + give + "; COMMIT");
            default -> nc.ask(give);
        }
    }
}
