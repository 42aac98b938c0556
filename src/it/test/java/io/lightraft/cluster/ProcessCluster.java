package io.lightraft.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Three nodes as processes. It also keeps their earlier runs. */
final class ProcessCluster {

    private static final Pattern SLOW_NODE =
            Pattern.compile(" ms to apply; | has been applying for | is unhealthy: | hands the leadership to ");
    private static final String TORN_BATCH = "WARN  node=%d truncated an incomplete";

    final ClusterFiles files;
    private final NodeProcess[] nodes = new NodeProcess[ClusterFiles.NODES];
    private final List<NodeProcess> all = new ArrayList<>();

    ProcessCluster(Path directory) {
        this(new ClusterFiles(directory, 20_000));
    }

    ProcessCluster(ClusterFiles files) {
        this.files = files;
    }

    /** Starts the nodes that are not running, and waits until all are ready. */
    void startAll() throws IOException {
        for (int node = 0; node < nodes.length; node++) {
            if (nodes[node] == null || !nodes[node].isAlive()) {
                start(node);
            }
        }
        for (NodeProcess node : nodes) {
            node.awaitReady();
        }
    }

    NodeProcess start(int node) throws IOException {
        return add(NodeProcess.start(files, node));
    }

    NodeProcess start(int node, Path jar) throws IOException {
        return add(NodeProcess.startJar(files, node, jar));
    }

    NodeProcess startWithJavaOptions(int node, String... options) throws IOException {
        return add(NodeProcess.startWithJavaOptions(files, node, options));
    }

    private NodeProcess add(NodeProcess process) {
        nodes[process.node] = process;
        all.add(process);
        return process;
    }

    NodeProcess node(int index) {
        return nodes[index];
    }

    HttpSql http(int node) {
        return nodes[node] == null ? new HttpSql(files.http(node)) : nodes[node].http;
    }

    NcClient nc(int node) throws IOException {
        return new NcClient(files.nc(node));
    }

    int[] others(int node) {
        return IntStream.range(0, nodes.length).filter(other -> other != node).toArray();
    }

    /** Waits for a leader that all other nodes follow, and returns it. */
    int leader() {
        return leaderBesides(-1);
    }

    /** Waits for a leader of all nodes but the excluded one, and returns it. */
    int leaderBesides(int excluded) {
        int[] leader = new int[1];
        await().atMost(LocalCluster.TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> {
                    Integer found = null;
                    for (int node : others(excluded)) {
                        Integer named = leaderAsSeenBy(node);
                        if (named == null || named == excluded || found != null && !found.equals(named)) {
                            return false;
                        }
                        found = named;
                    }
                    leader[0] = found == null ? -1 : found;
                    return found != null;
                });
        return leader[0];
    }

    private @Nullable Integer leaderAsSeenBy(int node) throws IOException {
        JsonNode id = http(node).raft().get("leaderId");
        return id.isNull() ? null : id.asInt();
    }

    /** Sends SIGTERM to all nodes, followers first, so that no election adds an entry that only some nodes get. */
    void terminateAll() throws Exception {
        int leader = leader();
        await().atMost(LocalCluster.TIMEOUT).untilAsserted(() -> {
            JsonNode expected = http(leader).raft().get("lastLogIndex");
            for (int node = 0; node < nodes.length; node++) {
                assertThat(http(node).raft().get("lastApplied")).isEqualTo(expected);
            }
        });
        for (int node : others(leader)) {
            terminate(node);
        }
        terminate(leader);
    }

    /** Sends SIGTERM to a node, which must exit with code 0. Returns how long that took. */
    Duration terminate(int node) throws Exception {
        long startNanos = System.nanoTime();
        nodes[node].signal("TERM");
        assertThat(nodes[node].awaitExit()).as("exit code of node %d", node).isZero();
        assertThat(nodes[node].errors()).isEmpty();
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    /**
     * Asserts that no run of any node logged a warning, an error or a stack trace, and that each line names its node.
     * The only warnings allowed are about a log batch that a kill tore, and about a slow node on a busy machine.
     */
    void assertQuietLogs() {
        for (NodeProcess node : all) {
            assertThat(node.errors()).as("stderr of node %d", node.node).isEmpty();
            assertThat(node.output()
                            .lines()
                            .filter(line -> !line.contains(TORN_BATCH.formatted(node.node)))
                            .filter(line -> !SLOW_NODE.matcher(line).find()))
                    .as("log of node %d", node.node)
                    .allMatch(line -> line.matches("\\S+ INFO  node=" + node.node + " .*"));
        }
    }

    String said() {
        StringBuilder said = new StringBuilder();
        for (NodeProcess node : all) {
            said.append("--- node ").append(node.node).append('\n').append(node.said());
        }
        return said.toString();
    }

    /** Kills all processes, including frozen ones. */
    void destroy() throws InterruptedException {
        for (NodeProcess node : all) {
            node.kill();
        }
    }
}
