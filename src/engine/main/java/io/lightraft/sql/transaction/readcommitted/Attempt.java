package io.lightraft.sql.transaction.readcommitted;

import io.lightraft.sql.analysis.TableSet;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.apply.Counts;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.guard.ShadowTables;
import io.lightraft.sql.text.FeedPragma;
import io.lightraft.sql.text.LockingClause;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.SqlText.Kind;
import io.lightraft.sql.text.TransactionControl;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.lock.LockTable;
import io.lightraft.sql.transaction.lock.RowLocks;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.readcommitted.Outcome.Done;
import io.lightraft.sql.transaction.replay.Finding;
import io.lightraft.sql.transaction.replay.LongPatterns;
import io.lightraft.sql.transaction.replay.ReplayBudget;
import io.lightraft.sql.transaction.replay.TransactionConnection;
import io.lightraft.sql.transaction.rewrite.ColumnUse;
import io.lightraft.sql.transaction.rewrite.StatementPlanner;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ThreadLocalRandom;

/** One attempt to run a statement and to get its locks. It never waits. */
public final class Attempt {

    /** Which statements go into the log. */
    public enum Logging {
        EFFECTIVE_WRITES,
        /** For a request of several statements with an idempotency key: its repeat gets all results from the log. */
        EVERY_STATEMENT
    }

    /**
     * What all attempts at one statement share.
     *
     * @param lockMark the count of the transaction's locks before the first attempt
     */
    public record Request(
            Statement statement, SqlText text, LockTable.IfTaken ifTaken, Logging logging, int lockMark) {}

    final WriteRecord record;
    final Workspace workspace;
    final Request request;

    private final long clockMillis = System.currentTimeMillis();

    /** What the statement keeps if it succeeds. */
    private final LockSet locks = new LockSet();

    /** How many locks it has asked for. */
    private int acquired;

    private final List<RowHashes.Row> hashes = new ArrayList<>();

    public Attempt(WriteRecord record, Workspace workspace, Request request) {
        this.record = record;
        this.workspace = workspace;
        this.request = request;
    }

    /** Runs the statement. One that changes more than rows needs the database lock. */
    public Outcome run() throws SQLException, TransactionLost, TransactionEndedException {
        SqlText text = request.text;
        if (text.control().isSavepoint()) {
            return savepoint(text.control());
        }
        if (namesTableOfTriggers(text.sql())) {
            if (!workspace.hasDatabaseLock()) {
                return new Outcome.Unfit(Finding.WRITTEN_BY_TRIGGERS);
            }
            record.pin();
        }
        int locksBefore = record.locker().count();
        Outcome outcome = run(request.statement, text);
        if (outcome instanceof Done) {
            if (locksBefore > request.lockMark || acquired > locks.size()) {
                record.locker().releaseAfter(request.lockMark, locks);
            }
            hashes.forEach(record.hashes()::add);
        }
        return outcome;
    }

    private boolean namesTableOfTriggers(String sql) throws SQLException, TransactionEndedException {
        return !record.writtenByTriggers().isEmpty()
                && !Collections.disjoint(record.writtenByTriggers(), planner().tablesNamedIn(sql));
    }

    /** Runs the statement, or what is left of it once some of its subqueries have locked their rows. */
    Outcome run(Statement statement, SqlText text) throws SQLException, TransactionLost, TransactionEndedException {
        if (text.lock() != LockingClause.Lock.NONE) {
            return new LockingQuery(this, statement, text).run();
        }
        return runWithoutClauses(statement, text);
    }

    Outcome runWithoutClauses(Statement statement, SqlText text)
            throws SQLException, TransactionLost, TransactionEndedException {
        if (text.kind() == Kind.SETTING) {
            return setting(statement);
        } else if (text.kind() != Kind.WRITE && text.kind() != Kind.TEMPORARY) {
            return logsEverything()
                    ? runPinned(statement)
                    : answer(read(statement).result());
        }
        SqlHead head = text.head();
        String violation = ShadowTables.isSuspect(head) ? workspace.any().violation(statement.sql()) : null;
        if (violation != null) {
            return answer(new StatementResult.Failed(SqlErrors.REFUSED, violation));
        } else if (head.changesSchema()) {
            record.willChangeSchema(workspace.any());
        } else if (head.countsRows()) {
            return new RowWrite(this).run(statement);
        } else if (FeedPragma.of(head) == FeedPragma.CONSUMED) {
            return runOpaque(statement);
        }
        return runPinned(statement);
    }

