package io.lightraft.sql.transaction.leader;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.LockingClause;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.connection.SharedWriter;
import io.lightraft.sql.transaction.connection.WorkLimit;
import io.lightraft.sql.transaction.leader.ExecutionPolicy.Decision;
import io.lightraft.sql.transaction.leader.ExecutionPolicy.Escalate;
import io.lightraft.sql.transaction.leader.ExecutionPolicy.Run;
import io.lightraft.sql.transaction.lock.LockTable;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.protocol.RequestDeadline;
import io.lightraft.sql.transaction.protocol.TransactionRequest;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Purpose;
import io.lightraft.sql.transaction.replay.ReplayBudget;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.rewrite.RedefinedTables;
import io.lightraft.sql.transaction.statement.Attempt;
import io.lightraft.sql.transaction.statement.CommittedRead;
import io.lightraft.sql.transaction.statement.Finding;
import io.lightraft.sql.transaction.statement.KeyedLockingRead;
import io.lightraft.sql.transaction.statement.Outcome;
import io.lightraft.sql.transaction.statement.ReadOnCopies;
import io.lightraft.sql.transaction.statement.Rehearsal;
import io.lightraft.sql.transaction.statement.Workspace;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Runs the statements of one request. It attempts each where {@link ExecutionPolicy} says, until it has a result. */
final class StatementLoop {
    /** NOWAIT still waits this long for the write lock, which most holders need only for one statement. */
    private static final Duration MIN_WRITER_WAIT = Duration.ofMillis(250);

    /** Enough for short transactions to leave a table. Those who come after them wait meanwhile. */
    private static final Duration TABLE_WAIT = Duration.ofMillis(250);

    /** Others wait for a turn on the shared writer, so it ends with the statement that exceeds this. */
    private static final long TURN_STEPS = ReplayBudget.STEPS / 4;

    private final LeaderTransaction transaction;
    private final LeaderServices leader;
    private final WriterAccess writer;
    private final TransactionRecord record;
    private final RequestStatements statements;
    private final WaitDeadline deadline;

    /** Until when a statement is tried again after it has lost a race, which is work and not a wait. */
    private final RequestDeadline lastRace;

    private final Attempt.Logging logging;
    private final SchemaLocks schemaLocks;
    private final Purpose purpose;
    private final Duration workTime;

    /** The count of the transaction's locks before the next statement. */
    private int firstLockMark;

    /** The same, but after the statement's {@link SchemaLocks}. */
    private int lockMark;

    /** Whether the next statement has had its turn at the {@link SchemaLocks}. */
    private boolean hasSchemaLocks;

    /** Whether it has taken the write lock for the next attempt. */
    private boolean hasJustTakenLock;

    /** The lock that the last attempt did not get; null once it was waited for. */
    private Outcome.@Nullable Blocked obstacle;

    /** The outcome of the last attempt, until what it has drawn is committed. */
    private Outcome.@Nullable Drawn drawn;

    /** The limit of the next statement's NOWAIT or WAIT. */
    private Optional<RequestDeadline> lockTimeout = Optional.empty();

    StatementLoop(
            WriterAccess writer, RequestStatements statements, TransactionRequest request, RequestDeadline deadline)
            throws TransactionEndedException {
        transaction = writer.transaction();
        leader = writer.leader();
        this.writer = writer;
        record = transaction.record();
        this.statements = statements;
        this.deadline = new WaitDeadline(deadline, request.options().timeoutScope(), request.work());
        lastRace = deadline;
        purpose = request.options().purpose();
        workTime = request.work();
        schemaLocks = new SchemaLocks(transaction, leader, new LockWaits(writer));
        logging = loggingOf(statements);
    }

    private static Attempt.Logging loggingOf(RequestStatements statements) {
        if (!statements.hasKey()) {
            return Attempt.Logging.WRITES;
        }
        boolean isOneWrite =
                statements.hasNext() && statements.isAtLast() && ExecutionPolicy.writes(statements.nextText());
        return isOneWrite ? Attempt.Logging.ONE_WRITE : Attempt.Logging.EVERY_STATEMENT;
    }

