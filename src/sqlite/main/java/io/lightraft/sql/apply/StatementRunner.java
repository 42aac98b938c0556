package io.lightraft.sql.apply;

import io.lightraft.sql.apply.TextLimits.Guard;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.RecordedStatement.Moment;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.CachedStatement;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.Cursor;
import io.lightraft.sql.connection.Engines;
import io.lightraft.sql.connection.Parameters;
import io.lightraft.sql.connection.Prepared;
import io.lightraft.sql.connection.SessionCounts;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.function.DeterministicFunctions;
import io.lightraft.sql.function.NodeFunctions;
import io.lightraft.sql.function.StepBudget;
import io.lightraft.sql.guard.LargestRowid;
import io.lightraft.sql.guard.LongTexts;
import io.lightraft.sql.guard.ReplacingUpdates;
import io.lightraft.sql.oldentries.AlterConstraint;
import io.lightraft.sql.oldentries.AlterDialect;
import io.lightraft.sql.oldentries.ConstraintChanges;
import io.lightraft.sql.oldentries.OlderRowidCheck;
import io.lightraft.sql.oldentries.PreviousSqliteFunctions;
import io.lightraft.sql.schema.CurrentSchema;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.TableList;
import io.lightraft.sql.table.InternalTables;
import io.lightraft.sql.text.AlterColumn;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlLexer;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.PreparedStatementCreator;

/**
 * Runs one statement on a writing connection, with deterministic functions and within the limits of a command. It does
 * not undo the changes of a statement that fails.
 */
final class StatementRunner implements AutoCloseable {

    /** An internal result that no client sees: the command must be run as a transaction instead. */
    static final StatementResult.Failed TOO_HEAVY = new StatementResult.Failed(
            SqlErrors.TOO_HEAVY, "the write takes more work than one entry may (steps); nothing was done");

    /** An internal result that no client sees: the command must be run again, after {@link #takeLongTexts}. */
    static final StatementResult.Failed LONG_TEXTS =
            new StatementResult.Failed(SqlErrors.TOO_HEAVY, "a text is too long for SQLite's own functions");

    private static final SqlHead READ = SqlHead.of("SELECT");
    private static final Statement DELETE_NOTHING = Statement.of("DELETE FROM temp._lightraft_rowid WHERE 0");

    /** How the current command runs, and what its statements have done since {@link #begin}. */
    private static final class CommandState {
        final boolean isTransaction;
        final boolean usesCache;

        /** Whether a statement came from the cache. */
        boolean hasReused;

        boolean changedSchema;

        /** Whether {@link LargestRowid} has refused a statement that had run. */
        boolean mayHavePickedRowid;

        CommandState(boolean isTransaction, boolean usesCache) {
            this.isTransaction = isTransaction;
            this.usesCache = usesCache;
        }
    }

    private final WriteConnection writer;
    private final ClusterLimits limits;
    private final SessionCounts counts;
    private final StepBudget budget = new StepBudget();
    private final DeterministicFunctions functions;

    /** Null from version 4 of the rules on. */
    private final @Nullable PreviousSqliteFunctions previous;

    private final NodeFunctions ofNode;
    private final TextLimits textLimits;
    private final SchemaChanges schema;
    private final StatementErrors errors;
    private final SharedColumns sharedColumns = new SharedColumns();
    /** Null before version 4 of the rules, where {@link OlderRowidCheck} takes its place. */
    private final @Nullable LargestRowid largest;

    private final Rules rules;
    private final CurrentSchema current;
    private final SchemaTraits traits;
    private final ReplacingUpdates replacingUpdates;
    private final CurrentSchema.Fact<Map<SchemaObject, Optional<BulkWrite>>> bulkWrites;
    private CommandState command = new CommandState(false, false);
    private long returnableBytes;
    /** Whether the current statement has started to execute. */
    private boolean ran;

    private boolean isReading;

