package io.lightraft.node;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.MemberRequest;
import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.ReplicaConfig;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.state.EntryHeader;
import io.lightraft.node.api.state.LeaseSettings;
import io.lightraft.node.api.state.RulesVersions;
import io.lightraft.node.api.state.StateHashes;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.health.Quarantine;
import io.lightraft.node.lease.ClockReading;
import io.lightraft.node.proposal.AppliedEntry;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.EntryType;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.RaftListener;
import io.lightraft.raft.api.Snapshot;
import io.lightraft.raft.api.SnapshotMetadata;
import io.lightraft.raft.confchange.ConfChange;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs replicas without threads, under a seeded scheduler. Frames are lost, duplicated and delayed. Nodes crash and
 * restart with only their durable data. A tick is a millisecond.
 */
public final class SimulatedCluster {

    static final int HEARTBEAT_TICKS = 3;
    public static final int ELECTION_TIMEOUT_TICKS = 20;

    /** The delay of a frame that never arrives. */
    static final int LOST = Integer.MAX_VALUE;

    /** Delays chosen frames. */
    interface ExtraDelay {
        int ticks(long from, long to, Frame frame);
    }

    final SplittableRandom random;
    final StaleReadChecker leasedReads = new StaleReadChecker();
    ExtraDelay extraDelay = (from, to, frame) -> 0;
    /** Runs in the middle of the sender's turn. */
    BiConsumer<Long, Frame> afterSend = (from, frame) -> {};

    Runnable afterStep = () -> {};
    private final LeaseSettings leases;
    private final int electionTimeoutTicks;
    public final Map<Long, Node> nodes = new LinkedHashMap<>();
    public final Set<String> cutLinks = new HashSet<>();
    public double lossRate;
    public double duplicateRate;
    public int maxDelayTicks = 2;

    /** The average number of ticks until a snapshot is made. */
    public int snapshotTicks = 10;

    public long now;

    private final List<Flight> flights = new ArrayList<>();
    private final List<Member> members = new ArrayList<>();
    private long runs;

    private record Flight(long due, long from, long to, Frame frame) {}

    public SimulatedCluster(int size, long seed) {
        this(size, seed, LeaseSettings.NEVER, ELECTION_TIMEOUT_TICKS);
    }

    SimulatedCluster(int size, long seed, LeaseSettings leases, int electionTimeoutTicks) {
        this.leases = leases;
        this.electionTimeoutTicks = electionTimeoutTicks;
        random = new SplittableRandom(seed);
        for (int i = 0; i < size; i++) {
            members.add(new Member(NodeId.of(i), "", "", ""));
        }
        members.forEach(member -> nodes.put(member.raftId(), new Node(member)));
        nodes.values().forEach(Node::start);
    }

    /** Creates a cluster whose nodes have empty disks and are not started. */
    public static SimulatedCluster blank(int size, long seed) {
        SimulatedCluster cluster = new SimulatedCluster(size, seed);
        cluster.nodes.values().forEach(node -> {
            node.crash();
            node.empty();
        });
        return cluster;
    }

    /** One replica and its disk. The state machine is the list of applied commands. */
    public final class Node implements Effects {
        public final Member member;
        public final List<String> state = new ArrayList<>();
        public SimulatedLog log = SimulatedLog.begun();
        private StateMachine.AppliedPosition applied;
        private long leastIndexToVote;
        private final List<Message.StorageAppend> appends = new ArrayList<>();
        private final List<Message.StorageApply> applies = new ArrayList<>();
        ReplicaCore<String> core;

        /** Returns the process's monotonic clock, which stands still while the machine sleeps. */
        long clock() {
            return now - sleptTicks + driftTicks();
        }

        private long driftTicks() {
            return Math.round((now - clockRateSince) * (clockRate - 1));
        }

        /** Sets the speed of both clocks from now on. Call it once. */
        void runClockAt(double rate) {
            clockRate = rate;
            clockRateSince = now;
        }

        ClockReading readClocks() {
            return new ClockReading(clock(), now + wallClockAheadMillis + driftTicks());
        }

        long appliedIndex() {
            return applied.index();
        }

        /** Ends a pause. The process sees the new time before it receives any frame. */
        void goOn() {
            paused = false;
            core.now(clock());
        }

        public CompletableFuture<Void> changeMembers(MemberRequest request, int timeoutTicks) {
            CompletableFuture<Void> answer = new CompletableFuture<>();
            core.now(clock());
            core.membership.propose(request, answer, core.deadline(Duration.ofMillis(timeoutTicks)));
            return answer;
        }

        /** Breaks this node's connection to another node. */
        public void loses(Node other) {
            core.unreachable(other.member.raftId());
        }

        /** Describes the state of the Raft core. */
        public String describe() {
            return core.raft.toString();
        }

        public boolean up;

        /** Whether the disk hangs, so that writes never complete. */
        public boolean diskHangs;

        public boolean applyHangs;

        /** How many ticks a write takes. One write covers all that was queued when it began. 0 means no delay. */
        public int writeTicks;

        private long writtenAt;
        private int beingWritten;

        /** Whether the process is stopped, as by SIGSTOP. Frames sent to it wait. */
        public boolean paused;

