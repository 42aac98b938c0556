package io.lightraft.node;

import io.lightraft.common.DurationStats;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.ContentHashes;
import io.lightraft.node.api.Drain;
import io.lightraft.node.api.Leadership;
import io.lightraft.node.api.LeaseReport;
import io.lightraft.node.api.MemberRequest;
import io.lightraft.node.api.ReadPoint;
import io.lightraft.node.api.ReplicaConfig;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.Replicator;
import io.lightraft.node.api.WriteLock;
import io.lightraft.node.api.state.StateFile;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.health.DiskSpace;
import io.lightraft.node.health.DivergenceDetector;
import io.lightraft.node.health.Quarantine;
import io.lightraft.node.lease.ClockReading;
import io.lightraft.node.membership.MembershipChanges;
import io.lightraft.node.poison.AttemptFiles;
import io.lightraft.node.poison.EntryAttempts;
import io.lightraft.node.poison.PoisonEntry;
import io.lightraft.node.poison.StuckEntry;
import io.lightraft.node.proposal.AppliedEntry;
import io.lightraft.node.read.LeasedReads;
import io.lightraft.node.snapshot.LogCompaction;
import io.lightraft.node.snapshot.LogRetention;
import io.lightraft.node.snapshot.SnapshotInstaller;
import io.lightraft.node.snapshot.Snapshots;
import io.lightraft.node.snapshot.StateLogMismatchException;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.node.transport.Transport;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.FrameHandler;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.Role;
import io.lightraft.raft.confchange.ConfChange;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * A running replica: a {@link ReplicaCore} with its loop, its storage worker and its apply worker. If any of them
 * fails, the whole replica stops for good and reports why. A failed statement is not such a failure.
 */
