package io.lightraft.sql.transaction.leader;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult.Failed;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.leader.TransactionState.Exclusive;
import io.lightraft.sql.transaction.lock.LockMode;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.lock.LockTable;
import io.lightraft.sql.transaction.lock.RowLocks.Locker;
import io.lightraft.sql.transaction.outcome.EndReason;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.protocol.RequestDeadline;
import io.lightraft.sql.transaction.report.WaitReason;
import io.lightraft.sql.transaction.rewrite.StatementPlanner;
import io.lightraft.sql.transaction.statement.Outcome;
import io.lightraft.sql.transaction.statement.TableLocks;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.springframework.util.StringUtils;

/** A transaction's waits for rows, keys and tables. */
final class LockWaits {

    private static final int MAX_SHOWN_CHARS = 300;

    private final LeaderTransaction transaction;
    private final LeaderServices leader;

    LockWaits(WriterAccess writer) {
        transaction = writer.transaction();
        leader = writer.leader();
    }

    /** Locks the tables of a serializable transaction's FOR UPDATE. Returns the failure of the statement if it can't. */
    Optional<Failed> lockTables(SqlText text, LockTable.IfTaken ifTaken, RequestDeadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        Settings settings = leader.connections().settings(transaction.record().session());
        LockSet tables = TableLocks.of(
                StatementPlanner.tablesNamedIn(
                        text.sql(), leader.machine().analyzer().schema().catalog()),
                leader.records().tables().analysis(settings, text),
                LockMode.SERIALIZABLE);
        return acquire(tables, ifTaken, text.sql(), deadline);
    }

    /** Waits for what has blocked a statement. */
    Optional<Failed> await(Outcome.Blocked blocked, RequestDeadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        Optional<Failed> failure = await(blocked.answer(), deadline);
        if (failure.isPresent() || blocked.beforeRetry().isEmpty()) {
            return failure;
        }
        return acquire(
                blocked.beforeRetry(),
                LockTable.IfTaken.WAIT,
                transaction.locker().statement(),
                deadline);
    }

    /** Like {@link #acquire}, but it merely stops waiting at the deadline, or where it would close a deadlock. */
    void acquireIfPossible(LockSet locks, String sql, RequestDeadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        Locker locker = transaction.locker();
        while (locker.acquire(locks, LockTable.IfTaken.WAIT, sql) instanceof LockTable.Queued<Locker> queued) {
            if (await(queued, deadline).isPresent()) {
                locker.releaseAfter(locker.count()); // leaves the queue
                return;
            }
        }
    }

    /** Returns the failure of the statement if it can't have the locks. The caller must then release its locks. */
    Optional<Failed> acquire(LockSet locks, LockTable.IfTaken ifTaken, String sql, RequestDeadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        while (true) {
            LockTable.Answer<Locker> answer = transaction.locker().acquire(locks, ifTaken, sql);
            Optional<Failed> failure = await(answer, deadline);
            if (failure.isPresent() || answer instanceof LockTable.Granted) {
                return failure;
            }
        }
    }

    /**
     * Waits for a lock that is taken. The write lock is given back first, as the holder needs it in order to commit.
     *
     * @return the failure of the statement, if it may wait no longer. The caller must then release its locks
     * @throws TransactionEndedException after a deadlock
     */
    private Optional<Failed> await(LockTable.Answer<Locker> answer, RequestDeadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        return switch (answer) {
            case LockTable.Deadlock<Locker> deadlock -> throw deadlock(describe(deadlock.cycle()));
            case LockTable.Refused<Locker> refused -> Optional.of(notAvailable(refused.avoided(), "NOWAIT"));
            case LockTable.Queued<Locker> queued -> {
                giveBackWriteLock(queued.pending());
                yield await(queued.pending(), deadline);
            }
            case LockTable.Granted<Locker> _ -> Optional.empty();
        };
    }

    private void giveBackWriteLock(LockTable.Wait<Locker> wait)
            throws SQLException, TransactionLost, TransactionEndedException {
        if (transaction.state() instanceof Exclusive exclusive) {
            if (!transaction.record().state().canWait()) {
                transaction.locker().close(); // before its write lock, or the blocker would still find it waiting
                Locker blocker = wait.blockers().get(0);
                throw deadlock(describe(wait, blocker) + " after " + statementOf(blocker)
                        + ". That one needs the write lock in order to commit, which this one keeps because "
                        + exclusive.held().cause().explanation() + ": "
                        + exclusive.held().cause().statement());
            }
            transaction.releaseLock();
        }
    }

    private Optional<Failed> await(LockTable.Wait<Locker> wait, RequestDeadline deadline)
            throws TransactionEndedException {
        leader.groups().reconsiderDelay();
        long startNanos = leader.time().nanoTime();
        transaction.slot().lend();
        try {
            transaction.await(WaitReason.ROW_LOCK, transaction.locker().woken(), deadline.remaining());
            return Optional.empty();
        } catch (ReplicaException.Busy e) {
            return Optional.of(timedOut(wait));
        } finally {
            transaction.slot().reclaim();
            leader.records().locks().waitTimes().add(leader.time().nanoTime() - startNanos);
        }
    }

    private TransactionEndedException deadlock(String details) {
        leader.records().locks().countDeadlock();
        return EndReason.DEADLOCK.exception(details);
    }

    static Failed timedOut(LockTable.Wait<Locker> wait) {
        return notAvailable(wait, "lock timeout");
    }

    private static Failed notAvailable(LockTable.Wait<Locker> wait, String why) {
        return notAvailable("could not obtain a lock on " + wait.key() + " (" + why + "): transaction "
                + wait.blockers().get(0).transaction() + " held it. The statement was not run");
    }

    static Failed notAvailable(String message) {
        return new Failed(ErrorCode.LOCK_NOT_AVAILABLE.refine(SqlErrors.BUSY), message);
    }

    private String describe(List<LockTable.Wait<Locker>> cycle) {
        return IntStream.range(0, cycle.size())
                .mapToObj(i ->
                        describe(cycle.get(i), cycle.get((i + 1) % cycle.size()).waiter()))
                .collect(Collectors.joining("; "));
    }

    private String describe(LockTable.Wait<Locker> wait, Locker blocker) {
        return "transaction " + wait.waiter().transaction() + " waits in " + statementOf(wait.waiter()) + " for "
                + wait.key() + ", held by transaction " + blocker.transaction();
    }

    /** Leaves out the constants, which another user must not see. */
    private String statementOf(Locker locker) {
        return "[" + StringUtils.truncate(leader.shapeOf(locker.statement()), MAX_SHOWN_CHARS) + "]";
    }
}
