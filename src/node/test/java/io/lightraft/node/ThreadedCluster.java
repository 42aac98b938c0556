package io.lightraft.node;

import static org.awaitility.Awaitility.await;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.LeaseMode;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.ReplicaConfig;
import io.lightraft.node.api.UpgradePolicy;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.LeaseSettings;
import io.lightraft.node.api.state.RulesVersions;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.health.Quarantine;
import io.lightraft.node.snapshot.NoSnapshots;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.node.storage.DurableLogOptions;
import io.lightraft.node.storage.segment.LogIdentity;
import io.lightraft.node.transport.Transport;
import io.lightraft.node.transport.frame.Frame;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Replicas with their real threads and their real logs on disk. Only the network is replaced, by method calls. The
 * state machines persist nothing, so each start replays the whole log.
 */
final class ThreadedCluster implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The prefix of a command that puts newer rules in force. */
    static final String RAISE = "rules ";

    /** A node uses read leases if it knows this version of the rules. */
    static final int WITH_LEASES = 8;

    private final Path directory;
    private final DurableLogOptions options;
    private final List<Member> members;
    private final Map<Long, Node> up = new ConcurrentHashMap<>();
    final List<Throwable> failures = new CopyOnWriteArrayList<>();
    /** Sees each frame on the sender's thread. */
    volatile Consumer<Frame> onSend = frame -> {};

    ThreadedCluster(int size, Path directory, DurableLogOptions options) {
        this(size, directory, options, 1);
    }

    ThreadedCluster(int size, Path directory, DurableLogOptions options, int newestRules) {
        this.directory = directory;
        this.options = options;
        this.members = IntStream.range(0, size)
                .mapToObj(index -> new Member(NodeId.of(index), "", "", ""))
                .toList();
        members.forEach(member -> start(member.nodeId().index(), newestRules));
    }

    /** A running replica. */
    final class Node implements Transport, StateMachine<Long> {
        final int index;
        final List<String> state = Collections.synchronizedList(new ArrayList<>());
        final Replica<Long> replica;
        private final int newestRules;
        private final int floor;

        /** The version of the rules in force. Other threads read it. */
        volatile int rules = 1;

        Node(int index, DurableLog log, int newestRules, int floor, UpgradePolicy policy) {
            this.floor = floor;
            this.index = index;
            this.newestRules = newestRules;
            ReplicaConfig usual = ReplicaConfig.of(NodeId.of(index), members, 50, 500, 20_000);
            ReplicaConfig config = usual.with(policy, usual.verifyIntervalMillis(), usual.howTo());
            replica = new Replica<>(
                    config,
                    UUID.randomUUID(),
                    new ReplicaParts<>(
                            this, new Quarantine(null, reason -> {}), log, this, NoSnapshots.with(log, index)),
                    failures::add);
        }

        long raftId() {
            return index + 1L;
        }

        @Override
        public void send(long to, Frame frame) {
            onSend.accept(frame);
            Node peer = up.get(to);
            if (peer != null && up.get(raftId()) == this) {
                peer.replica.frames().received(raftId(), frame);
            }
        }

        @Override
        public void close() {}

        @Override
        public AppliedPosition applied() {
            return Begun.voters(members.size());
        }

        @Override
        public void bootstrap(AppliedPosition beginning) {}

        @Override
        public RulesVersions rules() {
            return new RulesVersions(
                    newestRules,
                    floor,
                    () -> rules,
                    (version, engines) -> (RAISE + version).getBytes(StandardCharsets.UTF_8),
                    () -> false,
                    engines -> true);
        }

        @Override
        public LeaseSettings readLeases() {
            return newestRules >= WITH_LEASES ? LeaseSettings.of(() -> LeaseMode.ALL) : LeaseSettings.NEVER;
        }

        private void raise(int version) {
            if (version > newestRules) {
                throw new IllegalStateException(
                        "the data need release " + version + ", and this is " + newestRules + ": start the newer one");
            }
            rules = Math.max(rules, version);
        }

        @Override
        public List<Long> apply(List<CommittedEntry> batch) {
            List<Long> results = new ArrayList<>();
            for (CommittedEntry entry : batch) {
                if (entry.header() != null) {
                    String command =
                            StandardCharsets.UTF_8.decode(entry.command()).toString();
                    state.add(command);
                    if (command.startsWith(RAISE)) {
                        raise(Integer.parseInt(command.substring(RAISE.length())));
                    }
                }
                results.add(entry.index());
            }
            return results;
        }
    }

    Node start(int index) {
        return start(index, 1);
    }

    /**
     * Starts a node.
     *
     * @param newestRules the newest version of the rules that the node's release knows
     */
    Node start(int index, int newestRules) {
        return start(index, newestRules, 1, UpgradePolicy.AT_ONCE);
    }

    /** @param floor the oldest version of the rules under which the node's release serves */
    Node start(int index, int newestRules, int floor, UpgradePolicy policy) {
        LogIdentity identity = new LogIdentity("threaded", Integer.toString(index));
        DurableLog log = DurableLog.open(directory.resolve("log-" + index), identity, options);
        Node node = new Node(index, Begun.log(log), newestRules, floor, policy);
        node.replica.start();
        join(node);
        return node;
    }

    /** Cuts a node off from all others, in both directions. */
    void cutOff(Node node) {
        up.remove(node.raftId());
    }

    void join(Node node) {
        up.put(node.raftId(), node);
        for (Node other : up.values()) {
            if (other != node) {
                connect(node, other);
                connect(other, node);
            }
        }
    }

    private static void connect(Node from, Node to) {
        from.replica.frames().connected(to.raftId());
        to.replica.frames().opened(from.raftId(), from.newestRules);
    }

    /** Stops a node. Takes it off the network first, so that it can't say goodbye. */
    void stop(Node node) {
        up.remove(node.raftId());
        up.values().forEach(other -> other.replica.frames().presumedDead(node.raftId()));
        node.replica.close();
    }

    List<Node> nodes() {
        return List.copyOf(up.values());
    }

    Node leader() {
        return await().atMost(TIMEOUT)
                .until(
                        () -> nodes().stream()
                                .filter(node -> node.replica.status().role() == NodeRole.LEADER)
                                .findFirst()
                                .orElse(null),
                        Objects::nonNull);
    }

    Node follower() {
        Node leader = leader();
        return nodes().stream().filter(node -> node != leader).findFirst().orElseThrow();
    }

    /** Waits until all running nodes have applied the same commands. */
    void awaitEqualStates() {
        await().atMost(TIMEOUT)
                .until(() -> nodes().stream()
                                .map(node -> node.replica.status().lastApplied())
                                .distinct()
                                .count()
                        == 1);
    }

    @Override
    public void close() {
        nodes().forEach(node -> node.replica.close());
    }
}