    /** The COMMIT of a transaction that holds locks proves that this node led. For any other, each request has to. */
    void run() throws SQLException, TransactionLost, TransactionEndedException {
        boolean seesNewCommits = record.locksRows() && writer.freshness().hasWaited();
        boolean onlyReads = record.isEmpty()
                && statements.hasNext()
                && statements.decide() == Run.ON_COMMITTED_STATE
                && !locksRows();
        if (onlyReads) {
            writer.freshness().reset();
        } else if (seesNewCommits) {
            writer.freshness().awaitApplied(deadline.get());
        }
        beginStatement();
        try {
            while (statements.hasNext()) {
                advance();
            }
        } catch (ReplicaException e) {
            transaction.locker().releaseAfter(firstLockMark);
            throw e;
        } finally {
            if (seesNewCommits && !onlyReads && record.isEmpty()) {
                writer.freshness().doubt();
            }
        }
    }

    private void beginStatement() {
        if (statements.hasNext()) {
            firstLockMark = transaction.locker().count();
            lockMark = firstLockMark;
            hasSchemaLocks = purpose == Purpose.HEAVY_WRITE; // its session holds them in another transaction
            lockTimeout = statements
                    .nextText()
                    .lockTimeout()
                    .filter(timeout -> record.locksRows()
                            && timeout.compareTo(deadline.get().remaining()) < 0)
                    .map(timeout -> RequestDeadline.in(timeout, leader.time()));
        }
    }

    private void answer(StatementResult result) {
        if (result instanceof StatementResult.Failed && RedefinedTables.isDefinition(statements.nextText())) {
            transaction.locker().releaseAfter(firstLockMark);
        }
        statements.answer(result);
        beginStatement();
    }

    private void advance() throws SQLException, TransactionLost, TransactionEndedException {
        Outcome.Blocked blocked = obstacle;
        obstacle = null;
        if (blocked != null) {
            Optional<StatementResult.Failed> failure =
                    new LockWaits(writer).await(blocked, lockTimeout.orElse(deadline.get()));
            if (failure.isPresent()) {
                giveUp(failure.get());
            }
            return;
        }
        if (!hasJustTakenLock) { // otherwise it would never run while others keep writing
            writer.lendLockIfDue(Duration.ZERO);
        }
        hasJustTakenLock = false;
        Decision decision = statements.decide();
        if (!hasSchemaLocks && schemaLocks.areDueFor(statements.nextText())) {
            takeSchemaLocks();
            return;
        }
        boolean isLimited = lockTimeout.isPresent() && leader.stats().isLocked();
        try {
            carryOut(
                    decision,
                    isLimited
                            ? RequestDeadline.in(
                                    lockTimeout.orElseThrow().remaining().plus(MIN_WRITER_WAIT), leader.time())
                            : deadline.get());
        } catch (ReplicaException.Busy e) {
            if (!isLimited) {
                throw e;
            }
            giveUp(LockWaits.notAvailable(
                    "database is locked: another transaction holds the write lock (NOWAIT, or lock timeout)"));
        } catch (SQLException e) {
            boolean hasWorkLimit =
                    decision == Run.ON_SHARED_WRITER || (decision == Run.ON_COMMITTED_STATE && record.recordsReads());
            if (!hasWorkLimit || !SqlErrors.isPrimary(e, SqlErrors.INTERRUPT)) {
                throw e;
            }
            statements.found(
                    record.locksRows() && record.budget().hasRefusedReplay()
                            ? Finding.REPLAY_TOO_LONG
                            : Finding.TOO_SLOW);
        }
    }

    private void takeSchemaLocks() throws SQLException, TransactionLost, TransactionEndedException {
        Optional<StatementResult.Failed> failure =
                schemaLocks.take(statements.nextText(), lockTimeout.orElse(deadline.get()));
        if (failure.isPresent()) {
            giveUp(failure.get());
        } else {
            hasSchemaLocks = true;
            lockMark = transaction.locker().count();
        }
    }

