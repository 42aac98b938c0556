package io.lightraft.sql.transaction.statement;

import io.lightraft.sql.analysis.JsonFlow;
import io.lightraft.sql.analysis.StatementAnalysis;
import io.lightraft.sql.analysis.WriteAccess;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.apply.Inconclusive;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.RowChanges;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.LockingClause;
import io.lightraft.sql.transaction.capture.Capture;
import io.lightraft.sql.transaction.capture.CaptureRefusedException;
import io.lightraft.sql.transaction.capture.ChangedRows;
import io.lightraft.sql.transaction.capture.OwnLocks;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.lock.LockKey;
import io.lightraft.sql.transaction.lock.LockMode;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.lock.LockTable;
import io.lightraft.sql.transaction.lock.RowLocks;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.replay.Execution;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.report.FallbackCause;
import io.lightraft.sql.transaction.rewrite.WriteText;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs an INSERT, UPDATE or DELETE as it is written, locks the rows that it has changed, and records those. */
final class RowWrite {

    /** A run that is yet to be kept or undone. */
    private record Trial(Execution run, ChangedRows rows) {}

    private final Attempt attempt;
    private final TransactionRecord record;
    private final Workspace workspace;
    private final StatementLocks locks;
    private final Statement statement;
    private final StatementAnalysis analysis;
    private final long rowsMark;

    /** By table, a rowid that an earlier trial has found locked. */
    private final Map<String, Long> takenRowids = new HashMap<>(0);

    /** Whether a trial may take shortcuts, such as doing without a savepoint. The shared writer undoes it by rolling back everything anyway. */
    private boolean mayStartAgain;

    RowWrite(Attempt attempt, Statement statement) {
        this.attempt = attempt;
        this.statement = statement;
        record = attempt.record;
        workspace = attempt.workspace;
        locks = attempt.locks;
        analysis = record.analysis(attempt.request.text());
        rowsMark = record.writeSet().bytes();
        mayStartAgain = !workspace.hasWriteLock();
    }

    Outcome run() throws SQLException, TransactionLost, TransactionEndedException {
        try {
            if (record.fillsHeap()) {
                throw new CaptureRefusedException(FallbackCause.HEAP_SPACE);
            } else if (passesJson()) {
                throw new CaptureRefusedException(FallbackCause.NESTED_JSON); // the hooks include a trigger
            }
            WriteText text = attempt.planner().write(statement.sql());
            Trial trial = tryUntilConclusive(text);
            while (passesLockedRowid(trial.rows)) {
                undo();
                trial = tryUntilConclusive(text);
            }
            return finish(trial);
        } catch (CaptureRefusedException e) {
            undo();
            return new StatementWrite(attempt, statement).run(e.why());
        }
    }

    private boolean passesJson() throws SQLException, TransactionEndedException {
        if (!analysis.access().mayPassJson()) {
            return false;
        }
        TransactionConnection connection = workspace.any();
        connection.forgetCounts();
        return JsonFlow.isIn(
                statement.sql(), connection.sqlite(), attempt.planner().catalog());
    }

    private Trial tryUntilConclusive(WriteText text)
            throws SQLException, TransactionLost, TransactionEndedException, CaptureRefusedException {
        try {
            return tryWithFewSteps(text);
        } catch (Inconclusive shortcutFailed) {
            undo();
            mayStartAgain = false;
            return tryWithFewSteps(text);
        }
    }

    /** First tries it without the earlier rows of tables that it doesn't search. That stands if it shares no key with them. */
    private Trial tryWithFewSteps(WriteText text)
            throws SQLException, TransactionLost, TransactionEndedException, CaptureRefusedException {
        WriteAccess access =
                attempt.request.text().lock() == LockingClause.Lock.NONE ? analysis.access() : WriteAccess.UNKNOWN;
        BitSet needed = workspace.hasAllSteps() ? new BitSet() : record.steps().neededFor(access.used());
        if (!workspace.missing(needed).isEmpty()) {
            TransactionConnection connection = workspace.with(record.steps().indispensableFor(access));
            BitSet leftOut = workspace.missing(needed);
            if (!leftOut.isEmpty()) {
                try {
                    Trial trial = capture(connection, text, leftOut);
                    if (standsWithout(leftOut, trial, access)) {
                        return trial;
                    }
                } catch (TransactionLost lost) {
                    // OR ROLLBACK may have met a row that an earlier write has removed.
                }
                undo();
            }
        }
        return capture(workspace.with(needed), text, new BitSet());
    }