        /** The answer when the node measures how short of CPU it is. */
        CompletableFuture<Double> slowdown = CompletableFuture.completedFuture(1.0);

        /** Why the node is in quarantine from its next start on, or null if it is not. */
        public @Nullable String quarantine;

        /** The copies of the leader's state that were meant to replace this node's state, but not its log. */
        final List<SnapshotMetadata> copies = new ArrayList<>();

        /** Whether the machine sleeps while the process is paused, so that only the wall clock advances. */
        public boolean asleep;

        private long sleptTicks;
        private double clockRate = 1;
        private long clockRateSince;

        public long wallClockAheadMillis;

        /** The clock value in the header of the last applied command. */
        public long lastClockMillis;

        public int snapshotsSent;
        long snapshotIndex;
        public long keptLogIndex = Long.MAX_VALUE;

        Node(Member member) {
            this.member = member;
            this.applied = Begun.voters(members.size());
        }

        /** Wipes the node's disk. Frames that the process sent are lost with its connections. */
        public void empty() {
            log = new SimulatedLog();
            state.clear();
            applied = new StateMachine.AppliedPosition(0, 0, ConfState.EMPTY);
            leastIndexToVote = 0;
            flights.removeIf(flight -> flight.from == member.raftId());
        }

        /** Wipes the disk but writes the bootstrap state, so that the node acts as if it were still a voter. */
        public void pretendToBegin() {
            empty();
            flights.clear();
            log = SimulatedLog.begun();
            applied = Begun.voters(members.size());
        }

        public void start() {
            core = new ReplicaCore<>(
                    new ReplicaConfig(member.nodeId(), members, 1, HEARTBEAT_TICKS, electionTimeoutTicks, 1000),
                    new UUID(++runs, random.nextLong()),
                    log,
                    applied,
                    RulesVersions.FIRST,
                    leases,
                    StateHashes.NONE,
                    new Quarantine(quarantine, reason -> {}),
                    leastIndexToVote,
                    this,
                    RaftListener.NONE,
                    () -> readClocks().wallMillis());
            core.now(clock());
            up = true;
            others().forEach(other -> core.connected(other.member.raftId()));
        }

        @Override
        public CompletableFuture<Double> measureSlowdown() {
            return slowdown;
        }

        public void crash() {
            up = false;
            appends.clear();
            beingWritten = 0;
            applies.clear();
            core.stop("crashed");
        }

        public CompletableFuture<String> propose(String command, long timeoutTicks) {
            CompletableFuture<String> future = new CompletableFuture<>();
            core.now(clock());
            core.proposals.propose(command.getBytes(StandardCharsets.UTF_8), false, future, timeoutTicks, 0);
            return future;
        }

        /** Proposes a command in a turn of the loop that has no tick. */
        public CompletableFuture<String> proposeBeforeNextTick(String command) {
            CompletableFuture<String> future = propose(command, 1000);
            core.turn(clock(), false);
            return future;
        }

        public CompletableFuture<Long> read(long timeoutTicks) {
            CompletableFuture<Long> future = new CompletableFuture<>();
            core.now(clock());
            core.reads.await(future, core.deadline(Duration.ofMillis(timeoutTicks)));
            return future;
        }

        public long clockCorrectionMillis() {
            return core.clocks.correctionMillis();
        }

        public ReplicaStatus status() {
            return core.status();
        }

        /** Returns the membership recorded in the node's state. */
        public ConfState confState() {
            return applied.confState();
        }

        private List<Node> others() {
            return nodes.values().stream().filter(node -> node != this).toList();
        }

        @Override
        public void send(long to, Frame frame) {
            SimulatedCluster.this.send(member.raftId(), to, frame);
        }

        @Override
        public void sendSnapshot(Message.InstallSnapshot message) {
            snapshotsSent++;
            send(message.to(), new Frame.Raft(message));
            core.catchUp.sent(message.to(), true);
        }

        @Override
        public boolean onlyDeletes(byte[] command) {
            return new String(command, StandardCharsets.UTF_8).equals("delete");
        }

        @Override
        public void keepLogAfter(long index) {
            keptLogIndex = index;
        }

        /**
         * Compacts the log up to the newest snapshot, like a node that keeps no extra entries for lagging followers.
         */
        public void compactLog() {
            log.compactTo(Math.min(snapshotIndex, keptLogIndex));
        }

        @Override
        public void replaceState(SnapshotMetadata copy) {
            copies.add(copy);
        }

        @Override
        public void saveLeastIndexToVote(long index) {
            leastIndexToVote = index;
        }

        @Override
        public void store(Message.StorageAppend append) {
            appends.add(append);
        }

        @Override
        public void apply(Message.StorageApply apply) {
            applies.add(apply);
        }

        private boolean hasWritten() {
            if (writeTicks == 0) {
                return !diskHangs && !appends.isEmpty() && random.nextInt(3) > 0;
            }
            if (beingWritten == 0) {
                beingWritten = appends.size();
                writtenAt = now + writeTicks;
            }
            return beingWritten > 0 && now >= writtenAt && beingWritten-- > 0;
        }