    private void giveUp(StatementResult.Failed failure) throws TransactionLost {
        if (logging == Attempt.Logging.EVERY_STATEMENT) {
            throw new TransactionLost(failure); // no statement in the log could give this result
        }
        transaction.locker().releaseAfter(firstLockMark);
        answer(failure);
    }

    private void carryOut(Decision decision, RequestDeadline until)
            throws SQLException, TransactionLost, TransactionEndedException {
        switch (decision) {
            case Escalate escalate -> {
                writer.takeLock(escalate, until);
                hasJustTakenLock = true;
            }
            case ExecutionPolicy.Refuse refuse -> answer(refuse.failure());
            case Run.NOWHERE -> answer(StatementResult.NOTHING);
            case Run.ON_OWN_CONNECTION -> runOnOwnConnection();
            case Run.ON_COMMITTED_STATE -> runOnReader(until);
            case Run.ON_COPIES -> runOnCopies(until);
            case Run.AS_QUERY -> rehearse();
            case Run.ONLY_FROM_LOG ->
                accept(transaction.onOwnConnection(connection -> new Attempt(
                                record, Workspace.own(connection, /* hasWriteLock= */ true), nextRequest())
                        .keepRehearsed()));
            case Run.ON_SHARED_WRITER -> {
                if (ExecutionPolicy.writes(statements.nextText()) || !record.locksRows()) {
                    writer.freshness().awaitForWrite(deadline.get());
                } else {
                    writer.freshness().awaitConfirmed(deadline.get());
                }
                writer.runShared(this::takeTurn, until);
                commitDraw();
            }
        }
    }

    private void rehearse() throws SQLException, TransactionLost, TransactionEndedException {
        writer.freshness().await(deadline.get());
        accept(transaction.onCommittedState(
                reader -> timed(new Rehearsal(statements.nextText(), reader, workTime, leader::spareDiskBytes)::run)));
    }

    private boolean locksRows() {
        return record.locksRows() && statements.nextText().lock() != LockingClause.Lock.NONE;
    }

    private void runOnOwnConnection() throws SQLException, TransactionLost, TransactionEndedException {
        boolean hasWriteLock = transaction.state().writeLock().isPresent();
        if (hasWriteLock) {
            writer.freshness().await(deadline.get());
        } else {
            writer.freshness().awaitForSnapshot(statements.nextText(), deadline.get());
        }
        Outcome outcome = transaction.onOwnConnection(connection -> attempt(Workspace.own(connection, hasWriteLock)));
        if (!hasWriteLock && RequestStatements.isControl(statements.nextText())) {
            writer.freshness().reset(); // it has taken no snapshot
        }
        accept(outcome);
    }

    private void runOnReader(RequestDeadline until) throws SQLException, TransactionLost, TransactionEndedException {
        CommittedRead read = new CommittedRead(record, statements.next(), statements.nextText());
        if (logging == Attempt.Logging.EVERY_STATEMENT || !read.mayRun()) {
            statements.found(Finding.NEEDS_WRITER);
        } else if (locksRows()) {
            writer.freshness().awaitConfirmed(deadline.get());
            writer.becomeOptimistic(until);
            long index = leader.machine().appliedIndex();
            // The holder of the write lock may have changed rows without locking them.
            BooleanSupplier isCurrent =
                    () -> !leader.stats().isLocked() && leader.machine().appliedIndex() == index;
            accept(transaction.onCommittedState(
                    reader -> timed(() -> new KeyedLockingRead(record, nextRequest()).run(reader, isCurrent))));
        } else {
            if (record.isEmpty()) {
                writer.freshness().awaitFor(statements.nextText(), deadline.get());
            } else {
                writer.freshness().await(deadline.get());
            }
            accept(transaction.onCommittedState(reader -> timed(() -> read.run(reader))));
        }
    }

