package io.lightraft.sql.transaction.statement;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.lock.LongSet;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.replay.Execution;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.rewrite.Numbering;
import io.lightraft.sql.transaction.rewrite.OriginalText;
import io.lightraft.sql.transaction.rewrite.RowId;
import io.lightraft.sql.transaction.rewrite.SqlFragment;
import io.lightraft.sql.transaction.rewrite.StatementPlanner;
import io.lightraft.sql.transaction.rewrite.TableShape;
import io.lightraft.sql.transaction.rewrite.Unrepeatable;
import io.lightraft.sql.transaction.rewrite.WriteEffects;
import io.lightraft.sql.transaction.rewrite.WritePlan;
import io.lightraft.sql.transaction.rows.CommittedRows;
import io.lightraft.sql.transaction.rows.RowSource;
import io.lightraft.sql.transaction.rows.TouchedRows;
import io.lightraft.sql.transaction.rows.WriteLocks;
import io.lightraft.sql.transaction.rows.WrittenRows;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A write with row locks that has run, and is yet to be kept or undone.
 *
 * @param answer for the client; the run has other rows if it has left out a subquery in RETURNING
 * @param ownRows the rows of its table that a search or a probe has named
 * @param knowsOwnRows whether those and the reported ones are all that it has changed in its table
 * @param hasWritten errs towards yes
 * @param locks what it needs if it is kept
 * @param emptiedRows see {@link WrittenRows#before}
 */
record Trial(
        WritePlan plan,
        Form form,
        Execution run,
        StatementResult answer,
        TouchedRows touched,
        List<RowId> ownRows,
        boolean knowsOwnRows,
        boolean hasWritten,
        LockSet locks,
        long emptiedRows) {
    /**
     * The statement as it is recorded.
     *
     * @param rows how many rows it must write or lock for a replay to do the same
     * @param searched the rows that its search has found, if it has one
     * @param flaw why a replay could do something else whatever it has done now
     */
    record Form(
            Statement statement,
            long rows,
            Optional<List<RowId>> searched,
            Optional<Numbering.Numbered> numbered,
            Optional<Unrepeatable> flaw) {
        static Form of(Statement statement, long rows) {
            return new Form(statement, rows, Optional.empty(), Optional.empty(), Optional.empty());
        }

        static Form ofSearch(Statement statement, List<RowId> found) {
            return new Form(statement, found.size(), Optional.of(found), Optional.empty(), Optional.empty());
        }

        static Form of(Numbering.Numbered insert) {
            return new Form(
                    insert.statement(),
                    insert.rowids().size(),
                    Optional.empty(),
                    Optional.of(insert),
                    Optional.empty());
        }

        /** An INSERT that is replayed with its query, but has its rowids. */
        static Form counted(Statement insert, Unrepeatable why) {
            return guarded(new Numbering.Numbered(insert, List.of(), List.of()), why);
        }

        static Form guarded(Numbering.Numbered insert, Unrepeatable why) {
            return new Form(insert.statement(), 0, Optional.empty(), Optional.of(insert), Optional.of(why));
        }

        static Form asWritten(Statement statement, Unrepeatable why) {
            return new Form(statement, 0, Optional.empty(), Optional.empty(), Optional.of(why));
        }
    }

    /** Runs a write on the connection, and finds its locks. */
    static Trial run(Attempt attempt, TransactionConnection connection, WritePlan plan, Form form)
            throws SQLException, TransactionLost, TransactionEndedException {
        TransactionRecord record = attempt.record;
        long seed = attempt.nextSeed();
        Optional<List<RowId>> ownRows = probe(attempt, connection, plan, form, seed);
        long emptiedRows = WrittenRows.before(plan, record.planner(connection), RowSource.of(connection));
        TouchedRows touched = new TouchedRows(
                Math.min(
                        record.locker().room() + record.hashes().size(),
                        record.locker().limitPerWrite()),
                plan);
        Optional<Answered> answered = answerFirst(attempt, connection, plan, form, seed);
        Statement recorded = answered.map(Answered::rest).orElse(form.statement);
        Execution run;
        connection.onRowChanged(touched);
        try {
            Statement write = OriginalText.addTo(recorded, attempt.request.statement());
            run = attempt.triggerRowids.write(connection, plan, attempt.withSeed(write, seed), touched);
        } finally {
            connection.onRowChanged(null);
        }
        StatementResult answer =
                answered.filter(first -> !run.hasFailed()).map(Answered::answer).orElse(run.result());
        // A full-text table flushes earlier writes during any statement, which the hook reports.
        boolean hasFoundNothing = form.searched.filter(List::isEmpty).isPresent();
        boolean hasWritten = !hasFoundNothing && hasWritten(plan, run, touched, record.hasUnplannedObjects(connection));
        if (plan.ownRows() instanceof WritePlan.LastInserted && !run.hasFailed()) {
            ownRows = Optional.of(hasWritten ? List.of(RowId.ofRowid(run.after().rowid())) : List.of());
        }
        List<RowId> named = ownRows.orElse(List.of());
        boolean hasMetNoRow = !hasWritten && (run.hasFailed() || named.isEmpty());
        boolean hasUnknownRows =
                hasWritten && (ownRows.isEmpty() || hasMissedRows(plan, run, touched, record.planner(connection)));
        if (hasMetNoRow || plan.isTemporary()) {
            return new Trial(
                    plan,
                    form,
                    run,
                    answer,
                    touched,
                    hasMetNoRow ? List.of() : named,
                    !hasUnknownRows,
                    hasWritten,
                    new LockSet(),
                    emptiedRows);
        }
        try (CommittedRows committed = record.committedRows()) {
            WriteLocks locks = record.locksOf(plan, connection, committed);
            if (form.numbered.isEmpty() && form.flaw.isEmpty()) {
                locks.lockNewRowsInOrder();
            }
            locks.addOwnRows(named, touched);
            if (attempt.commitsWithLock(plan)) {
                locks.skipHashes();
            }
            if (hasUnknownRows) {
                locks.addUnknownRows(plan.table());
            }
            if (hasWritten) {
                locks.addTouched(touched);
            }
            if (locks.hasTooManyKeys()) {
                record.services().locks().countEscalation();
            }
            return new Trial(
                    plan,
                    form,
                    run,
                    answer,
                    touched,
                    named,
                    locks.knowsOwnRows(),
                    hasWritten,
                    locks.locks(),
                    emptiedRows);
        }
    }

    /** @param rest the write without what it returns */
    private record Answered(StatementResult answer, Statement rest) {}

    /** A replay must give each recorded result again. So a subquery in RETURNING runs beforehand, and is not recorded. */
    private static Optional<Answered> answerFirst(
            Attempt attempt, TransactionConnection connection, WritePlan plan, Form form, long seed)
            throws SQLException, TransactionLost {
        if (plan.method() != Unrepeatable.SUBQUERY_IN_RETURNING
                || !attempt.mayLogOwnStatements()
                || attempt.needsChecks()
                || !attempt.record.isReplayable()) {
            return Optional.empty();
        }
        Optional<Statement> rest = attempt.record.planner(connection).withoutResults(form.statement, plan.effects());
        return rest.isPresent() && attempt.probe(connection, form.statement, seed) instanceof StatementResult.Rows rows
                ? Optional.of(new Answered(rows, rest.get()))
                : Optional.empty();
    }

    /** Returns the rows of its table that the update hook will miss. Empty if nobody can tell them. */
    private static Optional<List<RowId>> probe(
            Attempt attempt, TransactionConnection connection, WritePlan plan, Form form, long seed)
            throws SQLException, TransactionLost {
        if (plan.ownRows() instanceof WritePlan.Reported) {
            return Optional.of(form.searched.orElse(List.of()));
        }
        StatementPlanner planner = attempt.record.planner(connection);
        TableShape table = planner.table(plan.table()).orElseThrow();
        boolean setsKeys = !table.reportsRows() && plan.effects().mayMoveRowsOf(table.name());
        if (form.searched.isPresent() && !setsKeys) {
            return form.searched;
        }
        WritePlan ofForm = planner.write(form.statement.sql()).orElse(plan);
        Optional<List<@Nullable Object>> values = ofForm.parameters().valuesOf(form.statement);
        boolean lacksOldKeys = setsKeys && !plan.inserts() && form.searched.isEmpty();
        if (!(ofForm.ownRows() instanceof WritePlan.Probed probed)
                || values.isEmpty()
                || lacksOldKeys
                || attempt.record.hasTemporary(plan.table())) {
            return Optional.empty();
        }
        List<RowId> rows = new ArrayList<>(form.searched.orElse(List.of()));
        int maxKeys = attempt.record.maxKeysPerWrite();
        for (SqlFragment probe : probed.probes()) {
            if (!(attempt.probe(connection, probe.bind(values.get()), seed) instanceof StatementResult.Rows keys)
                    || keys.rows().size() > maxKeys
                    || !keys.rows().stream().allMatch(SqlFragment::areExact)) {
                return Optional.empty();
            }
            keys.rows().forEach(key -> rows.add(table.row(key)));
        }
        return Optional.of(rows);
    }

    /** A DELETE without WHERE reports no row. Of a row that REPLACE has written twice, only the last keys are known. */
    private static boolean hasMissedRows(WritePlan plan, Execution run, TouchedRows touched, StatementPlanner planner)
            throws SQLException {
        Optional<TableShape> table = planner.table(plan.table()).filter(TableShape::reportsRows);
        if (table.isEmpty()) {
            return false;
        }
        int reported = touched.countIn(table.get());
        boolean mayLackKeys = table.get().hasKeys() && plan.effects().mayReplaceRowsOf(plan.table());
        return (reported == 0 || mayLackKeys) && reported < run.after().rowsAffected();
    }

    /** OR FAIL and triggers can write without a count. */
    private static boolean hasWritten(
            WritePlan plan, Execution run, TouchedRows touched, boolean mayHaveTemporaryTriggers) {
        WriteEffects effects = plan.effects();
        if (run.result() instanceof StatementResult.Failed failed) {
            boolean mayHaveBegun = touched.hasRowsOf(effects) || effects.mayEscapeHook();
            return SqlErrors.isConstraint(failed.code())
                    && ((effects.mayFailPartly() && mayHaveBegun) || mayHaveTemporaryTriggers);
        }
        return run.after().rowsAffected() > 0
                || touched.hasRowsOf(effects)
                || (effects.hasEarlyTriggers() && effects.mayEscapeHook())
                || mayHaveTemporaryTriggers;
    }

    /** Returns why a replay could do something else. One that has skipped rows without locking them may not skip them again. */
    Optional<Unrepeatable> flaw() {
        if (form.flaw.isPresent()) {
            return form.flaw;
        }
        boolean hasMetAllRows =
                plan.inserts() && ownRows.size() == form.rows && !plan.effects().mayMoveRowsOf(plan.table());
        boolean isComplete = !run.hasFailed() && (run.after().rowsAffected() == form.rows || hasMetAllRows);
        return isComplete ? Optional.empty() : Optional.of(Unrepeatable.SKIPS_ROWS);
    }

    /** Whether its locks cover all that it has read and written. Of a row that it wrote twice, they have only the last keys. */
    boolean isSelfContained(Optional<TableShape> table) {
        return hasWritten
                && flaw().isEmpty()
                && !plan.effects().passesOn()
                && distinctRows(table) >= form.rows
                && !locks.hasTable();
    }

    private int distinctRows(Optional<TableShape> table) {
        if (table.filter(TableShape::reportsRows).isPresent()) {
            return touched.countIn(table.get());
        }
        LongSet ids = new LongSet();
        ownRows.forEach(row -> ids.add(row.id()));
        return ids.size();
    }
}
