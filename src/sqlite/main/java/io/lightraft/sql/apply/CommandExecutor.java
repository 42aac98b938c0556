package io.lightraft.sql.apply;

import io.lightraft.node.api.state.EntryHeader;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.RecordedStatement.Moment;
import io.lightraft.sql.command.RowChanges;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.Seed;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.CachedStatement;
import io.lightraft.sql.connection.Cleanup;
import io.lightraft.sql.connection.Counts;
import io.lightraft.sql.connection.PageCache;
import io.lightraft.sql.connection.SessionCounts;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.feed.ChangeRecorder;
import io.lightraft.sql.function.StepBudget;
import io.lightraft.sql.guard.Rowids;
import io.lightraft.sql.oldentries.AnyOrphanCheck;
import io.lightraft.sql.oldentries.ReachLimits;
import io.lightraft.sql.oldentries.RowidPins;
import io.lightraft.sql.oldentries.SchemaOverlays;
import io.lightraft.sql.rows.DifferingRow;
import io.lightraft.sql.rows.NewOrphanCheck;
import io.lightraft.sql.rows.PrivateSchema;
import io.lightraft.sql.rows.RowApplier;
import io.lightraft.sql.table.AppliedState;
import io.lightraft.sql.table.InternalTables;
import io.lightraft.sql.text.FeedPragma;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlText;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.ObjLongConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs the statements of one command inside the open transaction. Each statement gets a savepoint, or all share one if
 * the command is atomic. A failed statement leaves nothing behind, except what OR FAIL and RAISE(FAIL) keep when it has
 * its own savepoint.
 *
 * <p>A savepoint makes SQLite copy each page that the statement changes. So where the caller can roll back and start
 * again, a plain write that has always succeeded on this connection gets none. If it fails after all, the attempt is
 * {@link Inconclusive}. Such shortcuts depend on the cache, and so never show in a result.
 */
public final class CommandExecutor implements AutoCloseable {

    static final Set<String> SAVEPOINT_VERBS = Set.of("SAVEPOINT", "RELEASE", "ROLLBACK");

    /** After these errors SQLite may have rolled back, even for a read. The next write would then commit by itself. */
    private static final Set<Integer> END_TRANSACTION = Set.of(SqlErrors.NO_MEMORY, SqlErrors.IO_ERROR, SqlErrors.FULL);

    static final StatementResult.Failed SEQUENCE_EXHAUSTED =
            new StatementResult.Failed(SqlErrors.ERROR, "an AUTOINCREMENT key has no number left");

    private static final StatementResult.Failed LARGEST_ROWID =
            new StatementResult.Failed(SqlErrors.REFUSED, "the rowid " + Long.MAX_VALUE + " can't be used");

    private final WriteConnection writer;
    private final SessionCounts counts;
    private final StatementRunner runner;
    private final EntrySavepoint savepoint;
    private final KnownFailures known;
    private final TableRebuild rebuild;
    private final Rules rules;
    private final ChangeRecorder feed;
    private final RowidPins pins;
    private final ReachLimits reach;
    private final SchemaOverlays overlays;
    private final PrivateSchema privateSchema;
    private final RowApplier rows;
    private @Nullable WrittenRows written;
    private boolean changedSchema;
    private boolean ranSetting;
    /** Whether the command has switched foreign keys off, which SQLite itself ignores within a transaction. */
    private boolean keysOff;

    /** Creates an executor whose writes are always rolled back. */
    public CommandExecutor(WriteConnection writer) throws SQLException {
        this(writer, false, UnaryOperator.identity());
    }

    /**
     * @param applies whether its writes are committed, so that the change feed must record them
     * @param functions given the rules in force, returns those whose SQL functions it uses
     */
    CommandExecutor(WriteConnection writer, boolean applies, UnaryOperator<Rules> functions) throws SQLException {
        this.writer = writer;
        counts = new SessionCounts(writer);
        rules = new Rules(InternalTables.version(writer.jdbc()));
        runner = new StatementRunner(writer, counts, rules, functions.apply(rules));
        savepoint = new EntrySavepoint(counts, rules);
        known = new KnownFailures(writer);
        rebuild = new TableRebuild(writer, counts);
        feed = new ChangeRecorder(writer, rules, runner.budget(), applies);
        pins = new RowidPins(writer, runner.currentSchema(), counts, feed);
        reach = new ReachLimits(writer, counts, feed);
        overlays = new SchemaOverlays(writer, counts, feed);
        privateSchema = new PrivateSchema(writer, runner.currentSchema(), statements -> counts.hide(statements::close));
        rows = new RowApplier(
                writer,
                privateSchema,
                feed,
                setup -> rules.ignoresOldOrphans() ? new NewOrphanCheck(writer, setup) : new AnyOrphanCheck(writer),
                applies);
    }

