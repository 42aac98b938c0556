package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.analysis.StatementAnalysis;
import io.lightraft.sql.analysis.TableSet;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.apply.Replay;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.RowChanges;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.Counts;
import io.lightraft.sql.memory.HeapCost;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.Isolation;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.SqlTexts;
import io.lightraft.sql.transaction.capture.Capture;
import io.lightraft.sql.transaction.capture.CaptureRefusedException;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.connection.WorkLimit;
import io.lightraft.sql.transaction.lock.RowLocks;
import io.lightraft.sql.transaction.report.FallbackCause;
import io.lightraft.sql.transaction.rewrite.StatementPlanner;
import io.lightraft.sql.transaction.rewrite.WriteText;
import io.lightraft.sql.transaction.rowid.TransactionRowids;
import java.io.InputStream;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the leader keeps of a transaction: the statements for the log, and what it takes to replay them on a later state.
 * {@link RecordState} describes its states, moves and invariants. Used by one thread at a time.
 */
public final class TransactionRecord implements AutoCloseable {

    /** Stands in the log for the queries whose locked rows no write has followed. */
    private static final Statement LOCKED_ROWS = Statement.of("SELECT 'rows that were locked with FOR UPDATE'");

    /** A longer entry would hold up the others of its group. */
    private static final int MAX_BYTES_IN_GROUP = Command.PART_BYTES / 4;

    /** A statement looks at each step, and a step takes much more memory than its entry in the log. */
    private static final int MAX_UNMERGED_STEPS = 256;

    private static final int STEP_BYTES = 500;

    /**
     * A query that a replay must answer in the same way.
     *
     * @param position how many statements the log had when it ran
     * @param inputs the tables on which its result depends; all, unless it ran without the transaction's writes
     */
    record Read(
            int position,
            RecordedStatement recorded,
            SqlText text,
            Counts counts,
            ExpectedResult expected,
            TableSet inputs) {}

    /** All that ROLLBACK TO goes back to. */
    private record Savepoint(
            String name,
            RecordedLog.End end,
            int steps,
            int locks,
            int settings,
            RecordState state,
            LockedTables tables) {}

    private final TransactionRowids rowids;
    private final RowLocks.Locker locker;
    private final RecordServices services;
    private final RecordedLog log;

    /** See {@link RowLocks#passes}. */
    private final long passesAtStart;

    private final LocklessWrites.Start start;

    private final ReplayBudget budget = new ReplayBudget();

    /** The writes to replay. Neither they nor the reads are added once the state rules out a replay. */
    private final Steps steps = new Steps();

    private final List<Read> reads = new ArrayList<>();
    private final Set<String> texts = new HashSet<>();
    private final List<Savepoint> savepoints = new ArrayList<>();
    private final List<Statement> settings = new ArrayList<>();

    /** The tables that its logged statements have locked as a whole. */
    private LockedTables lockedTables = LockedTables.NONE;

    private SessionValues session;
    private Counts sessionCounts = new Counts(0, 0, 0);

    /** Changed only by {@link #move} and {@link #rollBackTo}. */
    private RecordState state;

    /** Why it has last left the state of a write set. */
    private FallbackCause fallbackCause = FallbackCause.NOT_ONLY_ROWS;

    private boolean followsClock;
    private boolean isOneStatement;
    private boolean hasWaitedForTable;
    private long replayNanos;
    private @Nullable RollbackRecovery recovery;

    /** The generation of the schema in which it got its answers. */
    private int generation;

    /** The {@code last_sql_index} of the committed state on which all answers were last seen together, if that is known. */
    private OptionalLong validAt = OptionalLong.empty();

    /** Null until it is needed, and after each DDL. */
    private StatementPlanner.@Nullable Cache ownSchema;

    public TransactionRecord(
            Isolation isolation,
            SessionValues session,
            TransactionRowids rowids,
            RowLocks.Locker locker,
            RecordServices services) {
        state = isolation == Isolation.SERIALIZABLE ? RecordState.SERIALIZABLE : RecordState.WRITE_SET;
        this.session = session;
        this.rowids = rowids;
        this.locker = locker;
        this.services = services;
        log = new RecordedLog(services.newSpool());
        passesAtStart = services.locks().passes();
        start = services.lockless().start();
        if (session.rowid() != null) {
            startWith(session.rowid(), session.changes());
        }
    }

