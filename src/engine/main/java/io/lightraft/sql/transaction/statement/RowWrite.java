package io.lightraft.sql.transaction.statement;

import io.lightraft.sql.analysis.TableSet;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.apply.Counts;
import io.lightraft.sql.command.RecordedStatement.PinnedRowids;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.lock.LockKey;
import io.lightraft.sql.transaction.lock.LockMode;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.replay.Execution;
import io.lightraft.sql.transaction.replay.ExpectedResult;
import io.lightraft.sql.transaction.replay.Footprint;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.replay.UnstableWrites;
import io.lightraft.sql.transaction.rewrite.Numbering;
import io.lightraft.sql.transaction.rewrite.RowId;
import io.lightraft.sql.transaction.rewrite.SqlFragment;
import io.lightraft.sql.transaction.rewrite.StatementPlanner;
import io.lightraft.sql.transaction.rewrite.TableShape;
import io.lightraft.sql.transaction.rewrite.Unrepeatable;
import io.lightraft.sql.transaction.rewrite.WriteEffects;
import io.lightraft.sql.transaction.rewrite.WritePlan;
import io.lightraft.sql.transaction.rowid.TransactionRowids;
import io.lightraft.sql.transaction.rows.RowSource;
import io.lightraft.sql.transaction.rows.WrittenRows;
import io.lightraft.sql.transaction.statement.Trial.Form;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Runs an INSERT, UPDATE or DELETE by its {@link WritePlan}, locks what it has touched, and records it. */
final class RowWrite {
    private static final TableSet SEQUENCES = TableSet.of(WriteEffects.SEQUENCES);

    /** Computed values go into the log only while their transaction stays below this size, far from any limit. */
    private static final long MAX_BYTES_WITH_NEW_VALUES = 1 << 20;

    /** The rowids in a form depend on the rows that the connection has. */
    private interface FormSource {
        Form on(TransactionConnection connection) throws SQLException;
    }

    private final Attempt attempt;
    private final TransactionRecord record;
    private final Workspace workspace;
    private final StatementLocks locks;

    /** The number of the record's hashes before any trial. */
    private final int hashMark;

    RowWrite(Attempt attempt) {
        this.attempt = attempt;
        record = attempt.record;
        workspace = attempt.workspace;
        locks = attempt.locks;
        hashMark = record.hashes().size();
    }

    Outcome run(Statement statement) throws SQLException, TransactionLost, TransactionEndedException {
        WritePlan plan = attempt.planner().write(statement.sql()).orElse(null);
        if (plan == null) {
            return attempt.runAsWritten(statement); // for SQLite's error
        }
        if (attempt.triggerRowids.pinWhereRowidsAreSkipped(plan)) {
            return Attempt.RETRY;
        }
        List<@Nullable Object> values = plan.parameters().valuesOf(statement).orElse(null);
        if (values == null) {
            return plan.method() instanceof Unrepeatable why
                    ? runGuarded(plan, statement, why)
                    : runForResult(plan, statement);
        }
        if (plan.withCounts().isPresent() && !record.sessionCounts().equals(record.logCounts())) {
            values.add(record.sessionCounts().rowid());
            values.add(record.sessionCounts().changes());
            return run(plan.withCounts().get().bind(values));
        }
        WritePlan.Method method = record.hasTemporary(plan.table()) ? Unrepeatable.NO_EQUAL_FORM : plan.method();
        return runBy(method, plan, statement, values);
    }

    private Outcome runBy(WritePlan.Method method, WritePlan plan, Statement statement, List<@Nullable Object> values)
            throws SQLException, TransactionLost, TransactionEndedException {
        if (method instanceof Unrepeatable why) {
            return runGuardedWithRowid(plan, statement, values, why);
        } else if (method instanceof WritePlan.Searched searched) {
            return search(plan, searched, statement, values);
        } else if (method instanceof WritePlan.Computed computed) {
            return compute(plan, computed, statement, values);
        } else if (method instanceof WritePlan.Returned returned) {
            return runWithNewValues(plan, returned, statement, values);
        } else if (method instanceof WritePlan.Selected selected) {
            return select(plan, selected, statement, values);
        } else if (method instanceof WritePlan.Values insert) {
            return insert(plan, insert, statement, values);
        } else if (method instanceof WritePlan.Keyed) {
            return finish(tryWithFewSteps(plan, connection -> Form.of(statement, 1)));
        }
        throw new IllegalStateException("unknown method " + method);
    }

    /** Runs a statement as it was written. It takes its guards first, as it may be too slow to run twice. */
    private Outcome runGuarded(WritePlan plan, Statement statement, Unrepeatable why)
            throws SQLException, TransactionLost, TransactionEndedException {
        return runGuarded(plan, connection -> Form.asWritten(statement, why), why);
    }