    StatementRunner(WriteConnection writer, SessionCounts counts, Rules rules, Rules ofFunctions) throws SQLException {
        this.writer = writer;
        limits = writer.limits();
        this.counts = counts;
        this.rules = rules;
        writer.cache().readHeadsWith(rules.tellsNamesFromKeywords() ? SqlHead::of : SqlHead::ofOlderRules);
        schema = new SchemaChanges(writer, rules);
        current = new CurrentSchema(writer.connection());
        traits = new SchemaTraits(current);
        replacingUpdates = new ReplacingUpdates(writer, current);
        bulkWrites = current.fact(HashMap::new);
        errors = new StatementErrors(writer.file(), rules, budget);
        largest = rules.watchesLargestRowid() ? new LargestRowid(writer, current, rules) : null;
        functions = new DeterministicFunctions(writer.connection(), limits.maxValueBytes(), ofFunctions);
        previous = ofFunctions.usesFunctionsOfSqlite355() ? null : PreviousSqliteFunctions.define(writer.connection());
        ofNode = new NodeFunctions(writer.connection(), rules);
        budget.attach(writer.connection(), steps -> writer.meter().steps(steps));
        textLimits = new TextLimits(writer, current, rules);
    }

    StepBudget budget() {
        return budget;
    }

    CurrentSchema currentSchema() {
        return current;
    }

    void stopWhen(BooleanSupplier condition) {
        budget.stopWhen(condition);
    }

    /** Gives a new command its limits, and says whether it may use cached statements; see {@link StepBudget}. */
    void begin(long steps, boolean cached) {
        undone();
        command = new CommandState(steps == StepBudget.UNLIMITED, cached);
        returnableBytes = limits.maxReturnedBytes();
        budget.reset(steps);
        if (!command.isTransaction && rules.limitsAmplification()) {
            budget.makeProportional();
        }
    }

    /** Sets the clock for rows that are written without their statement. An index on {@code date(day)} may ask for it. */
    void useClockOf(Moment moment) {
        functions.use(moment, 0);
    }

    /** Clears cached schema information after a rollback, which may have undone schema changes since {@link #begin}. */
    void undone() {
        if (command.changedSchema) {
            forgetSchema();
        }
    }

    private void forgetSchema() {
        current.invalidate();
        writer.cache().clear();
    }

    /** Whether a statement is a plain write; see {@link SchemaTraits#keepsPlain}. */
    boolean isPlainWrite(CachedStatement text) throws SQLException {
        StatementFacts facts = StatementFacts.of(text);
        return !command.changedSchema
                && facts.isPlainWrite()
                && traits.keepsPlain(facts.table(), text.head().inserts());
    }

    /** Returns empty unless a statement is a {@link BulkWrite} whose rows nobody needs to be told of. */
    Optional<BulkWrite> asUnreportedWrite(CachedStatement text) throws SQLException {
        String name = text.head().table();
        if (name == null || largest == null || !StatementFacts.of(text).mayBeBulkWrite() || !isPlainWrite(text)) {
            return Optional.empty();
        }
        SchemaObject table = current.main().find(name);
        boolean mayBeHidden = !current.temporary().isEmpty();
        if (table == null || mayBeHidden || writer.needsRowsOf(table.name())) {
            return Optional.empty();
        }
        if (!text.head().inserts() && traits.mayPassOnWrites(table)) {
            return Optional.empty();
        }
        Map<SchemaObject, Optional<BulkWrite>> known = bulkWrites.get();
        if (!known.containsKey(table)) {
            known.put(table, BulkWrite.into(table, writer));
        }
        Optional<BulkWrite> insert = known.get(table);
        return insert.isPresent() && insert.get().isExhausted(writer) ? Optional.empty() : insert;
    }

    /** Whether the command has exceeded its budget by a count that may be too high; see {@link StepBudget}. */
    boolean needsRecount() {
        return command.hasReused && budget.exceeded();
    }

    /** Runs a read-only statement. It may change neither the database nor the session's counts. */
    StatementResult read(RecordedStatement recorded) throws SQLException {
        StatementResult result = readOnly(recorded);
        if (result instanceof StatementResult.Failed failed && failed.code() == SqlErrors.READONLY) {
            // Reading a full-text table's terms first flushes its pending writes. A savepoint flushes them beforehand.
            counts.runSavepointStatement("SAVEPOINT _lightraft_read");
            counts.runSavepointStatement("RELEASE _lightraft_read");
            result = readOnly(recorded);
        }
        return result;
    }

    PagedQuery open(RecordedStatement recorded) throws SQLException {
        counts.prepareForStatement();
        functions.use(recorded.moment(), 0, recorded.statement());
        Statement query = recorded.statement();
        writer.execute("PRAGMA query_only = 1");
        ofNode.reading(true);
        return new PagedQuery(
                writer,
                ofNode,
                query,
                staleness(writer.cache().get(query.sql())).orElse(null));
    }

