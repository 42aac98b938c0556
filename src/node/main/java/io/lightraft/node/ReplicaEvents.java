package io.lightraft.node;

import io.lightraft.node.api.state.RulesVersions;
import io.lightraft.node.api.state.StateDamage;
import io.lightraft.node.health.DiskSpace;
import io.lightraft.node.health.MathFingerprints;
import io.lightraft.node.health.Quarantine;
import io.lightraft.node.snapshot.Snapshots;
import io.lightraft.node.storage.LogListener;
import io.lightraft.node.storage.segment.StorageException;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.FrameHandler;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Turns calls from the transport, the log and the snapshots into events of the raft loop. Thread-safe. */
final class ReplicaEvents implements FrameHandler, LogListener, Snapshots.Listener {

    private final EventLoop loop;
    private final ReplicaCore<?> core;
    private final RulesVersions rules;
    private final String mathFingerprint;
    private final MathFingerprints peerFingerprints;
    private final LongSupplier appliedIndex;
    private final Snapshots snapshots;
    private final Quarantine quarantine;
    private final StateDamage damage;
    private final DiskSpace space;
    private final Consumer<Throwable> fail;

    /** Describes an event for the dump of the last events. It is formatted only if the dump is written. */
    record Report(String what, long number) {}

    /**
     * Creates the listener of one replica.
     *
     * @param fail stops the node
     */
    ReplicaEvents(
            EventLoop loop,
            ReplicaCore<?> core,
            ReplicaParts<?> parts,
            LongSupplier appliedIndex,
            DiskSpace space,
            Consumer<Throwable> fail) {
        this.loop = loop;
        this.core = core;
        this.rules = parts.stateMachine().rules();
        this.mathFingerprint = parts.stateMachine().mathFingerprint();
        peerFingerprints = new MathFingerprints(mathFingerprint, parts.quarantine(), core.health.howTo());
        this.appliedIndex = appliedIndex;
        this.snapshots = parts.snapshots();
        this.quarantine = parts.quarantine();
        this.damage = parts.stateMachine().hashes().damage();
        this.space = space;
        this.fail = fail;
    }

    private void post(String what, long number, Runnable action) {
        loop.post(new Report(what, number), action);
    }

    @Override
    public void received(long from, Frame frame) {
        loop.runOrPost(frame, () -> core.frames.received(from, frame));
    }

    @Override
    public void unreachable(long peer) {
        post("unreachable", peer, () -> core.unreachable(peer));
    }

    @Override
    public void opened(long peer, int newestRules) {
        post("opened", peer, () -> core.contacts.opened(peer, newestRules));
    }

    @Override
    public void connected(long peer) {
        post("connected", peer, () -> core.connected(peer));
    }

    @Override
    public void presumedDead(long peer) {
        post("presumed dead", peer, () -> core.presumedDead(peer));
    }

    @Override
    public void notAMember(long peer, long index) {
        post("not a member", peer, () -> core.frames.notMember(peer, index));
    }

    @Override
    public void unknownNode(long raftId) {
        post("unknown node", raftId, () -> core.bootstrap.unknownNode(raftId));
    }

    @Override
    public int newestRules() {
        return rules.newest();
    }

    @Override
    public int leastRules() {
        return rules.floor();
    }

    @Override
    public String mathFingerprint() {
        return mathFingerprint;
    }

    @Override
    public void mathFingerprintReceived(long peer, String fingerprint) {
        post("math fingerprint", peer, () -> peerFingerprints.compare(peer, fingerprint));
    }

    @Override
    public long appliedIndex() {
        return appliedIndex.getAsLong();
    }

    @Override
    public void entriesLoaded() {
        loop.post("entries loaded", core.raft::retryUnavailable);
    }

    @Override
    public void failed(StorageException fault) {
        fail.accept(fault);
    }

    @Override
    public boolean awaitDiskSpace(String what, boolean first) {
        return space.awaitDiskSpace(what, first);
    }

    @Override
    public void diskSpaceFound() {
        space.diskSpaceFound();
    }

    @Override
    public void snapshotWanted() {
        snapshots.wanted();
    }

    @Override
    public void snapshotMade() {
        entriesLoaded(); // Raft retries what was unavailable, be it entries or a snapshot
    }

    @Override
    public void snapshotSent(long to, boolean delivered) {
        post("snapshot sent", to, () -> core.catchUp.sent(to, delivered));
    }

    @Override
    public boolean isStateWrong() {
        return quarantine.reason() != null;
    }

    @Override
    public void checkState() {
        damage.check();
    }

    @Override
    public void stateReplaced() {
        loop.post("state replaced", core::stateReplaced);
    }

    @Override
    public void replacementFailed(Throwable fault) {
        fail.accept(fault);
    }
}
