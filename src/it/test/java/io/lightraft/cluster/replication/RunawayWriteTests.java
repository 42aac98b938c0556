package io.lightraft.cluster.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.cluster.fixture.NcClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests writes that would keep every node busy for minutes. */
@Tag("thorough")
@Tag("timing")
class RunawayWriteTests {
    private static final String COUNT = "WITH RECURSIVE n(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM n LIMIT %d) ";

    /** Stays within an entry's steps, but each row takes a tenth of a second. */
    private static final String FEW_SLOW_STEPS =
            COUNT.formatted(900) + "INSERT INTO t SELECT length(printf('%.*c', 30000000 + i, 'x')) FROM n";

    @TempDir
    static Path directory;

    private static LocalCluster cluster;
    private HttpSql leader;
    private HttpSql follower;

    @BeforeAll
    static void start() throws IOException {
        cluster = new LocalCluster(new ClusterFiles(directory, 30_000, "workMs = 7000\n"));
        cluster.startAll();
        cluster.http(cluster.awaitLeader())
                .run(
                        "CREATE TABLE t(a)",
                        "CREATE VIEW v AS SELECT * FROM t",
                        "CREATE TABLE other(a)",
                        "INSERT INTO other VALUES(7)",
                        "CREATE TABLE patch AS " + COUNT.formatted(40_000)
                                + "SELECT json_group_object('k' || i, i) AS body FROM n");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void findLeader() {
        cluster.awaitSameIndex();
        int id = cluster.awaitLeader();
        leader = cluster.http(id);
        follower = cluster.http((id + 1) % 3);
    }

    private static CompletableFuture<String> send(HttpSql node, String timeout, String sql) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return node.execute(timeout, sql).text();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                task -> new Thread(task).start());
    }

    private static String awaitHealth(HttpSql node, String phrase) {
        return await().atMost(LocalCluster.TIMEOUT)
                .until(() -> node.get("/actuator/health").text(), text -> text.contains(phrase));
    }

    private void assertNothingIsLeftAndWritesWork() throws IOException {
        // The leader refuses writes until it has given the entry up too.
        await().untilAsserted(() -> follower.run("UPDATE other SET a = 7"));
        assertThat(follower.rows("SELECT count(*) FROM t")).containsExactly("0");
    }

    @Test
    void aSlowEntryIsReportedLetsUnrelatedReadsPassAndCanBeCancelled() throws Exception {
        CompletableFuture<String> write = send(follower, "60s", FEW_SLOW_STEPS + " WHERE 1");
        String health = awaitHealth(follower, "has been applying");

        for (HttpSql node : List.of(leader, follower)) {
            assertThat(node.query("SELECT a FROM other", "&timeout=1s").text()).contains("[[7]]");
            assertThat(node.query("SELECT a FROM v", "&timeout=100ms").status()).isEqualTo(503);
        }
        String index = health.replaceFirst("(?s).*entry at index (\\d+).*", "$1");
        assertThat(follower.post("/admin/skip", "{\"index\":" + index + "}").text())
                .contains("printf");
        assertThat(write.join()).contains("Nothing was done");
        assertNothingIsLeftAndWritesWork();
    }

    @Test
    void anEntryThatExceedsWorkMsOnAllNodesIsGivenUp() throws IOException {
        assertThat(follower.execute("60s", FEW_SLOW_STEPS).text()).contains("no node could apply");
        assertNothingIsLeftAndWritesWork();
    }

    @Test
    void aHeavyWriteOnTheLeaderIsReportedAndCanBeCancelled() throws IOException {
        CompletableFuture<String> write =
                send(follower, "60s", COUNT.formatted(-1) + "INSERT INTO t SELECT i FROM n WHERE i < 0");
        String health = awaitHealth(leader, "running with the write lock");

        String path = health.replaceFirst("(?s).*DELETE (/admin/transactions/[-\\w]+).*", "$1");
        assertThat(follower.delete(path, "").status()).isEqualTo(200);
        assertThat(write.join()).contains("an operator ended it");
        assertNothingIsLeftAndWritesWork();
    }

    @Test
    void slowStepsOfAConcurrentTransactionTimeOutWithoutAnElection() throws IOException {
        int id = cluster.awaitLeader();
        try (NcClient client = cluster.nc((id + 1) % 3)) {
            client.ask("BEGIN CONCURRENT");
            assertThat(client.ask(FEW_SLOW_STEPS + " WHERE 2")).contains("workMs");
        }
        assertThat(cluster.awaitLeader()).isEqualTo(id);
        assertNothingIsLeftAndWritesWork();
    }

    @Test
    void aLeaderThatIsStuckInOneCallHandsOverAndIsTheOnlyOneAffected() throws IOException {
        assertThat(leader.execute("500ms", "INSERT INTO t SELECT json_patch('{}', body) FROM patch")
                        .text())
                .contains("execute timeout");

        awaitHealth(leader, "can't be interrupted");
        await().atMost(LocalCluster.TIMEOUT)
                .until(() ->
                        follower.execute("1s", "UPDATE other SET a = 7").text().contains("rows_affected"));
        assertThat(leader.raft().toString()).contains("FOLLOWER", "can't be interrupted");
        assertNothingIsLeftAndWritesWork();
        await().atMost(Duration.ofMinutes(3)).until(() -> leader.get("/readyz").status() == 200);
    }
}