        private void work() {
            while (hasWritten()) {
                Message.StorageAppend append = appends.remove(0);
                if (!append.snapshot().isEmpty()) {
                    install(append.snapshot());
                }
                log.write(append.hardState(), append.entries());
                for (Message response : append.responses()) {
                    if (response.to() == member.raftId()) {
                        core.stored(response);
                    } else {
                        send(response.to(), core.leases.frameOf(response));
                    }
                }
            }
            while (!applyHangs && !applies.isEmpty() && random.nextInt(3) > 0) {
                Message.StorageApply apply = applies.remove(0);
                core.applied(apply.entries().stream().map(this::applyOne).toList(), apply.responses());
            }
            if (random.nextInt(snapshotTicks) == 0) {
                makeSnapshot();
                core.raft.retryUnavailable();
            }
        }

        /** Installs a snapshot. Entries that still wait to be applied are dropped, because the snapshot covers them. */
        private void install(Snapshot snapshot) {
            SnapshotMetadata metadata = snapshot.metadata();
            applies.clear();
            log.restart(metadata);
            state.clear();
            new String(snapshot.data(), StandardCharsets.UTF_8).lines().forEach(state::add);
            applied = new StateMachine.AppliedPosition(metadata.index(), metadata.term(), metadata.confState());
        }

        private void makeSnapshot() {
            SnapshotMetadata metadata = new SnapshotMetadata(applied.confState(), applied.index(), applied.term());
            snapshotIndex = metadata.index();
            log.setSnapshot(new Snapshot(metadata, String.join("\n", state).getBytes(StandardCharsets.UTF_8)));
        }

        private AppliedEntry<String> applyOne(Entry entry) {
            ConfState confState = entry.type() == EntryType.NORMAL
                    ? applied.confState()
                    : core.applyConfChange(ConfChange.decode(entry)).confState();
            applied = new StateMachine.AppliedPosition(entry.index(), entry.term(), confState);
            if (entry.type() != EntryType.NORMAL) {
                return new AppliedEntry<>(entry.index(), entry.term(), null, null);
            }
            if (entry.data().length == 0) {
                return new AppliedEntry<>(entry.index(), entry.term(), null, null);
            }
            String command = new String(
                    Arrays.copyOfRange(entry.data(), EntryHeader.BYTES, entry.data().length), StandardCharsets.UTF_8);
            state.add(command);
            leasedReads.shown(entry.index(), entry.term());
            EntryHeader header = EntryHeader.of(entry.data());
            lastClockMillis = header.clockMillis();
            return new AppliedEntry<>(entry.index(), entry.term(), header, command + "@" + entry.index());
        }
    }

    public Node node(int index) {
        return Objects.requireNonNull(nodes.get(index + 1L));
    }

    public void cut(long from, long to) {
        cutLinks.add(from + ">" + to);
    }

    public void isolate(long id) {
        nodes.keySet().forEach(other -> {
            cut(id, other);
            cut(other, id);
        });
    }

    public void heal() {
        cutLinks.clear();
        lossRate = 0;
        duplicateRate = 0;
        nodes.values().stream().filter(node -> !node.up).forEach(Node::start);
    }

    public void run(int ticks) {
        for (int i = 0; i < ticks; i++) {
            step();
        }
    }

    public Node leader() {
        for (int i = 0; i < 2000; i++) {
            for (Node node : nodes.values()) {
                if (node.up
                        && !node.paused
                        && node.status().role() == NodeRole.LEADER
                        && node.status().ready()) {
                    return node;
                }
            }
            step();
        }
        throw new AssertionError("no leader in 2000 ticks: "
                + nodes.values().stream()
                        .map(node -> "\n" + node.up + " " + node.describe())
                        .toList());
    }

    public Node follower() {
        Node leader = leader();
        return nodes.values().stream()
                .filter(node -> node != leader)
                .findFirst()
                .orElseThrow();
    }

    private void step() {
        now++;
        List<Flight> due = flights.stream()
                .filter(flight -> flight.due <= now && !nodes.get(flight.to).paused)
                .toList();
        flights.removeAll(due);
        for (Flight flight : due) {
            Node node = nodes.get(flight.to);
            if (node.up) {
                node.core.now(node.clock());
                node.core.frames.received(flight.from, flight.frame);
            }
        }
        for (Node node : nodes.values()) {
            node.sleptTicks += node.paused && node.asleep ? 1 : 0;
            if (node.up && !node.paused) {
                node.core.now(node.clock());
                node.work();
                node.core.turn(node.clock(), true);
            }
        }
        afterStep.run();
    }

    private void send(long from, long to, Frame frame) {
        int extraTicks = extraDelay.ticks(from, to, frame);
        if (extraTicks == LOST || cutLinks.contains(from + ">" + to) || random.nextDouble() < lossRate) {
            return;
        }
        flights.add(new Flight(now + 1 + extraTicks + random.nextInt(maxDelayTicks), from, to, frame));
        if (random.nextDouble() < duplicateRate) {
            flights.add(new Flight(now + 1 + random.nextInt(20), from, to, frame));
        }
        afterSend.accept(from, frame);
    }
}