    private Outcome runGuarded(WritePlan plan, FormSource form, Unrepeatable why)
            throws SQLException, TransactionLost, TransactionEndedException {
        Optional<Outcome> blocked = guard(plan, why);
        if (blocked.isPresent()) {
            return blocked.get();
        }
        TransactionConnection connection = workspace.with(attempt.neededSteps());
        return finish(Trial.run(attempt, connection, plan, form.on(connection)));
    }

    /** An INSERT of one row gets its rowid, which then stays if the guard gives way. More rows could leave gaps. */
    private Outcome runGuardedWithRowid(
            WritePlan plan, Statement statement, List<@Nullable Object> values, Unrepeatable why)
            throws SQLException, TransactionLost, TransactionEndedException {
        Optional<Numbering> numbering = plan.numbering().filter(row -> row.own().size() == 1 && row.generates(values));
        if (numbering.isEmpty() || record.hasTemporary(plan.table())) {
            return runGuarded(plan, statement, why);
        }
        FormSource form = connection -> new GeneratedRowids(record, connection)
                .number(numbering.get(), values)
                .map(insert -> Form.guarded(insert, why))
                .orElse(Form.asWritten(statement, why));
        return runGuarded(plan, form, why);
    }

    /** Runs a statement as it was written that is expected to fail, or to find no row. */
    private Outcome runForResult(WritePlan plan, Statement statement)
            throws SQLException, TransactionLost, TransactionEndedException {
        return finish(tryWithAllSteps(plan, Form.asWritten(statement, Unrepeatable.NO_EQUAL_FORM)));
    }

    private Outcome insert(WritePlan plan, WritePlan.Values insert, Statement statement, List<@Nullable Object> values)
            throws SQLException, TransactionLost, TransactionEndedException {
        Optional<Numbering> numbering = plan.numbering().filter(rowids -> rowids.generates(values));
        if (numbering.isEmpty()) {
            return finish(tryWithFewSteps(plan, connection -> Form.of(statement, insert.rows())));
        } else if (numbering.get().text().isEmpty()) {
            return runGuarded(plan, statement, Unrepeatable.GENERATED_ROWIDS);
        }
        Trial trial = tryWithFewSteps(
                plan,
                connection -> new GeneratedRowids(record, connection)
                        .number(numbering.get(), values)
                        .map(Form::of)
                        .orElse(Form.asWritten(statement, Unrepeatable.GENERATED_ROWIDS)));
        List<Long> rowids =
                trial.form().numbered().map(Numbering.Numbered::rowids).orElse(List.of());
        boolean hasSkippedSome =
                trial.hasWritten() && !trial.run().hasFailed() && trial.flaw().isPresent();
        if (!hasSkippedSome || !insert.maySkipSome() || Set.copyOf(rowids).size() < insert.rows()) {
            return finish(trial);
        }
        // Rowids tell the skipped rows apart, and a replay can repeat the INSERT of the others.
        TableShape table = numbering.get().table();
        undo();
        return run(numbering.get().only(rowid -> trial.touched().contains(table, rowid), rowids, values));
    }

    private Outcome compute(
            WritePlan plan, WritePlan.Computed computed, Statement statement, List<@Nullable Object> values)
            throws SQLException, TransactionLost, TransactionEndedException {
        if (!(attempt.read(computed.query().bind(values)).result() instanceof StatementResult.Rows found)
                || found.rows().isEmpty()) {
            return runForResult(plan, statement);
        }
        if (found.rows().size() > 1) {
            return runBy(computed.ofSeveral(), plan, statement, values);
        }
        Statement withResults = computed.ofRow(found.rows().get(0), values);
        return canRunInstead(withResults) ? run(withResults) : runGuarded(plan, statement, Unrepeatable.NO_EQUAL_FORM);
    }

    private Outcome runWithNewValues(
            WritePlan plan, WritePlan.Returned returned, Statement statement, List<@Nullable Object> values)
            throws SQLException, TransactionLost, TransactionEndedException {
        boolean isReplayed = record.isReplayable() && !attempt.commitsWithLock(plan);
        if (!isReplayed || attempt.needsChecks() || !findsFewRows(returned, values)) {
            return runGuarded(plan, statement, returned.otherwise());
        }
        StatementResult result = attempt.probe(
                workspace.with(attempt.neededSteps()), returned.probe().bind(values), attempt.nextSeed());
        if (!(result instanceof StatementResult.Rows changed) || changed.rows().isEmpty()) {
            return runForResult(plan, statement);
        } else if (!fitInLog(changed) || !changed.rows().stream().allMatch(SqlFragment::areExact)) {
            return runGuarded(plan, statement, returned.otherwise());
        }
        TableShape table = attempt.planner().table(plan.table()).orElseThrow();
        List<RowId> rows = changed.rows().stream().map(table::row).toList();
        Form form = Form.ofSearch(returned.ofRows(changed.rows(), values), rows);
        Trial trial = tryWithFewSteps(plan, connection -> form);
        if (!trial.run().hasFailed()) {
            return finish(trial);
        }
        undo(); // it may exceed a limit that the original doesn't
        return runForResult(plan, statement);
    }

