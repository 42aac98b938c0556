package io.lightraft.cluster.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.LongRunning;
import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.SupervisedNode;
import io.lightraft.node.MutantLoader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a write that crashes every process that applies it. The three processes are restarted as systemd would do it.
 * No known statement causes such a crash, so this build adds an SQL function that does.
 */
@Tag("thorough")
@LongRunning
class PoisonEntryTests {

    private static final String WRITE = "INSERT INTO t VALUES(end_process())";

    /** The test takes one minute on an idle machine. */
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @TempDir
    Path directory;

    private final List<SupervisedNode> nodes = new ArrayList<>();

    @AfterEach
    void stop() throws InterruptedException {
        for (SupervisedNode node : nodes) {
            node.close();
        }
    }

    private HttpSql start(ClusterFiles files) throws IOException {
        Path build = directory.resolve("build");
        MutantLoader.write(build, "sql/connection/SqliteConnections.java", "config.toProperties());", """
                config.toProperties());
                org.sqlite.Function.create(connection, "end_process", new org.sqlite.Function() {
                    @Override
                    protected void xFunc() {
                        if (Thread.currentThread().getName().endsWith("-apply")) {
                            Runtime.getRuntime().halt(134);
                        }
                    }
                });
                org.sqlite.Function.create(connection, "take_memory", new org.sqlite.Function() {
                    @Override
                    protected void xFunc() throws SQLException {
                        String node = args() == 0 ? "n" : "n" + value_int(0);
                        if (Thread.currentThread().getName().matches(node + ".*-apply")) {
                            error("a function failed on this node: " + new OutOfMemoryError("Java heap space"));
                        }
                    }
                });
                """);
        for (int node = 0; node < ClusterFiles.NODES; node++) {
            nodes.add(new SupervisedNode(files, node, build, "-Xmx200m"));
        }
        return new HttpSql(files.http(0));
    }

    @Test
    void hasFailedOnAllNodesSoonAndNothingElseIsLost() throws Exception {
        ClusterFiles files = new ClusterFiles(directory, 20_000);
        HttpSql first = start(files);
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() ->
                        first.execute("20s", "CREATE TABLE IF NOT EXISTS t(a)").status() == 200);
        for (int i = 0; i < 20; i++) {
            first.run("INSERT INTO t VALUES(" + i + ")");
        }

        long begun = System.nanoTime();
        try {
            assertThat(first.execute("1s", WRITE).text()).contains("error");
        } catch (IOException cutOff) {
            // The crash cut the connection.
        }
        for (int node = 0; node < ClusterFiles.NODES; node++) {
            HttpSql http = new HttpSql(files.http(node));
            int value = 100 + node;
            await().atMost(TIMEOUT)
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(http.execute("10s", "INSERT INTO t VALUES(" + value + ")")
                                    .text())
                            .contains("rows_affected"));
        }
        System.out.printf(
                "all nodes write again %d s after a statement that ends processes; starts: %s%n",
                (System.nanoTime() - begun) / 1_000_000_000,
                nodes.stream().map(SupervisedNode::starts).toList());
        for (int node = 0; node < ClusterFiles.NODES; node++) {
            assertThat(new HttpSql(files.http(node)).rows("SELECT count(DISTINCT a) FROM t"))
                    .as("rows on node %d", node)
                    .isEqualTo(List.of("23"));
        }

        assertThat(first.execute("10s", WRITE).text())
                .contains("no node could apply this write", "DELETE /admin/skip/");
        first.run("INSERT INTO t VALUES('the next one')");
        // Two nodes have enough memory for this write, and have acknowledged it.
        first.run("INSERT INTO t VALUES(ifnull(take_memory(2), 'done'))");
        HttpSql poor = new HttpSql(files.http(2));
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(poor.rows("SELECT count(*) FROM t WHERE a = 'done'"))
                        .isEqualTo(List.of("1")));
        assertThat(nodes.get(2).said()).contains("replaced by the snapshot");

        assertThat(first.post("/admin/verify").json().get("equal").asBoolean())
                .as("whether all nodes have the same")
                .isTrue();
    }
}
