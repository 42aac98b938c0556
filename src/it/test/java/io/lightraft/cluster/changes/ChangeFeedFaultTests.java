package io.lightraft.cluster.changes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.Seeds;
import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.FeedReplica;
import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.LocalCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A consumer rebuilds the tables from snapshot and feed, while transactions, migrations, a load and faults go on. */
@Tag("thorough")
class ChangeFeedFaultTests {

    private static final List<String> TABLES = List.of("t0", "t1", "t2");
    private static final int CHANGES_PER_PHASE = 60;

    private interface Step {
        void run() throws Exception;
    }

    @TempDir
    Path directory;

    private final long seed = Seeds.fresh();
    private final Random random = new Random(seed);

    /** Writers share it, and a comparison excludes them. */
    private final ReadWriteLock writing = new ReentrantReadWriteLock(true);

    private volatile boolean done;

    @Test
    void aConsumerEndsWithTheClustersContentAndEveryNodeGivesTheSameFeed() throws Exception {
        try (LocalCluster cluster = new LocalCluster(directory, 5_000)) {
            cluster.files.logEntries(30); // so that a node that was down catches up from a snapshot
            cluster.startAll();
            HttpSql leader = cluster.http(cluster.awaitLeader());
            for (String table : TABLES) {
                leader.run(createTable(table));
                leader.run("INSERT INTO " + table + " VALUES(1, 'a', 1, 'first'), (2, 'b', 2, NULL)");
                leader.run("PRAGMA watch='" + table + "'");
            }
            leader.run("CREATE TRIGGER copy AFTER DELETE ON t0 BEGIN UPDATE t1 SET v = old.v WHERE a = old.a; END");
            List<CompletableFuture<Void>> writers = List.of(write(cluster, "concurrent"), write(cluster, "immediate"));
            try (FeedReplica consumer = new FeedReplica(cluster.files)) {
                runPhases(cluster, consumer);
                done = true;
                writers.forEach(CompletableFuture::join);
                compare(cluster, consumer);
                assertSameFeedOnAllNodes(cluster, consumer);
            } finally {
                done = true;
            }
        } catch (Exception | AssertionError e) {
            throw new AssertionError("seed " + seed, e);
        }
    }

    private void runPhases(LocalCluster cluster, FeedReplica consumer) throws Exception {
        Step stopLeader = () -> restart(cluster, consumer, cluster.awaitLeader());
        Step stopConsumersNode = () -> restart(cluster, consumer, consumer.node());
        phase(cluster, consumer, () -> {});
        byte[] earlier = cluster.http(0).backup("");
        phase(cluster, consumer, stopLeader);
        phase(cluster, consumer, stopConsumersNode);
        assertThat(consumer.snapshots()).as("faults need no second snapshot").isOne();

        phase(cluster, consumer, () -> cluster.http(1).run("ALTER TABLE t1 ADD COLUMN added DEFAULT 7"));
        String rebuild = "BEGIN; " + createTable("fresh") + "; INSERT OR IGNORE INTO fresh SELECT a, b, u, v FROM t2;"
                + " DROP TABLE t2; ALTER TABLE fresh RENAME TO t2; COMMIT";
        phase(cluster, consumer, () -> {
            cluster.http(2).run(rebuild);
            stopConsumersNode.run();
        });
        phase(cluster, consumer, () -> {
            cluster.http(0).load(earlier);
            stopLeader.run();
        });
        assertThat(consumer.snapshots()).as("one more per migration and load").isBetween(4, 6);
    }

    private void phase(LocalCluster cluster, FeedReplica consumer, Step step) throws Exception {
        step.run();
        awaitMoreChanges(consumer);
        compare(cluster, consumer);
    }

    private static void restart(LocalCluster cluster, FeedReplica consumer, int node) {
        cluster.stop(node);
        awaitMoreChanges(consumer);
        cluster.start(node);
        cluster.awaitLeader();
    }

    private static void awaitMoreChanges(FeedReplica consumer) {
        int wanted = consumer.applied().size() + CHANGES_PER_PHASE;
        await().atMost(LocalCluster.TIMEOUT).until(() -> consumer.applied().size() >= wanted);
    }