    private StatementResult readOnly(RecordedStatement recorded) throws SQLException {
        CachedStatement text = writer.cache().get(recorded.statement().sql());
        boolean guarded = !StatementFacts.of(text).isPlainQuery(writer.connection());
        if (guarded) {
            counts.prepareForStatement();
            writer.execute("PRAGMA query_only = 1");
        }
        long returnable = returnableBytes;
        returnableBytes = limits.maxReturnedBytes();
        isReading = true;
        ofNode.reading(true);
        try {
            StatementResult result = execute(recorded.statement(), text, READ, recorded.moment(), 0);
            return result instanceof StatementResult.Rows rows
                    ? new StatementResult.Rows(rows.columns(), rows.rows())
                    : result;
        } catch (SQLException e) {
            return StatementErrors.asResultOfRead(e);
        } finally {
            isReading = false;
            if (guarded) {
                writer.execute("PRAGMA query_only = 0");
            }
            ofNode.reading(false);
            returnableBytes = returnable;
        }
    }

    /** Whether the last statement started to execute, as opposed to failing before that. */
    boolean ran() {
        return ran;
    }

    /** Whether a statement since {@link #begin} was refused, for which SQLite may have picked a random rowid. */
    boolean mayHavePickedRowid() {
        return command.mayHavePickedRowid;
    }

    /**
     * Runs a statement.
     *
     * @param text the cache's entry for the statement
     * @param head that of the client's statement, of which this one may be a step
     * @param number the statement's position in its command, so that each gets different random values
     * @return the result. It is a failure with {@link SqlErrors#FULL} if SQLite reports "full" for any reason, and with
     *     {@link SqlErrors#CORRUPT} if SQLite can't read a definition that it wrote itself; it then accepts no write
     *     until ROLLBACK
     */
    StatementResult execute(Statement statement, CachedStatement text, SqlHead head, Moment moment, int number)
            throws SQLException {
        StatementResult result;
        Optional<String> violation;
        try {
            result = checkAndRun(statement, text, head, moment, number);
        } finally {
            violation = largest == null ? Optional.empty() : largest.after();
        }
        if (violation.isEmpty()) {
            return result;
        }
        command.mayHavePickedRowid = true;
        return new StatementResult.Failed(SqlErrors.REFUSED, violation.get());
    }

    private StatementResult checkAndRun(
            Statement statement, CachedStatement text, SqlHead head, Moment moment, int number) throws SQLException {
        ran = false;
        budget.credit(() -> SqlLexer.countTokens(statement.sql()));
        if (command.isTransaction && rules.limitsReturnedBytesPerStatement()) {
            returnableBytes = limits.maxReturnedBytes();
        }
        // Set the clock before preparing: the planner calls date functions to estimate row counts.
        functions.use(moment, number, statement);
        try {
            if (head.verb().equals("PRAGMA")) {
                String pragma = writer.settings().take(statement.sql());
                return runInstead(new Statement(pragma, statement.positional(), statement.named()), head);
            }
            String refusal = writer.settings().refusal();
            if (refusal != null) {
                return new StatementResult.Failed(SqlErrors.REFUSED, refusal);
            }
            Optional<StatementResult.Failed> violation = checkBefore(statement, text, head);
            if (violation.isPresent()) {
                return violation.get();
            }
            boolean avoidsFullTextCalls = !command.isTransaction && rules.treatsFullTextCallsAsHeavy();
            if (avoidsFullTextCalls && traits.mayCallFullText(statement.sql(), head)) {
                return TOO_HEAVY;
            }
            if (schema.emptiesMissingSequence(head)) {
                return runInstead(DELETE_NOTHING, head);
            }
            return head.changesSchema() ? change(statement, text, head) : runWithTextLimits(statement, text, head);
        } catch (SQLException e) {
            return errors.asResult(e, head);
        } catch (DataAccessException e) {
            if (e.getCause() instanceof SQLException sql) {
                return errors.asResult(sql, head); // wrapped by JdbcTemplate; may be a disk failure
            }
            throw e;
        } catch (RuntimeException e) {
            // A text or a value tripped our code or the driver's. Unlike an Error, that happens on every node alike.
            return new StatementResult.Failed(
                    SqlErrors.ERROR,
                    "the statement can't be run: " + e.getClass().getSimpleName());
        } finally {
            budget.count(false);
        }
    }

