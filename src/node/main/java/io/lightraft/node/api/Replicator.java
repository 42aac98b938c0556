package io.lightraft.node.api;

import io.lightraft.common.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Proposes commands to the cluster, and finds out when a local read is up to date. Futures fail with a {@link
 * ReplicaException}. They complete on the replica's threads, so callbacks must be short.
 *
 * @param <R> the result of a command
 */
public interface Replicator<R> {

    /**
     * Replicates a command, which is applied at most once. The result comes from this node's own state machine, so the next
     * local read sees the command's effect.
     *
     * @param command must not be modified afterwards
     * @param timeout after which the future fails: with {@link ReplicaException.OutcomeUnknown} when the command may
     *     still be applied, with {@link ReplicaException.NoLeader} when it certainly won't be
     */
    CompletableFuture<R> propose(byte[] command, Duration timeout);

    /**
     * Like {@link #propose}, for a command that the state machine recognizes when it comes again, and answers with the first
     * result. So it is proposed again, until the deadline, when its outcome can't be known otherwise.
     */
    default CompletableFuture<R> proposeRepeatable(byte[] command, Duration timeout) {
        return propose(command, timeout);
    }

    /**
     * Like {@link #propose} or {@link #proposeRepeatable}, for a command that may take long to apply.
     *
     * @param applyTime is added to the timeout if this node begins to apply the command in time
     */
    default CompletableFuture<R> propose(byte[] command, boolean repeatable, Duration timeout, Duration applyTime) {
        return repeatable ? proposeRepeatable(command, timeout) : propose(command, timeout);
    }

    /**
     * Makes the next local read linearizable (Raft thesis §6.4): completes when this node has applied all entries that were
     * committed when this was called. A node with a read lease that has applied them returns a completed future, without
     * waiting for another thread.
     *
     * @return an index up to which these entries are applied here
     */
    CompletableFuture<Long> readIndex(Duration timeout);

    /**
     * Like {@link #readIndex}, but may return the entries that are not applied yet instead of waiting for them: those that
     * are slow to apply, and under a read lease all that are at hand.
     */
    default CompletableFuture<ReadPoint> readPoint(Duration timeout) {
        return readIndex(timeout).thenApply(ReadPoint::applied);
    }

    /**
     * Whether this node's read lease makes a local read that begins now linearizable. Unlike {@link #readPoint}, it never
     * waits or runs the raft loop, so any thread may call it.
     *
     * @param isUnaffected decides whether the read can do without the entries that are not applied yet
     */
    default boolean mayReadAtOnce(Predicate<ReadPoint> isUnaffected) {
        return false;
    }

    /** Makes the next local read linearizable after all, if the pending entries of its read point can affect it. */
    default CompletableFuture<Long> awaitReadPoint(ReadPoint point, Duration timeout) {
        return awaitApplied(point.index(), timeout);
    }

    /** Whether another node leads, and has reported that it has applied more of the log than this one. Never blocks. */
    default boolean isLeaderAhead() {
        return false;
    }

    /** Thread-safe, and never blocks. */
    default LeaseReport readLease() {
        return LeaseReport.NONE;
    }

    /**
     * Whether this node has applied rules that it serves clients under. That is not so in a new cluster, or on data of an
     * earlier release, until their rules are raised. Any thread may call it, and it never blocks.
     */
    default boolean admitsClients() {
        return true;
    }

    /** Completes as soon as this node {@link #admitsClients}. Fails with {@link ReplicaException.NoLeader} at the timeout. */
    default CompletableFuture<Boolean> awaitAdmission(Duration timeout) {
        return CompletableFuture.completedFuture(true);
    }

    /** Whether this node leads and has no reason to doubt it. One that was paused may have been deposed meanwhile. */
    default boolean isReadyLeader() {
        ReplicaStatus status = status();
        return status.role() == NodeRole.LEADER && status.ready();
    }

    default boolean isLearner() {
        return status().role() == NodeRole.LEARNER;
    }

    /**
     * Waits for the write lock, and then until all earlier entries are applied here. Works on the leader only.
     *
     * @return the lock; fails with {@link ReplicaException.NoLeader} on any other node, and with {@link
     *     ReplicaException.Busy} at the deadline
     */
    default CompletableFuture<WriteLock<R>> lockWrites(Duration timeout) {
        return CompletableFuture.failedFuture(
                new ReplicaException.Rejected("this replicator does not support the write lock"));
    }

    /**
     * Completes when this node has applied the entry at an index. Unlike {@link #readIndex}, it needs no leader.
     *
     * @param index of an entry that is known to be committed
     */
    default CompletableFuture<Long> awaitApplied(long index, Duration timeout) {
        return readIndex(timeout);
    }

    /** Completes when this node has applied all entries that it knows to be committed. It asks no other node. The future may outlast the timeout. */
    default CompletableFuture<Long> awaitCommitted(Duration timeout) {
        return readIndex(timeout);
    }

    ReplicaStatus status();

    /** Returns what to add to this node's wall clock to get the leader's. It is 0 unless they clearly differ. */
    default long clockCorrectionMillis() {
        return 0;
    }

    /** Whether this node has less free disk space than its minimum. Answers at once. */
    default boolean isLowOnDisk() {
        return false;
    }

    /** Returns who leads. Unlike {@link #status}, it is cheap enough to call for every statement. */
    default Leadership leadership() {
        ReplicaStatus status = status();
        return new Leadership(status.term(), status.leaderId(), status.role() == NodeRole.LEADER);
    }

    /**
     * Returns why this node is in quarantine (its state is wrong, or it can't apply an entry), or null if it is not.
     */
    default @Nullable String quarantine() {
        return null;
    }

    /**
     * Collects the hashes that the nodes compute of their content when they apply the entry at an index. At the timeout it
     * completes with the hashes that are known by then. Fails only when this replica stops.
     *
     * @param missing the nodes that are not waited for
     */
    default CompletableFuture<ContentHashes> contentHashes(long index, List<NodeId> missing, Duration timeout) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException());
    }

    /** How long ago this node last heard from the leader of its term; null when it never did. */
    default @Nullable Duration leaderContactAge() {
        return null;
    }
}
