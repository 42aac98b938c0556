package io.lightraft.sql.transaction.leader;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.transaction.leader.ExecutionPolicy.Decision;
import io.lightraft.sql.transaction.leader.ExecutionPolicy.Escalate;
import io.lightraft.sql.transaction.leader.ExecutionPolicy.Refuse;
import io.lightraft.sql.transaction.leader.ExecutionPolicy.Run;
import io.lightraft.sql.transaction.leader.TransactionState.Exclusive;
import io.lightraft.sql.transaction.lock.LockTable;
import io.lightraft.sql.transaction.outcome.ConflictException;
import io.lightraft.sql.transaction.outcome.EndReason;
import io.lightraft.sql.transaction.outcome.Ending;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.protocol.RequestDeadline;
import io.lightraft.sql.transaction.protocol.TransactionReply;
import io.lightraft.sql.transaction.protocol.TransactionReply.Status;
import io.lightraft.sql.transaction.protocol.TransactionRequest;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Confirmation;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Locking;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Nesting;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Purpose;
import io.lightraft.sql.transaction.protocol.TransactionRequest.TimeoutScope;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.report.TransactionReport.Mode;
import io.lightraft.sql.transaction.report.WaitReason;
import io.lightraft.sql.watchdog.OpenSnapshot;
import io.lightraft.sql.watchdog.WalGuard;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the statements of one transaction's requests, as {@link ExecutionPolicy} decides. Used by one thread at a time. */
public final class RequestRunner {

    private static final Logger log = LoggerFactory.getLogger(RequestRunner.class);

    private final LeaderTransaction transaction;
    private final LeaderServices leader;
    private final Freshness freshness;
    private final WriterAccess writer;

    /** Held during a request, so that {@link #yieldIfIdle} acts only between two. */
    private final ReentrantLock turn = new ReentrantLock();

    /** When its last statement ended. Empty before the first, and once the COMMIT has begun. Guarded by {@link #turn}. */
    private OptionalLong idleSinceNanos = OptionalLong.empty();

    /** Whether its COMMIT is on its way, which would have to replay it if it lent the write lock. Guarded by {@link #turn}. */
    private boolean commitsNext;

    public RequestRunner(LeaderTransaction transaction, LeaderServices leader) {
        this.transaction = transaction;
        this.leader = leader;
        freshness = new Freshness(transaction, leader);
        writer = new WriterAccess(transaction, leader, freshness);
    }

    public TransactionReply run(TransactionRequest request) {
        turn.lock();
        try {
            commitsNext = request.options().purpose() == Purpose.AUTO_COMMIT;
            if (request.options().nesting() == Nesting.NESTED) {
                transaction.locker().markNested();
            }
            return runAndConfirm(request);
        } finally {
            if (request.options().locking() != Locking.RENEW) {
                idleSinceNanos = OptionalLong.of(leader.time().nanoTime());
            }
            turn.unlock();
        }
    }

    /**
     * Lets others pass an idle transaction that holds them up only to save itself a replay or a conflict. It may be waiting
     * for one of them, as for a nested transaction. May be called by any thread.
     *
     * @param maxTableTime how long its table locks hold against nested transactions while it is idle
     */
    public void yieldIfIdle(Duration maxTableTime) {
        if (!turn.tryLock()) {
            return;
        }
        try {
            if (idleSinceNanos.isPresent()) {
                yieldAfter(Duration.ofNanos(leader.time().nanoTime() - idleSinceNanos.getAsLong()), maxTableTime);
            }
        } catch (TransactionEndedException e) {
            // It holds nothing any more.
        } catch (SQLException | TransactionLost e) {
            transaction.rollBack(EndReason.INTERNAL_ERROR.ending(e));
        } finally {
            turn.unlock();
        }
    }

    private void yieldAfter(Duration idle, Duration maxTableTime)
            throws SQLException, TransactionLost, TransactionEndedException {
        if (commitsNext && idle.compareTo(leader.maxIdleHold()) < 0) {
            return;
        }
        writer.lendLockIfDue(idle);
        if (idle.compareTo(maxTableTime) > 0) {
            transaction.locker().giveWayToNested();
        }
    }

