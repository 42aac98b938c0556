package io.lightraft.node;

import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.WriteLock;
import io.lightraft.node.api.state.RulesVersions;
import io.lightraft.node.api.state.StateHashes;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.health.Quarantine;
import io.lightraft.node.lease.ClockReading;
import io.lightraft.node.membership.ClusterBootstrap;
import io.lightraft.node.poison.AttemptStore;
import io.lightraft.node.poison.EntryAttempts;
import io.lightraft.node.snapshot.LogCompaction;
import io.lightraft.node.snapshot.LogRetention;
import io.lightraft.node.snapshot.SnapshotInstaller;
import io.lightraft.node.snapshot.StateLogMismatchException;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.node.storage.DurableLogOptions;
import io.lightraft.node.storage.LogListener;
import io.lightraft.node.storage.SimulatedFiles;
import io.lightraft.node.storage.segment.LogIdentity;
import io.lightraft.node.storage.segment.StorageException;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.FrameHandler;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.Role;
import io.lightraft.raft.api.SnapshotMetadata;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One process: the real core, workers and log, on a simulated disk and clock. Whatever exists before {@link #start}
 * stands for the machine, which outlives its processes.
 */
final class SimulationNode implements Effects, LogListener, FrameHandler {

    static final int HEARTBEAT_TICKS = 3;
    static final int ELECTION_TIMEOUT_TICKS = 20;

    final long id;
    final SimulationShelf shelf = new SimulationShelf();
    final SimulationState state;
    final SimulationWorker logDisk = new SimulationWorker();
    final SimulationWorker databaseDisk = new SimulationWorker();
    private final Simulation world;
    private SimulatedFiles files = new SimulatedFiles();
    private boolean blank;
    private final long clockOffset;
    private final double clockSpeed;
    /** The speed of both clocks. {@link #clockSpeed} only makes the loop miss ticks. */
    private final double clockRate;

    private final Deque<Runnable> events = new ArrayDeque<>();
    private long keptLogIndex;
    private final List<StorageWorker.Task> appends = new ArrayList<>();
    private final List<ApplyWorker.Task> applies = new ArrayList<>();
    private final SimulationPoison.Attempts attempts = new SimulationPoison.Attempts();
    private final Deque<Runnable> maintenance = new ArrayDeque<>();
    private @Nullable ReplicaCore<String> core;
    private @Nullable StorageWorker storage;
    private @Nullable ApplyWorker<String> apply;
    private @Nullable SimulationPromises promises;
    private @Nullable SimulationSnapshots snapshots;
    private @Nullable SimulationFrames frames;
    private boolean fsyncFails;
    private long wallJump;
    private long pausedUntil;
    private long stalledUntil;
    private @Nullable SimulationPromises lastPromises;

    SimulationNode(long id, Simulation world, boolean skewed) {
        this.id = id;
        this.world = world;
        this.state = new SimulationState(id, world.startMembership, shelf, world.invariants, world.poison);
        shelf.beforeInstallation(this::beforeInstallation);
        this.clockOffset = world.random.nextInt(1_000_000);
        this.clockRate = world.leases.drawClockRate();
        this.wallJump = skewed ? clockOffset : 0;
        this.clockSpeed = skewed ? 0.6 + 0.4 * world.random.nextDouble() : 1;
    }

    boolean isUp() {
        return core != null;
    }

    ReplicaCore<String> core() {
        return Objects.requireNonNull(core);
    }

    ReplicaStatus status() {
        return core().status();
    }

    long clock() {
        return clockOffset + elapsed();
    }

    private long elapsed() {
        return (long) (world.now() * clockRate);
    }

    ClockReading readClocks() {
        return new ClockReading(clock(), 1_700_000_000_000L + elapsed() + wallJump);
    }

    void start() {
        files.heal();
        world.logDamage.beforeStart(id, files);
        DurableLogOptions options = world.plan.smallCache()
                ? new DurableLogOptions(8192, 600, 300, 64 << 20)
                : DurableLogOptions.DEFAULTS.withSegmentBytes(8192);
        DurableLog opened = open(options);
        if (!blank && opened.lastIndex() == 0) {
            Begun.log(opened).close();
            opened = open(options);
        }
        shelf.open();
        attempts.open(opened.lastIndex(), shelf.leastIndexToVote());
        snapshots = new SimulationSnapshots(this, world, opened);
        frames = new SimulationFrames(world.plan, world.random, opened);
        SnapshotInstaller installer = new SnapshotInstaller(shelf, opened, state, state, List.of(), this::replaceState);
        state.withoutReaders(installer::recover);
        StateMachine.AppliedPosition applied = state.applied();
        world.invariants.stands(id, applied);
        StateLogMismatchException.check(applied, opened);
        promises = new SimulationPromises(id, world.invariants, opened, lastPromises);
        keptLogIndex = Long.MAX_VALUE;
        storage = new StorageWorker(opened, responses -> responses.forEach(this::release), installer);
        core = new ReplicaCore<>(
                world.config(id),
                new UUID(world.nextRun(), world.random.nextLong()),
                opened,
                applied,
                RulesVersions.FIRST,
                world.leases.settings(id),
                StateHashes.NONE,
                new Quarantine(null, reason -> {}),
                shelf.leastIndexToVote(),
                this,
                this::roleChanged,
                () -> readClocks().wallMillis());
        apply = new ApplyWorker<>(
                state,
                applied.index(),
                compaction(opened),
                new EntryAttempts(
                        world.poison.isThere() ? attempts : AttemptStore.NONE,
                        world.poison.isThere() ? opened.lastIndex() : 0),
                new ApplyWorker.Callbacks<>(
                        change -> core().applyConfChange(change),
                        (done, answers) -> core().applied(done, answers),
                        standing -> core().poison.onStuck(standing)));
        core.now(clock());
    }

    private DurableLog open(DurableLogOptions options) {
        DurableLog opened =
                DurableLog.open(files, new LogIdentity("simulated", Long.toString(id)), options, maintenance::add);
        opened.listen(this);
        return opened;
    }

    private LogCompaction compaction(DurableLog opened) {
        int retained = world.plan.retainedEntries() == 0 ? Integer.MAX_VALUE : world.plan.retainedEntries();
        return new LogCompaction(
                LogRetention.ofEntries(retained),
                state,
                opened.firstIndex() - 1,
                () -> Math.min(keptLogIndex, snapshots().oldestInUse()),
                index -> appends.add(new StorageWorker.Compact(index)));
    }

    /** Gives the machine a new, empty disk. The process must be down. */
    void empty() {
        blank = true;
        files = new SimulatedFiles();
        shelf.empty();
        state.empty();
        attempts.empty();
        lastPromises = null;
    }

    /** Whether the node is a voter, and has all that it may have promised before its disk was wiped. */
    boolean isWholeVoter() {
        StateMachine.AppliedPosition applied = state.applied();
        return applied.index() >= Math.max(ClusterBootstrap.FIRST_INDEX, shelf.leastIndexToVote())
                && applied.confState().voters().contains(id)
                && status().role() != NodeRole.BLANK;
    }

    /** Whether the node has applied nothing beyond the cluster's bootstrap state. */
    boolean hasOnlyTheBeginning() {
        return state.applied().index() <= ClusterBootstrap.FIRST_INDEX;
    }

    /** Sometimes arranges for the process to die at one of the steps of the coming snapshot installation. */
    private void beforeInstallation() {
        world.tally.count(SimulationTally.Kind.SNAPSHOTS_INSTALLED, 1);
        if (world.random.nextDouble() < world.plan.installDeathRate() && !world.isPeace()) {
            shelf.dieAfter(world.random.nextInt(3), world.random.nextBoolean());
            if (world.random.nextInt(3) == 0) {
                files.failAfter(world.random.nextInt(3), "the process dies");
            }
        }
    }

    /** Replaces the state, after applying the entries that were already handed out. */
    private void replaceState(SnapshotInstaller.StateSwap replacement) throws IOException {
        applyWorker().restartAt(replace(replacement).index());
    }

    private StateMachine.AppliedPosition replace(SnapshotInstaller.StateSwap replacement) throws IOException {
        while (!applies.isEmpty()) {
            applySome();
        }
        return replacement.run();
    }

    /** Kills the process, perhaps in the middle of a write. A power loss also loses data that was not synced. */
    void crash(boolean powerLoss) {
        Random random = new Random(world.random.nextLong());
        if (random.nextBoolean() && !appends.isEmpty()) {
            files.failAfter(random.nextInt(4), "the process dies");
            write(appends.size());
        }
        down();
        if (powerLoss) {
            files.crash(random);
            state.losePower(random.nextInt(1000));
            attempts.losePower();
        }
    }

    private void down() {
        lastPromises = promises;
        core = null;
        events.clear();
        appends.clear();
        applies.clear();
        maintenance.clear();
        pausedUntil = 0;
        stalledUntil = 0;
        fsyncFails = false;
    }

    /** Stops the node as on SIGTERM: waiting callers are told that it is shutting down. */
    void stopPolitely() {
        core().stop("this node is shutting down");
        crash(false);
    }

    CompletableFuture<WriteLock<String>> lockWrites(int timeoutTicks) {
        CompletableFuture<WriteLock<String>> granted = new CompletableFuture<>();
        core().proposals.lockWrites(granted, timeoutTicks, (what, question) -> {
            CompletableFuture<String> answer = new CompletableFuture<>();
            post(() -> question.accept(answer));
            return answer;
        });
        return granted;
    }

    void failNextFsync() {
        fsyncFails = true;
    }

    void pause(int millis) {
        pausedUntil = world.now() + millis;
    }

    void stall(int millis) {
        stalledUntil = world.now() + millis;
    }

    void jumpWallClock(long millis) {
        wallJump += millis;
    }

    /** No more faults. */
    void heal() {
        logDisk.heal();
        databaseDisk.heal();
        pausedUntil = 0;
        stalledUntil = 0;
        fsyncFails = false;
        files.heal();
    }

    boolean isPaused() {
        return world.now() < pausedUntil;
    }

    void post(Runnable event) {
        events.add(event);
    }

    /** Simulates one millisecond: incoming frames, the workers' progress, then one turn of the loop. */
    void step() {
        if (core == null || isPaused()) {
            return;
        }
        core.now(clock());
        promises().beginTurn();
        boolean diskFirst = world.random.nextBoolean();
        if (diskFirst && !work()) {
            return;
        }
        for (SimulationNetwork.Flight flight : world.network.arrived(world.now(), id)) {
            world.trace(flight.from(), id, flight.frame());
            promises().received(flight.frame());
            core.frames.received(flight.from(), flight.frame());
        }
        for (Runnable event = events.poll(); event != null; event = events.poll()) {
            event.run();
        }
        if (!diskFirst && !work()) {
            return;
        }
        core.turn(clock(), world.random.nextDouble() < clockSpeed);
        promises().endTurn();
    }

    /** Lets the workers make some progress. Returns false if the node crashed. */
    private boolean work() {
        while (!maintenance.isEmpty() && world.random.nextInt(3) > 0) {
            maintenance.poll().run();
        }
        if (logDisk.isSlow()) {
            write(logDisk.finished(world.now(), appends.size()));
        } else if (!appends.isEmpty()
                && world.now() >= stalledUntil
                && world.random.nextDouble() < world.plan.diskSpeed()) {
            if (fsyncFails) {
                files.failSyncs();
            }
            if (!write(1 + world.random.nextInt(appends.size()))) {
                world.crashed(this, true);
                return false;
            }
        }
        if (databaseDisk.isSlow()) {
            applyFirst(databaseDisk.finished(world.now(), applies.size()));
        } else if (!applies.isEmpty() && world.random.nextInt(3) > 0) {
            try {
                applySome();
            } catch (SimulationShelf.Death poisoned) {
                world.crashed(this, false);
                return false;
            }
        }
        return true;
    }

    private void applySome() {
        applyFirst(1 + world.random.nextInt(applies.size()));
    }

    private void applyFirst(int count) {
        List<ApplyWorker.Task> taken = applies.subList(0, count);
        List<ApplyWorker.Task> batch = List.copyOf(taken);
        taken.clear();
        applyWorker().work(batch);
    }

    /** Writes some of the queued storage tasks. Returns false if the disk failed. */
    private boolean write(int count) {
        List<StorageWorker.Task> taken = appends.subList(0, count);
        List<StorageWorker.Task> batch = List.copyOf(taken);
        taken.clear();
        try {
            Objects.requireNonNull(storage).work(batch);
            return true;
        } catch (StorageException | SimulationShelf.Death failed) {
            appends.clear();
            return false;
        } catch (InterruptedException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private void release(Message response) {
        promises().released(response);
        if (response.to() == id) {
            events.add(() -> core().stored(response));
        } else {
            world.network.send(world.now(), id, response.to(), core().leases.frameOf(response));
        }
    }

    private void roleChanged(Role from, Role to, long term, String reason) {
        world.traceRole(id, to.name(), term);
        if (to == Role.LEADER) {
            world.invariants.leads(id, term);
            promises().leads(term);
        }
    }

    @Override
    public void send(long to, Frame frame) {
        for (Frame one : Objects.requireNonNull(frames).of(frame)) {
            world.network.send(world.now(), id, to, one);
            world.trouble.sent(id, one);
        }
    }

    @Override
    public void store(Message.StorageAppend append) {
        promises().handedOut(append);
        appends.add(new StorageWorker.Append(append));
    }

    @Override
    public void apply(Message.StorageApply work) {
        applies.add(new ApplyWorker.Apply(work));
        world.changes.committed(this, work.entries());
    }

    @Override
    public boolean isReceivingFrom(long peer) {
        return world.network.isCarryingEntries(peer, id);
    }

    @Override
    public OptionalLong runningIndex() {
        return applies.stream()
                .limit(Math.max(1, databaseDisk.taken()))
                .flatMap(task ->
                        task instanceof ApplyWorker.Apply work ? work.message().entries().stream() : Stream.empty())
                .mapToLong(Entry::index)
                .max();
    }

    @Override
    public void applyAgain(long failed, int round) {
        world.tally.count(SimulationTally.Kind.LEFT_OUT, failed == 0 ? 0 : 1);
        applies.add(new ApplyWorker.Resume(failed, round));
    }

    @Override
    public void giveUp(long index, String reason, boolean ordered) {
        applies.add(new ApplyWorker.GiveUp(index, reason, ordered));
    }

    @Override
    public void copyState(long to, long term, long leastIndex) {
        snapshots().heal(to, term, leastIndex);
    }

    @Override
    public void replaceState(SnapshotMetadata copy) {
        later(1 + world.random.nextInt(10), () -> {
            world.tally.count(SimulationTally.Kind.COPIES, 1);
            try {
                replace(() -> state.replaceWith(shelf.received(copy.index(), copy.term())));
            } catch (IOException impossible) {
                throw new IllegalStateException(impossible);
            }
            core().stateReplaced();
        });
    }

    @Override
    public void entriesLoaded() {
        events.add(() -> core().raft.retryUnavailable());
    }

    @Override
    public void saveLeastIndexToVote(long leastIndexToVote) {
        appends.add(new StorageWorker.SaveLeastIndexToVote(leastIndexToVote));
    }

    @Override
    public void snapshotWanted() {
        snapshots().wanted();
    }

    @Override
    public void keepLogAfter(long index) {
        keptLogIndex = index;
    }

    @Override
    public void sendSnapshot(Message.InstallSnapshot message) {
        snapshots().send(message);
    }

    /** Receives a snapshot from a leader. Returns false if it was refused. */
    boolean takeSnapshot(Message.InstallSnapshot message, SimulationState.Version content) {
        return snapshots().take(message, content);
    }

    /** Runs an action on the loop after a delay, if this process is still alive by then. */
    void later(int millis, Runnable action) {
        ReplicaCore<String> process = core();
        world.later(millis, () -> postTo(process, action));
    }

    /** Posts an action to a process's loop, unless that process has died or been replaced. */
    void postTo(ReplicaCore<String> process, Runnable action) {
        if (core == process) {
            post(action);
        }
    }

    @Override
    public void received(long from, Frame frame) {
        post(() -> {
            promises().received(frame);
            core().frames.received(from, frame);
        });
    }

    @Override
    public void unreachable(long peer) {}

    @Override
    public void connected(long peer) {}

    @Override
    public void presumedDead(long peer) {}

    @Override
    public void failed(StorageException fault) {
        throw fault;
    }

    private SimulationPromises promises() {
        return Objects.requireNonNull(promises);
    }

    private SimulationSnapshots snapshots() {
        return Objects.requireNonNull(snapshots);
    }

    private ApplyWorker<String> applyWorker() {
        return Objects.requireNonNull(apply);
    }
}