    private boolean fitInLog(StatementResult.Rows values) {
        return record.loggedBytes() + ExpectedResult.bytes(values) <= MAX_BYTES_WITH_NEW_VALUES;
    }

    private boolean findsFewRows(WritePlan.Returned returned, List<@Nullable Object> values)
            throws SQLException, TransactionLost, TransactionEndedException {
        return attempt.read(returned.count().bind(values)).result() instanceof StatementResult.Rows found
                && found.rows().get(0).get(0) instanceof Long count
                && count <= WritePlan.MAX_LISTED_ROWS;
    }

    private Outcome search(
            WritePlan plan, WritePlan.Searched searched, Statement statement, List<@Nullable Object> values)
            throws SQLException, TransactionLost, TransactionEndedException {
        if (!(attempt.read(searched.search().bind(values), searched.columns()).result()
                instanceof StatementResult.Rows found)) {
            return runForResult(plan, statement);
        } else if (found.rows().size() > WritePlan.MAX_LISTED_ROWS) {
            return searchMany(plan, searched, statement, values);
        } else if (!found.rows().stream().allMatch(SqlFragment::areExact)) {
            return runGuarded(plan, statement, Unrepeatable.NO_EQUAL_FORM);
        }
        List<RowId> rows = found.rows().stream().map(searched.table()::row).toList();
        Form form = Form.ofSearch(searched.ofRows(rows, values), rows);
        return finish(
                rows.isEmpty()
                        ? Trial.run(attempt, workspace.any(), plan, form)
                        : tryWithFewSteps(plan, connection -> form));
    }

    private Outcome searchMany(
            WritePlan plan, WritePlan.Searched searched, Statement statement, List<@Nullable Object> values)
            throws SQLException, TransactionLost, TransactionEndedException {
        if (record.isOneStatement() && !workspace.hasWriteLock()) {
            return new Outcome.Unfit(Finding.LARGE_AND_ALONE);
        }
        boolean mayDependOnOrder = plan.effects().passesOn() || plan.effects().maySetKeysOf(plan.table());
        if (attempt.commitsWithLock(plan) && !mayDependOnOrder) {
            return runAlone(plan, statement);
        }
        if (searched.largeSearch().isPresent()
                && attempt.read(searched.largeSearch().get().bind(values), searched.columns())
                                .result()
                        instanceof StatementResult.Rows found
                && found.rows().get(0).get(0) instanceof Long count
                && found.rows().get(0).get(1) instanceof String rowids) {
            Statement ofRowids = searched.ofRowids(rowids, values);
            if (plan.ownRows() instanceof WritePlan.Reported) {
                return finish(tryWithAllSteps(plan, Form.of(ofRowids, count)));
            } else if (2 * count <= record.locker().limitPerWrite()) { // a row that moves takes two locks
                return finish(tryWithAllSteps(plan, Form.ofSearch(ofRowids, RowId.ofRowids(rowids))));
            }
        }
        return runGuarded(plan, statement, Unrepeatable.TOO_MANY_ROWS);
    }

    /**
     * Runs a large write that is all of its transaction. If nobody else has a lock in its table, it need not learn which
     * rows it changes, which takes longer than changing them.
     */
    private Outcome runAlone(WritePlan plan, Statement statement)
            throws SQLException, TransactionLost, TransactionEndedException {
        LockSet table = new LockSet().add(LockKey.ofTable(plan.table()), LockMode.UPDATE);
        if (locks.tryAcquire(table).isEmpty()) {
            Optional<Outcome> blocked = awaitGuards(plan);
            if (blocked.isPresent()) {
                return blocked.get();
            }
            Optional<Execution> run = record.tryFirstWrite(workspace.any(), attempt.now(statement));
            if (run.isPresent()) {
                locks.hold(table);
                record.makeUnreplayable();
                record.setSessionCounts(run.get().after());
                attempt.keep(
                        run.get(), Footprint.ofRows(attempt.analysis(), plan, Optional.empty()), Optional.of(plan));
                return new Outcome.Done(run.get().result());
            }
        } else if (record.takeChanceToWaitForTable()) {
            return new Outcome.PrefersTable(table);
        }
        return finish(tryWithAllSteps(plan, Form.asWritten(statement, Unrepeatable.TOO_MANY_ROWS)));
    }

