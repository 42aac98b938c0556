package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.embedded.EmbeddedNode;
import io.lightraft.embedded.LightraftProperties;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the outcomes reported to a program with the table, while another thread cancels its statements at random. A
 * write reported as done must be there once, and a write reported as not done must be absent. Any other write must be
 * there completely or not at all.
 */
@Tag("thorough")
class RandomCancelTests {

    private static final long NANOS = TimeUnit.SECONDS.toNanos(20);

    private enum Outcome {
        DONE,
        NOT_DONE,
        UNKNOWN
    }

    private record Group(List<Integer> values, Outcome told, String by) {

        /**
         * @param there how often each value occurs in the table
         */
        boolean isTrue(Map<Integer, Integer> there) {
            Set<Integer> counts = new HashSet<>();
            values.forEach(value -> counts.add(there.getOrDefault(value, 0)));
            return switch (told) {
                case DONE -> Set.of(1).containsAll(counts);
                case NOT_DONE -> Set.of(0).containsAll(counts);
                case UNKNOWN -> counts.size() < 2 && Set.of(0, 1).containsAll(counts);
            };
        }
    }

    private final long seed = Seeds.fresh();
    private final Random random = new Random(seed);
    private final List<Group> groups = new ArrayList<>();
    private volatile Statement current;
    private int next;

    private List<Integer> values() {
        List<Integer> values = new ArrayList<>();
        for (int i = random.nextInt(3); i >= 0; i--) {
            values.add(++next);
        }
        return values;
    }

    private static String insert(List<Integer> values) {
        return "INSERT INTO t VALUES("
                + String.join("), (", values.stream().map(String::valueOf).toList()) + ")";
    }

    private interface Work {
        void run() throws SQLException;
    }

    private void note(List<Integer> values, String by, Work work) {
        try {
            work.run();
            groups.add(new Group(values, Outcome.DONE, by));
        } catch (SQLException e) {
            groups.add(new Group(
                    values, "08007".equals(e.getSQLState()) ? Outcome.UNKNOWN : Outcome.NOT_DONE, by + ": " + e));
        }
    }

    private void alone(Statement statement) {
        List<Integer> values = values();
        switch (random.nextInt(3)) {
            case 0 -> note(values, "INSERT", () -> statement.executeUpdate(insert(values)));
            case 1 ->
                note(
                        values,
                        "INSERT with keys",
                        () -> statement.executeUpdate(insert(values), Statement.RETURN_GENERATED_KEYS));
            default -> {
                note(values, "batch", () -> {
                    for (int value : values) {
                        statement.addBatch(insert(List.of(value)));
                    }
                    statement.executeBatch();
                });
            }
        }
    }

    /** Runs a transaction. Its failed statements must not be committed, and if it is lost, none of them may be. */
    private void transaction(Connection connection, Statement statement) throws SQLException {
        connection.setAutoCommit(false);
        List<Integer> all = new ArrayList<>();
        for (int i = random.nextInt(4); i >= 0; i--) {
            List<Integer> values = values();
            try {
                switch (random.nextInt(4)) {
                    case 0 ->
                        statement
                                .executeQuery("SELECT count(*) FROM t")
                                .getMetaData()
                                .getTableName(1);
                    case 1 -> connection.isValid(5);
                    default -> {
                        statement.executeUpdate(insert(values));
                        all.addAll(values);
                    }
                }
            } catch (SQLException e) {
                groups.add(new Group(values, Outcome.NOT_DONE, "in a transaction: " + e));
            }
        }
        if (random.nextInt(4) > 0) {
            note(all, "COMMIT", connection::commit);
        } else {
            groups.add(new Group(all, Outcome.NOT_DONE, "ROLLBACK"));
        }
        connection.rollback();
        connection.setAutoCommit(true);
    }

    private void cancelNowAndThen(CompletableFuture<Void> end) {
        Random times = new Random(seed);
        while (!end.isDone()) {
            LockSupport.parkNanos(times.nextInt(12_000_000));
            Statement running = current;
            try {
                if (running != null && times.nextInt(3) == 0) {
                    running.cancel();
                }
            } catch (SQLException e) {
                // the statement has just been closed
            }
        }
    }

    private static Map<Integer, Integer> counts(Connection connection) throws SQLException {
        Map<Integer, Integer> counts = new HashMap<>();
        try (ResultSet rows = connection.createStatement().executeQuery("SELECT x FROM t")) {
            while (rows.next()) {
                counts.merge(rows.getInt(1), 1, Integer::sum);
            }
        }
        return counts;
    }

    @Test
    void nobodyIsToldWhatIsNotSo(@TempDir Path directory) throws Exception {
        try (EmbeddedNode node = new EmbeddedNode(LightraftProperties.in(directory), failure -> {})) {
            node.start();
            CompletableFuture<Void> end = new CompletableFuture<>();
            try (Connection connection = node.dataSource().getConnection()) {
                connection.createStatement().execute("CREATE TABLE t(x)");
                CompletableFuture<Void> cancels = CompletableFuture.runAsync(() -> cancelNowAndThen(end));
                for (long begin = System.nanoTime(); System.nanoTime() - begin < NANOS; ) {
                    try (Statement statement = connection.createStatement()) {
                        current = statement;
                        if (random.nextBoolean()) {
                            alone(statement);
                        } else {
                            transaction(connection, statement);
                        }
                    }
                }
                end.complete(null);
                cancels.join();
            }
            // Write before counting: a cancelled write may still be in flight.
            try (Connection connection = node.dataSource().getConnection()) {
                connection.createStatement().execute("INSERT INTO t VALUES(0)");
                Map<Integer, Integer> there = counts(connection);
                assertThat(groups).hasSizeGreaterThan(50);
                assertThat(groups)
                        .as("seed %s", seed)
                        .filteredOn(group -> !group.isTrue(there))
                        .isEmpty();
            }
        }
    }
}