    private void runOnCopies(RequestDeadline until) throws SQLException, TransactionLost, TransactionEndedException {
        accept(transaction.onCommittedState(reader -> {
            ReadOnCopies read = new ReadOnCopies(record, nextRequest(), reader);
            writer.runShared(turn -> read.collectChanges(workspaceOf(turn)), until);
            return timed(read::run);
        }));
    }

    private Workspace workspaceOf(SharedWriter.Turn turn) {
        return Workspace.shared(turn, record, () -> !transaction.state().isOpen());
    }

    private void takeTurn(SharedWriter.Turn turn) throws SQLException, TransactionLost, TransactionEndedException {
        WorkLimit limit = WorkLimit.ofCpu(TURN_STEPS, leader.time());
        Workspace workspace = workspaceOf(turn);
        do {
            accept(attempt(workspace));
        } while (obstacle == null
                && drawn == null
                && statements.hasNext()
                && !limit.isExceeded()
                && continuesTurn(statements.decide()));
    }

    private void commitDraw() throws TransactionEndedException {
        Outcome.Drawn done = drawn;
        drawn = null;
        if (done != null) {
            new SequenceDraw(transaction, leader).commit(done.draw(), deadline.get());
            done.release().run();
            answer(done.result());
        }
    }

    /** A recorded read has a limit on its work anyway, and would soon need the writer back. */
    private boolean continuesTurn(Decision next) {
        return next == Run.ON_SHARED_WRITER || (next == Run.ON_COMMITTED_STATE && record.recordsReads());
    }

    private Outcome attempt(Workspace workspace) throws SQLException, TransactionLost, TransactionEndedException {
        return timed(new Attempt(record, workspace, nextRequest())::run);
    }

    private interface Work {
        Outcome run() throws SQLException, TransactionLost, TransactionEndedException;
    }

    /** Counts work as the next statement's own, except for the replays of earlier statements that it needs. */
    private Outcome timed(Work work) throws SQLException, TransactionLost, TransactionEndedException {
        long startNanos = System.nanoTime() - record.replayNanos();
        long leaderNanos = leader.time().nanoTime();
        try {
            return work.run();
        } finally {
            deadline.worked(leader.time().nanoTime() - leaderNanos);
            statements.ran(System.nanoTime() - record.replayNanos() - startNanos);
        }
    }

    private Attempt.Request nextRequest() {
        SqlText text = statements.nextText();
        LockTable.IfTaken ifTaken =
                text.lock() == LockingClause.Lock.NOWAIT ? LockTable.IfTaken.REFUSE : LockTable.IfTaken.WAIT;
        return new Attempt.Request(
                statements.next(),
                text,
                ifTaken,
                logging,
                lockMark,
                purpose == Purpose.INTERACTIVE,
                statements.fallback());
    }

    private void accept(Outcome outcome) throws SQLException, TransactionLost, TransactionEndedException {
        transaction.checkSize();
        switch (outcome) {
            case Outcome.Done done -> answer(done.result());
            case Outcome.Drawn done -> drawn = done;
            case Outcome.Unfit unfit -> statements.found(unfit.finding());
            case Outcome.FallsBack fallback -> statements.fallBack(fallback.cause());
            case Outcome.Blocked blocked -> obstacle = blocked;
            case Outcome.PrefersTable preferred -> {
                Duration brief = Collections.min(
                        List.of(TABLE_WAIT, deadline.get().remaining().dividedBy(2)));
                new LockWaits(writer)
                        .acquireIfPossible(
                                preferred.table(),
                                statements.nextText().sql(),
                                RequestDeadline.in(brief, leader.time()));
                if (transaction.state().writeLock().isEmpty() && leader.stats().isLocked()) {
                    transaction
                            .locker()
                            .releaseAfter(lockMark); // the holder of the write lock may be unable to wait for it
                }
            }
            case Outcome.LostRace race -> {
                if (lastRace.hasPassed()) {
                    giveUp(LockWaits.timedOut(race.avoided()));
                }
            }
        }
    }
}