    /** Counts the rows that it writes from now on. */
    void countIn(WrittenRows counter) {
        written = counter;
    }

    /** Counts the rows of a statement, given {@link #totalChanges} before it. */
    private void countRows(SqlHead head, long before) throws SQLException {
        String table = head.table();
        if (written != null && table != null && head.countsRows()) {
            long all = Math.max(0, totalChanges() - before);
            long own = Math.min(all, counts.rowsAffected());
            written.add(table, own, all - own);
        }
    }

    public PrivateSchema privateSchema() {
        return privateSchema;
    }

    Rules rules() {
        return rules;
    }

    ChangeRecorder feed() {
        return feed;
    }

    /**
     * Thrown when a statement's failure rolled back the whole transaction (OR ROLLBACK, RAISE(ROLLBACK), an exhausted
     * sequence, an exceeded budget). Everything since BEGIN is lost.
     */
    public static sealed class TransactionLost extends Exception permits Inconclusive {
        final int statement;
        public final StatementResult.Failed failure;

        public TransactionLost(StatementResult.Failed failure) {
            this(0, failure);
        }

        TransactionLost(int statement, StatementResult.Failed failure) {
            super(failure.message(), null, false, false);
            this.statement = statement;
            this.failure = failure;
        }
    }

    /** Which shortcuts a statement may take, if it is a plain write. */
    private enum Shortcuts {
        NONE,
        /** SQLite need not have the session's counts. */
        COUNTS,
        /** It needs no savepoint either, and its attempt may be {@link Inconclusive}. */
        ALL
    }

    /** @param number the statement's position in a {@link Command.Write}; 0 in a transaction */
    private record Call(Statement statement, CachedStatement text, Moment moment, int number, Shortcuts shortcuts) {}

    /**
     * Runs the statements of a write.
     *
     * @param quick whether it may take shortcuts, and use cached statements
     * @param from the state before the command, used if the command carries no session values
     * @param knownLost the statements known to roll back the transaction; they are not run, and fail as they did before
     * @param timer gets the number of each statement, and the nanoseconds that it took
     * @throws TransactionLost if another statement rolled it back; run the command again with that one in {@code
     *     knownLost}
     * @throws SQLException on a failure of this node
     */
    CommandOutcome execute(
            Command.Write command,
            boolean quick,
            EntryHeader header,
            AppliedState from,
            Map<Integer, StatementResult.Failed> knownLost,
            ObjLongConsumer<Integer> timer)
            throws TransactionLost, SQLException {
        if (knownLost.containsValue(StatementRunner.TOO_HEAVY)) {
            return CommandOutcome.tooHeavy(from);
        }
        known.expectRollbacks(knownLost);
        Seed seed = command.seed().isPresent() ? command.seed().get() : new Seed.Weak(header.seed());
        Moment moment = new Moment(header.clockMillis(), seed);
        Long sessionRowid = command.session().rowid();
        long startRowid = sessionRowid != null ? sessionRowid : from.lastInsertRowid();
        beginCommand(writer.limits().steps(), quick);
        if (sessionRowid != null) {
            counts.begin(startRowid, command.session().changes(), 0);
        } else {
            counts.begin(startRowid, 0, from.rowsAffected());
        }
        Shortcuts shortcuts = quick ? Shortcuts.ALL : Shortcuts.NONE;
        boolean atomic = command.mode() == Mode.ATOMIC;
        if (atomic) {
            counts.runSavepointStatement(EntrySavepoint.BEGIN);
        }
        List<StatementResult> results = new ArrayList<>(command.statements().size());
        for (int i = 0; i < command.statements().size(); i++) {
            Statement statement = command.statements().get(i);
            CachedStatement text = writer.cache().get(statement.sql());
            prepareSchema(text);
            if (!atomic && i > 0 && feed.hasPending()) { // each statement is a transaction of its own
                counts.saveChanges();
                feed.endTransaction();
                counts.restoreSaved();
            }
            Call call = new Call(statement, text, moment, i, shortcuts);
            StatementResult result;
            long changesBefore = totalChanges();
            long startNanos = System.nanoTime();
            try {
                result = atomic ? runInAtomicCommand(call) : run(call);
            } finally {
                timer.accept(i, System.nanoTime() - startNanos);
            }
            countRows(text.head(), changesBefore);
            results.add(result);
            if (result instanceof StatementResult.Failed failed) {
                if (atomic) {
                    undo(i, failed, startRowid);
                    feed.discardTransaction();
                }
                if (command.mode() != Mode.EACH || SqlErrors.isOfLightraft(failed.code())) {
                    break;
                }
            }
        }
        if (atomic) {
            counts.runSavepointStatement(EntrySavepoint.RELEASE);
        }
        return CommandOutcome.ran(results, counted());
    }

