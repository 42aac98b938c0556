package io.lightraft.sql.transaction.leader;

import io.lightraft.node.api.Leadership;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.WriteLock;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.transaction.connection.SharedWriter;
import io.lightraft.sql.transaction.leader.ExecutionPolicy.Escalate;
import io.lightraft.sql.transaction.leader.TransactionState.Exclusive;
import io.lightraft.sql.transaction.leader.TransactionState.Optimistic;
import io.lightraft.sql.transaction.outcome.ConflictException;
import io.lightraft.sql.transaction.outcome.EndReason;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.protocol.RequestDeadline;
import io.lightraft.sql.transaction.replay.Replayer;
import io.lightraft.sql.transaction.report.TransactionReport.Mode;
import io.lightraft.sql.transaction.report.WaitReason;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The two ways in which a transaction gets to write: a turn on the shared writer, and the write lock. */
record WriterAccess(LeaderTransaction transaction, LeaderServices leader, Freshness freshness) {

    /** Ties the transaction to the current term, as its first write or lock does. */
    void becomeOptimistic(RequestDeadline deadline) throws TransactionEndedException {
        if (!(transaction.state() instanceof Optimistic)) {
            freshness.awaitForWrite(deadline);
            Leadership leadership = leader.replicator().leadership();
            if (!leadership.isLeader()) {
                throw EndReason.LEADER_CHANGED.exception();
            }
            transaction.becomeOptimistic(leadership.term());
        }
    }

    void runShared(SharedWriter.Work work, RequestDeadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        becomeOptimistic(deadline);
        Runnable endTiming = leader.stats().timeSharedRequest();
        transaction.queueForTurn();
        SharedWriter.Task task = leader.writer().submit(turn -> {
            transaction.beginTurn();
            try {
                work.run(turn);
            } finally {
                transaction.endTurn();
            }
        });
        try {
            transaction.await(WaitReason.SHARED_WRITER, task.done(), deadline.remaining());
        } catch (ReplicaException.Busy | TransactionEndedException e) {
            if (task.withdraw()) {
                throw e;
            }
        } finally {
            endTiming.run();
        }
        task.finish();
    }

    /** Makes the transaction {@link Exclusive}, or {@link Stale} if it is not concurrent and what it has read has changed. */
    void takeLock(Escalate reason, RequestDeadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        takeLock(reason, Replayer::replayAll, deadline);
    }

    /**
     * Takes the write lock for a COMMIT that needs no replay, unless the schema changes meanwhile. Without one, its connection
     * lacks the transaction's writes.
     */
    void takeLockToAppend(Escalate reason, RequestDeadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        LeaderTransaction.Replay ifNeeded = replayer -> {
            if (!transaction.record().fitsAnyBase()) {
                replayer.replayAll();
            }
        };
        takeLock(reason, ifNeeded, deadline);
    }

    private void takeLock(Escalate reason, LeaderTransaction.Replay replay, RequestDeadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        long startNanos = leader.time().nanoTime();
        // The lock could overtake the entry of an earlier rollback, which would then undo the restart of a sequence.
        transaction.await(WaitReason.WRITE_LOCK, transaction.record().rowids().keysBeingSpent(), deadline.remaining());
        CompletableFuture<WriteLock<List<StatementResult>>> granted =
                leader.replicator().lockWrites(deadline.remaining());
        try {
            WriteLock<List<StatementResult>> lock;
            try {
                freshness.await(deadline);
                lock = transaction.await(WaitReason.WRITE_LOCK, granted, deadline.remainingWithGrace());
            } finally {
                leader.stats().lockWaits().add(leader.time().nanoTime() - startNanos);
            }
            transaction.becomeExclusive(lock, reason, replay, deadline);
        } catch (ConflictException e) {
            if (transaction.mode() != Mode.DEFAULT || transaction.state() instanceof Optimistic) {
                throw e;
            }
            leader.stats().conflict(e.conflict());
            transaction.becomeStale(e.conflict());
        } finally {
            if (!(transaction.state() instanceof Exclusive)) {
                granted.thenAccept(WriteLock::release); // even if it is granted later
            }
        }
    }

    /** Gives the write lock up if others wait for it, and the transaction can do without. */
    void lendLockIfDue(Duration idle) throws SQLException, TransactionLost, TransactionEndedException {
        if (transaction.state() instanceof Exclusive exclusive
                && (exclusive.held().lock().isContended() || leader.writer().hasWaiting())
                && ExecutionPolicy.lendsLock(
                        exclusive, transaction.record(), leader.time().nanoTime(), idle, leader.maxIdleHold())) {
            transaction.releaseLock();
        }
    }
}
