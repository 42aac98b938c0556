package io.lightraft.cli.offline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.ChildJvm;
import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.ConfigFile;
import io.lightraft.app.config.NodeConfig;
import io.lightraft.app.config.TestCluster;
import io.lightraft.cli.Commands;
import io.lightraft.node.api.state.EntryHeader;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.node.storage.DurableLogOptions;
import io.lightraft.node.storage.segment.LogIdentity;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.EntryType;
import io.lightraft.raft.api.HardState;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An entry that no node can apply is planted in the log of three nodes, which run as one process. */
@Tag("thorough")
class SkipCommandTests {

    private static final byte[] UNKNOWN_COMMAND = {99, 1, 2, 3};

    @TempDir
    Path directory;

    private final HttpClient client = HttpClient.newHttpClient();
    private ClusterConfig cluster;
    private @Nullable Process process;

    @BeforeEach
    void writeConfiguration() throws IOException {
        String toml = TestCluster.toml(3).replace("data/test", directory.resolve("data/test") + "");
        Files.writeString(directory.resolve("lightraft.toml"), toml);
        cluster = ConfigFile.load(directory.resolve("lightraft.toml"));
    }

    @AfterEach
    void endProcess() {
        if (process != null) {
            process.destroyForcibly();
        }
    }

    @Test
    void anEntryThatStopsEveryNodeIsSkippedByAnOperatorsWord() throws Exception {
        start();
        execute("CREATE TABLE t(a)", "INSERT INTO t VALUES(1)");
        assertThat(skip(1, 1)).contains("skip failed", "in use");
        stop();
        long index = plant();

        start();
        // A node that reaches the entry while it starts ends the process, perhaps before any other has reached it.
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(complaints())
                        .as("%s", output())
                        .hasSizeGreaterThanOrEqualTo(process.isAlive() ? 2 : 1));
        if (process.waitFor(5, TimeUnit.SECONDS)) {
            assertThat(process.exitValue()).isEqualTo(1);
        } else {
            stop(); // two nodes stopped before the third, still starting, learned that the entry is committed
        }
        assertThat(complaints())
                .allMatch(line -> line.contains("index " + index + " can't be applied")
                        && line.contains("skip --index=" + index));

        assertThat(skip(1, 0)).contains("already been applied");
        for (int node = 0; node < 3; node++) {
            assertThat(skip(index, node)).contains("node " + node + " will apply entry " + index);
        }

