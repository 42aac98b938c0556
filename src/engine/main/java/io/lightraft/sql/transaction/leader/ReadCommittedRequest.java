package io.lightraft.sql.transaction.leader;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.LockingClause;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.leader.ExecutionPolicy.Decision;
import io.lightraft.sql.transaction.leader.ExecutionPolicy.Escalate;
import io.lightraft.sql.transaction.leader.ExecutionPolicy.Run;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.lock.LockTable;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.protocol.RequestDeadline;
import io.lightraft.sql.transaction.readcommitted.Attempt;
import io.lightraft.sql.transaction.readcommitted.CommittedRead;
import io.lightraft.sql.transaction.readcommitted.KeyedLockingRead;
import io.lightraft.sql.transaction.readcommitted.Outcome;
import io.lightraft.sql.transaction.readcommitted.Workspace;
import io.lightraft.sql.transaction.readcommitted.WriteRecord;
import io.lightraft.sql.transaction.replay.Finding;
import io.lightraft.sql.transaction.replay.ReplayBudget;
import io.lightraft.sql.transaction.replay.SharedWriter;
import io.lightraft.sql.transaction.replay.WorkLimit;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Runs one request of a READ COMMITTED transaction. It attempts each statement until that has got its locks. */
final class ReadCommittedRequest {

    /** NOWAIT still waits this long for the write lock, which most holders need only for one statement. */
    private static final Duration MIN_WRITER_WAIT = Duration.ofMillis(250);

    private final LeaderTransaction transaction;
    private final LeaderServices leader;
    private final WriterAccess writer;
    private final WriteRecord record;
    private final RequestStatements statements;
    private final RequestDeadline deadline;
    private final Attempt.Logging logging;

    /** The count of the transaction's locks before the next statement. */
    private int lockMark;

    /** The lock that the last attempt did not get; null once it was waited for. */
    private Outcome.@Nullable Blocked obstacle;

    /** The limit of the next statement's NOWAIT or WAIT. */
    private Optional<RequestDeadline> lockTimeout = Optional.empty();

    ReadCommittedRequest(
            WriterAccess writer, WriteRecord record, RequestStatements statements, RequestDeadline deadline) {
        transaction = writer.transaction();
        leader = writer.leader();
        this.writer = writer;
        this.record = record;
        this.statements = statements;
        this.deadline = deadline;
        boolean isOneWrite = statements.isAtLast() && ExecutionPolicy.writes(statements.nextText());
        logging =
                statements.hasKey() && !isOneWrite ? Attempt.Logging.EVERY_STATEMENT : Attempt.Logging.EFFECTIVE_WRITES;
    }

    /** The COMMIT of a transaction that holds locks proves that this node led. For any other, each request has to. */
    void run() throws SQLException, TransactionLost, TransactionEndedException {
        boolean isLaterRequest = writer.freshness().hasWaited();
        boolean onlyReads = record.isEmpty() && statements.decide() == Run.ON_COMMITTED_STATE && !locksRows();
        if (onlyReads) {
            writer.freshness().reset();
        } else if (isLaterRequest) {
            writer.freshness().awaitApplied(deadline);
        }
        beginStatement();
        try {
            while (statements.hasNext()) {
                advance();
            }
        } catch (ReplicaException e) {
            transaction.locker().releaseAfter(lockMark, new LockSet());
            throw e;
        }
        if (ExecutionPolicy.givesLockBack(transaction.state(), record)) {
            transaction.releaseLock();
        }
        if (isLaterRequest && !onlyReads && transaction.hasNothingToCommit()) {
            writer.freshness().doubt();
        }
    }

    private void beginStatement() {
        if (statements.hasNext()) {
            lockMark = transaction.locker().count();
            lockTimeout = statements
                    .nextText()
                    .lockTimeout()
                    .filter(timeout -> timeout.compareTo(deadline.remaining()) < 0)
                    .map(timeout -> RequestDeadline.in(timeout, leader.time()));
        }
    }

    private void answer(StatementResult result) {
        statements.answer(result);
        beginStatement();
    }