    private TransactionReply runAndConfirm(TransactionRequest request) {
        RequestStatements statements = new RequestStatements(request.command(), transaction);
        RequestDeadline deadline = RequestDeadline.in(request.timeout(), leader.time());
        if (request.sequence() == 1 && request.options().confirmation() == Confirmation.BY_LOCAL_READ) {
            freshness.acceptLocalRead();
        }
        TransactionReply reply = replyTo(() -> runStatements(request, statements, deadline), statements.results());
        try {
            // A deadline of its own, as the statements may have run for longer than the request may wait.
            freshness.confirmBeforeShowing(statements.results(), RequestDeadline.in(request.timeout(), leader.time()));
            return reply.timed(statements.runNanos());
        } catch (TransactionEndedException e) {
            return rollBack(e.ending(), List.of());
        }
    }

    /** Takes the write lock if the COMMIT needs it. Returns the reply to the COMMIT if that has ended the transaction. */
    public Optional<TransactionReply> prepareCommit(RequestDeadline deadline) {
        turn.lock();
        try {
            idleSinceNanos = OptionalLong.empty();
        } finally {
            turn.unlock();
        }
        TransactionReply reply = replyTo(
                () -> lockForCommit(deadline) == LowDiskCheck.Commit.AS_USUAL
                        ? reply(Status.OPEN, "", List.of())
                        : commitWithoutEntry(deadline),
                new ArrayList<>());
        return switch (reply.status()) {
            case OPEN -> Optional.empty();
            case NOT_DONE -> Optional.of(rollBack(EndReason.COMMIT_REFUSED.ending(reply.message()), List.of()));
            default -> Optional.of(reply);
        };
    }

    /** Without an entry, nothing else would prove that this node still led when the statements found no work. */
    private TransactionReply commitWithoutEntry(RequestDeadline deadline) throws TransactionEndedException {
        freshness.awaitConfirmed(deadline);
        return transaction.rollBack(EndReason.COMMITTED.ending())
                ? TransactionReply.of(Status.COMMITTED, "")
                : TransactionReply.ofRollback(transaction.ending(), List.of(), transaction.term());
    }

    private LowDiskCheck.Commit lockForCommit(RequestDeadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        TransactionRecord record = transaction.record();
        record.addLockedRows();
        LowDiskCheck.Commit commit = new LowDiskCheck(transaction, leader, writer).run(deadline);
        Optional<Escalate> reason = ExecutionPolicy.beforeCommit(transaction.state(), record);
        if (commit == LowDiskCheck.Commit.AS_USUAL && reason.isPresent()) {
            if (record.fitsAnyBase()) {
                writer.takeLockToAppend(reason.get(), deadline);
            } else {
                writer.takeLock(reason.get(), deadline);
            }
        }
        return commit;
    }

    private interface Work {
        TransactionReply run() throws SQLException, TransactionLost, TransactionEndedException;
    }

    /** Turns every failure into a reply. Without one the request would be sent again, and its statements would run twice. */
    private TransactionReply replyTo(Work work, List<StatementResult> results) {
        if (leader.replicator().quarantine() != null) { // it leads only to hand over, and its data may be wrong
            return rollBack(EndReason.LEADER_CHANGED.ending(), results);
        }
        try {
            return work.run();
        } catch (ConflictException e) {
            leader.stats().conflict(e.conflict());
            return rollBackAfter(e.conflict().ofConcurrent(), e.ending(), results);
        } catch (TransactionLost lost) {
            return rollBackAfter(lost.failure, EndReason.ROLLED_BACK_BY_STATEMENT.ending(), results);
        } catch (TransactionEndedException e) {
            return rollBack(e.ending(), results);
        } catch (ReplicaException.NoLeader e) {
            boolean isBehind = leader.replicator().leadership().isLeader()
                    && leader.replicator().status().commitIndex()
                            > leader.machine().appliedIndex();
            return rollBack((isBehind ? EndReason.LEADER_BEHIND : EndReason.LEADER_CHANGED).ending(), results);
        } catch (ReplicaException.Stopped e) {
            return rollBack(EndReason.LEADER_CHANGED.ending(), results);
        } catch (ReplicaException e) {
            return reply(Status.NOT_DONE, String.valueOf(e.getMessage()), results);
        } catch (SQLException e) {
            leader.machine().damage().notice(e); // it may come from a lookup of rowids or locks
            return rollBack(EndReason.SQLITE_FAILED.ending(SqlErrors.message(e)), results);
        } catch (RuntimeException | Error e) {
            leader.machine().damage().notice(e);
            log.error("Rolled back a transaction, because one of its statements caused an internal error", e);
            return rollBack(EndReason.INTERNAL_ERROR.ending(e), results);
        }
    }

    private TransactionReply rollBack(Ending ending, List<StatementResult> results) {
        transaction.rollBack(ending);
        return TransactionReply.ofRollback(transaction.ending(), results, transaction.term());
    }