    /** Begins a transaction whose statements arrive one at a time. Its work is not limited. */
    public void start(SessionValues session, long previousRowid) throws SQLException {
        Long rowid = session.rowid();
        known.expectRollbacks(Map.of());
        beginCommand(StepBudget.UNLIMITED, true);
        counts.begin(rowid != null ? rowid : previousRowid, session.changes(), 0);
    }

    /** Like {@link #start(SessionValues, long)}, for a transaction from the log that fits the state. */
    void start(Command.Transaction transaction, long previousRowid) throws SQLException {
        start(transaction.session(), previousRowid);
        rows.assume(transaction.premise(rules));
    }

    /** See {@link RowApplier#differingRows}. */
    List<DifferingRow> differingRows() {
        return rows.differingRows();
    }

    /** Returns how many rows the statements on this connection and their triggers have changed so far. */
    public long totalChanges() throws SQLException {
        return counts.totalChanges();
    }

    private void beginCommand(long steps, boolean cached) {
        runner.begin(steps, cached);
        changedSchema = false;
        ranSetting = false;
        keysOff = false;
        rows.close();
    }

    /** Makes statements throw SQLITE_INTERRUPT once a condition holds. */
    public void stopWhen(BooleanSupplier condition) {
        runner.stopWhen(condition);
    }

    /** Like {@link #stopWhen}, for a condition that is asked before each row of {@link #apply}. */
    public void stopRowsWhen(BooleanSupplier condition) {
        rows.stopWhen(condition);
    }

    /** Runs a read-only statement, after {@link #start}. */
    public StatementResult read(RecordedStatement recorded) throws TransactionLost, SQLException {
        prepareSchema(writer.cache().get(recorded.statement().sql()));
        return checkedRead(runner.read(recorded));
    }

    /** Begins a query whose rows are too many for {@link #read}. */
    public PagedQuery openQuery(RecordedStatement recorded) throws SQLException {
        prepareSchema(writer.cache().get(recorded.statement().sql()));
        return runner.open(recorded);
    }

    static StatementResult checkedRead(StatementResult result) throws TransactionLost {
        if (result instanceof StatementResult.Failed failed
                && END_TRANSACTION.contains(SqlErrors.primary(failed.code()))) {
            throw new TransactionLost(failed);
        }
        return result;
    }

    /** Runs a statement that is being recorded, after {@link #start}. */
    public StatementResult step(RecordedStatement recorded) throws TransactionLost, SQLException {
        return checkedStep(run(recorded, Shortcuts.COUNTS));
    }

    /**
     * Like {@link #step}, but with the hooks that the private schema has loaded.
     *
     * @param mayStartAgain whether the caller can roll back and repeat it after an {@link Inconclusive}, which saves a savepoint
     */
    public StatementResult stepWithHooks(RecordedStatement recorded, boolean mayStartAgain)
            throws TransactionLost, SQLException {
        privateSchema.noteWrite();
        rows.noteOtherUse();
        return checkedStep(runStatement(recorded, mayStartAgain ? Shortcuts.ALL : Shortcuts.COUNTS));
    }

    /** Call it before a statement that the executor doesn't know of. */
    public void noteOtherUse() {
        rows.noteOtherUse();
    }

