package io.lightraft.cluster.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.app.StopSchedule;
import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.cluster.fixture.NcClient;
import io.lightraft.cluster.fixture.ProcessCluster;
import io.lightraft.sql.transaction.TransactionDrain;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * JDBC clients that retry nothing get no error while the leadership moves and nodes are restarted. Use {@code
 * -Drestart.rounds=10} to get figures.
 */
@Tag("thorough")
@Tag("timing") // the driver leaves a node that stalls for two seconds
class RollingRestartIT {

    private static final int ROUNDS = Integer.getInteger("restart.rounds", 1);
    private static final int ROWS_PER_STEP = 10;
    private static final String READ_COMMITTED = "isolation=read-committed";
    private static final String INSERT = "INSERT INTO work VALUES(1)";

    /** One request, which adds one row. */
    private interface Request {
        void run(Connection first, Connection second) throws SQLException;
    }

    private record Client(AtomicLong rows, CompletableFuture<Void> end) {}

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final List<NcClient> idle = new CopyOnWriteArrayList<>();
    private final List<Client> clients = new ArrayList<>();
    private final LongAccumulator longestNanos = new LongAccumulator(Math::max, 0);
    private ProcessCluster cluster;
    private volatile boolean isOver;

    @BeforeEach
    void startCluster(@TempDir Path directory) throws Exception {
        cluster = new ProcessCluster(directory);
        cluster.startAll();
        cluster.http(0).run("CREATE TABLE work(a)");
        cluster.http(0).run("CREATE TABLE counter(id INTEGER PRIMARY KEY, n)");
        cluster.http(0).run("INSERT INTO counter VALUES(1, 0), (2, 0), (3, 0)");
        await().atMost(LocalCluster.TIMEOUT).ignoreExceptions().untilAsserted(() -> {
            try (Connection connection =
                    connect(READ_COMMITTED)) { // needs the rules that a new cluster raises by itself
                run(connection, count(1));
            }
        });
    }

    @AfterEach
    void destroy() throws InterruptedException, IOException {
        isOver = true;
        threads.shutdownNow();
        timer.shutdownNow();
        cluster.destroy();
        for (NcClient client : idle) {
            client.close();
        }
    }

    @Test
    void noRequestFails() throws Exception {
        start(READ_COMMITTED, (first, second) -> run(first, INSERT));
        start(READ_COMMITTED, (first, second) -> transaction(first, "SELECT n FROM counter", count(1), INSERT));
        start(READ_COMMITTED, (first, second) -> transaction(first, count(1), INSERT));
        start("begin=immediate", (first, second) -> transaction(first, count(2), count(2)));
        start(READ_COMMITTED, (outer, nested) -> {
            outer.setAutoCommit(false);
            run(outer, INSERT);
            transaction(nested, count(3));
            outer.commit();
        });

        for (int round = 0; round < ROUNDS; round++) {
            int successor = cluster.others(cluster.leader())[0];
            step("a handover", () -> {
                HttpSql.Reply reply = cluster.http(successor).post("/admin/leader", "{\"nodeId\":" + successor + "}");
                assertThat(reply.status()).as(reply.text()).isEqualTo(200);
            });
            step("a restart of the leader", () -> restart(cluster.leader()));
            step("a restart of a follower", () -> restart(cluster.others(cluster.leader())[0]));
        }

        isOver = true;
        clients.forEach(client -> client.end.join());
        long requests = clients.stream().mapToLong(client -> client.rows.get()).sum();
        assertThat(cluster.http(0).rows("SELECT count(*) + (SELECT n / 2 FROM counter WHERE id = 2) FROM work"))
                .containsExactly(Long.toString(requests));
    }

    /** Some transaction has always just begun, and none ends, so each phase of the drain takes all its time. */
    @Test
    @Tag("timing")
    void aLeaderHandsOverBeforeItExitsEvenAfterTheLongestDrain() throws Exception {
        int leader = cluster.leader();
        int[] others = cluster.others(leader);
        Runnable beginTransaction = () -> {
            try {
                NcClient client = cluster.nc(others[0]);
                idle.add(client);
                client.type("BEGIN ISOLATION LEVEL READ COMMITTED;\n" + INSERT + ";");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
        Future<?> arrivals = timer.scheduleWithFixedDelay(beginTransaction, 0, 100, TimeUnit.MILLISECONDS);
        await().atMost(LocalCluster.TIMEOUT)
                .until(() ->
                        cluster.http(leader).get("/admin/transactions").text().contains("\"id\""));

        Duration stop = cluster.terminate(leader);

        assertThat(arrivals.cancel(false))
                .as("transactions were still arriving")
                .isTrue();
        assertThat(List.of(
                        cluster.http(others[0]).raft(), cluster.http(others[1]).raft()))
                .anyMatch(raft -> raft.path("role").asString().equals("LEADER"));
        assertThat(cluster.node(leader).output()).doesNotContain("did not finish");
        assertThat(stop).isBetween(TransactionDrain.LIMIT.minusSeconds(1), StopSchedule.LIMIT);
    }

    private interface Event {
        void happen() throws Exception;
    }

    private void step(String name, Event event) throws Exception {
        awaitProgress();
        longestNanos.reset();
        event.happen();
        awaitProgress();
        System.out.println(name + ", longest request: " + TimeUnit.NANOSECONDS.toMillis(longestNanos.get()) + " ms");
    }

    private void restart(int node) throws Exception {
        cluster.terminate(node);
        cluster.startAll();
    }

    /** Throws the error of a client that has had one. */
    private void awaitProgress() {
        for (Client client : clients) {
            long target = client.rows.get() + ROWS_PER_STEP;
            await().atMost(LocalCluster.TIMEOUT).until(() -> client.rows.get() >= target || client.end.isDone());
            client.end.getNow(null);
        }
    }

    private void start(String options, Request request) {
        AtomicLong rows = new AtomicLong();
        clients.add(new Client(rows, CompletableFuture.runAsync(() -> repeat(options, request, rows), threads)));
    }

    private void repeat(String options, Request request, AtomicLong rows) {
        try (Connection first = connect(options);
                Connection second = connect(options)) {
            while (!isOver) {
                long startNanos = System.nanoTime();
                request.run(first, second);
                longestNanos.accumulate(System.nanoTime() - startNanos);
                rows.incrementAndGet();
            }
        } catch (SQLException e) {
            throw new AssertionError("a request failed", e);
        }
    }

    private Connection connect(String options) throws SQLException {
        String hosts = IntStream.range(0, ClusterFiles.NODES)
                .mapToObj(node -> "127.0.0.1:" + cluster.files.http(node))
                .collect(Collectors.joining(","));
        return DriverManager.getConnection("jdbc:lightraft://" + hosts + "/?" + options);
    }

    private static String count(int counter) {
        return "UPDATE counter SET n = n + 1 WHERE id = " + counter;
    }

    private static void transaction(Connection connection, String... statements) throws SQLException {
        connection.setAutoCommit(false);
        run(connection, statements);
        connection.commit();
    }

    private static void run(Connection connection, String... statements) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }
}
