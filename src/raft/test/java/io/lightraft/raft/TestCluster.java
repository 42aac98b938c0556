package io.lightraft.raft;

import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.ProposeResult;
import io.lightraft.raft.api.RaftConfig;
import io.lightraft.raft.api.Role;
import io.lightraft.raft.log.Invariant;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/** Nodes on a network that loses the messages a test tells it to. Runs in one thread, always in the same order. */
public final class TestCluster {

    private final SortedMap<Long, TestNode> nodes = new TreeMap<>();
    private final UnaryOperator<RaftConfig> settings;
    private final Map<Long, Raft> leaderByTerm = new HashMap<>();
    private final Set<Long> isolated = new HashSet<>();
    private Predicate<Message> lost = message -> false;
    private List<Message> underWay = new ArrayList<>();

    private TestCluster(UnaryOperator<RaftConfig> settings) {
        this.settings = settings;
    }

    /** Creates a cluster of voters 1 to {@code voters}, with production settings. */
    public static TestCluster of(int voters) {
        return of(voters, UnaryOperator.identity());
    }

    public static TestCluster of(int voters, UnaryOperator<RaftConfig> settings) {
        TestCluster cluster = new TestCluster(settings);
        ConfState membership =
                ConfState.ofVoters(LongStream.rangeClosed(1, voters).boxed().toList());
        for (long id = 1; id <= voters; id++) {
            cluster.add(id, membership);
        }
        return cluster;
    }

    public TestNode add(long id, ConfState membership) {
        TestNode node = new TestNode(id, membership, settings);
        nodes.put(id, node);
        return node;
    }

    public TestNode node(long id) {
        return nodes.get(id);
    }

    public Raft raft(long id) {
        return node(id).raft();
    }

    Iterable<TestNode> nodes() {
        return nodes.values();
    }

    /** Drops all messages to and from these nodes, until {@link #heal}. */
    public void isolate(Long... ids) {
        isolated.addAll(Arrays.asList(ids));
    }

    /** Loses these messages, until {@link #heal}. */
    public void lose(Predicate<Message> which) {
        lost = which;
    }

    public void heal() {
        isolated.clear();
        lost = message -> false;
    }

    public void elect(long id) {
        raft(id).campaign();
        settle();
        Invariant.check(raft(id).role() == Role.LEADER, id, " was not elected: ", node(id).roleChanges);
    }

    public ProposeResult propose(long id, String... commands) {
        List<byte[]> data = Arrays.stream(commands)
                .map(command -> command.getBytes(StandardCharsets.UTF_8))
                .toList();
        return raft(id).propose(data);
    }

    /** Proposes commands, and runs the cluster until it settles. */
    public void run(long id, String... commands) {
        propose(id, commands);
        settle();
    }

    /** Ticks one node, and lets it send its messages. */
    public void tick(long id, int ticks) {
        for (int i = 0; i < ticks; i++) {
            raft(id).tick();
            settle();
        }
    }

    public void tickAll(int ticks) {
        for (int i = 0; i < ticks; i++) {
            nodes.keySet().forEach(id -> raft(id).tick());
            settle();
        }
    }

    /** Runs until no node has anything to do and no message is in flight. */
    public void settle() {
        collect();
        while (!underWay.isEmpty()) {
            List<Message> round = underWay;
            underWay = new ArrayList<>();
            round.forEach(this::deliver);
            collect();
        }
    }

    private void collect() {
        nodes.values().forEach(node -> underWay.addAll(node.work()));
        checkElectionSafety();
    }

    void deliver(Message message) {
        boolean cut = isolated.contains(message.from()) || isolated.contains(message.to());
        TestNode to = nodes.get(message.to());
        if (to != null && !cut && !lost.test(message)) {
            to.raft().step(message);
        }
    }

    /**
     * Raft, figure 3: at most one leader in a term. A restarted node counts as a different leader, because it may have
     * lost part of its log.
     */
    void checkElectionSafety() {
        for (TestNode node : nodes.values()) {
            if (node.raft().role() == Role.LEADER) {
                Raft other = leaderByTerm.putIfAbsent(node.raft().term(), node.raft());
                Invariant.check(
                        other == null || other == node.raft(),
                        "two leaders in one term: ",
                        other,
                        " and ",
                        node.raft());
            }
        }
    }

    /** Raft, figure 3: no two nodes apply different commands at the same index. */
    void checkStateMachineSafety() {
        List<String> longest = List.of();
        for (TestNode node : nodes.values()) {
            List<String> other = node.applied();
            int common = Math.min(longest.size(), other.size());
            Invariant.check(
                    longest.subList(0, common).equals(other.subList(0, common)),
                    "node ",
                    node.id,
                    " applied ",
                    other,
                    ", another ",
                    longest);
            longest = other.size() > longest.size() ? other : longest;
        }
    }

    List<List<String>> applied() {
        return nodes.values().stream().map(TestNode::applied).toList();
    }
}
