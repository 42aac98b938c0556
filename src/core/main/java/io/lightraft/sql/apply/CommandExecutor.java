package io.lightraft.sql.apply;

import io.lightraft.node.api.state.EntryHeader;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.RecordedStatement.Moment;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.feed.ChangeRecorder;
import io.lightraft.sql.function.StepBudget;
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
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/**
 * Runs the statements of one command inside the open transaction. Each statement gets a savepoint, or all share one if
 * the command is atomic. A failed statement leaves nothing behind, except what OR FAIL and RAISE(FAIL) keep when it has
 * its own savepoint.
 */
public final class CommandExecutor implements AutoCloseable {

    private static final String SAVEPOINT = "SAVEPOINT _lightraft_entry";
    static final String ROLLBACK_TO = "ROLLBACK TO _lightraft_entry";
    private static final String RELEASE = "RELEASE _lightraft_entry";
    static final Set<String> OF_SAVEPOINTS = Set.of("SAVEPOINT", "RELEASE", "ROLLBACK");

    /** After these errors SQLite may have rolled back, even for a read. The next write would then commit by itself. */
    private static final Set<Integer> END_TRANSACTION = Set.of(SqlErrors.NO_MEMORY, SqlErrors.IO_ERROR, SqlErrors.FULL);

    static final StatementResult.Failed SEQUENCE_EXHAUSTED =
            new StatementResult.Failed(SqlErrors.ERROR, "an AUTOINCREMENT key has no number left");

    private final WriteConnection writer;
    private final SessionCounts counts;
    private final StatementRunner runner;
    private final RefusedStatements refused;
    private final TableRebuild rebuild;
    private final Rules rules;
    private final ChangeRecorder feed;
    private boolean changedSchema;
    private boolean ranSetting;
    /** Whether the command has switched foreign keys off, which SQLite itself ignores within a transaction. */
    private boolean keysOff;
    /** The statements known to roll back the whole transaction, as passed to {@link #execute}. */
    private Map<Integer, StatementResult.Failed> lost = Map.of();

    /** Creates an executor whose writes are always rolled back. */
    public CommandExecutor(WriteConnection writer) throws SQLException {
        this(writer, false);
    }

    /** @param applies whether its writes are committed, so that the change feed must record them */
    CommandExecutor(WriteConnection writer, boolean applies) throws SQLException {
        this.writer = writer;
        counts = new SessionCounts(writer);
        rules = new Rules(InternalTables.version(writer.jdbc()));
        runner = new StatementRunner(writer, counts, rules);
        refused = RefusedStatements.read(writer);
        rebuild = new TableRebuild(writer, counts);
        feed = new ChangeRecorder(writer, rules, runner.budget, applies);
    }

    ChangeRecorder feed() {
        return feed;
    }

    /**
     * The results of a command, and the values that its session sees afterwards.
     *
     * @param ran whether its statements ran now, and their changes are kept
     */
    record CommandOutcome(List<StatementResult> results, long lastInsertRowid, long rowsAffected, boolean ran) {

        /** The outcome of a command that leaves the session as it was. */
        static CommandOutcome of(List<StatementResult> results, AppliedState from) {
            return new CommandOutcome(results, from.lastInsertRowid(), from.rowsAffected(), false);
        }

        /**
         * Whether the only result is the given marker, {@link Replay#CONFLICT} or {@link StatementRunner#TOO_HEAVY}.
         * Nothing was done then.
         */
        boolean is(StatementResult.Failed special) {
            return results.size() == 1 && results.get(0) == special;
        }
    }

    /**
     * Thrown when a statement's failure rolled back the whole transaction (OR ROLLBACK, RAISE(ROLLBACK), an exhausted
     * sequence, an exceeded budget). Everything since BEGIN is lost.
     */
    public static final class TransactionLost extends Exception {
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