    private TransactionReply rollBackAfter(
            StatementResult.Failed failure, Ending ending, List<StatementResult> results) {
        transaction.rollBack(ending);
        results.add(failure);
        return reply(Status.ENDED, "", results);
    }

    private TransactionReply reply(Status status, String message, List<StatementResult> results) {
        TransactionState state = transaction.state();
        TransactionReply reply = new TransactionReply(
                status, message, results, transaction.hasNothingToCommit() ? TransactionState.NO_TERM : state.term());
        return state instanceof Exclusive ? reply.withLock() : reply;
    }

    private TransactionReply runStatements(
            TransactionRequest request, RequestStatements statements, RequestDeadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        TransactionRecord record = transaction.record();
        if (request.sequence() == 1 && !record.locksRows()) {
            awaitTurnToRead(request);
        }
        if (request.options().locking() == Locking.RELEASE) {
            return becomeConcurrent();
        } else if (request.options().locking() == Locking.RENEW) {
            return reply(Status.OPEN, "", List.of());
        } else if (request.options().concurrent() && transaction.mode() == Mode.DEFAULT) {
            transaction.setMode(Mode.CONCURRENT);
        }
        if (statements.hasNext()) {
            transaction.setStatement(statements.next().sql());
        }
        if (request.options().locking() == Locking.TABLES) {
            return lockTablesFor(request.command().statements(), deadline);
        }
        boolean hasSnapshot = transaction.state() instanceof TransactionState.Connected && record.recordsReads();
        if (request.options().delivery() == TransactionRequest.Delivery.PAGES && (hasSnapshot || record.locksRows())) {
            return nextPage(statements.next(), hasSnapshot);
        }
        Optional<StatementResult.Failed> refusal = lockTablesAndDatabase(request, statements, deadline);
        if (refusal.isPresent()) {
            return reply(Status.OPEN, "", List.of(refusal.get()));
        }
        Optional<List<StatementResult>> earlier = record.locksRows()
                ? Optional.empty()
                : earlierResults(request.command().key());
        if (earlier.isPresent()) {
            transaction.rollBack(EndReason.KEY_ALREADY_USED.ending());
            return reply(Status.COMMITTED, "", earlier.get());
        }
        if (request.options().purpose() == Purpose.HEAVY_WRITE) {
            actAsEntry(request.command());
        }
        if (request.options().purpose() != Purpose.INTERACTIVE && statements.isAtLast()) {
            record.expectOneStatement();
        }
        try {
            new StatementLoop(writer, statements, request, deadline).run();
        } catch (ReplicaException.Busy e) {
            checkNotTimedOut(request, statements);
            throw e;
        }
        if (ExecutionPolicy.givesLockBack(
                transaction.state(), record, request.options().purpose())) {
            transaction.releaseLock();
        } else if (request.options().purpose() == Purpose.INTERACTIVE) {
            writer.lendLockIfDue(Duration.ZERO);
        }
        return reply(Status.OPEN, "", statements.results());
    }

    /** Keeps a new snapshot from delaying the restart of the write-ahead log. An open one may wait for a nested one. */
    private void awaitTurnToRead(TransactionRequest first) throws TransactionEndedException {
        WalGuard wal = leader.connections().wal();
        boolean mayWait = first.options().purpose() == Purpose.INTERACTIVE
                && first.options().locking() == Locking.AS_NEEDED
                && first.options().nesting() == Nesting.NONE;
        if (mayWait && wal.holdsBack(OpenSnapshot.Kind.TRANSACTION)) {
            CompletableFuture<Void> turn =
                    wal.turnOf(OpenSnapshot.Kind.TRANSACTION, first.timeout(), /* endsWork= */ true);
            transaction.await(WaitReason.LEADER, turn, first.timeout());
        }
    }

    private TransactionReply lockTablesFor(List<Statement> definitions, RequestDeadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        freshness.reset();
        freshness.await(deadline);
        Optional<StatementResult.Failed> failure =
                new SchemaLocks(transaction, leader, new LockWaits(writer)).takeFor(definitions, deadline);
        return reply(
                Status.OPEN,
                "",
                failure.stream().map(StatementResult.class::cast).toList());
    }

    /** A slow statement has used up the client's time by itself, so "busy" would invite a futile retry. */
    private static void checkNotTimedOut(TransactionRequest request, RequestStatements statements)
            throws TransactionEndedException {
        if (statements.wasTooSlow() && request.options().timeoutScope() == TimeoutScope.WAITS_AND_WORK) {
            throw EndReason.STATEMENT_TIMED_OUT.exception(request.work().toMillis());
        }
    }

