package io.lightraft.sql.transaction.readcommitted;

import io.lightraft.sql.analysis.TableSet;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.apply.Counts;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.transaction.lock.LockKey;
import io.lightraft.sql.transaction.lock.LockMode;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.lock.RowLocks;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.replay.Finding;
import io.lightraft.sql.transaction.replay.TransactionConnection;
import io.lightraft.sql.transaction.rewrite.OriginalText;
import io.lightraft.sql.transaction.rewrite.TableShape;
import io.lightraft.sql.transaction.rewrite.WriteEffects;
import io.lightraft.sql.transaction.rewrite.WritePlan;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Runs an INSERT, UPDATE or DELETE by its {@link WritePlan}, locks what it has touched, and records it. */
final class RowWrite {

    private static final TableSet SEQUENCES = TableSet.of("sqlite_sequence");

    /**
     * The statement in the form that is recorded.
     *
     * @param rows how many rows it must change for a replay to do the same; empty if no replay is sure to
     * @param searched the rowids that its search has found
     * @param generated the rowids that it was given
     */
    private record Form(Statement statement, OptionalInt rows, List<Long> searched, List<Long> generated) {

        static Form of(Statement statement, int rows) {
            return new Form(statement, OptionalInt.of(rows), List.of(), List.of());
        }

        static Form unrepeatable(Statement statement) {
            return new Form(statement, OptionalInt.empty(), List.of(), List.of());
        }
    }

    /** The rowids in a form depend on the rows that the connection has. */
    private interface FormSource {
        Form on(TransactionConnection connection) throws SQLException;
    }

    /** A write that has run, and is yet to be kept or undone. */
    private record Trial(
            WritePlan plan, Form form, Execution run, TouchedRows touched, boolean hasWritten, WriteLocks.Found found) {

        /** One that has skipped some of its rows may not skip them again. */
        boolean isRepeatable() {
            return hasWritten
                    && !run.hasFailed()
                    && form.rows.isPresent()
                    && form.rows.getAsInt() == run.after().rowsAffected();
        }

        /** Whether its locks cover all that it has read and written. Of a row that it wrote twice, they have only the last keys. */
        boolean isSelfContained() {
            return isRepeatable()
                    && !plan.effects().passesOn()
                    && touched.rows().size() >= run.after().rowsAffected()
                    && !found.locks().hasTable();
        }
    }

    private final Attempt attempt;
    private final WriteRecord record;
    private final Workspace workspace;

    RowWrite(Attempt attempt) {
        this.attempt = attempt;
        record = attempt.record;
        workspace = attempt.workspace;
    }

    Outcome run(Statement statement) throws SQLException, TransactionLost, TransactionEndedException {
        TransactionConnection connection = workspace.any();
        WritePlan plan = record.planner(connection).write(statement.sql()).orElse(null);
        if (plan == null) {
            return attempt.runPinned(statement); // for SQLite's error
        }
        List<@Nullable Object> values = plan.parameters().valuesOf(statement).orElse(null);
        if (values == null) {
            return run(plan, Form.unrepeatable(statement));
        }
        if (plan.withCounts().isPresent() && !record.sessionCounts().equals(record.logCounts())) {
            values.add(record.sessionCounts().rowid());
            values.add(record.sessionCounts().changes());
            return run(plan.withCounts().get().bind(values));
        }
        WritePlan.Method method = plan.method();
        if (method instanceof WritePlan.Unrepeatable || record.hasTemporary(plan.table())) {
            return runAsItIs(plan, statement, Finding.UNREPEATABLE_WRITE);
        } else if (method instanceof WritePlan.Searched searched) {
            return search(plan, searched, statement, values);
        } else if (method instanceof WritePlan.Computed computed) {
            return compute(plan, computed, statement, values);
        } else if (method instanceof WritePlan.Selected selected) {
            return select(plan, selected, statement, values);
        } else if (method instanceof WritePlan.Keyed keyed && keyed.row().isPresent()) {
            Execution row = attempt.read(keyed.row().get().bind(values));
            return finish(tryOn(row.connection(), plan, Form.of(statement, 1)), Optional.of(row));
        } else if (method instanceof WritePlan.Keyed
                || method instanceof WritePlan.Values
                || method instanceof WritePlan.Numbered) {
            return runGivenRows(plan, statement, values);
        }
        throw new IllegalStateException("unexpected plan of a write: " + method);
    }