    /** Pauses the writers, lets the consumer catch up, and compares its rows with those that a SELECT returns. */
    private void compare(LocalCluster cluster, FeedReplica consumer) throws IOException {
        writing.writeLock().lock();
        try {
            HttpSql http = cluster.http(cluster.awaitLeader());
            await().atMost(LocalCluster.TIMEOUT)
                    .until(() -> http.rows("PRAGMA changes").get(0).startsWith(consumer.position() + "|"));
            for (String table : TABLES) {
                JsonNode result = http.query("SELECT * FROM " + table, "&associative")
                        .json()
                        .at("/results/0");
                List<String> columns = List.copyOf(result.get("types").propertyNames());
                assertThat(cells(consumer.rows(table), columns))
                        .as(table)
                        .containsExactlyInAnyOrderElementsOf(
                                cells(result.path("rows").valueStream().toList(), columns));
            }
        } finally {
            writing.writeLock().unlock();
        }
    }

    private static List<String> cells(List<JsonNode> rows, List<String> columns) {
        return rows.stream()
                .map(row -> columns.stream()
                        .map(row::get)
                        .map(value -> value.has("base64") ? asText(value) : value.toString())
                        .toList()
                        .toString())
                .toList();
    }

    /** Returns a blob as /db/query shows it in a column without a type. */
    private static String asText(JsonNode blob) {
        return '"'
                + new String(Base64.getDecoder().decode(blob.get("base64").asString()), StandardCharsets.UTF_8)
                + '"';
    }

    private static void assertSameFeedOnAllNodes(LocalCluster cluster, FeedReplica consumer) throws IOException {
        String feed = cluster.http(0).get("/db/changes?after=oldest&wait=0").text();
        for (int node = 1; node < ClusterFiles.NODES; node++) {
            assertThat(cluster.http(node).get("/db/changes?after=oldest&wait=0").text())
                    .isEqualTo(feed);
        }
        assertThat(feed.lines().map(JsonMapper.shared()::readTree)).containsSubsequence(consumer.applied());
    }

    private String createTable(String name) {
        String columns = "CREATE TABLE " + name + "(a INTEGER NOT NULL, b TEXT NOT NULL, u"
                + pick(random, "", " UNIQUE", " UNIQUE ON CONFLICT REPLACE") + ", v";
        return columns
                + pick(
                        random,
                        ")",
                        ", PRIMARY KEY(a))",
                        ", PRIMARY KEY(b COLLATE NOCASE, a))",
                        ", PRIMARY KEY(a, b)) WITHOUT ROWID");
    }

    private CompletableFuture<Void> write(LocalCluster cluster, String begin) {
        Random own = new Random(random.nextLong());
        String url = IntStream.range(0, ClusterFiles.NODES)
                .mapToObj(node -> "127.0.0.1:" + cluster.files.http(node))
                .collect(Collectors.joining(",", "jdbc:lightraft://", "/?begin=" + begin));
        Runnable loop = () -> {
            while (!done) {
                writing.readLock().lock();
                try (Connection connection = DriverManager.getConnection(url)) {
                    transaction(connection, own);
                } catch (SQLException e) {
                    // Conflicts, constraints and lost leaders are all part of the test.
                } finally {
                    writing.readLock().unlock();
                }
            }
        };
        return CompletableFuture.runAsync(loop, task -> new Thread(task, "writer-" + begin).start());
    }

    private static void transaction(Connection connection, Random random) throws SQLException {
        List<String> statements = new ArrayList<>();
        for (int i = random.nextInt(4); i >= 0; i--) {
            statements.add(statement(random));
        }
        connection.setAutoCommit(statements.size() == 1);
        try (Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
        if (statements.size() > 1 && random.nextInt(8) > 0) {
            connection.commit();
        }
    }

    private static String statement(Random random) {
        String table = TABLES.get(random.nextInt(TABLES.size()));
        int a = random.nextInt(20);
        String value = pick(
                random, "NULL", "random()", "0.25", "'é\"' || char(10)", "CAST(hex(randomblob(2)) AS BLOB)", "" + a);
        String row = " INTO " + table + "(a, b, u, v) VALUES(" + a + ", " + pick(random, "'a'", "'A'", "'b'") + ", "
                + random.nextInt(30) + ", " + value + ")";
        return pick(
                random,
                "INSERT OR IGNORE" + row,
                "REPLACE" + row,
                "INSERT" + row + " ON CONFLICT DO UPDATE SET v = excluded.v",
                "UPDATE " + table + " SET v = " + value + " WHERE a % 5 = " + a % 5,
                "UPDATE OR REPLACE " + table + " SET a = " + random.nextInt(20) + " WHERE a = " + a,
                "DELETE FROM " + table + " WHERE a = " + a);
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