    /** Without a snapshot, only a transaction that has written nothing asks for pages. */
    private TransactionReply nextPage(Statement query, boolean hasSnapshot)
            throws SQLException, TransactionLost, TransactionEndedException {
        LeaderTransaction.Action<TransactionReply> read = connection -> {
            StatementResult page = connection.readPage(connection.now(query));
            if (hasSnapshot && page instanceof StatementResult.Rows) {
                transaction.record().pin(); // the result is too large for a replay
            }
            return reply(connection.hasMorePages() ? Status.MORE_ROWS : Status.OPEN, "", List.of(page));
        };
        TransactionReply reply = hasSnapshot ? transaction.onOwnConnection(read) : transaction.onPagedReader(read);
        if (reply.status() == Status.OPEN) {
            transaction.closePages();
        }
        return reply;
    }

    /** FOR UPDATE first locks its tables, as READ COMMITTED transactions hold rows without the write lock. */
    private Optional<StatementResult.Failed> lockTablesAndDatabase(
            TransactionRequest request, RequestStatements statements, RequestDeadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        Locking locking = request.options().locking();
        if (locking == Locking.AS_NEEDED
                || transaction.record().locksRows()
                || request.options().purpose() != Purpose.INTERACTIVE
                || !statements.hasNext()) {
            return lockIfAsked(request, deadline);
        }
        int mark = transaction.locker().count();
        boolean hasAll = false;
        try {
            LockTable.IfTaken ifTaken = locking == Locking.NOWAIT ? LockTable.IfTaken.REFUSE : LockTable.IfTaken.WAIT;
            Optional<StatementResult.Failed> refusal =
                    new LockWaits(writer).lockTables(statements.nextText(), ifTaken, deadline);
            if (refusal.isEmpty()) {
                refusal = lockIfAsked(request, deadline);
            }
            hasAll = refusal.isEmpty();
            return refusal;
        } finally {
            if (!hasAll) {
                transaction.locker().releaseAfter(mark);
            }
        }
    }

    /** Takes the write lock if the request as a whole needs it. Returns the failure of its statement if that is refused. */
    private Optional<StatementResult.Failed> lockIfAsked(TransactionRequest request, RequestDeadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        Decision decision =
                ExecutionPolicy.beforeRequest(transaction.state(), request).orElse(Run.NOWHERE);
        if (decision instanceof Escalate escalate) {
            if (request.options().locking() == Locking.NOWAIT && leader.stats().isLocked()) {
                return Optional.of(new StatementResult.Failed(
                        ErrorCode.LOCK_NOT_AVAILABLE.refine(SqlErrors.BUSY),
                        "database is locked: another transaction holds the write lock (NOWAIT)"));
            }
            writer.takeLock(escalate, deadline);
            if (transaction.state() instanceof TransactionState.Stale stale) {
                return Optional.of(stale.conflict().ofSnapshot());
            }
        }
        return decision instanceof Refuse refuse ? Optional.of(refuse.failure()) : Optional.empty();
    }

    /** Returns the results of an earlier write with that key, if there was one. */
    private Optional<List<StatementResult>> earlierResults(@Nullable IdempotencyKey key)
            throws SQLException, TransactionLost, TransactionEndedException {
        return key == null
                ? Optional.empty()
                : transaction.onOwnConnection(connection -> Optional.ofNullable(connection.known(key)));
    }

    /** Gives a heavy write the outcome that it would have had as a log entry. */
    private void actAsEntry(Command.Write write) throws TransactionEndedException {
        transaction.record().followClock();
        if (transaction.state() instanceof Exclusive && write.mode() != Command.Mode.ATOMIC) {
            transaction.record().surviveRollbacks();
        }
    }

    private TransactionReply becomeConcurrent() throws SQLException, TransactionLost, TransactionEndedException {
        TransactionRecord record = transaction.record();
        if (transaction.state() instanceof Exclusive) {
            if (!record.state().canLendLock()) {
                return reply(
                        Status.NOT_DONE,
                        "can't switch the transaction to CONCURRENT mode: it has changed the schema, has a write that can't be replayed, or is"
                                + " too large to replay. It keeps the write lock.",
                        List.of());
            }
            transaction.releaseLock();
        }
        if (transaction.mode() == Mode.DEFAULT) {
            transaction.setMode(Mode.CONCURRENT);
        }
        return reply(Status.OPEN, "", List.of());
    }
}
