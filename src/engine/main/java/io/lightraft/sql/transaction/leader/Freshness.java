package io.lightraft.sql.transaction.leader;

import io.lightraft.node.api.Leadership;
import io.lightraft.node.api.LeaseMode;
import io.lightraft.node.api.ReadPoint;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.apply.PendingWrites;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.connection.UnseenWrites;
import io.lightraft.sql.transaction.outcome.EndReason;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.protocol.RequestDeadline;
import io.lightraft.sql.transaction.report.WaitReason;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/**
 * Makes a transaction see every write that was acknowledged before it began. This node may have been deposed
 * without knowing it, so that takes its read lease, or else a round of heartbeats. Used by one thread at a time.
 */
final class Freshness {

    private enum Level {
        UNKNOWN,
        /** It sees all that this node has committed, which is everything if this node still leads. */
        ASSUMED,
        CONFIRMED
    }

    private final LeaderTransaction transaction;
    private final LeaderServices leader;
    private Level level = Level.UNKNOWN;
    /** When the level last became ASSUMED. */
    private long assumedNanos;

    Freshness(LeaderTransaction transaction, LeaderServices leader) {
        this.transaction = transaction;
        this.leader = leader;
    }

    /** Waits before a statement on the transaction's own connection. */
    void await(RequestDeadline deadline) throws TransactionEndedException {
        if (level == Level.UNKNOWN) {
            awaitLeader(leader.replicator().readIndex(deadline.remaining()), deadline);
            level = Level.CONFIRMED;
        }
    }

    /** Like {@link #await}, for a statement that may begin a snapshot before the {@link UnseenWrites}. */
    void awaitForSnapshot(SqlText first, RequestDeadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        if (level == Level.UNKNOWN && first.kind() == SqlText.Kind.READ) {
            ReadPoint point = awaitLeader(leader.replicator().readPoint(deadline.remaining()), deadline);
            UnseenWrites unseen = leader.unseen();
            boolean mayBegin = unseen.awaitBriefly(point, deadline.remaining())
                    || (!mayAffect(point, first)
                            && awaitLeader(unseen.mayBegin(point, deadline.remaining()), deadline));
            if (!mayBegin) {
                awaitLeader(leader.replicator().awaitReadPoint(point, deadline.remaining()), deadline);
            }
            level = Level.CONFIRMED;
        }
        await(deadline);
    }

    /** Waits before one query on the committed state, but not for entries that leave its answer as it is. */
    void awaitFor(SqlText query, RequestDeadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        if (level != Level.UNKNOWN) {
            return;
        }
        ReadPoint point = awaitLeader(leader.replicator().readPoint(deadline.remaining()), deadline);
        if (!point.pending().isEmpty()) {
            if (!mayAffect(point, query)) {
                return; // the next statement may need them
            }
            awaitLeader(leader.replicator().awaitReadPoint(point, deadline.remaining()), deadline);
        }
        level = Level.CONFIRMED;
    }

    private boolean mayAffect(ReadPoint point, SqlText query)
            throws SQLException, TransactionLost, TransactionEndedException {
        PendingWrites pending = leader.machine().pendingWrites();
        return transaction.onCommittedState(
                reader -> pending.mayAffect(point, List.of(query), work -> work.apply(reader.sqlite())));
    }

    boolean hasWaited() {
        return level != Level.UNKNOWN;
    }

    /**
     * Waits for what was committed since; a follower may have acknowledged it already. Without leases it is left to the
     * COMMIT to prove that this node still leads.
     */
    void awaitApplied(RequestDeadline deadline) throws TransactionEndedException {
        if (transaction.state().writeLock().isEmpty()) { // otherwise nothing can be applied
            Duration timeout = deadline.remaining();
            awaitLeader(
                    usesLeases()
                            ? leader.replicator().readIndex(timeout)
                            : leader.replicator().awaitCommitted(timeout),
                    deadline);
        }
    }

    private boolean usesLeases() {
        return leader.machine().readLeases().mode().get() != LeaseMode.NONE;
    }

    /** Makes {@link #confirmBeforeShowing} ask a majority. */
    void doubt() {
        level = Level.ASSUMED;
        assumedNanos = leader.time().nanoTime();
    }

    /** Makes the next statement wait again, because the last one may not have taken the snapshot. */
    void reset() {
        level = Level.UNKNOWN;
    }

    /**
     * Waits before the first write without the lock. A write that merely succeeds shows the client no data, and its COMMIT
     * proves that this node led. So right after another commit, the heartbeats are left to {@link #confirmBeforeShowing}.
     */
    void awaitForWrite(RequestDeadline deadline) throws TransactionEndedException {
        if (mayOmitHeartbeats()) {
            awaitLeader(leader.replicator().awaitCommitted(deadline.remaining()), deadline);
            doubt();
        }
        await(deadline);
    }

    /**
     * Counts a linearizable read on the session's node as this transaction's round of heartbeats. That node knows no leader
     * from before its read, and this one has committed in its own term, so it has all that the read had to see.
     */
    void acceptLocalRead() {
        if (mayOmitHeartbeats()) {
            level = Level.CONFIRMED;
        }
    }

    private boolean mayOmitHeartbeats() {
        return level == Level.UNKNOWN
                && !usesLeases()
                && leader.groups()
                        .wasJustConfirmed(leader.replicator().leadership().term());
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
        if (withholds(results)) {
            confirm(deadline);
        }
    }

    /** Waits before a query that locks rows, so that it needs no heartbeats while it holds them. */
    void awaitConfirmed(RequestDeadline deadline) throws TransactionEndedException {
        await(deadline);
        if (level == Level.ASSUMED) {
            confirm(deadline);
        }
    }

    /** A later group commit proves as much as heartbeats do. A transaction that has waited for a row has mostly seen one. */
    private void confirm(RequestDeadline deadline) throws TransactionEndedException {
        if (!leader.groups().wasConfirmedAfter(transaction.term(), assumedNanos)) {
            askMajority(deadline);
        }
        level = Level.CONFIRMED;
    }

    private void askMajority(RequestDeadline deadline) throws TransactionEndedException {
        CompletableFuture<Long> round = leader.replicator().readIndex(deadline.remaining());
        // Not a wait of the transaction, which the last of these statements may have ended.
        try {
            leader.time().await(round, deadline.remainingWithGrace().toNanos());
        } catch (ExecutionException | TimeoutException e) {
            throw EndReason.LEADER_UNCONFIRMED.exception();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw EndReason.LEADER_STOPPING.exception();
        }
        Leadership now = leader.replicator().leadership();
        long term = transaction.term(); // it has none if its first statement has only waited
        if (term == TransactionState.NO_TERM ? !now.isLeader() : !now.leadsIn(term)) {
            throw EndReason.LEADER_CHANGED.exception();
        }
    }

    private <T> T awaitLeader(CompletableFuture<T> answer, RequestDeadline deadline) throws TransactionEndedException {
        return transaction.await(WaitReason.LEADER, answer, deadline.remainingWithGrace());
    }
}