    private void advance() throws SQLException, TransactionLost, TransactionEndedException {
        Outcome.Blocked blocked = obstacle;
        obstacle = null;
        if (blocked != null) {
            Optional<StatementResult.Failed> failure =
                    new LockWaits(transaction, leader).await(blocked.answer(), lockTimeout.orElse(deadline));
            if (failure.isPresent()) {
                giveUp(failure.get());
            }
            return;
        }
        Decision decision = statements.decide();
        boolean isLimited = lockTimeout.isPresent() && leader.stats().isLocked();
        try {
            carryOut(
                    decision,
                    isLimited
                            ? RequestDeadline.in(
                                    lockTimeout.orElseThrow().remaining().plus(MIN_WRITER_WAIT), leader.time())
                            : deadline);
        } catch (ReplicaException.Busy e) {
            if (!isLimited) {
                throw e;
            }
            giveUp(LockWaits.notAvailable(
                    "database is locked: another transaction holds the write lock (NOWAIT, or lock timeout)"));
        } catch (SQLException e) {
            if (decision != Run.ON_SHARED_WRITER || !SqlErrors.isPrimary(e, SqlErrors.INTERRUPT)) {
                throw e;
            }
            statements.found(Finding.TOO_SLOW);
        }
    }

    private void giveUp(StatementResult.Failed failure) throws TransactionLost {
        if (logging == Attempt.Logging.EVERY_STATEMENT) {
            throw new TransactionLost(failure); // no statement in the log could give this result
        }
        transaction.locker().releaseAfter(lockMark, new LockSet());
        answer(failure);
    }

    private void carryOut(Decision decision, RequestDeadline until)
            throws SQLException, TransactionLost, TransactionEndedException {
        if (decision instanceof Escalate escalate) {
            writer.takeLock(escalate.reason(), until);
        } else if (decision == Run.NOWHERE) {
            answer(StatementResult.NOTHING);
        } else if (decision == Run.ON_OWN_CONNECTION) {
            accept(transaction.onOwnConnection(connection -> attempt(Workspace.own(connection))));
        } else if (decision == Run.ON_COMMITTED_STATE) {
            runOnReader(until);
        } else {
            if (ExecutionPolicy.writes(statements.nextText())) {
                writer.freshness().awaitForWrite(deadline);
            } else {
                writer.freshness().awaitConfirmed(deadline);
            }
            writer.runShared(this::takeTurn, until);
        }
    }

    private boolean locksRows() {
        return statements.nextText().lock() != LockingClause.Lock.NONE;
    }

    private void runOnReader(RequestDeadline until) throws SQLException, TransactionLost, TransactionEndedException {
        if (logging == Attempt.Logging.EVERY_STATEMENT) {
            statements.found(Finding.INPUTS_CHANGED);
        } else if (locksRows()) {
            writer.freshness().awaitConfirmed(deadline);
            writer.becomeOptimistic(until);
            long index = leader.machine().appliedIndex();
            // The holder of the write lock may have changed rows without locking them.
            BooleanSupplier isCurrent =
                    () -> !leader.stats().isLocked() && leader.machine().appliedIndex() == index;
            accept(transaction.onCommittedState(
                    reader -> new KeyedLockingRead(record, nextRequest()).run(reader, isCurrent)));
        } else {
            writer.freshness().await(deadline);
            transaction
                    .onCommittedState(
                            reader -> CommittedRead.run(record, reader, statements.next(), statements.nextText()))
                    .ifPresentOrElse(this::answer, () -> statements.found(Finding.INPUTS_CHANGED));
        }
    }

    private void takeTurn(SharedWriter.Turn turn) throws SQLException, TransactionLost, TransactionEndedException {
        WorkLimit limit = WorkLimit.ofCpu(ReplayBudget.STEPS);
        Workspace workspace = Workspace.shared(turn, record);
        while (obstacle == null
                && statements.hasNext()
                && !limit.isExceeded()
                && statements.decide() == Run.ON_SHARED_WRITER) {
            accept(attempt(workspace));
        }
    }

    private Outcome attempt(Workspace workspace) throws SQLException, TransactionLost, TransactionEndedException {
        return new Attempt(record, workspace, nextRequest()).run();
    }

    private Attempt.Request nextRequest() {
        SqlText text = statements.nextText();
        LockTable.IfTaken ifTaken =
                text.lock() == LockingClause.Lock.NOWAIT ? LockTable.IfTaken.REFUSE : LockTable.IfTaken.WAIT;
        return new Attempt.Request(statements.next(), text, ifTaken, logging, lockMark);
    }

    private void accept(Outcome outcome) throws TransactionLost, TransactionEndedException {
        transaction.checkSize();
        if (outcome instanceof Outcome.Done done) {
            answer(done.result());
        } else if (outcome instanceof Outcome.Unfit unfit) {
            statements.found(unfit.finding());
        } else if (outcome instanceof Outcome.Blocked blocked) {
            obstacle = blocked;
        } else if (outcome instanceof Outcome.LostRace race) {
            if (deadline.hasPassed()) {
                giveUp(LockWaits.timedOut(race.avoided()));
            }
        } else {
            throw new IllegalStateException("unexpected outcome of an attempt: " + outcome);
        }
    }
}