    private Outcome setting(Statement pragma) throws SQLException, TransactionLost, TransactionEndedException {
        record.addSetting(pragma);
        Done done = runOpaque(pragma);
        return done.result() instanceof StatementResult.Failed ? done : new Done(StatementResult.NOTHING);
    }

    private Done runOpaque(Statement statement) throws SQLException, TransactionLost, TransactionEndedException {
        Execution run = write(workspace.with(record.steps().neededFor(TableSet.ALL)), statement);
        if (run.hasFailed()) {
            workspace.undoWrite();
        } else {
            keep(run, new Step.Opaque());
        }
        return answer(withSessionRowid(run.result()));
    }

    /** Runs a statement that locks no rows and can't be replayed. It needs no database lock in order to fail. */
    Outcome runPinned(Statement statement) throws SQLException, TransactionLost, TransactionEndedException {
        Execution run = write(workspace.any(), statement);
        if (run.hasFailed() && !logsEverything()) {
            workspace.undoWrite();
        } else if (workspace.hasDatabaseLock()) {
            record.pin();
            keep(run, new Step.Opaque());
        } else {
            workspace.undoWrite();
            return new Outcome.Unfit(Finding.UNREPEATABLE_WRITE);
        }
        return answer(withSessionRowid(run.result()));
    }

    /** The log gets SAVEPOINT and RELEASE, so that a replay has the savepoints. ROLLBACK TO shortens the record instead. */
    private Outcome savepoint(TransactionControl control)
            throws SQLException, TransactionLost, TransactionEndedException {
        OptionalInt savepoint = record.findSavepoint(control.savepoint());
        if (savepoint.isEmpty() && control.kind() != TransactionControl.Kind.SAVEPOINT) {
            return new Done(new StatementResult.Failed(SqlErrors.ERROR, "no such savepoint: " + control.text()));
        }
        Counts counts = record.logCounts();
        RecordedStatement statement = now(request.statement);
        // The shared writer has no savepoints, but SQLite must check the syntax of a new one.
        Execution run = workspace.hasDatabaseLock() || control.kind() == TransactionControl.Kind.SAVEPOINT
                ? Execution.write(workspace.any(), statement, counts)
                : new Execution(
                        workspace.any(),
                        statement,
                        counts,
                        new StatementResult.Changed(counts.rowsAffected(), counts.rowid()),
                        counts,
                        0);
        if (run.hasFailed()) {
            return new Done(run.result());
        } else if (control.kind() == TransactionControl.Kind.ROLLBACK_TO) {
            rollBackTo(savepoint.getAsInt());
        } else {
            record.add(run, request.text.sql(), new Step.Savepoint());
            if (control.kind() == TransactionControl.Kind.SAVEPOINT) {
                record.addSavepoint(control.savepoint());
            } else {
                record.release(savepoint.getAsInt());
            }
        }
        return new Done(StatementResult.NOTHING);
    }

    private void rollBackTo(int savepoint) throws SQLException, TransactionLost, TransactionEndedException {
        if (!workspace.hasDatabaseLock()) {
            workspace.undoWrite();
        }
        for (Statement pragma : record.rollBackTo(savepoint)) {
            setting(pragma);
        }
    }

    // For the parts of a statement.

    StatementPlanner planner() throws SQLException, TransactionEndedException {
        return record.planner(workspace.any());
    }

    boolean logsEverything() {
        return request.logging == Logging.EVERY_STATEMENT;
    }