    /** Checks a statement before it runs. Returns the failure to report instead, if any. */
    private Optional<StatementResult.Failed> checkBefore(Statement statement, CachedStatement text, SqlHead head)
            throws SQLException {
        Optional<StatementResult.Failed> stale = staleness(text);
        if (stale.isPresent()) {
            return stale;
        }
        Optional<StatementResult.Failed> violation = schema.checkBefore(statement.sql(), head, traits);
        if (violation.isPresent() || largest == null) {
            return violation;
        }
        Optional<String> refusal =
                rules.checksReplacingUpdates() ? replacingUpdates.refusal(head, statement.sql()) : Optional.empty();
        if (refusal.isEmpty()) {
            refusal = largest.before(head, statement);
        }
        return refusal.map(message -> new StatementResult.Failed(SqlErrors.REFUSED, message));
    }

    private Optional<StatementResult.Failed> staleness(CachedStatement text) throws SQLException {
        return rules.checksAssumedSchema() ? StatementFacts.of(text).staleness(current) : Optional.empty();
    }

    private StatementResult runInstead(Statement substitute, SqlHead head) throws SQLException {
        return runWithTextLimits(substitute, writer.cache().get(substitute.sql()), head);
    }

    private StatementResult change(Statement statement, CachedStatement text, SqlHead head) throws SQLException {
        command.changedSchema = true;
        Optional<AlterColumn> ofColumn =
                rules.changesColumnsInPlace() && head.verb().equals("ALTER")
                        ? AlterColumn.of(statement.sql())
                        : Optional.empty();
        if (ofColumn.isPresent()) {
            return changeColumn(ofColumn.get(), head);
        }
        boolean byHand = schema.isWrittenByHand(statement.sql(), head);
        if (byHand) {
            writer.execute("PRAGMA writable_schema = 1");
        }
        StatementResult result;
        try {
            result = head.verb().equals("ALTER")
                    ? alter(statement, text, head)
                    : runWithTextLimits(statement, text, head);
        } finally {
            forgetSchema();
            if (byHand) {
                writer.execute("PRAGMA writable_schema = 0");
            }
        }
        if (!rules.checksSchemaChanges() || result instanceof StatementResult.Failed) {
            return result;
        }
        Optional<StatementResult.Failed> violation = schema.finish(statement.sql(), head);
        return violation.isPresent() ? violation.get() : result;
    }

    /** Runs an ALTER TABLE. In an old entry it has the result that it had on the members with the oldest SQLite. */
    private StatementResult alter(Statement statement, CachedStatement text, SqlHead head) throws SQLException {
        Optional<AlterConstraint> change =
                rules.fixesAlterDialect() ? Optional.empty() : AlterConstraint.of(statement.sql());
        Optional<AlterDialect> dialect =
                change.flatMap(any -> AlterDialect.oldestOf(Engines.in(InternalTables.registry(writer.jdbc()))));
        if (dialect.isEmpty()) {
            return runWithTextLimits(statement, text, head);
        }
        return new ConstraintChanges(
                        writer, counts, dialect.get(), query -> runInstead(query, READ), last -> runInstead(last, head))
                .run(change.orElseThrow());
    }

    /** It may read the whole table, which only a transaction may do without counting its steps. */
    private StatementResult changeColumn(AlterColumn change, SqlHead head) throws SQLException {
        if (!command.isTransaction) {
            return TOO_HEAVY;
        }
        try {
            return new ColumnChanges(writer, counts).run(change, last -> runInstead(last, head));
        } finally {
            forgetSchema();
        }
    }