    private StatementResult checkedStep(StatementResult result) throws TransactionLost {
        if (SEQUENCE_EXHAUSTED.equals(result) && !rules.failsOnlyTheStatementOfAnExhaustedSequence()) {
            throw new TransactionLost(SEQUENCE_EXHAUSTED); // as in SQLite before 3.55, which other nodes may have
        }
        if (result instanceof StatementResult.Failed failed && runner.mayHavePickedRowid()) {
            throw new TransactionLost(failed); // failed statements are replayed too, and this one can't be repeated
        }
        return result;
    }

    /** Whether a recorded transaction can continue after this failure, once its earlier statements have run again. */
    public boolean failsAlone(TransactionLost loss) {
        return rules.treatsHeavyFailuresAlike() && SqlErrors.isConstraint(loss.failure.code());
    }

    /**
     * Runs a statement that was recorded.
     *
     * @param failure its result, if it is known to roll back the SQLite transaction. It is not run then
     */
    public StatementResult repeat(RecordedStatement recorded, StatementResult.@Nullable Failed failure)
            throws TransactionLost, SQLException {
        known.expectRollbacks(failure == null ? Map.of() : Map.of(0, failure));
        try {
            return run(recorded, Shortcuts.NONE);
        } finally {
            known.expectRollbacks(Map.of());
        }
    }

    /**
     * Runs a recorded statement that is expected to succeed, after {@link #start}.
     *
     * @throws TransactionLost possibly on any failure, which then is not undone
     */
    public StatementResult redo(RecordedStatement recorded) throws TransactionLost, SQLException {
        return run(recorded, Shortcuts.ALL);
    }

    /** Continues as after a schema change that has succeeded, and returns its result. */
    StatementResult skipSchemaChange() {
        changedSchema = true;
        return counted();
    }

    /** Returns what the last statement has left. */
    public Counts counts() throws SQLException {
        return counts.current();
    }

    /** Continues as after a statement that has left these counts. */
    public void continueFrom(Counts left) {
        counts.begin(left.rowid(), left.changes(), left.rowsAffected());
    }

    /** Runs a recorded statement without shortcuts, after {@link #start}. */
    StatementResult repeat(RecordedStatement recorded) throws TransactionLost, SQLException {
        return run(recorded, Shortcuts.NONE);
    }

    /** Makes the changes of a statement that has run before, after {@link #start}. The caller must roll back if that fails. */
    public StatementResult apply(RowChanges changes, RowApplier.Checks checks)
            throws RowApplier.Mismatch, SQLException {
        Counts before = counts.current();
        long changesBefore = totalChanges();
        rows.apply(changes, checks);
        if (written != null) {
            long changed = Math.max(0, totalChanges() - changesBefore);
            for (String table : changes.tables()) {
                written.add(table, changed, 0);
            }
        }
        continueFrom(before.after(changes.answer()));
        return changes.answer();
    }

    /** Returns all that must hold for a transaction's rows under the present settings. */
    public RowApplier.Checks allChecks() {
        return writer.settings().enforceForeignKeys()
                ? RowApplier.Checks.ROWS_AND_FOREIGN_KEYS
                : RowApplier.Checks.ROWS;
    }

    /** Whether the {@link RowChanges} since {@link #start} have left their foreign keys valid. */
    public boolean foreignKeysHold() throws SQLException {
        return rows.foreignKeysHold();
    }

    /** Drops the private schema if a statement could notice it. Whether a node has one must show in no result. */
    private void prepareSchema(CachedStatement text) throws SQLException {
        rows.noteOtherUse();
        SqlHead head = text.head();
        boolean writesRows = head.countsRows();
        if (privateSchema.mayBeLoaded()
                && (!StatementFacts.of(text).leavesSchemaAlone()
                        || privateSchema.listing().mayBeIn(text.sql())
                        || (writesRows
                                && (privateSchema.hasHooks()
                                        || privateSchema.listing().mayBeInTriggers())))) {
            privateSchema.unload();
        }
        if (writesRows || head.changesSchema()) {
            privateSchema.noteWrite();
            rows.beforeStatement();
        }
    }