    /** Whether every answer must be the same in a replay. Failures and what ROLLBACK TO has undone then stay in the log. */
    public boolean recordsReads() {
        return state.isSerializable();
    }

    public boolean locksRows() {
        return !state.isSerializable();
    }

    /** Fixes the rowid that a session without one inherits. Otherwise every insert by others would be a conflict. */
    public void inheritRowid(TransactionConnection connection) throws SQLException {
        if (session.rowid() == null) {
            long previous = connection.counts().rowid();
            session = new SessionValues(previous, 0, session.settings());
            startWith(previous, 0);
        }
    }

    private void startWith(long rowid, long changes) {
        sessionCounts = new Counts(rowid, changes, 0);
        log.startWith(sessionCounts);
    }

    public SessionValues session() {
        return session;
    }

    public Settings settings() {
        return services.connections().settings(session);
    }

    public TransactionRowids rowids() {
        return rowids;
    }

    public ReplayBudget budget() {
        return budget;
    }

    public RowLocks.Locker locker() {
        return locker;
    }

    public RecordServices services() {
        return services;
    }

    /** Charges a statement with the time of one of its replays. */
    void replayed(SqlText text, long nanos) {
        replayNanos += nanos;
        services.replays().addRun(text, nanos);
    }

    /** The time that its statements have been charged for replays. */
    public long replayNanos() {
        return replayNanos;
    }

    public Steps steps() {
        return steps;
    }

    List<Read> reads() {
        return reads;
    }

    RecordedLog log() {
        return log;
    }

    public Counts logCounts() {
        return log.end().counts();
    }

    public Counts sessionCounts() {
        return sessionCounts;
    }

    public void setSessionCounts(Counts counts) {
        sessionCounts = counts;
    }

    // Running and recording statements.

    /** Runs a statement for the log, which must then be added or undone. */
    public Execution write(TransactionConnection connection, RecordedStatement write)
            throws SQLException, TransactionLost {
        return measure(
                connection,
                write,
                () -> recovery == null ? connection.write(write) : recovery.write(connection, write, session));
    }

    private interface Run {
        StatementResult run() throws SQLException, TransactionLost;
    }

    private Execution measure(TransactionConnection connection, RecordedStatement write, Run how)
            throws SQLException, TransactionLost {
        Counts before = logCounts();
        connection.continueFrom(before);
        WorkLimit work = connection.measureWork();
        StatementResult result = how.run();
        return new Execution(
                connection, write, before, result, connection.counts(), work.usedSteps(), work.usedLimit());
    }

    /**
     * Runs the first write on the transaction's own connection with the shortcuts of a replay, which can't tell how a
     * statement has failed. It is then rolled back, and the result is empty.
     */
    public Optional<Execution> tryFirstWrite(TransactionConnection connection, RecordedStatement write)
            throws SQLException {
        if (log.end().statements() > 0) {
            return Optional.empty();
        }
        try {
            Execution run = measure(connection, write, () -> connection.redo(write));
            if (!run.hasFailed()) {
                return Optional.of(run);
            }
        } catch (TransactionLost inconclusive) {
            // An ordinary run reports the failure.
        }
        connection.restart(session);
        return Optional.empty();
    }

    public Execution read(TransactionConnection connection, RecordedStatement query)
            throws SQLException, TransactionLost {
        connection.continueFrom(sessionCounts);
        WorkLimit work = connection.measureWork();
        StatementResult result = connection.read(query);
        return new Execution(
                connection, query, sessionCounts, result, sessionCounts, work.usedSteps(), work.usedLimit());
    }

    /** Adds a query that replays must answer in the same way; see {@link Read}. */
    public void addRead(Execution query, SqlText text, TableSet inputs) {
        if (state.canWait()) {
            addLockedRows();
            charge(query, text);
            reads.add(new Read(
                    log.end().statements(),
                    query.recorded(),
                    text,
                    query.before(),
                    ExpectedResult.of(query.result()),
                    inputs));
        }
    }

    /** Adds a statement that every node runs again. */
    public void addWrite(Execution write, SqlText text, Footprint footprint) {
        addLockedRows();
        RecordedLog.End start = log.end();
        int bytes = log.add(write.recorded(), write.result(), write.after());
        if (state.canWait()) {
            charge(write, text);
            budget.chargeMemory(bytes);
            steps.add(new Step.Single(
                    start,
                    footprint,
                    write.steps(),
                    write.recorded(),
                    text,
                    ExpectedResult.of(write.result()),
                    write.hasFailed()));
        }
    }