    private boolean standsWithout(BitSet leftOut, Trial trial, WriteAccess access) {
        return !trial.run.hasFailed()
                && (access.keyed().isEmpty() || trial.run.after().rowsAffected() == 1)
                && trial.rows.locks().stream()
                        .allMatch(own ->
                                !record.locker().excludes(own) || record.steps().commute(leftOut, own));
    }

    /**
     * Whether another trial might avoid a wait. Whoever has waited for a row that was then deleted still holds its rowid, which
     * SQLite may choose next.
     */
    private boolean passesLockedRowid(ChangedRows rows) {
        boolean passes = false;
        for (Map.Entry<String, Long> highest : rows.highestRowids().entrySet()) {
            String table = AsciiCase.lower(highest.getKey());
            long rowid = highest.getValue();
            if (rowid > takenRowids.getOrDefault(table, Long.MIN_VALUE)
                    && record.locker().isTaken(LockKey.ofRow(table, rowid), LockMode.UPDATE)
                    && !record.rowids().isReservedByOthers(highest.getKey(), rowid)) {
                takenRowids.put(table, rowid);
                passes = true;
            }
        }
        return passes;
    }

    private Trial capture(TransactionConnection connection, WriteText text, BitSet leftOut)
            throws SQLException, TransactionLost, CaptureRefusedException {
        RecordedStatement write = attempt.now(statement);
        workspace.beginTrial();
        boolean drawsAtOnce = attempt.request.isInteractive() && !workspace.hasWriteLock();
        Capture.Captured captured = record.capture(
                connection, text, write, analysis.writes(), leftOut, takenRowids, drawsAtOnce, mayStartAgain);

        return new Trial(
                new Execution(connection, write, record.sessionCounts(), captured.result(), connection.counts(), 0, 0),
                captured.rows());
    }

    private void undo() throws SQLException {
        workspace.undoTrial();
        record.writeSet().dropPendingAfter(rowsMark);
    }

    private Outcome finish(Trial trial) throws SQLException {
        Execution run = trial.run;
        ChangedRows rows = trial.rows;
        if (rows.isEmpty()) {
            if (rows.draw().isPresent()) {
                undo();
            } else {
                workspace.forgetTrial();
            }
            record.setSessionCounts(run.after());
            return attempt.answerWithoutChange(run.result());
        }
        RowChanges changes = record.writeSet().pending(rows.tables(), attempt.answerForLog(run));
        Optional<Outcome> blocked = lock(rows);
        if (blocked.isPresent()) {
            undo();
            return blocked.get();
        }
        rows.locks().forEach(locks::hold);
        rows.highestRowids().forEach(record.rowids()::reserve);
        if (attempt.request.isInteractive()) {
            rows.serialKeys().forEach(record.rowids()::noteSerialKey);
        }
        record.setSessionCounts(run.after());
        attempt.keepRows(run, changes, rows);
        return rows.draw()
                .<Outcome>map(draw -> new Outcome.Drawn(run.result(), draw.changes(), locks::settle))
                .orElse(new Outcome.Done(run.result()));
    }

    /** As in PostgreSQL, it keeps the earlier rows while it waits for a later one. */
    private Optional<Outcome> lock(ChangedRows rows) {
        OwnLocks own = rows.own();
        if (own.hasKeysAmongRows() && rows.draw().isEmpty()) { // the next INSERT would draw the same keys
            LockTable.Wait<RowLocks.Locker> taken =
                    locks.tryAcquireAll(rows.locks()).orElse(null);
            if (taken == null) {
                return Optional.empty();
            } else if (own.includes(taken.key(), taken.mode())) {
                rows.highestRowids().forEach(record.rowids()::reserve); // its keys may be computed from them
                Optional<Outcome> blocked = locks.acquire(own.inOrder());
                if (blocked.isPresent()) {
                    return blocked;
                }
            }
        }
        for (LockSet found : List.of(own.found(), rows.otherRows())) {
            Optional<Outcome> blocked =
                    workspace.hasWriteLock() ? locks.acquireBeforeRetry(found) : locks.acquire(found);
            if (blocked.isPresent()) {
                return blocked;
            }
        }
        return locks.acquireAllOrNone(List.of(
                own.keys(),
                rows.newKeys(),
                rows.draw().map(ChangedRows.Draw::locks).orElseGet(LockSet::new)));
    }
}
