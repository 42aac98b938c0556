package io.lightraft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.SimulatedCluster.Node;
import io.lightraft.node.api.LeaseMode;
import io.lightraft.node.api.state.LeaseSettings;
import io.lightraft.node.read.LeasedReads;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.Role;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * A simulated cluster with the lease times of production, for scripts. Node 0 leads at first, and elections happen only
 * when the script asks for one. Each millisecond a reader asks every node that has readers, and fails if it would miss
 * a write.
 */
final class LeasedCluster {

    static final Predicate<Frame> EVERYTHING = frame -> true;
    static final Predicate<Frame> STAMPS = Frame.Stamp.class::isInstance;
    static final Predicate<Frame> APPENDS = carrying(Message.AppendEntries.class);

    static final int ELECTION_TIMEOUT_MILLIS = 5_000;
    private static final int TIMEOUT_MILLIS = 3_000;

    /** A fault of one link, in one direction. */
    record Fault(Node from, Node to, Predicate<Frame> affects, int delayMillis) {}

    final SimulatedCluster simulated;
    final Set<Node> withReaders = new HashSet<>();
    LeaseMode mode = LeaseMode.ALL;

    private final List<Fault> faults = new ArrayList<>();

    LeasedCluster(int size) {
        simulated = new SimulatedCluster(size, 1, LeaseSettings.of(() -> mode), ELECTION_TIMEOUT_MILLIS);
        simulated.maxDelayTicks = 1;
        simulated.snapshotTicks = Integer.MAX_VALUE;
        simulated.extraDelay = this::delay;
        simulated.afterStep = this::readEverywhere;
        withReaders.addAll(simulated.nodes.values());
        elect(node(0));
        run(1_000);
    }

    static Predicate<Frame> carrying(Class<? extends Message> type) {
        return frame -> frame instanceof Frame.Raft raft && type.isInstance(raft.message());
    }

    Node node(int index) {
        return simulated.node(index);
    }

    long now() {
        return simulated.now;
    }

    void run(int millis) {
        simulated.run(millis);
    }

    /** Returns how many milliseconds it took for the condition to hold. */
    long runUntil(String what, BooleanSupplier condition) {
        long start = now();
        while (!condition.getAsBoolean()) {
            assertThat(now() - start).as("the wait until %s", what).isLessThan(TIMEOUT_MILLIS);
            run(1);
        }
        return now() - start;
    }

    Fault delay(Node from, Node to, Predicate<Frame> frames, int millis) {
        Fault fault = new Fault(from, to, frames, millis);
        faults.add(fault);
        return fault;
    }

    Fault drop(Node from, Node to, Predicate<Frame> frames) {
        return delay(from, to, frames, SimulatedCluster.LOST);
    }

    void repair(Fault fault) {
        faults.remove(fault);
    }

    void isolate(Node node) {
        simulated.isolate(node.member.raftId());
    }

    private int delay(long from, long to, Frame frame) {
        return faults.stream()
                .filter(fault -> fault.from.member.raftId() == from && fault.to.member.raftId() == to)
                .filter(fault -> fault.affects.test(frame))
                .mapToInt(Fault::delayMillis)
                .max()
                .orElse(0);
    }

    /** Has the followers believe that the leader's process has ended, and one of them campaign. */
    void campaign(Node candidate) {
        simulated.nodes.values().forEach(node -> node.core.raft.forgetLeader());
        candidate.core.raft.campaign();
    }

    void elect(Node candidate) {
        campaign(candidate);
        awaitLeader(candidate);
    }

    void awaitLeader(Node node) {
        runUntil("node " + node.member.nodeId() + " leads", () -> node.core.raft.role() == Role.LEADER);
    }

    CompletableFuture<String> startWrite(Node node) {
        return node.propose("write at " + now(), TIMEOUT_MILLIS);
    }

    /** Writes at a node, and returns how many milliseconds that took. */
    long write(Node node) {
        CompletableFuture<String> written = startWrite(node);
        long millis = runUntil("the write is answered", written::isDone);
        assertThat(written).isCompleted();
        return millis;
    }

    LeasedReads readsAt(Node node) {
        return new LeasedReads(node.core.leases, node::readClocks, node::appliedIndex);
    }

    boolean holdsLease(Node node) {
        return readsAt(node).holdsLease();
    }

    private void readEverywhere() {
        for (Node node : simulated.nodes.values()) {
            if (node.up && withReaders.contains(node)) {
                simulated.leasedReads.read(node.member.raftId(), readsAt(node), node.appliedIndex());
            }
        }
    }
}