    public WriteSet writeSet() {
        return log.writeSet();
    }

    /** Returns the changes of the statements that have written a table. */
    public Stream<RowChanges> changesIn(String table) {
        return log.statements()
                .flatMap(recorded -> recorded.rows().stream())
                .filter(changes -> changes.tables().contains(table));
    }

    /**
     * Adds a statement of which every node applies the {@link WriteSet#pending} rows.
     *
     * @param rows about how many it has changed
     */
    public void addChanges(RecordedStatement recorded, SqlText text, Footprint footprint, long rows) {
        RowChanges changes = recorded.rows().orElseThrow();
        check(state == RecordState.WRITE_SET || changes.tables().isEmpty(), "changed rows follow a statement");
        StatementResult answer = changes.answer();
        RecordedLog.End start = log.end();
        log.add(recorded, answer, start.counts().after(answer));
        if (state.canWait()) {
            long work = rows * TransactionConnection.STEPS_PER_ROW;
            budget.chargeRows(work);
            steps.add(new Step.Single(
                    start, footprint, work, recorded, text, ExpectedResult.of(answer), /* fails= */ false));
        }
    }

    /** Gives the rows that FOR UPDATE has locked since the last write a place in the log. */
    public void addLockedRows() {
        if (writeSet().hasPending()) {
            Counts counts = logCounts();
            RowChanges locked =
                    writeSet().pending(List.of(), new StatementResult.Changed(counts.rowsAffected(), counts.rowid()));
            addChanges(
                    new RecordedStatement(LOCKED_ROWS, new RecordedStatement.Moment(0, 0), locked),
                    SqlTexts.one(LOCKED_ROWS.sql()),
                    Footprint.INERT,
                    /* rows= */ 1);
        }
    }

    /**
     * Runs a write with the connection's hooks, and appends its changes to the {@link #writeSet}.
     *
     * @param leftOut the steps in its tables that the connection doesn't have
     * @param takenRowids by tables in lower case, rowids that generated ones must pass although they are not reserved
     * @param drawsAtOnce whether the caller can commit a {@link ChangedRows.Draw}
     * @param mayStartAgain see {@link Capture.Context}
     */
    public Capture.Captured capture(
            TransactionConnection connection,
            WriteText text,
            RecordedStatement write,
            TableSet tables,
            BitSet leftOut,
            Map<String, Long> takenRowids,
            boolean drawsAtOnce,
            boolean mayStartAgain)
            throws SQLException, TransactionLost, CaptureRefusedException {
        Capture.Context context = new Capture.Context(
                table -> hasSetting(Setting.IGNORE_CHECK_CONSTRAINTS) // no CHECK would remove a ghost
                        ? Long.MIN_VALUE
                        : steps.highestRowid(
                                leftOut,
                                table,
                                rowids.highestOfOthers(
                                        table, takenRowids.getOrDefault(AsciiCase.lower(table), Long.MIN_VALUE))),
                sequence -> drawsAtOnce
                        && !writeSet().mayHaveLockedRowsIn(sequence)
                        && !steps.mayHaveWritten(TableSet.of(sequence)),
                settings().has(Setting.FOREIGN_KEYS),
                Math.min(locker.room(), locker.limitPerWrite()),
                services.maxRowBytes() - writeSet().bytes(),
                services.isLowOnDisk(),
                mayStartAgain);
        connection.continueFrom(sessionCounts);
        return connection.capture(text, write, tables, context, writeSet().spool());
    }

    /** Whether a setting is on, after the transaction's own pragmas. */
    private boolean hasSetting(Setting setting) {
        boolean isOn = settings().has(setting);
        for (Statement pragma : settings) {
            SqlText text = SqlTexts.one(pragma.sql());
            isOn = text.setting() == setting ? text.on() : isOn;
        }
        return isOn;
    }

    private void charge(Execution run, SqlText text) {
        if (hasRunNothing()) {
            generation = run.connection().generation();
        }
        budget.chargeRun(run);
        if (recordsReads() && texts.add(text.sql())) {
            budget.chargeMemory(text.sql().length());
        }
    }

    private boolean hasRunNothing() {
        return steps.size() == 0 && reads.isEmpty();
    }