    private StatementResult run(RecordedStatement recorded, Shortcuts shortcuts) throws TransactionLost, SQLException {
        if (recorded.rows().isEmpty()) {
            CachedStatement text = writer.cache().get(recorded.statement().sql());
            prepareSchema(text);
            long changesBefore = totalChanges();
            StatementResult result = runStatement(recorded, shortcuts);
            countRows(text.head(), changesBefore);
            return result;
        }
        runner.useClockOf(recorded.moment());
        try {
            return apply(recorded.rows().get(), allChecks());
        } catch (RowApplier.Mismatch e) {
            throw new TransactionLost(Replay.conflictOf(e));
        }
    }

    private StatementResult runStatement(RecordedStatement recorded, Shortcuts shortcuts)
            throws TransactionLost, SQLException {
        Statement statement = recorded.statement();
        CachedStatement text = writer.cache().get(statement.sql());
        if (!SAVEPOINT_VERBS.contains(text.head().verb())) {
            // Shortcuts judge by the real schema.
            Call call = new Call(
                    statement, text, recorded.moment(), 0, recorded.overlay().isEmpty() ? shortcuts : Shortcuts.NONE);
            return recorded.reach().isEmpty()
                    ? runWithPins(call, recorded)
                    : reach.run(recorded.reach(), () -> runWithPins(call, recorded));
        }
        counts.prepareForStatement();
        try (PreparedStatement prepared = text.prepare()) {
            if (rules.keepsCountsAtSavepoints()) {
                counts.keepDuring(prepared::execute);
            } else {
                prepared.execute();
            }
            runner.undone();
            return counted();
        } catch (SQLException e) {
            if (!SqlErrors.isDeterministic(e)) {
                throw e;
            }
            return SqlErrors.failed(e);
        }
    }

    /** The triggers of an overlay must not see the rows move. */
    private StatementResult runWithPins(Call call, RecordedStatement recorded) throws TransactionLost, SQLException {
        return recorded.pins().isEmpty()
                ? runWithOverlay(call, recorded)
                : pins.run(recorded.pins(), () -> runWithOverlay(call, recorded));
    }

    private StatementResult runWithOverlay(Call call, RecordedStatement recorded) throws TransactionLost, SQLException {
        return recorded.overlay().isEmpty()
                ? runBySize(call)
                : overlays.run(recorded.overlay().get(), () -> runBySize(call));
    }

    private StatementResult runBySize(Call call) throws TransactionLost, SQLException {
        return StatementFacts.of(call.text).mayChangeManyRows() ? runWithBulkCache(call) : runRecorded(call);
    }

    /** The size of the cache shows in no result: SQLite's sorter, which it also bounds, is stable. */
    private StatementResult runWithBulkCache(Call call) throws TransactionLost, SQLException {
        PageCache.BULK.applyTo(writer.connection());
        Cleanup shrink = () -> PageCache.LARGE.applyTo(writer.connection());
        try (shrink) {
            StatementResult result = runRecorded(call);
            StatementFacts.of(call.text).changedRows(counts.rowsAffected());
            return result;
        }
    }

    private StatementResult runRecorded(Call call) throws TransactionLost, SQLException {
        boolean inserts = call.text.head().inserts();
        boolean mayGainTime = inserts
                ? call.shortcuts != Shortcuts.NONE
                : call.shortcuts == Shortcuts.ALL
                        && StatementFacts.of(call.text).mayChangeManyRows();
        Optional<BulkWrite> bulk = mayGainTime ? runner.asUnreportedWrite(call.text) : Optional.empty();
        if (bulk.isEmpty()) {
            return run(call);
        }
        return inserts ? runUnreported(call, bulk.get()) : redoUnreported(call, bulk.get());
    }

    /** Runs an UPDATE or DELETE without the update hook. Anything but a clean success is decided by a run with it. */
    private StatementResult redoUnreported(Call call, BulkWrite change) throws TransactionLost, SQLException {
        prepareCounts(call);
        StatementResult result;
        writer.pauseUpdateListeners(/* paused= */ true);
        try {
            result = attempt(call, /* undoable= */ false);
        } finally {
            writer.pauseUpdateListeners(/* paused= */ false);
        }
        if (change.isExhausted(writer)) {
            throw new Inconclusive(call.number, LARGEST_ROWID);
        }
        return result;
    }