    private Outcome runAsItIs(WritePlan plan, Statement statement, Finding finding)
            throws SQLException, TransactionLost, TransactionEndedException {
        return workspace.hasDatabaseLock() ? run(plan, Form.unrepeatable(statement)) : new Outcome.Unfit(finding);
    }

    private Outcome run(WritePlan plan, Form form) throws SQLException, TransactionLost, TransactionEndedException {
        return finish(tryOn(workspace.with(attempt.neededSteps()), plan, form), Optional.empty());
    }

    private Outcome runGivenRows(WritePlan plan, Statement statement, List<@Nullable Object> values)
            throws SQLException, TransactionLost, TransactionEndedException {
        Trial trial = tryWithFewSteps(plan, connection -> form(connection, plan, statement, values));
        Optional<Statement> rest = withoutSkippedRows(trial, values);
        if (rest.isEmpty()) {
            return finish(trial, Optional.empty());
        }
        workspace.undoWrite();
        return run(rest.get());
    }

    /** If an INSERT has skipped some rows, returns one of the others, which a replay can repeat. Rowids tell them apart. */
    private static Optional<Statement> withoutSkippedRows(Trial trial, List<@Nullable Object> given) {
        boolean hasSkippedSome =
                trial.hasWritten && !trial.run.hasFailed() && trial.form.rows.isPresent() && !trial.isRepeatable();
        if (!hasSkippedSome
                || !(trial.plan.method() instanceof WritePlan.Numbered insert)
                || insert.skippable().isEmpty()) {
            return Optional.empty();
        }
        Iterator<Long> generated = trial.form.generated.iterator();
        List<Object> rowids = insert.ownRowids().stream()
                .map(own -> Objects.<Object>requireNonNullElseGet(own.in(given), generated::next))
                .toList();
        if (!rowids.stream().allMatch(Long.class::isInstance)
                || Set.copyOf(rowids).size() < rowids.size()) {
            return Optional.empty();
        }
        Set<Object> inserted = Set.copyOf(trial.found.inserted());
        List<@Nullable Object> values = new ArrayList<>(given);
        values.addAll(rowids);
        return Optional.of(insert.skippable()
                .get()
                .only(row -> inserted.contains(rowids.get(row)))
                .bind(values));
    }

    private Outcome compute(
            WritePlan plan, WritePlan.Computed computed, Statement statement, List<@Nullable Object> values)
            throws SQLException, TransactionLost, TransactionEndedException {
        if (!(attempt.read(computed.query().bind(values)).result() instanceof StatementResult.Rows found)
                || found.rows().isEmpty()) {
            return run(plan, Form.unrepeatable(statement));
        }
        Statement update = computed.ofRow(found.rows().get(0), values);
        return found.rows().size() == 1 && record.budget().affords(update)
                ? runInstead(update, plan, statement)
                : runAsItIs(plan, statement, Finding.UNREPEATABLE_WRITE);
    }

    private Outcome search(
            WritePlan plan, WritePlan.Searched searched, Statement statement, List<@Nullable Object> values)
            throws SQLException, TransactionLost, TransactionEndedException {
        if (!(attempt.read(searched.search().bind(values), searched.columns()).result()
                instanceof StatementResult.Rows found)) {
            return run(plan, Form.unrepeatable(statement));
        } else if (found.rows().size() > RowLocks.MAX_PER_TRANSACTION) {
            return runAsItIs(plan, statement, Finding.TOO_MANY_ROWS);
        }
        List<Long> rowids = found.rows().stream()
                .map(row -> (Long) Objects.requireNonNull(row.get(0)))
                .toList();
        Form form = new Form(searched.ofRows(rowids, values), OptionalInt.of(rowids.size()), rowids, List.of());
        Trial trial = rowids.isEmpty() ? tryOn(workspace.any(), plan, form) : tryWithFewSteps(plan, connection -> form);
        return finish(trial, Optional.empty());
    }