    private Outcome select(
            WritePlan plan, WritePlan.Selected selected, Statement statement, List<@Nullable Object> values)
            throws SQLException, TransactionLost, TransactionEndedException {
        if (!(attempt.read(selected.query().bind(values)).result() instanceof StatementResult.Rows found)
                || found.rows().isEmpty()) {
            return runForResult(plan, statement);
        }
        // The rows of a TEMP table would otherwise count towards no limit.
        boolean areTooLong = plan.isTemporary() && !fitInLog(found);
        if (found.rows().size() > WritePlan.MAX_LISTED_ROWS || areTooLong) {
            return selectGuarded(plan, statement, selected.counting(), values, Unrepeatable.TOO_MANY_ROWS);
        }
        Statement withResults = selected.ofRows(found.rows(), values);
        return canRunInstead(withResults)
                ? run(withResults)
                : selectGuarded(plan, statement, selected.counting(), values, Unrepeatable.NO_EQUAL_FORM);
    }

    /** Its rowids must not depend on those that others commit, if its guard gives way. */
    private Outcome selectGuarded(
            WritePlan plan,
            Statement statement,
            Optional<SqlFragment> counting,
            List<@Nullable Object> values,
            Unrepeatable why)
            throws SQLException, TransactionLost, TransactionEndedException {
        if (counting.isEmpty()) {
            return runGuarded(plan, statement, why);
        }
        FormSource form = connection -> new GeneratedRowids(record, connection)
                .count(plan.numbering().orElseThrow().table(), counting.get(), values)
                .map(insert -> Form.counted(insert, why))
                .orElse(Form.asWritten(statement, why));
        return runGuarded(plan, form, why);
    }

    /** Whether a statement that has the results of the original's queries as its values can take its place. */
    private boolean canRunInstead(Statement withResults) throws SQLException, TransactionEndedException {
        return SqlFragment.areExact(withResults.positional())
                && attempt.planner()
                        .write(withResults.sql())
                        .filter(other -> other.method() != Unrepeatable.TOO_LONG)
                        .isPresent();
    }

    private Trial tryWithAllSteps(WritePlan plan, Form form)
            throws SQLException, TransactionLost, TransactionEndedException {
        return Trial.run(attempt, workspace.with(attempt.neededSteps()), plan, form);
    }

    /** First tries a write of given rows without the earlier ones. That stands if it shares no row or key with them. */
    private Trial tryWithFewSteps(WritePlan plan, FormSource form)
            throws SQLException, TransactionLost, TransactionEndedException {
        BitSet needed = attempt.neededSteps();
        if (!workspace.missing(needed).isEmpty() && !plan.effects().passesOn()) {
            Optional<TableShape> table = attempt.planner().table(plan.table());
            Set<String> parents = table.map(TableShape::parents).orElse(Set.of());
            TransactionConnection connection = workspace.with(record.steps().indispensable(needed, parents));
            BitSet leftOut = workspace.missing(needed);
            try {
                Trial trial = Trial.run(attempt, connection, plan, form.on(connection));
                if (leftOut.isEmpty()
                        || (trial.isSelfContained(table) && record.steps().commute(leftOut, trial.locks()))) {
                    return trial;
                }
            } catch (TransactionLost lost) {
                // OR ROLLBACK may have met a row that an earlier write has removed.
            }
            undo();
        }
        TransactionConnection connection = workspace.with(needed);
        return Trial.run(attempt, connection, plan, form.on(connection));
    }

    private void undo() throws SQLException {
        workspace.undoTrial();
        record.hashes().truncate(hashMark);
    }

