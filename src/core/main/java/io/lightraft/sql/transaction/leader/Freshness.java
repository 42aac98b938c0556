package io.lightraft.sql.transaction.leader;

import io.lightraft.node.api.Leadership;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.transaction.outcome.EndReason;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.protocol.RequestDeadline;
import io.lightraft.sql.transaction.report.WaitReason;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Makes a transaction see every write that was acknowledged before it began. That takes a round of heartbeats, as this
 * node may have been deposed without knowing it. Used by one thread at a time.
 */
final class Freshness {

    /** No other leader is elected this soon after a majority has answered. */
    private static final long RECENT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private enum Level {
        UNKNOWN,
        /** It sees all that this node has committed, which is everything if this node still leads. */
        ASSUMED,
        CONFIRMED
    }

    private final LeaderTransaction transaction;
    private final LeaderServices leader;
    private Level level = Level.UNKNOWN;
    private long confirmedNanos;
    private long confirmedTerm;

    Freshness(LeaderTransaction transaction, LeaderServices leader) {
        this.transaction = transaction;
        this.leader = leader;
    }

    /** Waits before a statement on the transaction's own connection. */
    void await(RequestDeadline deadline) throws TransactionEndedException {
        if (level == Level.UNKNOWN) {
            awaitLeader(leader.readPoints().await(deadline), deadline);
            confirmed();
        }
    }

    /** Makes a later request of a READ COMMITTED transaction see what was acknowledged since, perhaps by a follower. */
    void renew(RequestDeadline deadline) throws TransactionEndedException {
        if (level == Level.UNKNOWN) {
            return;
        }
        Leadership now = leader.replicator().leadership();
        boolean isRecent = now.term() == confirmedTerm && leader.time().nanoTime() - confirmedNanos < RECENT_NANOS;
        if (now.isLeader() && (isRecent || leader.groups().wasJustConfirmed(now.term()))) {
            awaitLeader(leader.replicator().awaitCommitted(deadline.remaining()), deadline);
        } else {
            awaitLeader(leader.readPoints().await(deadline), deadline);
            confirmed();
        }
    }

    private void confirmed() {
        level = Level.CONFIRMED;
        confirmedNanos = leader.time().nanoTime();
        confirmedTerm = leader.replicator().leadership().term();
    }

    /** Makes the next statement wait again, because the last one may not have taken the snapshot. */
    void reset() {
        level = Level.UNKNOWN;
    }

    /** Waits while the write lock is requested. Its holder keeps others waiting, so this round is not delayed for any. */
    void awaitAtOnce(RequestDeadline deadline) throws TransactionEndedException {
        if (level == Level.UNKNOWN) {
            awaitLeader(leader.replicator().readIndex(deadline.remaining()), deadline);
            confirmed();
        }
    }

    /**
     * Waits before the first write without the lock. A write that merely succeeds shows the client no data, and its COMMIT
     * proves that this node led. So right after another commit, the heartbeats are left to {@link #confirmBeforeShowing}.
     */
    void awaitForWrite(RequestDeadline deadline) throws TransactionEndedException {
        if (level == Level.UNKNOWN
                && leader.groups()
                        .wasJustConfirmed(leader.replicator().leadership().term())) {
            awaitLeader(leader.replicator().awaitCommitted(deadline.remaining()), deadline);
            level = Level.ASSUMED;
        }
        await(deadline);
    }

    /** Whether the client must not see these results yet: rows, failures and counts of 0 all tell what the data is. */
    private boolean withholds(List<StatementResult> results) {
        return level == Level.ASSUMED
                && !results.stream()
                        .allMatch(result ->
                                result instanceof StatementResult.Changed changed && changed.rowsAffected() > 0);
    }

    /** Proves that this node has led since the transaction's first write, if these results need that. */
    void confirmBeforeShowing(List<StatementResult> results, RequestDeadline deadline)
            throws TransactionEndedException {
        if (!withholds(results)) {
            return;
        }
        // Not a wait of the transaction, which the last of these statements may have ended.
        try {
            leader.time()
                    .await(
                            leader.readPoints().await(deadline),
                            deadline.remainingWithGrace().toNanos());
        } catch (ExecutionException | TimeoutException e) {
            throw EndReason.LEADER_UNCONFIRMED.exception();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw EndReason.LEADER_STOPPING.exception();
        }
        if (!leader.replicator().leadership().leadsIn(transaction.term())) {
            throw EndReason.LEADER_CHANGED.exception();
        }
        confirmed();
    }

    private void awaitLeader(CompletableFuture<Long> applied, RequestDeadline deadline)
            throws TransactionEndedException {
        transaction.await(WaitReason.LEADER, applied, deadline.remainingWithGrace());
    }
}