    private Outcome select(
            WritePlan plan, WritePlan.Selected selected, Statement statement, List<@Nullable Object> values)
            throws SQLException, TransactionLost, TransactionEndedException {
        if (!(attempt.read(selected.query().bind(values)).result() instanceof StatementResult.Rows found)
                || found.rows().isEmpty()) {
            return run(plan, Form.unrepeatable(statement));
        }
        Statement insert = selected.ofRows(found.rows(), values);
        if (found.rows().size() > RowLocks.MAX_PER_TRANSACTION
                || !record.budget().affords(insert)) {
            return runAsItIs(plan, statement, Finding.TOO_MANY_ROWS);
        }
        return runInstead(insert, plan, statement);
    }

    /** Runs a statement that has the results of the original's queries as its values. */
    private Outcome runInstead(Statement withResults, WritePlan plan, Statement statement)
            throws SQLException, TransactionLost, TransactionEndedException {
        // A text that is not valid UTF-8 has not survived the way through Java.
        boolean isExact = withResults.positional().stream()
                .noneMatch(value -> value instanceof String text && text.indexOf('\uFFFD') >= 0);
        return isExact && attempt.planner().write(withResults.sql()).isPresent()
                ? run(withResults)
                : runAsItIs(plan, statement, Finding.UNREPEATABLE_WRITE);
    }

    /** First tries a write of given rows without the earlier ones. That stands if it shares no row or key with them. */
    private Trial tryWithFewSteps(WritePlan plan, FormSource form)
            throws SQLException, TransactionLost, TransactionEndedException {
        BitSet needed = attempt.neededSteps();
        if (!workspace.missing(needed).isEmpty() && !plan.effects().passesOn()) {
            Set<String> parents = attempt.planner()
                    .table(plan.table())
                    .map(TableShape::parents)
                    .orElse(Set.of());
            TransactionConnection connection = workspace.with(record.steps().indispensable(needed, parents));
            BitSet leftOut = workspace.missing(needed);
            try {
                Trial trial = tryOn(connection, plan, form.on(connection));
                if (leftOut.isEmpty()
                        || (trial.isSelfContained() && record.steps().commute(leftOut, trial.found.locks()))) {
                    return trial;
                }
            } catch (TransactionLost lost) {
                // OR ROLLBACK may have met a row that an earlier write has removed.
            }
            workspace.undoWrite();
        }
        TransactionConnection connection = workspace.with(needed);
        return tryOn(connection, plan, form.on(connection));
    }

    private Form form(
            TransactionConnection connection, WritePlan plan, Statement statement, List<@Nullable Object> values)
            throws SQLException {
        if (plan.method() instanceof WritePlan.Numbered numbered) {
            return withRowids(connection, numbered, statement, values);
        }
        return Form.of(statement, plan.method() instanceof WritePlan.Values insert ? insert.rows() : 1);
    }

    /** Chooses rowids as SQLite would, but above all that are reserved. */
    private Form withRowids(
            TransactionConnection connection,
            WritePlan.Numbered insert,
            Statement statement,
            List<@Nullable Object> given)
            throws SQLException {
        List<@Nullable Object> own = new ArrayList<>();
        insert.ownRowids().forEach(rowid -> own.add(rowid.in(given)));
        if (!own.contains(null)) {
            return Form.of(statement, own.size());
        }
        long last = lastRowid(connection, insert.table());
        List<@Nullable Object> values = new ArrayList<>(given);
        List<Long> generated = new ArrayList<>();
        for (Object rowid : own) {
            if (rowid instanceof Long number) {
                last = Math.max(last, number);
                values.add(number);
            } else if (rowid == null && last < Long.MAX_VALUE - 1) {
                generated.add(++last);
                values.add(last);
            } else {
                return Form.unrepeatable(statement);
            }
        }
        return new Form(insert.text().bind(values), OptionalInt.of(own.size()), List.of(), generated);
    }