    /** Merges the steps since the last savepoint or DDL if they are many. Returns whether it has, which changes their positions. */
    public boolean mergeSteps() {
        int saved = savepoints.isEmpty() ? 0 : savepoints.get(savepoints.size() - 1).steps;
        int from = state.logsStatements() ? steps.afterDefinitions(saved) : saved;
        if (recordsReads() || !state.canLendLock() || steps.size() - from <= MAX_UNMERGED_STEPS) {
            return false;
        }
        steps.merge(from, log.end(), locker::excludes);
        return true;
    }

    /** Replaces the statement of each successful write by one that has the same result, where the function gives one. */
    public void rewrite(Rewriter rewriter) throws SQLException {
        for (int i = 0; i < steps.size(); i++) {
            if (steps.get(i) instanceof Step.Single write && !write.fails()) {
                Counts after = i + 1 < steps.size() ? steps.get(i + 1).start().counts() : logCounts();
                Optional<Statement> other = rewriter.rewrite(write.recorded().statement(), write.text(), after);
                if (other.isPresent()) {
                    replace(
                            i,
                            write,
                            new RecordedStatement(other.get(), write.recorded().moment()));
                }
            }
        }
        validAt = OptionalLong.empty();
    }

    public interface Rewriter {
        Optional<Statement> rewrite(Statement recorded, SqlText sent, Counts after) throws SQLException;
    }

    private void replace(int position, Step.Single write, RecordedStatement recorded) {
        log.replace(write.start().statements(), recorded);
        steps.set(position, write.with(recorded));
    }

    /** Makes a statement that rolls back the SQLite transaction fail alone, as it does in a log entry. */
    public void surviveRollbacks() {
        recovery = new RollbackRecovery();
    }

    /**
     * Makes each replay run at the current time. The last one happens under the write lock, so the times of such writes
     * follow the order of the log, as those of entries do. Only for a client that has seen no result yet.
     */
    public void followClock() {
        followsClock = true;
    }

    /** Notes that the COMMIT follows the first statement at once. */
    public void expectOneStatement() {
        isOneStatement = true;
    }

    /** Returns true the first time, so that a write waits only once for a table that it can do without. */
    public boolean takeChanceToWaitForTable() {
        boolean isFirst = !hasWaitedForTable;
        hasWaitedForTable = true;
        return isFirst;
    }

    /** See {@link #expectOneStatement}. */
    public boolean isOneStatement() {
        return isOneStatement;
    }

    /** Called before a replay. */
    void updateClock() {
        for (int i = 0; followsClock && i < steps.size(); i++) {
            if (steps.get(i) instanceof Step.Single write) {
                RecordedStatement.Moment now = new RecordedStatement.Moment(
                        System.currentTimeMillis(), write.recorded().moment().seed());
                replace(i, write, write.recorded().with(write.recorded().statement(), now));
            }
        }
    }

    // The state, and its moves.

    public RecordState state() {
        return state;
    }

    private void move(RecordState next) {
        if (!state.mayBecome(next)) {
            throw new IllegalStateException("a transaction's record can't go from " + state + " to " + next);
        }
        state = next;
    }

    /** Notes that the write that is added next can't be logged as rows. Only the first cause counts. */
    public void fallBack(FallbackCause cause, SqlText text) {
        check(locksRows(), "only READ COMMITTED logs rows");
        if (state == RecordState.WRITE_SET) {
            move(RecordState.STATEMENTS);
            fallbackCause = cause;
            services.fallbacks().add(cause, text.sql());
        }
    }

    /** Returns why it logs statements, which it must do. */
    public FallbackCause fallbackCause() {
        check(state.logsStatements(), "it has not fallen back");
        return fallbackCause;
    }

    /** Notes that the statement that is added next is DDL. */
    public void changeDefinitions() {
        if (state.canLendLock()) {
            move(recordsReads() ? RecordState.SERIALIZABLE_MIGRATION : RecordState.MIGRATION);
        }
    }

    /** Notes that the write that is added next is all of its transaction, and has locked its tables. */
    public void logOnlyWrite() {
        move(RecordState.ONLY_WRITE);
    }

    /** Rules out replays. The transaction must have a connection of its own, and keep it. */
    public void pin() {
        if (state.canWait()) {
            move(recordsReads() ? RecordState.SERIALIZABLE_PINNED : RecordState.PINNED);
        }
        if (recordsReads()) { // otherwise ROLLBACK TO may make it replayable again
            budget.spendAll();
            steps.truncate(0);
            reads.clear();
            texts.clear();
        }
    }