    private Outcome finish(Trial trial) throws SQLException, TransactionLost, TransactionEndedException {
        boolean isLogged = trial.hasWritten() || attempt.logsEverything();
        boolean fillsHeap = isLogged && record.fillsHeap();
        boolean isTooLarge = fillsHeap
                || trial.touched().areTooMany()
                || !record.locker().hasRoomFor(trial.locks().size());
        boolean lacksHashes = trial.hasWritten() && attempt.commitsWithLock(trial.plan());
        boolean needsWriteLock = isTooLarge || lacksHashes || (isLogged && !trial.hasWritten());
        if (needsWriteLock && !workspace.hasWriteLock()) {
            undo();
            return new Outcome.Unfit(isTooLarge ? Finding.TOO_MANY_ROWS : Finding.NOT_REPLAYABLE);
        }
        boolean isReplayed = isLogged && !needsWriteLock && record.isReplayable();
        Set<String> used = isReplayed ? definitionsUsed(trial) : Set.of();
        LockSet reserved = rowidsInTheWay(trial);
        boolean mayRaiseSequences =
                !reserved.isEmpty() && attempt.mayLogOwnStatements() && areInSequences(reserved, trial);
        if (mayRaiseSequences || (!reserved.isEmpty() && canPinAny(reserved.tables(), trial.plan()))) {
            undo();
            return skip(reserved, trial.plan(), mayRaiseSequences);
        }
        Optional<Outcome> obstacle = lock(trial, reserved, used, /* needsGuards= */ isReplayed);
        if (obstacle.isEmpty() && lacksHashes && !isTooLarge) {
            obstacle = awaitGuards(trial.plan());
        }
        if (obstacle.isPresent()) {
            undo();
            return obstacle.get();
        }
        if (fillsHeap) {
            record.forgetReplays();
        } else if (isTooLarge || lacksHashes) {
            record.makeUnreplayable();
        } else if (needsWriteLock) {
            record.checkAllReads();
        }
        if (isTooLarge) {
            holdTablesInstead(trial.locks());
        } else {
            locks.hold(trial.locks());
        }
        StatementResult result = count(trial);
        if (isLogged) {
            record.dependOn(used, trial.run().connection());
            keep(trial);
        } else {
            forget(trial);
        }
        return new Outcome.Done(result);
    }

    /** Returns the tables and views whose definitions a write depends on. A column or a text may be spelled like a table. */
    private Set<String> definitionsUsed(Trial trial) throws SQLException {
        Set<String> used = new TreeSet<>(trial.plan().effects().written());
        used.addAll(trial.plan().effects().readByTriggers());
        SqlText text = attempt.request.text();
        for (SchemaObject named : record.planner(trial.run().connection()).objectsNamedIn(text.sql())) {
            String table = AsciiCase.lower(named.table());
            if (!used.contains(table)
                    && (named.type() == SchemaObject.Type.VIEW
                            || record.analysis(text).reads().mayContain(table))) {
                used.add(table);
            }
        }
        return used;
    }

    private Optional<Outcome> lock(Trial trial, LockSet reserved, Set<String> used, boolean needsGuards)
            throws SQLException, TransactionEndedException {
        Optional<Outcome> obstacle = reserved.isEmpty() ? Optional.empty() : locks.acquire(reserved);
        if (obstacle.isEmpty() && !trial.locks().isEmpty()) {
            boolean isSlow = workspace.hasWriteLock() && !trial.plan().inserts();
            obstacle = isSlow ? locks.acquireBeforeRetry(trial.locks()) : locks.acquire(trial.locks());
        }
        if (obstacle.isEmpty()) {
            obstacle = keepDefinitions(used, trial.locks());
        }
        if (obstacle.isEmpty() && needsGuards && trial.flaw().isPresent()) {
            obstacle = guard(trial.plan(), trial.flaw().get());
        }
        return obstacle;
    }

    /** Makes changes of the schema wait for the transaction. Any lock in a table does that already. */
    private Optional<Outcome> keepDefinitions(Set<String> used, LockSet rows) {
        List<String> unlocked = new ArrayList<>(used);
        unlocked.removeIf(rows::hasLockIn);

        if (unlocked.isEmpty()) {
            return Optional.empty();
        }
        LockSet tables = LockSet.ofTables(unlocked, LockMode.USE);
        locks.hold(tables);
        return locks.acquire(tables);
    }

    /** Waits for the guards of others now, as its COMMIT can no longer give up the write lock to do so. */
    private Optional<Outcome> awaitGuards(WritePlan plan) {
        LockSet tables = TransactionRecord.commitLocksOf(plan.effects().written());
        locks.hold(tables);
        return locks.acquire(tables);
    }

    /** Keeps others from committing changes to the tables of a write that is replayed as it was written. */
    private Optional<Outcome> guard(WritePlan plan, Unrepeatable why) throws SQLException, TransactionEndedException {
        return record.isReplayable()
                ? locks.guard(guardsOf(plan, plan.effects().written(), attempt.tablesUsed()), why.explanation())
                : Optional.empty();
    }

    private LockSet guardsOf(WritePlan plan, Set<String> written, Set<String> read) {
        LockSet guards = new LockSet();
        Set<String> tables = new TreeSet<>(written); // in one order, so that guards don't deadlock each other
        tables.addAll(read);
        tables.addAll(plan.effects().readByTriggers());
        for (String table : tables) {
            boolean changesSharedRows = written.contains(table) && !plan.isTemporary();
            guards.add(LockKey.ofContent(table), changesSharedRows ? LockMode.UPDATE : LockMode.SHARE);
        }
        for (String table : plan.effects().used()) { // it builds on what earlier triggers have written there
            record.unstable()
                    .table(table)
                    .filter(UnstableWrites.Table::varies)
                    .ifPresent(earlier -> guards.addAll(earlier.guards()));
        }
        return guards;
    }