    private long lastRowid(TransactionConnection connection, TableShape table) throws SQLException {
        String name = table.definition().name();
        long present = (Long)
                Objects.requireNonNull(connection.row(table.lastRowidQuery()).get(0));
        long last = record.rowids().highestTaken(name, present);
        if (record.isReplayable()) { // otherwise no trigger commits first
            last = record.rowids().afterRoomForTriggers(name, last);
        }
        // A waiter may hold a row that was deleted meanwhile.
        while (last < Long.MAX_VALUE
                && record.locker().isTaken(LockKey.ofRow(table.name(), last + 1), LockMode.UPDATE)) {
            last++;
        }
        return last;
    }

    private Trial tryOn(TransactionConnection connection, WritePlan plan, Form form)
            throws SQLException, TransactionLost, TransactionEndedException {
        TouchedRows touched = new TouchedRows();
        Execution run;
        connection.onRowChanged(touched);
        try {
            run = attempt.write(connection, OriginalText.addTo(form.statement, attempt.request.statement()));
        } finally {
            connection.onRowChanged(null);
        }
        if (!hasWritten(plan, run, touched)) {
            return new Trial(
                    plan,
                    form,
                    run,
                    touched,
                    /* hasWritten= */ false,
                    new WriteLocks.Found(new LockSet(), List.of(), List.of()));
        }
        WriteLocks.Found found = WriteLocks.find(record, plan, connection, touched, form.searched);
        boolean hasTruncated = touched.tables().isEmpty()
                && record.planner(connection).table(plan.table()).isPresent();
        if (hasTruncated) {
            found.locks().add(LockKey.ofTable(plan.table()), LockMode.UPDATE);
        }
        return new Trial(plan, form, run, touched, /* hasWritten= */ true, found);
    }

    /** Errs towards yes. OR FAIL and triggers can write without a count. */
    private static boolean hasWritten(WritePlan plan, Execution run, TouchedRows touched) {
        WriteEffects effects = plan.effects();
        boolean mayHaveTemporaryTriggers = run.connection().hasChangedSchema();
        if (run.result() instanceof StatementResult.Failed failed) {
            boolean mayHaveBegun = !touched.tables().isEmpty() || effects.mayEscapeHook();
            return SqlErrors.isConstraint(failed.code())
                    && ((effects.mayFailPartly() && mayHaveBegun) || mayHaveTemporaryTriggers);
        }
        return run.after().rowsAffected() > 0
                || !touched.tables().isEmpty()
                || (effects.hasEarlyTriggers() && effects.mayEscapeHook())
                || mayHaveTemporaryTriggers;
    }

    /** @param check the query that has read its row before, if the row can't be hashed */
    private Outcome finish(Trial trial, Optional<Execution> check) throws SQLException {
        if (!trial.hasWritten && !attempt.logsEverything()) {
            StatementResult result = count(trial);
            if (hasLeftNoTrace(trial)) {
                workspace.forgetWrite();
            } else {
                workspace.undoWrite();
            }
            return attempt.answerWithoutLocks(result);
        }
        LockSet locks = trial.found.locks();
        boolean isTooLarge = trial.touched.areTooMany() || !record.locker().hasRoomFor(locks.size());
        boolean pins = isTooLarge || !trial.isRepeatable();
        if (pins && !workspace.hasDatabaseLock()) {
            workspace.undoWrite();
            return new Outcome.Unfit(isTooLarge ? Finding.TOO_MANY_ROWS : Finding.UNREPEATABLE_WRITE);
        }
        Optional<Outcome> obstacle = makeRoomForTriggers(trial).or(() -> attempt.acquire(locks));
        if (obstacle.isPresent()) {
            workspace.undoWrite();
            return obstacle.get();
        }
        if (pins) {
            record.pin();
        }
        if (isTooLarge) {
            holdTablesInstead(locks);
        } else {
            attempt.hold(locks, trial.found.hashes());
        }
        check.ifPresent(row -> record.addCheck(row, attempt.request.text().sql()));
        keep(trial);
        return new Outcome.Done(count(trial));
    }

