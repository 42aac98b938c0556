package io.lightraft.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.app.Launcher;
import io.lightraft.sql.SqlEngine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import tools.jackson.databind.JsonNode;

/** Three nodes in this process. Each is started and stopped separately, as from a command line. */
public final class LocalCluster implements AutoCloseable {

    public static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final SharedNodes<LocalCluster> SHARED =
            new SharedNodes<>(directory -> new LocalCluster(directory, 30_000));

    public final ClusterFiles files;
    private final Map<Integer, Launcher> running = new HashMap<>();
    /** One client for each run of a node, as each has a thread and its connections end with the run. */
    private final Map<Integer, HttpSql> clients = new ConcurrentHashMap<>();

    private boolean shared;

    /** Returns a running cluster with a leader and without tables. Closing it gives it back. See {@link SharedNodes}. */
    static LocalCluster shared() {
        LocalCluster cluster = SHARED.borrow();
        cluster.shared = true;
        cluster.startAll();
        cluster.awaitLeader();
        return cluster;
    }

    LocalCluster(Path directory, int statementTimeoutMillis) {
        this(new ClusterFiles(directory, statementTimeoutMillis));
    }

    public LocalCluster(ClusterFiles files) {
        this.files = files;
    }

    /** Starts the nodes that are not running. */
    public void startAll() {
        IntStream.range(0, ClusterFiles.NODES)
                .filter(node -> !running.containsKey(node))
                .forEach(this::start);
    }

    public void start(int node) {
        start(node, files.toml());
    }

    void start(int node, Path toml) {
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        Launcher launcher = new Launcher(new PrintStream(errors));
        running.put(node, launcher);
        clients.remove(node);
        String[] arguments = {"--node.index=" + node, "--lightraft.config=" + toml};
        assertThat(launcher.start(arguments, name -> null))
                .as("node %d: %s", node, errors)
                .isTrue();
    }

    public void stop(int node) {
        Launcher launcher = running.remove(node);
        if (launcher != null) {
            launcher.stop();
            clients.remove(node);
        }
    }

    SqlEngine engine(int node) {
        return running.get(node).engine(node);
    }

    public HttpSql http(int node) {
        return clients.computeIfAbsent(node, index -> new HttpSql(files.http(index)));
    }

    NcClient nc(int node) throws IOException {
        return new NcClient(files.nc(node));
    }

    /** Waits until all running nodes are ready and name the same leader. */
    public int awaitLeader() {
        soon().untilAsserted(() -> {
            List<JsonNode> views = new ArrayList<>();
            for (int node : running.keySet()) {
                assertThat(http(node).get("/readyz").status()).isEqualTo(200);
                views.add(http(node).raft().get("leaderId"));
            }
            assertThat(views.stream().distinct()).hasSize(1);
            assertThat(views.get(0).asInt(-1)).isEqualTo(leader());
        });
        return leader();
    }

    /** Waits until all nodes have applied the same entries. */
    public void awaitSameIndex() {
        soon().untilAsserted(() -> {
            List<Long> applied = new ArrayList<>();
            for (int node : running.keySet()) {
                JsonNode raft = http(node).raft();
                assertThat(raft.get("lastApplied")).isEqualTo(raft.get("lastLogIndex"));
                applied.add(raft.get("lastApplied").asLong());
            }
            assertThat(applied.stream().distinct()).hasSize(1);
        });
    }

    /** Waits for a condition that usually holds already, so the first check comes without a delay. */
    public static ConditionFactory soon() {
        return await().atMost(TIMEOUT).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(20));
    }

    /** Stops all nodes, followers first, so that no election adds an entry that only some nodes get. */
    void stopFollowersFirst() {
        awaitSameIndex();
        int leader = leader();
        IntStream.range(0, ClusterFiles.NODES).filter(node -> node != leader).forEach(this::stop);
        stop(leader);
    }

    private int leader() {
        for (int node : running.keySet()) {
            try {
                JsonNode raft = http(node).raft();
                if (raft.get("role").asString().equals("LEADER")) {
                    return node;
                }
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        }
        throw new AssertionError("no node leads");
    }

    @Override
    public void close() {
        if (shared) {
            startAll();
            SHARED.giveBack(this, "jdbc:lightraft://127.0.0.1:" + files.http(awaitLeader()) + "/");
        } else {
            List.copyOf(running.keySet()).forEach(this::stop);
        }
    }
}