    /**
     * Finds uncommitted rows whose rowids SQLite could choose for it, or for its triggers. It locks its own rows later,
     * as their holder may want them.
     */
    private LockSet rowidsInTheWay(Trial trial) throws SQLException, TransactionEndedException {
        LockSet inTheWay = new LockSet();
        for (String name : numberedBySqlite(trial)) {
            TableShape table =
                    record.planner(trial.run().connection()).table(name).orElseThrow();
            LongSummaryStatistics inserted = trial.touched().insertedInto(table).summaryStatistics();

            String spelled = table.definition().name();
            if (inserted.getCount() == 0
                    || attempt.triggerRowids.arePinned(
                            trial.plan(), table, trial.run().connection())) {
                continue;
            }
            // A pinned rowid may have no lock, so only a write that need not wait can avoid it.
            boolean avoidsPinned = record.rowids().areAnyReserved() && canPin(name, trial.plan());
            record.rowids()
                    .makeRoom(spelled, inserted.getMin(), inserted.getCount())
                    .filter(rowid -> record.locker().isTaken(LockKey.ofRow(name, rowid), LockMode.KEY_SHARE)
                            || (avoidsPinned && record.rowids().isPinned(spelled, rowid)))
                    .findFirst()
                    .ifPresent(rowid -> inTheWay.add(LockKey.ofRow(name, rowid), LockMode.KEY_SHARE));
        }
        return inTheWay;
    }

    private boolean areInSequences(LockSet reserved, Trial trial) throws SQLException {
        StatementPlanner planner = record.planner(trial.run().connection());
        for (String name : reserved.tables()) {
            if (!planner.table(name).orElseThrow().definition().hasAutoincrement()) {
                return false;
            }
        }
        return true;
    }

    private boolean canPin(String table, WritePlan plan) throws SQLException, TransactionEndedException {
        return plan.effects().ignoresRowidsIn(table) && attempt.triggerRowids.canPin(table);
    }

    private boolean canPinAny(Collection<String> tables, WritePlan plan)
            throws SQLException, TransactionEndedException {
        for (String table : tables) {
            if (canPin(table, plan)) {
                return true;
            }
        }
        return false;
    }

    /** Passes the rowids of others with the counter of AUTOINCREMENT, or else with pins, or else waits for them. */
    private Outcome skip(LockSet reserved, WritePlan plan, boolean mayRaiseSequences)
            throws SQLException, TransactionLost, TransactionEndedException {
        LockSet awaited = new LockSet();
        for (LockSet.Lock row : reserved) {
            boolean isPassed = mayRaiseSequences && raiseSequence(row.key());
            if (!isPassed && canPin(row.key().table(), plan)) {
                attempt.triggerRowids.pin(row.key().table());
            } else if (!isPassed) {
                awaited.add(row.key(), row.mode());
            }
        }
        return locks.acquire(awaited).orElse(Attempt.RETRY);
    }

    /** Returns false if that would not help, or if the table has no counter yet, as before its first row. */
    private boolean raiseSequence(LockKey row) throws SQLException, TransactionLost, TransactionEndedException {
        TransactionConnection connection = workspace.with(attempt.neededSteps());
        TableShape table = record.planner(connection).table(row.table()).orElseThrow();
        Optional<Statement> raise = new GeneratedRowids(record, connection).raiseSequence(table, row.id());
        if (raise.isEmpty()) {
            return false;
        }
        Execution run = attempt.write(connection, raise.get());
        if (run.hasFailed() || run.after().rowsAffected() != 1) {
            workspace.undoTrial();
            return false;
        }
        attempt.keepOwnStatement(run, row.table());
        return true;
    }

    private Set<String> numberedBySqlite(Trial trial) {
        WritePlan plan = trial.plan();
        boolean lacksRowids = trial.form().flaw().isPresent()
                && trial.form().numbered().isEmpty()
                && plan.method() != Unrepeatable.TOO_LONG
                && plan.numbering()
                        .filter(rowids -> rowids.own().contains(new Numbering.Absent()))
                        .isPresent();
        if (!lacksRowids) {
            return plan.effects().numberedByTriggers();
        }
        Set<String> tables = new TreeSet<>(plan.effects().numberedByTriggers());
        tables.add(plan.table());
        return tables;
    }