    /** Runs a statement, switching to replacement functions if a text is too long for SQLite's own. */
    private StatementResult runWithTextLimits(Statement statement, CachedStatement text, SqlHead head)
            throws SQLException {
        Guard guard = textLimits.guard(statement, StatementFacts.of(text), command.isTransaction);
        if (guard == Guard.IMPOSSIBLE) {
            return TOO_HEAVY;
        }
        long rowid = counts.rowid();
        long affected = counts.rowsAffected();
        try {
            return run(statement, text, head, guard == Guard.NONE && mayCache(text, head));
        } catch (SQLException e) {
            if (guard == Guard.TEXT_LIMIT && LongTexts.isTooLong(e)) {
                return LONG_TEXTS;
            }
            if (guard == Guard.PATCH_LIMIT && LongTexts.isTooLong(e)) {
                return TOO_HEAVY;
            }
            if (!textLimits.isPatternTooComplex(e)) {
                throw e;
            }
        } finally {
            textLimits.restore();
        }
        if (!command.isTransaction) {
            return TOO_HEAVY; // no other entry may be planned without SQLite's own LIKE
        }
        textLimits.allowLongPatterns(statement);
        if (!isReading) { // undo the first run
            counts.restore(rowid, affected);
            counts.runSavepointStatement(EntrySavepoint.ROLLBACK_TO);
        }
        return run(statement, text, head, false);
    }

    /**
     * Installs the functions for long texts. Call this after a {@link #LONG_TEXTS} result, before rerunning the
     * command.
     */
    void takeLongTexts() throws SQLException {
        textLimits.replaceFunctions();
    }

    private boolean mayCache(CachedStatement text, SqlHead head) throws SQLException {
        if (!command.usesCache || command.changedSchema || writer.needsReopen()) {
            return false;
        }
        return isReading ? StatementFacts.of(text).isPlainQuery(writer.connection()) : head.countsRows();
    }

    private StatementResult run(Statement statement, CachedStatement text, SqlHead head, boolean cached)
            throws SQLException {
        if (StatementFacts.of(text).mayListTables()) {
            TableList.learnViews(writer.connection());
        }
        command.hasReused |= cached && text.isPrepared();
        long clockReads = functions.clockReads();
        Prepared prepared = cached ? text.take() : text.prepare();
        boolean keep = cached && functions.clockReads() == clockReads; // otherwise its plan depends on the time
        try {
            // The template closes the statement afterwards.
            return Objects.requireNonNull(writer.jdbc()
                    .execute((PreparedStatementCreator) connection -> prepared, same -> {
                        StatementResult result = runPrepared(statement, head, prepared);
                        if (keep) {
                            prepared.keep();
                        }
                        return result;
                    }));
        } catch (DataAccessException e) {
            if (e.getCause() instanceof SQLException failure) {
                throw failure;
            }
            throw e;
        }
    }

    private StatementResult runPrepared(Statement statement, SqlHead head, Prepared prepared) throws SQLException {
        Parameters.bind(prepared, statement);
        boolean triggersSeeChanges = head.countsRows() && rules.countsChangesInTriggers();
        if (triggersSeeChanges && counts.hasChanges() && traits.mayCallChanges()) {
            counts.prepareForTriggers();
        }
        budget.count(true);
        ran = true;
        try (Cursor cursor = new Cursor(prepared, writer::hasSameSchema)) {
            return result(statement, head, cursor);
        }
    }

    private StatementResult result(Statement statement, SqlHead head, Cursor cursor) throws SQLException {
        Cursor.Fetched fetched = cursor.fetch(returnableBytes);
        returnableBytes -= fetched.bytes();
        textLimits.restore();
        if (!fetched.complete()) {
            return new StatementResult.Failed(
                    SqlErrors.TOO_BIG,
                    "the rows returned within a write or a transaction are more than " + limits.maxReturnedBytes()
                            + " bytes (returnedBytes); ask for less of them at once");
        }
        budget.count(false);
        if (!isReading) {
            counts.succeeded(head.countsRows());
        }
        StatementResult.Changed changed = new StatementResult.Changed(counts.rowsAffected(), counts.rowid());
        Optional<String> violation =
                largest == null ? OlderRowidCheck.violation(writer, changed, head, statement) : Optional.empty();
        if (violation.isPresent()) {
            return new StatementResult.Failed(SqlErrors.REFUSED, violation.get());
        }
        // ALTER TABLE ADD CHECK reports the column of a query that it runs internally.
        boolean answers = !cursor.columns().isEmpty() && !head.changesSchema();
        return answers
                ? new StatementResult.Rows(
                        sharedColumns.of(cursor.columns()), fetched.rows(), counts.rowsAffected(), counts.rowid())
                : changed;
    }

    /** Releases this runner's resources, but leaves the writer open. */
    @Override
    public void close() throws SQLException {
        try (previous) {
            functions.close();
        }
    }
}