    /** Returns the session's row count and last rowid after the last statement. */
    StatementResult.Changed counted() {
        return new StatementResult.Changed(counts.rowsAffected(), counts.rowid());
    }

    /** Whether the command may have changed the schema or the planner's statistics, even if that was undone. */
    boolean hasChangedSchema() {
        return changedSchema;
    }

    /** Whether the command has changed a setting of this connection. That doesn't concern other connections. */
    boolean hasChangedSetting() {
        return ranSetting;
    }

    private StatementResult runInAtomicCommand(Call call) throws TransactionLost, SQLException {
        SqlHead head = call.text.head();
        if (feed.handles(head) && FeedPragma.changesWatches(head)) {
            return new StatementResult.Failed(SqlErrors.REFUSED, FeedPragma.IN_TRANSACTION);
        }
        prepareCounts(call);
        return attempt(call, true);
    }

    /** Gives SQLite the session's counts, unless the statement may do without. Returns whether it may. */
    private boolean prepareCounts(Call call) throws SQLException {
        boolean isPlain = call.shortcuts != Shortcuts.NONE && runner.isPlainWrite(call.text);
        if (isPlain) {
            counts.prepareForPlainWrite(call.text.head().inserts());
        } else {
            counts.prepareForStatement();
        }
        return isPlain;
    }

    /** Runs a statement, and undoes it if it fails. */
    private StatementResult run(Call call) throws TransactionLost, SQLException {
        boolean isPlain = prepareCounts(call);
        boolean isReliable =
                call.text.isPrepared() && !StatementFacts.of(call.text).hasFailed();
        if (call.shortcuts == Shortcuts.ALL && isPlain && isReliable) {
            return attempt(call, false);
        }
        long rowidBefore = counts.rowid();
        savepoint.begin(call.number);
        StatementResult result = attempt(call, true);
        if (result instanceof StatementResult.Failed failed) {
            countFailure(call, failed);
            return endSavepointAfter(call, failed, rowidBefore);
        }
        savepoint.release(call.number);
        return result;
    }

    /**
     * Runs an INSERT without the update hook. Anything but a clean success is undone, and decided by a run with the hook:
     * a failure may be due to a random rowid, whose row is gone.
     */
    private StatementResult runUnreported(Call call, BulkWrite insert) throws TransactionLost, SQLException {
        Counts before = counts.current();
        counts.prepareForStatement();
        savepoint.begin(call.number);
        StatementResult result;
        writer.pauseUpdateListeners(/* paused= */ true);
        try {
            result = attempt(call, /* undoable= */ true);
        } finally {
            writer.pauseUpdateListeners(/* paused= */ false);
        }
        if (!(result instanceof StatementResult.Failed) && !insert.isExhausted(writer)) {
            savepoint.release(call.number);
            return result;
        }
        StatementResult.Failed failure = result instanceof StatementResult.Failed failed ? failed : LARGEST_ROWID;
        if (call.shortcuts == Shortcuts.ALL) { // the change feed may have recorded the rows
            throw new Inconclusive(call.number, failure);
        }
        savepoint.rollBackAfter(call.number, failure);
        savepoint.release(call.number);
        continueFrom(before);
        return run(call);
    }

    private void countFailure(Call call, StatementResult.Failed failure) throws SQLException {
        boolean rolledBack = known.rollsBack(call.number);
        boolean hasRun = rolledBack || runner.ran();
        boolean counted = hasRun && call.text.head().countsRows();
        if (counted && rolledBack && rules.resetsChangesAfterRollback()) {
            counts.rolledBack();
        } else {
            counts.failed(counted, SqlErrors.isConstraint(failure.code()));
        }
    }

    /** Ends the savepoint of a statement that has failed, and returns the failure to report. */
    private StatementResult endSavepointAfter(Call call, StatementResult.Failed failure, long rowidBefore)
            throws TransactionLost, SQLException {
        if (SqlErrors.isConstraint(failure.code())) {
            // SQLite has already undone what it should; OR FAIL and RAISE(FAIL) keep the earlier changes.
            savepoint.releaseAfter(call.number, failure);
            counts.undone(rowidBefore);
            return failure;
        }
        StatementResult.Failed reported = failure;
        if (failure.code() == SqlErrors.FULL) {
            savepoint.rollBackAfter(call.number, failure);
            if (Rowids.takesFromSequence(writer.connection(), call.statement.sql())) {
                reported = SEQUENCE_EXHAUSTED;
            }
        }
        undo(call.number, reported, rowidBefore);
        savepoint.release(call.number);
        return reported;
    }