    /**
     * Its rows are free, and nobody can take them while it has the write lock. It only has to keep others out from
     * then until it is applied. A lock on the table would also wait for the holders of other rows, who can't commit.
     */
    private void holdTablesInstead(LockSet rows) {
        record.hashes().truncate(hashMark);
        LockSet tables = LockSet.ofTables(rows.tables(), LockMode.REMAINING_ROWS);
        int before = record.locker().count();
        locks.acquire(tables);
        locks.hold(tables);
        if (record.locker().count() > before) {
            record.services().locks().countEscalation();
        }
    }

    /** Ends a write that has changed nothing. It keeps only the rows that it has met or asked for, as in PostgreSQL. */
    private void forget(Trial trial) throws SQLException {
        // An INSERT that skips its row may still advance AUTOINCREMENT.
        if (trial.run().hasFailed()
                || record.analysis(attempt.request.text()).writes().intersects(SEQUENCES)) {
            workspace.undoTrial();
        } else {
            workspace.forgetTrial();
        }
        if (record.checksAllReads()) {
            attempt.recordChecks(); // a replay must find nothing either
        }
        if (trial.locks().isEmpty() && (trial.run().hasFailed() || !locks.hasRequestedRows())) {
            attempt.dropLocks();
        }
    }

    private void keep(Trial trial) throws SQLException, TransactionEndedException {
        WritePlan plan = trial.plan();
        Optional<TableShape> table = target(trial);
        if (plan.inserts() && table.isPresent() && !plan.isTemporary()) {
            reserveRowids(trial, table.get());
        }
        for (PinnedRowids pin : trial.run().recorded().pins()) {
            record.rowids().reserve(pin.table(), pin.first(), pin.last());
            attempt.triggerRowids.lockLast(pin.table());
        }
        if (!numberedBySqlite(trial).isEmpty()) {
            record.rowids().useRoom();
        }
        if (record.isReplayable()) {
            noteUnstableTables(trial, table);
            noteUntrackedRows(trial);
        }
        Optional<LockSet> covering = trial.isSelfContained(table) ? Optional.of(trial.locks()) : Optional.empty();
        attempt.keep(trial.run(), Footprint.ofRows(attempt.analysis(), plan, covering), Optional.of(plan));
    }

    private void reserveRowids(Trial trial, TableShape table) {
        String name = table.definition().name();
        TransactionRowids rowids = record.rowids();
        boolean hasManyOwnRowids = trial.touched().countIn(table) > WritePlan.MAX_LISTED_ROWS
                && trial.plan().numbering().filter(Numbering::hasComputed).isPresent();
        if (hasManyOwnRowids) { // each gap between them would take more memory than a lock
            LongSummaryStatistics inserted = trial.touched().insertedInto(table).summaryStatistics();
            if (inserted.getCount() > 0) {
                rowids.reserve(name, inserted.getMax());
            }
        } else if (record.canGiveUpWriteLock()) {
            // An upsert's too, which it may not have used.
            trial.form()
                    .numbered()
                    .ifPresent(insert -> insert.generated().forEach(rowid -> rowids.reserve(name, rowid)));
            trial.touched().insertedInto(table).forEach(rowid -> rowids.reserve(name, rowid));
        }
        if (!record.isReplayable()) {
            rowids.insertedWithLock(name);
        }
    }

    /** Triggers see the data of each replay. They need guards only once the transaction uses what they have written. */
    private void noteUnstableTables(Trial trial, Optional<TableShape> own)
            throws SQLException, TransactionEndedException {
        WriteEffects effects = trial.plan().effects();
        boolean isGuarded = trial.flaw().isPresent() && !effects.written().isEmpty();
        int position = record.nextPosition();
        if (isGuarded) {
            Map<String, UnstableWrites.Table> tables = unstableTables(trial, effects.written(), attempt.tablesUsed());
            record.unstable().addGuarded(position, tables, firstRun(trial));
        }
        Set<String> limited = effects.passesOn()
                ? record.noteReach(trial.plan(), trial.touched(), trial.run().connection())
                : Set.of();
        Set<String> ofTriggers = unstableTablesOfTriggers(trial, own);
        if (isGuarded || !ofTriggers.isEmpty()) {
            WrittenRows rows = writtenRows(trial, own);
            effects.emptied().forEach(rows::fix); // it keeps others out of those already
            Map<String, UnstableWrites.Table> tables = unstableTables(trial, ofTriggers, Set.of());
            if (!isGuarded) {
                limited.forEach(name -> tables.computeIfPresent(name, (same, table) -> table.withoutGuards()));
            }
            boolean mayBeRedone = record.mayHaveRedoLogs(trial.run().connection());
            record.unstable().add(position, rows, tables, mayBeRedone ? firstRun(trial) : Optional.empty());
        }
    }