public final class Replica<R> implements Replicator<R>, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Replica.class);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration APPLY_TIMEOUT = Duration.ofSeconds(1);
    private static final int MAX_INTERRUPTS = 3;
    private static final long BEST_VOTER = 0;

    private final ReplicaConfig config;
    private final DurableLog durableLog;
    private final EventLoop loop;
    private final ReplicaCore<R> core;
    private final LeasedReads leased;
    private final StorageWorker storage;
    private final StateMachine<R> stateMachine;
    private final ApplyWorker<R> apply;
    private final Snapshots snapshots;
    private final Maintenance maintenance;
    private final Transport transport;
    private final Consumer<Throwable> onFailure;
    private final DiskSpace space;
    private final ReplicaEvents events;
    private final ReplicaThreads threads;
    private final Quarantine quarantine;

    private volatile @Nullable String failure;
    private volatile long appliedIndex;

    /** Completed by the apply worker, so that waiting for the batch under way takes no turn of the loop. */
    private volatile CompletableFuture<Long> nextBatch = new CompletableFuture<>();

    private volatile boolean drained;
    private volatile boolean closed;
    private volatile ReplicaStatus lastStatus;

    /**
     * Creates a replica, which runs after {@link #start}.
     *
     * @param incarnation identifies this run of the process; must be random, as it also seeds all randomness here
     * @param onFailure called once, on the failing thread, when the replica stops by itself
     * @throws StateLogMismatchException when the log does not reach up to what the state machine holds
     */
    public Replica(ReplicaConfig config, UUID incarnation, ReplicaParts<R> parts, Consumer<Throwable> onFailure) {
        this.config = config;
        this.stateMachine = parts.stateMachine();
        this.quarantine = parts.quarantine();
        this.durableLog = parts.durableLog();
        this.transport = parts.transport();
        this.snapshots = parts.snapshots();
        this.onFailure = onFailure;
        this.loop = new EventLoop(config.tickMillis(), Replica::monotonicMillis, this::stopReason);
        this.threads = new ReplicaThreads(config.nodeId(), this::fail);
        this.space = new DiskSpace(this::shortageChanged);
        stateMachine.onFullDisk(space);
        StateFile receiving = new ReceivingStateFile(snapshots.state(), quarantine.record());
        SnapshotInstaller installer = new SnapshotInstaller(
                snapshots.files(), durableLog, receiving, stateMachine, config.members(), this::replaceState);
        installer.recover();
        StateMachine.AppliedPosition applied = stateMachine.applied();
        StateLogMismatchException.check(applied, durableLog);
        appliedIndex = applied.index();
        ReplicaEffects effects = new ReplicaEffects(config, transport, snapshots, receiving);
        this.core = new ReplicaCore<>(
                config,
                incarnation,
                durableLog,
                applied,
                stateMachine.rules(),
                stateMachine.readLeases(),
                stateMachine.hashes(),
                quarantine,
                snapshots.files().leastIndexToVote(),
                effects,
                this::logRole,
                System::currentTimeMillis);
        loop.drive(core);
        this.leased = new LeasedReads(core.leases, Replica::readClocks, this::appliedIndex);
        LogCompaction compaction = new LogCompaction(
                LogRetention.ofEntries(config.logEntries()),
                snapshots.state(),
                durableLog.firstIndex() - 1,
                effects::keptLogIndex,
                this::compactLog);
        compaction.keepForAbsent(core.health::leastAppliedElsewhere);
        EntryAttempts attempts =
                new EntryAttempts(new AttemptFiles(snapshots.files(), durableLog.lastIndex()), durableLog.lastIndex());
        ApplyWorker.Callbacks<R> callbacks =
                new ApplyWorker.Callbacks<>(this::membershipAfter, this::applied, this::stuck);
        this.apply = new ApplyWorker<>(stateMachine, applied.index(), compaction, attempts, callbacks);
        this.storage = new StorageWorker(durableLog, this::release, installer);
        effects.drive(storage, apply);
        this.maintenance = new Maintenance(snapshots, compaction, apply, this::fail);
        this.lastStatus = core.status();
        this.events = new ReplicaEvents(loop, core, parts, this::appliedIndex, space, this::fail);
        durableLog.listen(events);
        stateMachine
                .hashes()
                .onContent((index, hash) -> loop.post(
                        new ReplicaEvents.Report("content", index), () -> core.divergence.content(index, hash)));
        snapshots.start(events);
    }

    private static long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private static ClockReading readClocks() {
        return new ClockReading(monotonicMillis(), System.currentTimeMillis());
    }

    public void start() {
        threads.start("apply", apply);
        threads.start("storage", storage);
        threads.start("raft", loop);
    }

    @Override
    public @Nullable String quarantine() {
        String reason = quarantine.reason();
        return reason != null ? reason : core.poison.standstill();
    }

    /**
     * Gives up the entry that is running or stuck here, on all nodes and on behalf of the {@code missing} members.
     *
     * @return completes when this node has got past the entry; see {@link PoisonEntry#skipByOperator} for how it fails
     */
    public CompletableFuture<Void> skip(long index, List<NodeId> missing, Duration timeout) {
        List<Long> ids = missing.stream().map(NodeId::raftId).toList();
        return loop.<Void>ask("skip", done -> core.runaway.skipByOperator(index, ids, done))
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public CompletableFuture<ContentHashes> contentHashes(long index, List<NodeId> missing, Duration timeout) {
        List<Long> ids = missing.stream().map(NodeId::raftId).toList();
        return loop.ask(
                "contentHashes", future -> core.divergence.awaitContent(index, ids, future, core.deadline(timeout)));
    }

    /** Rebuilds the nodes that differed from the chosen one in a comparison; see {@link DivergenceDetector#trust}. */
    public CompletableFuture<Void> trust(NodeId chosen, long comparedIndex) {
        return loop.ask("trust", done -> {
            try {
                core.divergence.trust(chosen.raftId(), comparedIndex);
                done.complete(null);
            } catch (ReplicaException.Rejected refusal) {
                done.completeExceptionally(refusal);
            }
        });
    }

    @Override
    public CompletableFuture<R> propose(byte[] command, Duration timeout) {
        return propose(command, /* repeatable= */ false, timeout, Duration.ZERO);
    }

    @Override
    public CompletableFuture<R> proposeRepeatable(byte[] command, Duration timeout) {
        return propose(command, /* repeatable= */ true, timeout, Duration.ZERO);
    }

    @Override
    public CompletableFuture<R> propose(byte[] command, boolean repeatable, Duration timeout, Duration applyTime) {
        return loop.ask(
                "propose",
                future -> core.propose(command, repeatable, future, timeout.toMillis(), applyTime.toMillis()));
    }

    @Override
    public CompletableFuture<WriteLock<R>> lockWrites(Duration timeout) {
        return loop.runOrAsk(
                "lock writes", granted -> core.proposals.lockWrites(granted, timeout.toMillis(), loop.forWriteLocks()));
    }

    /**
     * Changes the membership. Works on the leader only.
     *
     * @return completes when the whole change is in force; see {@link MembershipChanges#propose} for how it fails
     */
    public CompletableFuture<Void> changeMembers(MemberRequest request, Duration timeout) {
        return loop.ask("change members", future -> core.membership.propose(request, future, core.deadline(timeout)));
    }

    /**
     * Transfers the leadership to another voter. Works on the leader only.
     *
     * @return completes when this node knows the new leader
     */
    public CompletableFuture<Void> transferLeadership(NodeId nodeId, Drain drain, Duration timeout) {
        return transfer(nodeId.raftId(), drain, timeout);
    }

    /**
     * Prepares a stop that delays no write. A leader transfers the leadership to the most up-to-date voter, and a
     * follower lets its read lease run out. Waits for the drain, one lease and two election timeouts at most.
     *
     * @param drainTime how long the drain may take
     * @param limit ends the wait for the successor in any case
     */
    public void handOver(Drain drain, Duration drainTime, Duration limit) {
        long neededMillis = (long) config.electionTimeoutTicks() * config.tickMillis()
                + stateMachine.readLeases().waitMillis()
                + drainTime.toMillis();
        long timeoutMillis = Math.min(neededMillis, limit.toMillis());
        long leaseMillis = loop.answer("retire", core.leases::retire, 0L);
        CompletableFuture<Boolean> leaseRanOut =
                new CompletableFuture<Boolean>().completeOnTimeout(true, leaseMillis, TimeUnit.MILLISECONDS);
        transfer(BEST_VOTER, drain, Duration.ofMillis(timeoutMillis))
                .handle((done, refusal) -> null)
                .completeOnTimeout(null, timeoutMillis, TimeUnit.MILLISECONDS)
                .join();
        leaseRanOut.join();
    }

    private CompletableFuture<Void> transfer(long to, Drain drain, Duration timeout) {
        return loop.ask(
                "transfer leadership", future -> core.transfer.begin(to, drain, future, core.deadline(timeout)));
    }

    @Override
    public CompletableFuture<Long> readIndex(Duration timeout) {
        OptionalLong index = isRunning() ? leased.readIndex() : OptionalLong.empty();
        return index.isPresent() ? CompletableFuture.completedFuture(index.getAsLong()) : askForReadIndex(timeout);
    }

    private CompletableFuture<Long> askForReadIndex(Duration timeout) {
        return loop.runOrAsk("readIndex", future -> core.readIndex(future, core.deadline(timeout)));
    }

    private boolean isRunning() {
        return failure == null && !drained && !closed;
    }

    @Override
    public CompletableFuture<ReadPoint> readPoint(Duration timeout) {
        Optional<ReadPoint> point = isRunning() ? leased.readPoint() : Optional.empty();
        return point.map(CompletableFuture::completedFuture).orElseGet(() -> askForReadPoint(timeout));
    }

    @Override
    public boolean mayReadAtOnce(Predicate<ReadPoint> isUnaffected) {
        return isRunning() && leased.mayReadAtOnce(isUnaffected);
    }

    private CompletableFuture<ReadPoint> askForReadPoint(Duration timeout) {
        return loop.runOrAsk("readPoint", future -> {
            if (!core.refuses(future)) {
                core.reads.awaitPoint(future, core.deadline(timeout));
            }
        });
    }

    @Override
    public CompletableFuture<Long> awaitReadPoint(ReadPoint point, Duration timeout) {
        if (point.index() <= appliedIndex) {
            return CompletableFuture.completedFuture(point.index());
        }
        // An entry that is not committed may never be, so the read must not wait for it.
        return point.index() <= core.commitIndex ? awaitApplied(point.index(), timeout) : askForReadIndex(timeout);
    }

    @Override
    public boolean isLeaderAhead() {
        return core.health.appliedByLeader() > appliedIndex;
    }

    @Override
    public LeaseReport readLease() {
        long remoteReads = core.reads.remoteReads(); // first, so that they are among the reads
        return new LeaseReport(holdsLease(), leased.count(), remoteReads);
    }

    private boolean holdsLease() {
        return isRunning() && leased.holdsLease();
    }

    @Override
    public boolean admitsClients() {
        return core.gate.isOpen();
    }

    @Override
    public CompletableFuture<Boolean> awaitAdmission(Duration timeout) {
        return loop.ask("await admission", future -> {
            if (!core.refuses(future)) {
                core.gate.await(future, core.deadline(timeout));
            }
        });
    }

    @Override
    public boolean isReadyLeader() {
        return leadership().isLeader() && admitsClients() && (holdsLease() || Replicator.super.isReadyLeader());
    }

    @Override
    public boolean isLearner() {
        return holdsLease() ? core.isLearner : Replicator.super.isLearner();
    }

    @Override
    public CompletableFuture<Long> awaitApplied(long index, Duration timeout) {
        return loop.runOrAsk("await applied", future -> core.reads.awaitApplied(index, future, core.deadline(timeout)));
    }

    @Override
    public CompletableFuture<Long> awaitCommitted(Duration timeout) {
        long index = core.commitIndex;
        CompletableFuture<Long> batch = nextBatch; // read first, as it is replaced after the index has moved
        return appliedIndex >= index
                ? CompletableFuture.completedFuture(index)
                : batch.thenCompose(applied -> applied >= index ? batch : awaitApplied(index, timeout));
    }

    @Override
    public Leadership leadership() {
        return failure == null ? core.leadership : Leadership.UNKNOWN;
    }

    @Override
    public ReplicaStatus status() {
        lastStatus = loop.answer("status", () -> core.status(), lastStatus.outdated());
        String stopped = failure;
        return stopped == null ? lastStatus : lastStatus.failed(stopped);
    }

    @Override
    public @Nullable Duration leaderContactAge() {
        if (holdsLease()) {
            return leadership().isLeader() ? Duration.ZERO : core.contacts.leaderContactAge(monotonicMillis());
        }
        return loop.answer(
                        "leader contact",
                        () -> Optional.ofNullable(core.leaderContactAge()),
                        Optional.<Duration>empty())
                .orElse(null);
    }

    /** Returns the handler for frames from other nodes. */
    public FrameHandler frames() {
        return events;
    }

    /** Returns the index up to which this node has applied the log. Thread-safe. */
    public long appliedIndex() {
        return appliedIndex;
    }

    /** How long each sync of the log took. Every write waits for one. */
    public DurationStats logSyncs() {
        return storage.syncs;
    }

    /** How long each batch of committed entries took to be applied. */
    public DurationStats applies() {
        return apply.applies;
    }

    private void applied(List<AppliedEntry<R>> entries, List<Message> responses) {
        if (!entries.isEmpty()) {
            appliedIndex = entries.get(entries.size() - 1).index();
        }
        CompletableFuture<Long> batch = nextBatch;
        nextBatch = new CompletableFuture<>();
        loop.runOrPost(new ReplicaEvents.Report("applied", entries.size()), () -> core.applied(entries, responses));
        batch.complete(appliedIndex);
    }

    private void stuck(StuckEntry entry) {
        loop.post(entry, () -> core.poison.onStuck(entry));
    }

    /** Returns the operations that an operator can run on this node's own files. */
    public Maintenance maintenance() {
        return maintenance;
    }

    /** Stops this node because something it needs, such as its data directory, is gone. */
    public void lost(Throwable cause) {
        fail(cause);
    }

    /**
     * Reports whether the disk has less free space than the configured minimum.
     *
     * @param shortage describes the shortage; null when there is enough space
     */
    public void lowOnDisk(@Nullable String shortage) {
        space.low(shortage);
    }

    @Override
    public boolean isLowOnDisk() {
        return space.isLow();
    }

    @Override
    public long clockCorrectionMillis() {
        return core.clocks.correctionMillis();
    }

    private void shortageChanged(@Nullable String shortage, boolean workerWaits) {
        loop.post("disk shortage: " + shortage, () -> core.health.shortage(shortage, workerWaits));
    }

    /**
     * Waits until all pending requests are answered, or until the timeout. Once they are, the replica refuses new
     * requests.
     */
    public void drain(Duration timeout) {
        CompletableFuture<Boolean> idle = new CompletableFuture<>();
        loop.post(
                "drain",
                () -> core.whenIdle(() -> {
                    drained = true;
                    loop.end();
                    idle.complete(true);
                }),
                () -> idle.complete(true));
        if (!idle.completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
                .join()) {
            log.warn("Some requests were still pending when this node stopped");
        }
    }

    /** Stops the threads, and closes the log and the transport. The state machine must be closed by its owner. */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        stopLoop();
        threads.join("raft", STOP_TIMEOUT);
        transport.close();
        snapshots.close();
        storage.stop();
        apply.stop();
        endApply();
        threads.join("storage", STOP_TIMEOUT);
        durableLog.close();
    }

    /** Ends the apply worker. Short work gets time to finish; a statement that takes minutes is interrupted. */
    private void endApply() {
        for (int i = 0; i < MAX_INTERRUPTS && !threads.join("apply", APPLY_TIMEOUT); i++) {
            stateMachine.interrupt();
        }
    }

    private void replaceState(SnapshotInstaller.StateSwap replacement) throws IOException, InterruptedException {
        StateMachine.AppliedPosition state = apply.runBetween(() -> {
            StateMachine.AppliedPosition installed = replacement.run();
            apply.restartAt(installed.index());
            appliedIndex = installed.index();
            return installed;
        });
        loop.post("members replaced", () -> core.membersReplaced(state.members()));
    }

    private void compactLog(long index) {
        storage.add(new StorageWorker.Compact(index));
        snapshots.logCompacted(index);
    }

    private void release(List<Message> responses) {
        Map<Long, List<Frame>> toPeers = new HashMap<>();
        List<Message> own = new ArrayList<>();
        for (Message response : responses) {
            if (response.to() == config.raftId()) {
                own.add(response);
            } else {
                toPeers.computeIfAbsent(response.to(), peer -> new ArrayList<>())
                        .add(core.leases.frameOf(response));
            }
        }
        toPeers.forEach(transport::sendNow);
        if (!own.isEmpty()) {
            loop.runOrPost(own, () -> own.forEach(core::stored));
        }
    }

    private ApplyWorker.MembershipAfterChange membershipAfter(ConfChange change) {
        return loop.<ApplyWorker.MembershipAfterChange>ask(
                        "members changed", answer -> answer.complete(core.applyConfChange(change)))
                .join();
    }

    private void stopLoop() {
        space.close();
        loop.stop(() -> core.stop(stopReason()));
    }

    private String stopReason() {
        return failure == null ? "this node is shutting down" : "this node has stopped: " + failure;
    }

    private void fail(Throwable cause) {
        synchronized (this) {
            if (failure != null || closed) {
                return;
            }
            if (drained) { // the apply worker may still ask the loop, which has ended
                log.info("Error while stopping this node: {}", String.valueOf(cause));
                return;
            }
            failure = String.valueOf(cause.getMessage() == null ? cause : cause.getMessage());
        }
        // Our own exceptions have a message for the operator, which is logged last. The stack trace is for developers.
        log.atLevel(cause.getClass().getName().startsWith("io.lightraft.") ? Level.DEBUG : Level.ERROR)
                .setCause(cause)
                .log("Stack trace of this node's failure");
        log.error("this node stops: {}", failure);
        stopLoop();
        onFailure.accept(cause);
    }

    private void logRole(Role from, Role to, long term, String reason) {
        if (from != to) {
            log.atLevel(config.isStandalone() ? Level.DEBUG : Level.INFO)
                    .log("term={} role={}->{} reason={}", term, from, to, reason);
        }
    }
}
