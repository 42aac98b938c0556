package io.lightraft.sql.transaction.statement;

import io.lightraft.sql.analysis.OpenedTables;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.lock.LockKey;
import io.lightraft.sql.transaction.lock.LockMode;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.replay.Execution;
import io.lightraft.sql.transaction.replay.RecordState;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.report.FallbackCause;
import io.lightraft.sql.transaction.report.LockReason;
import io.lightraft.sql.transaction.rewrite.RedefinedTables;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Runs a write of a transaction with row locks that is logged as a statement, as are all that follow it. That takes the
 * write lock. Nobody knows which rows it changes, so it locks the tables that SQLite opens for it.
 */
record StatementWrite(Attempt attempt, Statement statement) {

    private static final Statement RESET_CHANGES = Statement.of("DELETE FROM temp._lightraft_rowid WHERE 0");

    /** @param cause counts only if its transaction has not fallen back yet */
    Outcome run(FallbackCause cause) throws SQLException, TransactionLost, TransactionEndedException {
        if (!attempt.workspace.hasWriteLock()) {
            return new Outcome.FallsBack(cause);
        }
        TransactionRecord record = attempt.record;
        TransactionConnection connection = attempt.workspace.any();
        if (cause.reason() == LockReason.TOO_MANY_ROWS) {
            record.services().locks().countEscalation();
        }
        if (record.fillsHeap()) {
            record.fallBack(cause, attempt.request.text());
            record.pinForGood();
        }
        LockSet tables = locksOf(connection, LockMode.UNKNOWN_ROWS, LockMode.READ_ROWS);
        if (!record.state().canWait()) {
            tables = LockSet.ofTables(tables.tables(), LockMode.REMAINING_ROWS);
        }
        if (head().countsRows()) {
            record.fallBack(cause, attempt.request.text()); // now, so that it is not captured in vain after a wait
        }
        Optional<Outcome> blocked = attempt.locks.acquire(tables);
        if (blocked.isPresent()) {
            return blocked.get();
        }
        attempt.locks.hold(tables);
        showLastCount(connection);
        if (head().changesSchema()) {
            record.willChangeSchema(connection);
        }
        return runLocked(connection, tables, cause);
    }

    private Outcome runLocked(TransactionConnection connection, LockSet tables, FallbackCause cause)
            throws SQLException, TransactionLost {
        TransactionRecord record = attempt.record;
        long schemaVersion = head().countsRows() ? 0 : connection.schemaVersion();
        Execution run = attempt.write(connection, statement);
        // OR FAIL and RAISE(FAIL) keep some rows.
        boolean hasNoEffect = run.result() instanceof StatementResult.Failed failed
                && !(head().countsRows() && SqlErrors.isConstraint(failed.code()));
        if (hasNoEffect) {
            attempt.workspace.undoTrial();
            return attempt.answer(run.result());
        }
        boolean hasChangedSchema = !head().countsRows() && connection.schemaVersion() != schemaVersion;
        if (!hasChangedSchema && isFirstCreate()) { // IF NOT EXISTS has found it, so the write lock can go back
            attempt.workspace.undoTrial();
            return attempt.answerWithoutChange(run.result());
        }
        record.fallBack(cause, attempt.request.text());
        record.addLockedTables(tables.tables());
        if (hasChangedSchema) {
            record.changeDefinitions();
        }
        if (attempt.request.isInteractive()) {
            new GeneratedRowids(record, connection).noteSerialKeys(statement, attempt.request.text());
        }
        keep(run);
        return new Outcome.Done(run.result());
    }

    /** Whether it is a CREATE of a lasting object, in a transaction that has only changed rows so far. */
    private boolean isFirstCreate() {
        return attempt.record.state() == RecordState.WRITE_SET
                && RedefinedTables.isDefinition(attempt.request.text())
                && head().verb().equals("CREATE");
    }

    private void keep(Execution run) throws SQLException {
        String table = head().table();
        if (head().inserts() && table != null) {
            attempt.record.rowids().insertedWithLock(table);
        }
        attempt.record.setSessionCounts(run.after());
        attempt.keepBarrier(run);
    }

    /** A write that has changed nothing is not in the log, but the next one may ask for its count. */
    private void showLastCount(TransactionConnection connection) throws SQLException, TransactionLost {
        TransactionRecord record = attempt.record;
        if (record.sessionCounts().changes() == 0 && record.logCounts().changes() != 0 && !attempt.keepsResults()) {
            attempt.keepBarrier(attempt.write(connection, RESET_CHANGES));
        }
    }

    /**
     * Runs a write that is all of its transaction, and has the write lock, if nobody has a lock in its tables. It then need
     * not learn which rows it changes, which takes longer than changing them.
     */
    Optional<Outcome> tryAlone() throws SQLException, TransactionEndedException {
        TransactionRecord record = attempt.record;
        TransactionConnection connection = attempt.workspace.any();
        LockSet tables =
                locksOf(connection, LockMode.UPDATE, LockMode.KEY_SHARE); // a table that it reads may be a parent
        if (attempt.locks.tryAcquire(tables).isPresent()) {
            return record.takeChanceToWaitForTable() ? Optional.of(new Outcome.PrefersTable(tables)) : Optional.empty();
        }
        Optional<Execution> run = record.tryFirstWrite(connection, attempt.now(statement));
        if (run.isPresent()) {
            attempt.locks.hold(tables);
            record.logOnlyWrite();
            keep(run.get());
        }
        return run.map(done -> new Outcome.Done(done.result()));
    }

    private SqlHead head() {
        return attempt.request.text().head();
    }

    private LockSet locksOf(TransactionConnection connection, LockMode ofWritten, LockMode ofRead) throws SQLException {
        LockSet tables = new LockSet();
        boolean mayCopyRows = head().verb().equals("CREATE") && head().word().equals("TABLE");
        if (head().countsRows() || mayCopyRows) {
            if (connection.privateSchema().hasHooks()) {
                connection.privateSchema().unload();
            }
            OpenedTables opened = attempt.record.planner(connection).openedBy(statement.sql());
            connection.forgetCounts(); // EXPLAIN resets them
            for (String table : opened.all()) { // in one order, so that two such writes don't deadlock
                tables.add(LockKey.ofTable(table), opened.written().contains(table) ? ofWritten : ofRead);
            }
        }
        return tables;
    }
}