    /** Like {@link #pin}, but frees all that a replay needs. Not even ROLLBACK TO undoes that. */
    public void pinForGood() {
        pin();
        steps.truncate(0);
        reads.clear();
        savepoints.replaceAll(
                saved -> new Savepoint(saved.name, saved.end, 0, saved.locks, saved.settings, state, saved.tables));
    }

    /** Pins it if it keeps too much for a replay, unless its row locks rely on replays. */
    public void trim(ReplayBudget.Retention retention) {
        if ((recordsReads() || !state.canLendLock()) && budget.exceeds(retention)) {
            pin();
        }
    }

    /** Checks the invariants that {@link RecordState} lists. It takes the same time however long the transaction is. */
    public void checkInvariants() {
        int logged = log.end().statements();
        if (recordsReads()) {
            check(writeSet().bytes() == 0 && savepoints.isEmpty(), "it has rows or savepoints");
            check(state.canWait() || hasRunNothing(), "it keeps steps or reads that nobody can replay");
        }
        check(state.logsStatements() || lockedTables.sinceIndex().isEmpty(), "a write has locked tables");
        check(steps.size() == 0 || steps.get(steps.size() - 1).start().statements() < logged, "a step is not logged");
        check(reads.isEmpty() || reads.get(reads.size() - 1).position <= logged, "a read is beyond the log");
        if (!savepoints.isEmpty()) {
            Savepoint last = savepoints.get(savepoints.size() - 1);
            check(last.end.statements() <= logged && last.steps <= steps.size(), "a savepoint is beyond the log");
        }
    }

    private void check(boolean invariant, String violation) {
        if (!invariant) {
            throw new IllegalStateException(
                    "a transaction's record is inconsistent in state " + state + ": " + violation);
        }
    }

    // What a replay depends on.

    /** Notes the tables of a write that is logged as a statement. The transaction must have the write lock. */
    public void addLockedTables(Set<String> tables) {
        lockedTables = lockedTables.with(tables, services.tables().appliedIndex());
    }

    /**
     * Returns a table that another write may have changed in spite of its lock. A replay could then store other rows than the
     * transaction has written, with the same answers. A migration is meant to apply to the newest rows.
     */
    Optional<String> overtakenIn() {
        if (state.isMigration() || lockedTables.sinceIndex().isEmpty()) {
            return Optional.empty();
        }
        boolean haveLocksHeld = services.locks().passes() == passesAtStart;
        return lockedTables.firstChanged(haveLocksHeld ? services.lockless().changes() : services.tables());
    }

    public boolean hasLocked(Set<String> tables) {
        return lockedTables.includes(tables);
    }

    /** Returns the texts of its statements, if it {@link #recordsReads} and can be replayed. */
    public Set<String> texts() {
        return texts;
    }

    /** Whether it is about to be refused more heap, so that it must {@link #pinForGood}. */
    public boolean fillsHeap() {
        return heapBytes() > services.locks().maxRecordBytes();
    }

    /** Whether its answers can be checked in the connection's generation of the schema. */
    public boolean fitsGeneration(TransactionConnection connection) {
        return !recordsReads() || hasRunNothing() || connection.isCompatibleWith(generation);
    }

    /**
     * Whether the schema has changed, but it has only read, and so can go on if its answers stay. A view may have grown too
     * large to prepare, which only a session checks.
     */
    boolean canMoveToNewSchema(TransactionConnection connection) throws SQLException {
        if (steps.size() > 0 || !state.canWait() || fitsGeneration(connection)) {
            return false;
        }
        StatementPlanner schema = planner(connection);
        return reads.stream()
                .flatMap(read -> schema.catalog().objectsNamedIn(read.text.sql()).stream())
                .noneMatch(object -> object.type() == SchemaObject.Type.VIEW);
    }

    /** Call it once all its answers were seen there. Its queries may read other tables now. */
    void moveToNewSchema(TransactionConnection connection) {
        generation = connection.generation();
        reads.replaceAll(
                read -> new Read(read.position, read.recorded, read.text, read.counts, read.expected, TableSet.ALL));
    }

    void markValidAt(OptionalLong lastSqlIndex) {
        validAt = lastSqlIndex;
    }

    boolean isValidAt(long lastSqlIndex) {
        return recordsReads() && validAt.isPresent() && validAt.getAsLong() == lastSqlIndex;
    }

    /** Whether no applied entry has written these tables since all answers were last seen together. */
    public boolean areUnchanged(TableSet tables) {
        return validAt.isPresent() && !tables.isAll() && !services.tables().changedSince(validAt.getAsLong(), tables);
    }

