package io.lightraft.node;

import io.lightraft.common.DaemonThreads;
import io.lightraft.node.api.ReplicaConfig;
import io.lightraft.node.api.state.ApplyActivity;
import io.lightraft.node.api.state.StateFile;
import io.lightraft.node.api.state.WriteBlocker;
import io.lightraft.node.health.CpuProbe;
import io.lightraft.node.snapshot.Snapshots;
import io.lightraft.node.transport.Transport;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.SnapshotMetadata;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Passes a core's effects to the transport and the workers. */
final class ReplicaEffects implements Effects {

    private static final Logger log = LoggerFactory.getLogger(ReplicaEffects.class);

    private record Workers(StorageWorker storage, ApplyWorker<?> apply) {}

    private final long self;
    private final String removedNotice;
    private final Level situationLevel;
    private final Transport transport;
    private final Snapshots snapshots;
    private final StateFile receiving;
    private final CpuProbe probe;
    private @Nullable Workers workers;
    private volatile long keptLogIndex = Long.MAX_VALUE;

    ReplicaEffects(ReplicaConfig config, Transport transport, Snapshots snapshots, StateFile receiving) {
        this.self = config.raftId();
        this.removedNotice = StatusView.removed(config);
        this.situationLevel = config.isStandalone() ? Level.DEBUG : Level.INFO;
        this.transport = transport;
        this.snapshots = snapshots;
        this.receiving = receiving;
        this.probe = new CpuProbe(new DaemonThreads(config.nodeId(), "cpu-probe"));
    }

    /**
     * Sets the workers, before the loop starts. The constructor can't take them: they need the core, which needs this
     * object.
     */
    void drive(StorageWorker storage, ApplyWorker<?> apply) {
        workers = new Workers(storage, apply);
    }

    private Workers workers() {
        return Objects.requireNonNull(workers, "drive() must be called before the loop starts");
    }

    @Override
    public void send(long to, Frame frame) {
        transport.send(to, frame);
    }

    @Override
    public void peers(Map<Long, String> rpcAddresses) {
        transport.setPeers(rpcAddresses);
    }

    @Override
    public void store(Message.StorageAppend append) {
        workers().storage().add(new StorageWorker.Append(append));
    }

    @Override
    public void apply(Message.StorageApply committed) {
        workers().apply().add(new ApplyWorker.Apply(committed));
    }

    @Override
    public void applyAgain(long failed, int round) {
        workers().apply().add(new ApplyWorker.Resume(failed, round));
    }

    @Override
    public void giveUp(long index, String reason, boolean ordered) {
        workers().apply().add(new ApplyWorker.GiveUp(index, reason, ordered));
    }

    @Override
    public @Nullable ApplyActivity activity() {
        return workers().apply().stateMachine.activity();
    }

    @Override
    public boolean isReceivingFrom(long peer) {
        return transport.isReceivingFrom(peer);
    }

    @Override
    public CompletableFuture<Double> measureSlowdown() {
        return probe.measureSlowdown();
    }

    @Override
    public OptionalLong runningIndex() {
        ApplyActivity running = activity();
        return running == null ? OptionalLong.empty() : OptionalLong.of(running.index());
    }

    @Override
    public boolean onlyDeletes(byte[] command) {
        return workers().apply().stateMachine.onlyDeletes(command);
    }

    @Override
    public boolean isReplacingFile() {
        return workers().apply().isBetweenBatches();
    }

    @Override
    public @Nullable WriteBlocker writeBlocker() {
        return workers().apply().stateMachine.writeBlocker();
    }

    @Override
    public void cancel(long index, String reason, boolean ordered) {
        workers().apply().cancel(new ApplyWorker.GiveUp(index, reason, ordered));
    }

    @Override
    public void saveLeastIndexToVote(long leastIndexToVote) {
        workers().storage().add(new StorageWorker.SaveLeastIndexToVote(leastIndexToVote));
    }

    @Override
    public void situation(@Nullable String situation) {
        log.atLevel(situationLevel).log(situation == null ? "this node is part of the cluster" : situation);
    }

    @Override
    public void removed(boolean removed) {
        log.info(removed ? removedNotice : "this node is a member again");
    }

    @Override
    public void sendSnapshot(Message.InstallSnapshot message) {
        snapshots.send(message);
    }

    @Override
    public void keepLogAfter(long index) {
        keptLogIndex = index;
    }

    /** Returns the highest index up to which the log may be compacted. Thread-safe. */
    long keptLogIndex() {
        return Math.min(snapshots.oldestInUse(), keptLogIndex);
    }

    @Override
    public void copyState(long to, long term, long leastIndex) {
        snapshots.heal(self, to, term, leastIndex);
    }

    @Override
    public void replaceState(SnapshotMetadata copy) {
        snapshots.replaceState(copy, received -> workers().apply().runBetween(() -> receiving.replaceWith(received)));
    }
}