    /** @param undoable whether there is a savepoint to which a failure can be rolled back */
    private StatementResult attempt(Call call, boolean undoable) throws TransactionLost, SQLException {
        SqlHead head = call.text.head();
        noteEffects(call.statement, head);
        counts.saveChanges();
        Optional<StatementResult.Failed> expected = known.check(call.statement, call.number);
        if (expected.isEmpty() && known.needsLongTexts(call.number)) {
            runner.takeLongTexts();
        }
        StatementResult result = expected.isPresent() ? expected.get() : runWithFeed(call, head);
        if (runner.needsRecount()) { // a cached statement has come near the budget, and counts its steps differently
            throw new Inconclusive(call.number, StatementRunner.TOO_HEAVY);
        }
        if (result instanceof StatementResult.Failed failed) {
            StatementFacts.of(call.text).markFailed();
            if (!undoable || lacksExactCount(call, failed)) {
                throw new Inconclusive(call.number, failed);
            }
            boolean isUnreadable = failed.code() == SqlErrors.CORRUPT && expected.isEmpty();
            if (failed.code() == SqlErrors.TOO_HEAVY || isUnreadable) {
                throw new TransactionLost(call.number, failed);
            }
        }
        return result;
    }

    /** Records what a statement may change beyond rows. Any PRAGMA but a setting counts as a change of the schema. */
    private void noteEffects(Statement statement, SqlHead head) {
        boolean isPragma = head.verb().equals("PRAGMA") && !feed.handles(head);
        boolean isSetting = isPragma && SqlText.parse(statement.sql()).setting() != null;
        ranSetting |= isSetting;
        changedSchema |= head.changesSchema() || (isPragma && !isSetting);
    }

    /** Whether the shortcuts have left changes() unknown after this failure. */
    private boolean lacksExactCount(Call call, StatementResult.Failed failure) {
        boolean isUncertain = counts.hasDeferred() && runner.ran() && !SqlErrors.isConstraint(failure.code());
        return isUncertain && call.shortcuts == Shortcuts.ALL;
    }

    private StatementResult runWithFeed(Call call, SqlHead head) throws SQLException {
        String sql = call.statement.sql();
        feed.beforeStatement(sql, head);
        if (feed.handles(head)) {
            StatementResult outcome = feed.run(sql, head, call.moment.clockMillis());
            counts.restoreSaved();
            changedSchema |= feed.hasChangedTriggers();
            return outcome instanceof StatementResult.Failed ? outcome : counted();
        }
        // Scripts that rebuild a table rely on PRAGMA foreign_keys=OFF, but SQLite ignores it within a transaction.
        if (head.verb().equals("PRAGMA") && rules.emulatesForeignKeysOff()) {
            SqlText pragma = SqlText.parse(sql);
            keysOff |= pragma.setting() == Setting.FOREIGN_KEYS && !pragma.on();
        }
        StatementResult result = keysOff
                ? rebuild.runWithKeysOff(call.statement, head, stepsOf(call))
                : runner.execute(call.statement, call.text, head, call.moment, call.number);
        if (result instanceof StatementResult.Failed failed && rules.dropsUnusableVirtualTables()) {
            result = rebuild.dropIfUnusable(head, failed, stepsOf(call));
        }
        return feed.afterStatement(head, result);
    }

    private TableRebuild.Run stepsOf(Call call) {
        return step -> runner.execute(step, writer.cache().get(step.sql()), call.text.head(), call.moment, call.number);
    }

    private void undo(int number, StatementResult.Failed failure, long rowidBefore)
            throws TransactionLost, SQLException {
        savepoint.rollBackAfter(number, failure);
        if (failure.code() == SqlErrors.FULL) {
            throw new TransactionLost(number, failure); // the cause is found when the entry runs alone
        }
        counts.undone(rowidBefore);
    }

    /** Releases this executor's resources, but leaves the writer open. */
    @Override
    public void close() throws SQLException {
        try (runner;
                rows) {
            feed.close();
        }
    }
}