    /**
     * Runs the statements of a write.
     *
     * @param heads the head of each statement
     * @param from the state before the command, used if the command carries no session values
     * @param knownLost the statements known to roll back the transaction; they are not run, and fail as they did before
     * @throws TransactionLost if another statement rolled it back; run the command again with that one in {@code
     *     knownLost}
     * @throws SQLException on a failure of this node
     */
    CommandOutcome execute(
            Command.Write command,
            List<SqlHead> heads,
            EntryHeader header,
            AppliedState from,
            Map<Integer, StatementResult.Failed> knownLost)
            throws TransactionLost, SQLException {
        if (knownLost.containsValue(StatementRunner.TOO_HEAVY)) {
            return CommandOutcome.of(List.of(StatementRunner.TOO_HEAVY), from);
        }
        lost = knownLost;
        Moment moment = new Moment(header.clockMillis(), header.seed());
        Long sessionRowid = command.session().rowid();
        long startRowid = sessionRowid != null ? sessionRowid : from.lastInsertRowid();
        // Compiling the feed's triggers would take longer than a small write. Without them, caching isn't worth its
        // price: every write that exceeds its budget would have to be counted a second time (see StepBudget).
        runner.begin(writer.limits().steps(), feed.isWatching() && heads.size() == 1);
        changedSchema = false;
        ranSetting = false;
        keysOff = false;
        if (sessionRowid != null) {
            counts.begin(startRowid, command.session().changes(), 0);
        } else {
            counts.begin(startRowid, 0, from.rowsAffected());
        }
        boolean atomic = command.mode() == Mode.ATOMIC;
        if (atomic) {
            counts.runSavepointStatement(SAVEPOINT);
        }
        List<StatementResult> results = new ArrayList<>(command.statements().size());
        for (int i = 0; i < command.statements().size(); i++) {
            Statement statement = command.statements().get(i);
            SqlHead head = heads.get(i);
            if (!atomic && i > 0 && feed.hasPending()) { // each statement is a transaction of its own
                counts.keepChanges();
                feed.endTransaction();
                counts.forgetOwn();
            }
            StatementResult result = !atomic
                    ? runInOwnSavepoint(statement, head, moment, i)
                    : feed.handles(head) && FeedPragma.changesWatches(head)
                            ? new StatementResult.Failed(SqlErrors.REFUSED, FeedPragma.IN_TRANSACTION)
                            : attempt(statement, head, moment, i);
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
            counts.runSavepointStatement(RELEASE);
        }
        return new CommandOutcome(results, counts.rowid(), counts.rowsAffected(), true);
    }

    /** Begins a transaction whose statements arrive one at a time. Its work is not limited. */
    public void start(SessionValues session, long previousRowid) throws SQLException {
        Long rowid = session.rowid();
        lost = Map.of();
        runner.begin(StepBudget.UNLIMITED, true);
        changedSchema = false;
        ranSetting = false;
        keysOff = false;
        counts.beginLazily(rowid != null ? rowid : previousRowid, session.changes(), 0);
    }

    /** Makes statements throw SQLITE_INTERRUPT once a condition holds. */
    public void stopWhen(BooleanSupplier condition) {
        runner.stopWhen(condition);
    }

    /** Runs a read-only statement, after {@link #start}. */
    public StatementResult read(RecordedStatement recorded) throws TransactionLost, SQLException {
        StatementResult result = runner.read(recorded);
        if (result instanceof StatementResult.Failed failed && END_TRANSACTION.contains(failed.code() & 0xFF)) {
            throw new TransactionLost(0, failed);
        }
        return result;
    }

    /** Runs a statement that is being recorded, after {@link #start}. */
    public StatementResult step(RecordedStatement recorded) throws TransactionLost, SQLException {
        StatementResult result = repeat(recorded);
        if (result == SEQUENCE_EXHAUSTED && !rules.failsOnlyTheStatementOfAnExhaustedSequence()) {
            throw new TransactionLost(0, SEQUENCE_EXHAUSTED); // as in SQLite before 3.55, which other nodes may have
        }
        if (result instanceof StatementResult.Failed failed && runner.mayHavePickedRowid()) {
            throw new TransactionLost(0, failed); // failed statements are replayed too, and this one can't be repeated
        }
        return result;
    }