    /** Waits for uncommitted rows whose rowids its triggers could take. It locks its own rows later, as their holder may want them. */
    private Optional<Outcome> makeRoomForTriggers(Trial trial) throws SQLException {
        LockSet inTheWay = new LockSet();
        for (String name : trial.plan.effects().numberedByTriggers()) {
            TableShape table =
                    record.planner(trial.run.connection()).table(name).orElseThrow();
            LongSummaryStatistics inserted = trial.touched.insertedRowids(table);
            if (inserted.getCount() > 0) {
                record.rowids()
                        .makeRoom(table.definition().name(), inserted.getMin(), inserted.getCount())
                        .forEach(rowid -> inTheWay.add(LockKey.ofRow(name, rowid), LockMode.KEY_SHARE));
            }
        }
        return inTheWay.size() == 0 ? Optional.empty() : attempt.acquire(inTheWay);
    }

    /** An INSERT that skips its row may still advance AUTOINCREMENT. */
    private boolean hasLeftNoTrace(Trial unwritten) {
        return !unwritten.run.hasFailed()
                && !record.analysis(attempt.request.text()).writes().intersects(SEQUENCES);
    }

    /**
     * Its rows are free, and nobody can take them while it has the database lock. It only has to keep others out from
     * then until it is applied. A lock on the table would also wait for the holders of other rows, who can't commit.
     */
    private void holdTablesInstead(LockSet locks) {
        LockSet tables = new LockSet();
        locks.entries().forEach(lock -> tables.add(LockKey.ofTable(lock.getKey().table()), LockMode.REMAINING_ROWS));
        int before = record.locker().count();
        attempt.acquire(tables);
        attempt.hold(tables, List.of());
        if (record.locker().count() > before) {
            record.services().locks().countEscalation();
        }
    }

    private void keep(Trial trial) throws SQLException {
        WritePlan plan = trial.plan;
        Optional<TableShape> table = target(trial);
        if (plan.inserts() && table.isPresent()) {
            String name = table.get().definition().name();
            if (record.isReplayable()) {
                record.rowids().reserve(name, trial.form.generated); // an upsert's too, which it may not have used
                record.rowids().reserve(name, trial.found.inserted());
            } else {
                record.rowids().insertedWithLock(name);
            }
        }
        if (!plan.effects().numberedByTriggers().isEmpty()) {
            record.rowids().useRoom();
        }
        for (String written : plan.effects().writtenByTriggers()) {
            // A trigger that only stamps the statement's own rows does the same in each replay.
            boolean onlyStamps = written.equals(plan.table())
                    && !plan.effects().triggersRead()
                    && table.isPresent()
                    && trial.touched.countIn(table.get()) == trial.run.after().rowsAffected();
            if (!onlyStamps) {
                record.writtenByTriggers().add(written);
            }
        }
        Optional<LockSet> covering = trial.isSelfContained() ? Optional.of(trial.found.locks()) : Optional.empty();
        attempt.keep(
                trial.run,
                record.isReplayable()
                        ? new Step.Write(plan, record.analysis(attempt.request.text()), covering)
                        : new Step.Opaque());
    }

    private Optional<TableShape> target(Trial trial) throws SQLException {
        return record.planner(trial.run.connection()).table(trial.plan.table());
    }

    /** Updates the session's counts, and returns the result for the client. */
    private StatementResult count(Trial trial) throws SQLException {
        Counts after = trial.run.after();
        boolean hasInserted = after.rowid() != trial.run.before().rowid()
                || (trial.plan.inserts()
                        && !trial.run.hasFailed()
                        && target(trial).filter(trial.touched::hasInsertedInto).isPresent());
        record.setSessionCounts(new Counts(
                hasInserted ? after.rowid() : record.sessionCounts().rowid(), after.changes(), after.rowsAffected()));
        return attempt.withSessionRowid(trial.run.result());
    }
}