    private static Optional<UnstableWrites.FirstRun> firstRun(Trial trial) {
        return Optional.of(trial.run())
                .filter(run -> !run.hasFailed())
                .map(run -> new UnstableWrites.FirstRun(ExpectedResult.of(run.result()), trial.knowsOwnRows()));
    }

    private Map<String, UnstableWrites.Table> unstableTables(Trial trial, Set<String> written, Set<String> read)
            throws SQLException {
        StatementPlanner planner = record.planner(trial.run().connection());
        LockSet guards = guardsOf(trial.plan(), written, read);
        WriteEffects effects = trial.plan().effects();
        boolean hasStableRows =
                trial.flaw().isEmpty() && !written.contains(trial.plan().table());
        Map<String, UnstableWrites.Table> tables = new HashMap<>();
        for (String name : written) {
            boolean isReported =
                    planner.table(name).filter(TableShape::reportsRows).isPresent();
            boolean isNamed = name.equals(trial.plan().table()) && trial.knowsOwnRows();
            tables.put(
                    name,
                    new UnstableWrites.Table(
                            guards,
                            isReported || isNamed,
                            effects.ignoresRowidsIn(name),
                            hasStableRows && effects.onlyAuditsIn(name)));
        }
        return tables;
    }

    private WrittenRows writtenRows(Trial trial, Optional<TableShape> own)
            throws SQLException, TransactionEndedException {
        TransactionConnection connection = trial.run().connection();
        WrittenRows rows = new WrittenRows(
                trial.plan(), own.filter(TableShape::reportsRows).isPresent() ? List.of() : trial.ownRows());
        rows.ran(rows.hash(trial.emptiedRows(), trial.touched(), record.planner(connection), RowSource.of(connection)));
        return rows;
    }

    /** Triggers that only set columns of the statement's own rows, or index them, do the same in each replay. */
    private Set<String> unstableTablesOfTriggers(Trial trial, Optional<TableShape> own) throws SQLException {
        WriteEffects effects = trial.plan().effects();
        if (effects.writtenByTriggers().isEmpty() || effects.triggersRead()) {
            return effects.writtenByTriggers();
        }
        StatementPlanner planner = record.planner(trial.run().connection());
        Set<String> following = new TreeSet<>();
        for (String name : effects.writtenByTriggers()) {
            Optional<TableShape> follower = name.equals(trial.plan().table())
                    ? own.filter(table -> trial.touched().countIn(table)
                            == trial.run().after().rowsAffected())
                    : planner.table(name).filter(effects::keepsIndexIn);
            follower.ifPresent(table -> following.add(name));
        }
        Set<String> unstable = new TreeSet<>(effects.writtenByTriggers());
        if (following.equals(unstable)) {
            return Set.of();
        } else if (following.contains(trial.plan().table()) && !effects.othersAffectOwnTable()) {
            unstable.remove(trial.plan().table());
        }
        return unstable;
    }

    /** The locks name the rows of the first run. If a replay may change others, only the update hook can tell which. */
    private void noteUntrackedRows(Trial trial) throws SQLException {
        WriteEffects effects = trial.plan().effects();
        for (String name : effects.written()) {
            boolean mayDiffer = trial.flaw().isPresent()
                    || effects.writtenByTriggers().contains(name)
                    || effects.deletedWithParents().contains(name);
            if (trial.locks().hasTable() || (mayDiffer && escapesHook(trial, name))) {
                record.addUntrackedRows(name);
            }
        }
    }

    private boolean escapesHook(Trial trial, String table) throws SQLException {
        WriteEffects effects = trial.plan().effects();
        return effects.mayReplaceRowsOf(table)
                || effects.mayMoveRowsOf(table)
                || record.planner(trial.run().connection())
                        .table(table)
                        .filter(TableShape::reportsRows)
                        .isEmpty();
    }

    private Optional<TableShape> target(Trial trial) throws SQLException {
        return record.planner(trial.run().connection()).table(trial.plan().table());
    }

    /** Updates the session's counts, and returns the result for the client. */
    private StatementResult count(Trial trial) throws SQLException {
        Execution run = trial.run();
        Counts after = run.after();
        boolean hasInserted = after.rowid() != run.before().rowid()
                || (trial.plan().inserts()
                        && !run.hasFailed()
                        && target(trial)
                                .filter(trial.touched()::hasInsertedInto)
                                .isPresent());
        record.setSessionCounts(new Counts(
                hasInserted ? after.rowid() : record.sessionCounts().rowid(), after.changes(), after.rowsAffected()));
        return attempt.withSessionRowid(trial.answer());
    }
}