    /** Whether a recorded transaction can continue after this failure, once its earlier statements have run again. */
    public boolean failsAlone(TransactionLost loss) {
        return rules.treatHeavyFailuresAlike() && SqlErrors.isConstraint(loss.failure.code());
    }

    /**
     * Runs a statement that was recorded.
     *
     * @param known its failure, if it is known to roll back the SQLite transaction. It is not run then
     */
    public StatementResult repeat(RecordedStatement recorded, StatementResult.@Nullable Failed known)
            throws TransactionLost, SQLException {
        lost = known == null ? Map.of() : Map.of(0, known);
        try {
            return repeat(recorded);
        } finally {
            lost = Map.of();
        }
    }

    StatementResult repeat(RecordedStatement recorded) throws TransactionLost, SQLException {
        counts.ready();
        Statement statement = recorded.statement();
        SqlHead head = SqlHead.of(statement.sql());
        if (!OF_SAVEPOINTS.contains(head.verb())) {
            return runInOwnSavepoint(statement, head, recorded.moment(), 0);
        }
        try (PreparedStatement prepared = writer.connection().prepareStatement(statement.sql())) {
            prepared.execute();
            runner.undone();
            return counted();
        } catch (SQLException e) {
            if (!SqlErrors.isDeterministic(e)) {
                throw e;
            }
            return SqlErrors.failed(e);
        }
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

    private StatementResult runInOwnSavepoint(Statement statement, SqlHead head, Moment moment, int number)
            throws TransactionLost, SQLException {
        long rowidBefore = counts.rowid();
        begin(number);
        StatementResult result = attempt(statement, head, moment, number);
        if (result instanceof StatementResult.Failed failed) {
            counts.failed((lost.containsKey(number) || runner.ran()) && head.countsRows());
            if (failed.code() > 0 && (failed.code() & 0xFF) == SqlErrors.CONSTRAINT) {
                // SQLite has already undone what it should; OR FAIL and RAISE(FAIL) keep the earlier changes.
                afterFailure(RELEASE, number, failed);
                counts.undone(rowidBefore);
                return result;
            }
            if (failed.code() == SqlErrors.FULL) {
                afterFailure(ROLLBACK_TO, number, failed);
                if (isOfSequence(statement)) {
                    failed = SEQUENCE_EXHAUSTED;
                    result = failed;
                }
            }
            undo(number, failed, rowidBefore);
        }
        markOrBlame(RELEASE, number);
        return result;
    }

    private void begin(int number) throws TransactionLost, SQLException {
        markOrBlame(SAVEPOINT, number - 1);
    }

    /**
     * Runs a savepoint statement, and blames a failure on statement number {@code writer}. A full-text index writes a
     * statement's changes only when the next savepoint begins or the statement's own ends. So if the index's tables are
     * inconsistent, it is that statement that failed.
     */
    private void markOrBlame(String savepoint, int writer) throws TransactionLost, SQLException {
        try {
            counts.runSavepointStatement(savepoint);
        } catch (SQLException e) {
            if (writer < 0 || !rules.blamesStatementsForFullTextErrors() || !SqlErrors.isDeterministic(e)) {
                throw e;
            }
            throw new TransactionLost(writer, SqlErrors.failed(e));
        }
    }

    private StatementResult attempt(Statement statement, SqlHead head, Moment moment, int number)
            throws TransactionLost, SQLException {
        boolean isPragma = head.verb().equals("PRAGMA") && !feed.handles(head);
        boolean isSetting = isPragma && SqlText.parse(statement.sql()).setting() != null;
        ranSetting |= isSetting;
        changedSchema |= head.changesSchema() || isPragma && !isSetting;
        counts.keepChanges();
        StatementResult.Failed refusal = refused.refusal(statement);
        if (refusal != null) {
            return refusal;
        }
        StatementResult.Failed known = lost.get(number);
        if (known == StatementRunner.LONG_TEXTS) {
            runner.takeLongTexts();
            known = null;
        }
        if (known != null && known.code() == SqlErrors.FULL) {
            if (isOfSequence(statement)) {
                return SEQUENCE_EXHAUSTED;
            }
            lost.remove(number); // it will succeed once there is space
            throw new SQLiteException("the database or the disk is full", SQLiteErrorCode.SQLITE_FULL);
        }
        StatementResult result = known != null ? known : runWithFeed(statement, head, moment, number);
        if (result instanceof StatementResult.Failed failed
                && (failed == StatementRunner.TOO_HEAVY
                        || failed == StatementRunner.LONG_TEXTS
                        || failed.code() == SqlErrors.CORRUPT && known == null)) {
            throw new TransactionLost(number, failed);
        }
        return result;
    }

    private StatementResult runWithFeed(Statement statement, SqlHead head, Moment moment, int number)
            throws SQLException {
        feed.beforeStatement(statement.sql(), head);
        if (!feed.handles(head)) {
            return feed.afterStatement(head, runOne(statement, head, moment, number));
        }
        StatementResult failure = feed.run(statement.sql(), head, moment.clockMillis());
        counts.forgetOwn();
        changedSchema |= feed.hasChangedTriggers();
        return failure != null ? failure : counted();
    }

    /**
     * Runs a statement, and emulates {@code PRAGMA foreign_keys=OFF}. Scripts that rebuild a table rely on it when they
     * drop the old table, but SQLite ignores it within a transaction.
     */
    private StatementResult runOne(Statement statement, SqlHead head, Moment moment, int number) throws SQLException {
        if (head.verb().equals("PRAGMA") && rules.emulatesForeignKeysOff()) {
            SqlText pragma = SqlText.parse(statement.sql());
            keysOff |= pragma.setting() == Setting.FOREIGN_KEYS && !pragma.on();
        }
        StatementResult result = keysOff
                ? rebuild.runWithKeysOff(statement, head, step -> runner.execute(step, head, moment, number))
                : runner.execute(statement, head, moment, number);
        return result instanceof StatementResult.Failed failed && rules.dropUnusableVirtualTables()
                ? rebuild.dropIfUnusable(head, failed, step -> runner.execute(step, head, moment, number))
                : result;
    }

    /**
     * Whether a statement takes a number from an AUTOINCREMENT key. SQLite reports "full" both for a full disk, which
     * is a failure of the node, and for an exhausted key, which is an ordinary result.
     */
    private boolean isOfSequence(Statement statement) throws SQLException {
        // NewRowid has the register of the highest number so far in P3 when the key is AUTOINCREMENT.
        return SqliteConnections.program(writer.connection(), statement.sql()).stream()
                .anyMatch(step -> step.opcode().equals("NewRowid") && step.p3() != 0);
    }

    private void undo(int number, StatementResult.Failed failure, long rowidBefore)
            throws TransactionLost, SQLException {
        afterFailure(ROLLBACK_TO, number, failure);
        if (failure.code() == SqlErrors.FULL) {
            throw new TransactionLost(number, failure); // the cause is found when the entry runs alone
        }
        counts.undone(rowidBefore);
    }

    /**
     * Releases or rolls back to the savepoint. This must come first after every failure: it is the only way to learn
     * whether the transaction still exists.
     */
    private void afterFailure(String savepoint, int number, StatementResult.Failed failure)
            throws TransactionLost, SQLException {
        try {
            counts.runSavepointStatement(savepoint);
        } catch (SQLException e) {
            if (SqlErrors.message(e).startsWith("no such savepoint")) {
                throw new TransactionLost(number, failure);
            }
            throw e;
        }
    }

    /** Releases this executor's resources, but leaves the writer open. */
    @Override
    public void close() throws SQLException {
        feed.close();
        runner.close();
    }
}