    public StatementAnalysis analysis(SqlText text) {
        return services.tables().analysis(settings(), text);
    }

    public StatementPlanner planner(TransactionConnection connection) throws SQLException {
        return connection.hasChangedSchema()
                ? new StatementPlanner(ownSchema(connection), connection.sqlite())
                : services.plans().on(connection);
    }

    private StatementPlanner.Cache ownSchema(TransactionConnection connection) throws SQLException {
        if (ownSchema == null) {
            ownSchema = StatementPlanner.Cache.withTemporaryTables(connection.sqlite());
        }
        return ownSchema;
    }

    public void willChangeSchema(TransactionConnection connection) {
        connection.willChangeSchema();
        ownSchema = null;
    }

    // Savepoints, unless reads are recorded.

    public void addSetting(Statement pragma) {
        settings.add(pragma);
    }

    /** Marks the present, after the SAVEPOINT itself was added. */
    public void addSavepoint(String name) {
        savepoints.add(
                new Savepoint(name, log.end(), steps.size(), locker.count(), settings.size(), state, lockedTables));
    }

    public OptionalInt findSavepoint(String name) {
        return IntStream.iterate(savepoints.size() - 1, i -> i >= 0, i -> i - 1)
                .filter(i -> savepoints.get(i).name.equals(name))
                .findFirst();
    }

    public void release(int savepoint) {
        savepoints.subList(savepoint, savepoints.size()).clear();
    }

    /** Forgets what came after a savepoint, and releases its locks. Returns the settings, which must run again. */
    public List<Statement> rollBackTo(int savepoint) {
        Savepoint saved = savepoints.get(savepoint);
        check(state.mayReturnTo(saved.state), "its savepoint has the state " + saved.state);
        release(savepoint + 1);
        log.truncate(saved.end);
        steps.truncate(saved.steps);
        reads.removeIf(read -> read.position >= saved.end.statements());
        state = saved.state;
        lockedTables = saved.tables;
        locker.releaseAfter(saved.locks);
        ownSchema = null;
        List<Statement> later = settings.subList(saved.settings, settings.size());
        List<Statement> lasting = List.copyOf(later);
        later.clear();
        return lasting;
    }

    // The COMMIT.

    /** Returns the statements that its COMMIT appends. */
    public Command.Write loggedStatements() {
        return new Command.Write(
                log.statements().map(RecordedStatement::statement).toList(), Command.Mode.ATOMIC);
    }

    /** Whether COMMIT and ROLLBACK would be the same. */
    public boolean isEmpty() {
        return locksRows() && log.end().statements() == 0 && locker.count() == 0;
    }

    /** Returns the size of its statements in the log, without their rows. */
    public long loggedBytes() {
        return log.bytes();
    }

    /** Returns the size of its entry. */
    public long entryBytes() {
        return log.bytes() + writeSet().bytes();
    }

    public boolean isTooLongForGroup() {
        return entryBytes() > MAX_BYTES_IN_GROUP;
    }

    /** Estimates the memory that grows with its statements. */
    public long heapBytes() {
        long unbounded = locksRows()
                ? (long) STEP_BYTES * (steps.size() + reads.size())
                        + writeSet().spool().heapBytes()
                : 0;
        return HeapCost.ofArrays(log.end().statements(), log.bytes()) + unbounded;
    }

    /** Whether its entry names all that it depends on, so that the nodes can check it without a replay on the leader. */
    public boolean fitsAnyBase() {
        return state == RecordState.WRITE_SET
                && reads.isEmpty()
                && rowids.lostIn() == null
                && !start.needsCheckOnLeader();
    }

    /** Returns the base of its entry if it {@link #fitsAnyBase}. The caller must have the write lock. */
    public long baseWithoutReplay() {
        return start.base();
    }

    /** Returns the bytes that its COMMIT appends. {@link Command.Transaction} explains the base. */
    public InputStream entry(IdempotencyKey key, long base) {
        return log.command(session, key, base);
    }

    /** Returns the results that its entry would have on every node, if its rows left a foreign key broken. */
    public List<StatementResult> resultsOfBrokenKey(IdempotencyKey key) {
        return Collections.nCopies(key.isOfTransaction() ? 1 : log.end().statements(), Replay.BROKEN_FOREIGN_KEY);
    }

    /** May be called by any thread. */
    @Override
    public void close() {
        log.close();
    }
}