    /** Returns the steps that the statement may depend on, to judge by its tables. */
    BitSet neededSteps() {
        return workspace.hasDatabaseLock() || record.steps().size() == 0
                ? new BitSet()
                : record.steps().neededFor(record.analysis(request.text).reads());
    }

    Execution read(Statement query) throws SQLException, TransactionLost, TransactionEndedException {
        return read(workspace.with(neededSteps()), query);
    }

    /** Runs a query that uses only some columns of the statement's tables. */
    Execution read(Statement query, ColumnUse columns) throws SQLException, TransactionLost, TransactionEndedException {
        if (workspace.missing(neededSteps()).isEmpty()) {
            return read(workspace.any(), query);
        }
        return read(
                workspace.with(
                        record.steps().neededFor(record.analysis(request.text).reads(), columns)),
                query);
    }

    Execution read(TransactionConnection connection, Statement query) throws SQLException, TransactionLost {
        boolean neededReopen = connection.needsReopen();
        Execution run = Execution.read(connection, now(query), record.sessionCounts());
        if (workspace.hasDatabaseLock() && !neededReopen && connection.needsReopen() && !logsEverything()) {
            keep(write(connection, LongPatterns.usedBy(query)), new Step.Opaque()); // all nodes must replace LIKE too
        }
        return run;
    }

    /** Runs a write, which must then be kept or undone. */
    Execution write(TransactionConnection connection, Statement statement) throws SQLException, TransactionLost {
        workspace.beginWrite();
        return Execution.write(connection, now(statement), record.logCounts());
    }

    void keep(Execution write, Step.Role role) throws SQLException {
        if (workspace.hasDatabaseLock() && record.budget().exceeds(ReplayBudget.Retention.LOCK_HOLDER)) {
            record.pin();
        }
        record.add(write, request.text.sql(), role);
        workspace.keepWrite();
    }

    /** The parts of a statement share its time, but not its random numbers. */
    private RecordedStatement now(Statement statement) {
        return new RecordedStatement(
                statement,
                new RecordedStatement.Moment(
                        clockMillis, ThreadLocalRandom.current().nextLong()));
    }

    /** Takes locks for as long as the attempt lasts. Returns its outcome if one is taken. */
    Optional<Outcome> acquire(LockSet wanted) {
        acquired += wanted.size();

        LockTable.Answer<RowLocks.Locker> answer =
                record.locker().acquire(wanted, request.ifTaken, request.text.withLocks());
        return answer instanceof LockTable.Granted ? Optional.empty() : Optional.of(new Outcome.Blocked(answer));
    }

    /** Like {@link #acquire}, but never queues. Returns the wait that it has avoided. */
    Optional<LockTable.Wait<RowLocks.Locker>> tryAcquire(LockSet wanted) {
        acquired += wanted.size();
        LockTable.Answer<RowLocks.Locker> answer =
                record.locker().acquire(wanted, LockTable.IfTaken.REFUSE, request.text.withLocks());
        return answer instanceof LockTable.Refused<RowLocks.Locker> refused
                ? Optional.of(refused.avoided())
                : Optional.empty();
    }

    /** Keeps acquired locks beyond the attempt, if the statement has an effect. */
    void hold(LockSet kept, List<RowHashes.Row> rows) {
        locks.addAll(kept);
        hashes.addAll(rows);
    }

    /** Ends the statement. If it has failed, it keeps no lock. */
    Done answer(StatementResult result) {
        return result instanceof StatementResult.Failed ? answerWithoutLocks(result) : new Done(result);
    }

    Done answerWithoutLocks(StatementResult result) {
        locks.clear();
        hashes.clear();
        return new Done(result);
    }

    StatementResult withSessionRowid(StatementResult result) {
        long rowid = record.sessionCounts().rowid();
        if (result instanceof StatementResult.Changed changed) {
            return new StatementResult.Changed(changed.rowsAffected(), rowid);
        }
        return result instanceof StatementResult.Rows rows
                ? new StatementResult.Rows(rows.columns(), rows.rows(), rows.rowsAffected(), rowid)
                : result;
    }
}
