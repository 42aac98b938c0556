package io.lightraft.sql.apply;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.command.Commands;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.table.RunningHash;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Measures a state machine on its own. It reports how many entries a second it applies in batches of 1, 16 and 128,
 * each entry a single-row INSERT with one parameter. It also compares a column with DEFAULT CURRENT_TIMESTAMP and one
 * with a literal, in alternating runs, and measures the cost of the running hash per entry.
 *
 * <p>Run its main with the test class path. The argument is a directory on the disk to be measured.
 */
final class ApplyBenchmark {

    private static final int ROUNDS = 4;
    private static final int TURNS = 6;
    private static final long ROUND_NANOS = 2_000_000_000L;
    private static final int FOLDS = 20_000_000;

    private ApplyBenchmark() {}

    public static void main(String[] arguments) throws Exception {
        Path directory = Files.createTempDirectory(Path.of(arguments[0]), "apply");
        for (int batch : new int[] {1, 16, 128}) {
            try (SqliteStateMachine machine = open(directory.resolve("batch-" + batch + ".sqlite"))) {
                for (int round = 0; round < ROUNDS; round++) {
                    System.out.printf("batch %3d  %,8d entries/s%n", batch, perSecond(machine, batch, "t"));
                }
            }
        }
        try (SqliteStateMachine machine = open(directory.resolve("default.sqlite"))) {
            for (int turn = 0; turn < TURNS; turn++) {
                System.out.printf(
                        "batch  16  literal %,.1f us, CURRENT_TIMESTAMP %,.1f us an entry%n",
                        1e6 / perSecond(machine, 16, "literal"), 1e6 / perSecond(machine, 16, "clock"));
            }
        }
        System.out.printf("running hash  %,.1f ns an entry%n", hashNanos());
    }

    private static SqliteStateMachine open(Path file) {
        SqliteStateMachine machine = SqliteStateMachine.open(file, ClusterLimits.DEFAULT);
        Log.run(machine, "CREATE TABLE t(id INTEGER PRIMARY KEY, v TEXT)");
        Log.run(machine, "CREATE TABLE literal(id INTEGER PRIMARY KEY, v TEXT, at TEXT DEFAULT '2026-01-01 00:00:00')");
        Log.run(machine, "CREATE TABLE clock(id INTEGER PRIMARY KEY, v TEXT, at TEXT DEFAULT CURRENT_TIMESTAMP)");
        return machine;
    }

    private static long perSecond(SqliteStateMachine machine, int batch, String table) {
        Log log = new Log(machine.applied().index());
        long applied = 0;
        long start = System.nanoTime();
        while (System.nanoTime() - start < ROUND_NANOS) {
            List<CommittedEntry> entries = new ArrayList<>(batch);
            for (int i = 0; i < batch; i++) {
                Statement insert = new Statement(
                        "INSERT INTO " + table + "(v) VALUES(?)", List.of("value " + applied + i), Map.of());
                entries.add(log.entry(Commands.write(List.of(insert), false, (long) i)));
            }
            machine.apply(entries);
            applied += batch;
        }
        return applied * 1_000_000_000L / (System.nanoTime() - start);
    }

    private static double hashNanos() {
        long hash = 0;
        long start = 0;
        for (int i = -FOLDS; i < FOLDS; i++) {
            start = i == 0 ? System.nanoTime() : start;
            hash = RunningHash.fold(hash, i, List.of(new StatementResult.Changed(1, i)));
        }
        double nanos = (double) (System.nanoTime() - start) / FOLDS;
        return hash == 0 ? 0 : nanos;
    }
}