        start();
        execute("INSERT INTO t VALUES(2)");
        for (NodeConfig node : cluster.nodes()) {
            URI read = URI.create("http://" + node.http() + "/db/query?q=SELECT%20count(*)%20FROM%20t");
            await().atMost(Duration.ofSeconds(60))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(
                            () -> client.send(HttpRequest.newBuilder(read).build(), BodyHandlers.ofString())
                                    .body(),
                            reply -> reply.contains("[[2]]")); // linearizable, so the node has applied everything
        }
        stop();
        List<String> first = state(0);
        assertThat(first).contains("rows 1,2", "skips " + index);
        assertThat(state(1)).isEqualTo(first);
        assertThat(state(2)).isEqualTo(first);
    }

    // The node knows that the entry is committed, and reaches it before it is ready.
    @Test
    void aNodeThatCantGoOnWhileItStartsEndsItsProcess() throws Exception {
        start();
        execute("CREATE TABLE t(a)");
        stop();
        long index = plant();
        int node = nodeWith(index);
        try (DurableLog log = log(node)) {
            HardState state = log.initialHardState();
            log.append(new HardState(state.term(), state.vote(), log.lastIndex()), List.of());
            log.sync();
        }

        start("-Dnode.index=" + node);
        assertThat(process.waitFor(60, TimeUnit.SECONDS))
                .as("it ends: %s", output())
                .isTrue();
        assertThat(process.exitValue()).isEqualTo(1);
        assertThat(complaints()).anyMatch(line -> line.contains("skip --index=" + index));
    }

    @Test
    void saysWhatItNeeds() throws Exception {
        assertThat(said("skip", "--node.index=0")).contains("--index=N");
        assertThat(said("skip", "--index=x", "--node.index=0")).contains("--index=N");
        assertThat(said("skip", "--index=5")).contains("--node.index=N");
        assertThat(said("skip", "--index=5", "--node.index=1")).contains("node 1 has no data");
    }

    private String skip(long index, int node) throws IOException {
        return said("skip", "--index=" + index, "--node.index=" + node);
    }

    private String said(String... arguments) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, UTF_8);
        Commands.run(
                out,
                out,
                name -> name.equals("lightraft.config")
                        ? directory.resolve("lightraft.toml").toString()
                        : null,
                arguments);
        return bytes.toString(UTF_8);
    }

    private DurableLog log(int node) {
        return DurableLog.open(
                cluster.driver().log(node),
                new LogIdentity("test", Integer.toString(node)),
                DurableLogOptions.DEFAULTS);
    }

    /**
     * Writes the bad entry to a majority of the logs, as a new leader would have, so that no election discards it. The
     * logs may differ, because the leadership is handed over while the nodes stop.
     */
    private long plant() {
        try (DurableLog first = log(0);
                DurableLog second = log(1);
                DurableLog third = log(2)) {
            List<DurableLog> logs = List.of(first, second, third);
            long ofMajority =
                    logs.stream().mapToLong(DurableLog::lastIndex).sorted().toArray()[1];
            long term = 1
                    + logs.stream()
                            .mapToLong(log -> log.initialHardState().term())
                            .max()
                            .orElseThrow();
            byte[] data = new EntryHeader(EntryHeader.FORMAT_VERSION, 0, 0, new UUID(1, 1), 1).prepend(UNKNOWN_COMMAND);
            Entry bad = new Entry(term, ofMajority + 1, EntryType.NORMAL, data);
            for (DurableLog log : logs) {
                if (log.lastIndex() >= ofMajority) {
                    log.append(new HardState(term, 0, log.initialHardState().commit()), List.of(bad));
                    log.sync();
                }
            }
            return bad.index();
        }
    }

    private int nodeWith(long plantedIndex) {
        try (DurableLog log = log(0)) {
            return log.lastIndex() == plantedIndex ? 0 : 1;
        }
    }

    private List<String> complaints() throws IOException {
        return output().lines().filter(line -> line.contains("node stops")).toList();
    }

    private List<String> state(int node) throws SQLException {
        try (Connection connection =
                DriverManager.getConnection("jdbc:sqlite:" + cluster.driver().database(node))) {
            return List.of(
                    "rows " + value(connection, "SELECT group_concat(a) FROM t"),
                    "skips " + value(connection, "SELECT group_concat(entry_index) FROM _lightraft_skips"),
                    "hash " + value(connection, "SELECT outcome_hash FROM _lightraft_state"));
        }
    }

    private static String value(Connection connection, String sql) throws SQLException {
        try (ResultSet rows = connection.createStatement().executeQuery(sql)) {
            return rows.next() ? rows.getString(1) : "none";
        }
    }

    private void execute(String... statements) {
        String body = Arrays.stream(statements).map(sql -> '"' + sql + '"').collect(Collectors.joining(",", "[", "]"));
        URI uri = URI.create("http://" + cluster.nodes().get(0).http() + "/db/execute?timeout=30s");
        HttpRequest request = HttpRequest.newBuilder(uri)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(body))
                .build();
        await().atMost(Duration.ofSeconds(60))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> {
                    String reply = client.send(request, BodyHandlers.ofString()).body();
                    assertThat(reply).doesNotContain("error");
                    return reply.contains("results");
                });
    }

    private void start(String... properties) throws IOException {
        List<String> command = ChildJvm.lightraft(properties);
        process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile())
                .start();
    }

    private void stop() throws InterruptedException {
        process.destroy();
        assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
    }

    private String output() throws IOException {
        return Files.readString(directory.resolve("output"));
    }
}
