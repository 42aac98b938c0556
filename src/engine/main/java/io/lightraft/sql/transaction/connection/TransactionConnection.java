package io.lightraft.sql.transaction.connection;

import io.lightraft.sql.analysis.StatementAnalyzer;
import io.lightraft.sql.analysis.TableSet;
import io.lightraft.sql.apply.CommandExecutor;
import io.lightraft.sql.apply.PagedQuery;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.RowChanges;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.Counts;
import io.lightraft.sql.connection.PageCache;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.WorkMeter;
import io.lightraft.sql.connection.WriteAheadLog;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.connection.WriteGate;
import io.lightraft.sql.feed.RawStatements;
import io.lightraft.sql.function.StepBudget;
import io.lightraft.sql.guard.ShadowTables;
import io.lightraft.sql.rows.PrivateSchema;
import io.lightraft.sql.rows.RowApplier;
import io.lightraft.sql.rows.Spool;
import io.lightraft.sql.table.IdempotencyStore;
import io.lightraft.sql.table.InternalTables;
import io.lightraft.sql.text.QueryCost;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.transaction.capture.Capture;
import io.lightraft.sql.transaction.capture.CaptureRefusedException;
import io.lightraft.sql.transaction.outcome.Conflict;
import io.lightraft.sql.transaction.outcome.ConflictException;
import io.lightraft.sql.transaction.protocol.TransactionTime;
import io.lightraft.sql.transaction.rewrite.FreeRowFilter;
import io.lightraft.sql.transaction.rewrite.WriteText;
import io.lightraft.sql.watchdog.LengthLimit;
import io.lightraft.sql.watchdog.OpenSnapshot;
import io.lightraft.sql.watchdog.StatementWatch;
import io.lightraft.sql.watchdog.StopReason;
import io.lightraft.sql.watchdog.Watchdog;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/** A connection that runs interactive transactions, one after the other. It is set up like the writer's. */
public final class TransactionConnection {

    /** A statement that takes SQLite's write lock and changes nothing. */
    private static final String UPGRADE = "UPDATE main._lightraft_state SET id = id WHERE 0";

    private static final String LAST_ROWID = "SELECT last_insert_rowid FROM main._lightraft_state";

    /** A shorter transaction can't have written enough to matter for the disk. */
    private static final long LARGE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final long PAGE_BYTES = 1 << 20;

    /** What binding a statement's values and fetching its result count as. */
    private static final int STEPS_PER_STATEMENT = 1_000;

    /** What making one change of a row counts as. */
    public static final int STEPS_PER_ROW = 250;

    private static final StatementResult.Failed OUT_OF_MEMORY = new StatementResult.Failed(
            SqlErrors.NO_MEMORY,
            "out of memory: the statement was stopped and its transaction rolled back, because the leader's memory grew"
                    + " too much while it ran. Look for a trigger that recurses without end, split the statement, or"
                    + " raise -Xmx");

    /** The generation of the {@link WriteGate} in which it was opened. */
    private final int generation;

    private final SqliteStateMachine machine;
    private final TransactionTime time;
    private final WriteConnection writer;
    private final CommandExecutor executor;
    private final ClusterLimits limits;
    private final Rules rules;
    private final WriteGate gate;
    private final StatementAnalyzer analyzer;
    private final StatementWatch watch;
    private final FreeRowFilter freeRows = new FreeRowFilter();
    /** The tables that are named like shadow tables, but are known not to be. */
    private final Set<String> ordinaryTables = new HashSet<>();

    /** Present once it has hooks. It then serves only transactions with row locks. */
    private Optional<Capture> capture = Optional.empty();

    private boolean hasChangedSchema;

    /** Whether one of Lightraft's own statements may have changed the counts behind the executor's back. */
    private boolean areCountsUnsure;

    private @Nullable ObjLongConsumer<String> onRowWritten;
    private @Nullable PagedQuery paged;
    private boolean beganAsWriter;
    private long changesAtStart;
    private PageCache cache = PageCache.LARGE;
    private WorkLimit workLimit = WorkLimit.NONE;

    /** The steps of all its statements so far. */
    private final AtomicLong steps = new AtomicLong();

    /** Whether the open transaction has SQLite's write lock, and since when. */
    private boolean writing;

    private long writesSinceNanos;

    /** Set after a schema change or a failure, so that the pool closes it. */
    private volatile boolean unfitForReuse;

    TransactionConnection(SqliteStateMachine machine, Watchdog watchdog, TransactionTime time, WorkMeter meter)
            throws SQLException {
        this.time = time;
        this.machine = machine;
        gate = machine.writeGate();
        generation = gate.generation();
        limits = machine.limits();
        machine.openingLock().lock();
        try {
            writer = new WriteConnection(machine.file(), limits);
        } catch (SQLException e) {
            machine.damage().notice(e);
            throw e;
        } finally {
            machine.openingLock().unlock();
        }
        writer.reportTo(meter);
        writer.trustSchemaWhile(() -> gate.isSurelyCurrent(generation));
        analyzer = machine.analyzer();

        try {
            rules = new Rules(InternalTables.version(writer.jdbc()));
            executor = new CommandExecutor(writer);
            freeRows.defineOn(writer.connection());
        } catch (SQLException e) {
            writer.close();
            throw e;
        }
        watch = watchdog.watch(writer.connection());
        executor.stopWhen(() -> {
            watch.progressed();
            steps.addAndGet(StepBudget.STRIDE);
            return workLimit.isExceeded();
        });

        executor.stopRowsWhen(() -> {
            watch.progressed();
            steps.addAndGet(STEPS_PER_ROW);
            return workLimit.isExceeded() || watch.stopReason() != null;
        });
        executor.privateSchema().runLoadsIn(load -> workLimit.leaveOut(load));
        writer.requireRowsOf(table -> onRowWritten != null);
        writer.onRowWritten((table, rowid) -> {
            if (onRowWritten != null) {
                onRowWritten.accept(table, rowid);
            }
        });
    }

    /**
     * Begins a SQLite transaction.
     *
     * @param writes whether to take SQLite's write lock at once; the caller must have entered the gate then
     */
    void begin(SessionValues session, boolean writes) throws SQLException {
        useCache(writes ? PageCache.LARGE : PageCache.SMALL);
        writer.settings().use(settings(session));
        if (writes) {
            writer.begin();
        } else {
            writer.execute("BEGIN");
        }
        beganAsWriter = writes;
        writing = writes;
        if (writes) {
            writesSinceNanos = time.nanoTime();
        }
    }

    /** Names the transaction whose snapshot it reads, until it is rolled back or writes. */
    public void readsFor(Supplier<String> transaction) {
        watch.reads(new OpenSnapshot(OpenSnapshot.Kind.TRANSACTION, transaction));
    }

    /** Allows {@link #tryHandOver}. It must have just begun as a writer. */
    void allowHandOver() throws SQLException {
        writer.mark();
    }

    /**
     * Undoes all its writes, and starts another session's statements, at half the cost of ROLLBACK and BEGIN. If it
     * returns false, the connection has to be rolled back.
     */
    boolean tryHandOver(SessionValues next) {
        if (isOutdated() || mayBeLarge() || !writer.settings().areInUse(settings(next))) {
            return false;
        }
        try {
            endStatements();
            writer.rollbackToMark();
            start(next);
            return true;
        } catch (SQLException e) {
            return false; // a statement has ended the SQLite transaction
        }
    }

    /** Sets the size of its cache until it is returned to the pool. */
    public void useCache(PageCache size) {
        try {
            if (cache != size) {
                size.applyTo(writer.connection());
                cache = size;
            }
        } catch (SQLException e) {
            unfitForReuse = true; // so that it is closed, with its cache
        }
    }

    void keepFewStatements(boolean few) {
        writer.cache().keepFew(few);
    }

    boolean beganAsWriter() {
        return beganAsWriter;
    }

    public Settings settings(SessionValues session) {
        Settings own = session.settings();
        return own != null ? own : limits.settings();
    }

    /** Gives the statements that follow the values of a session. */
    public void start(SessionValues session) throws SQLException {
        // Reading the rowid takes the snapshot, so do it only for a session without a rowid of its own.
        long inheritedRowid = session.rowid() == null ? writer.number(LAST_ROWID) : 0;
        executor.start(session, inheritedRowid);
        changesAtStart = executor.totalChanges();
    }

    /** Takes SQLite's write lock. Returns false if the snapshot is stale. */
    public boolean takeWriteLock() throws SQLException {
        if (generation != gate.generation()) {
            return false;
        }
        try {
            writer.execute(UPGRADE);
            watch.reads(null);
            useCache(PageCache.LARGE);
            writing = true;
            writesSinceNanos = time.nanoTime();
            return true;
        } catch (SQLException e) {
            if (SqlErrors.isPrimary(e, SqlErrors.BUSY)) {
                return false;
            }
            throw e;
        }
    }

    /** Returns the {@code last_sql_index} of the committed state. It can't change, as the caller has entered the gate. */
    public long lastSqlIndex() {
        return machine.lastSqlIndex();
    }

    /** The results of an earlier write with that key, null if there was none. */
    public @Nullable List<StatementResult> known(IdempotencyKey key) throws SQLException {
        try {
            return IdempotencyStore.find(writer, key, rules);
        } catch (SQLException | DataAccessException e) {
            machine.damage().notice(e);
            throw e;
        }
    }

    /** Checks a write against the transaction's schema. Returns why it is refused, or null if it may run. */
    public @Nullable String violation(String sql) throws SQLException {
        if (hasChangedSchema) { // it may do so again, or undo it
            ordinaryTables.clear();
        }
        return ShadowTables.violation(writer.connection(), sql, SqlHead.of(sql), ordinaryTables);
    }

    /** Drops what the connection knows of the schema, and keeps it from being used for another transaction. */
    public void willChangeSchema() {
        unfitForReuse = true;
        hasChangedSchema = true;
    }

    public boolean hasChangedSchema() {
        return hasChangedSchema;
    }

    /** Returns a number that every change of the schema raises, except for one of TEMP objects. */
    public long schemaVersion() throws SQLException {
        return writer.number("PRAGMA main.schema_version");
    }

    /** Returns how many pages of the file are in use, with this transaction's writes. */
    public long usedPages() throws SQLException {
        return writer.number("PRAGMA main.page_count") - writer.number("PRAGMA main.freelist_count");
    }

    /** Whether a statement or a trigger has changed a row since {@link #start}. */
    public boolean hasChangedRows() throws SQLException {
        return executor.totalChanges() != changesAtStart;
    }

    public int generation() {
        return generation;
    }

    /** Whether statements mean the same here as in that generation of the schema. */
    public boolean isCompatibleWith(int otherGeneration) {
        return gate.areCompatible(generation, otherGeneration);
    }

    /** Returns SQLite's connection, for reading the schema. */
    public Connection sqlite() {
        return writer.connection();
    }

    public FreeRowFilter freeRows() {
        return freeRows;
    }

    public PrivateSchema privateSchema() {
        return executor.privateSchema();
    }

    public RawStatements rawStatements() {
        return new RawStatements(writer.cache());
    }

    /** Returns its hooks, which it gets with the first call. */
    Capture hooks() throws SQLException {
        if (capture.isEmpty()) {
            capture = Optional.of(new Capture(writer, privateSchema()));
        }
        return capture.get();
    }

    boolean hasHooks() {
        return capture.isPresent();
    }

    /** Returns the first row of one of Lightraft's own queries. Empty if it has none. */
    public List<@Nullable Object> row(String query, @Nullable Object... parameters) throws SQLException {
        return writer.cache().row(query, parameters);
    }

    /** See {@link CommandExecutor#counts}. */
    public Counts counts() throws SQLException {
        return executor.counts();
    }

    /** See {@link CommandExecutor#continueFrom}. */
    public void continueFrom(Counts counts) throws SQLException {
        if (areCountsUnsure || !counts.equals(executor.counts())) {
            executor.continueFrom(counts);
            areCountsUnsure = false;
        }
    }

    public StatementResult write(RecordedStatement recorded) throws SQLException, CommandExecutor.TransactionLost {
        return watched(() -> executor.step(recorded));
    }

    /** See {@link Capture#run}. */
    public Capture.Captured capture(
            WriteText text, RecordedStatement write, TableSet tables, Capture.Context context, Spool out)
            throws SQLException, CommandExecutor.TransactionLost, CaptureRefusedException {
        Statement sent = write.statement();
        return hooks().run(text, sent.sql(), tables, context, out, sql -> {
            RecordedStatement edited = write.with(new Statement(sql, sent.positional(), sent.named()), write.moment());
            return watched(() -> executor.stepWithHooks(edited, context.mayStartAgain()));
        });
    }

    /**
     * Makes the changes of a write that has run before. After a failure, the caller must roll back.
     *
     * @param checks whether it compares the old rows, and notes what {@link #foreignKeysHold} needs
     */
    public StatementResult apply(RowChanges changes, boolean checks)
            throws SQLException, CommandExecutor.TransactionLost, ConflictException {
        return watched(() -> {
            try {
                return executor.apply(changes, checks ? executor.allChecks() : RowApplier.Checks.NONE);
            } catch (RowApplier.Mismatch e) {
                throw new ConflictException(new Conflict(String.valueOf(e.getMessage()), ""));
            }
        });
    }

    /** See {@link CommandExecutor#foreignKeysHold}. */
    public boolean foreignKeysHold() throws SQLException {
        return executor.foreignKeysHold();
    }

    /** Call it after a statement that the executor doesn't know of. */
    public void forgetCounts() {
        areCountsUnsure = true;
    }

    private QueryCost cost(RecordedStatement recorded) {
        return analyzer.schema().cost(recorded.statement().sql());
    }

    /** See {@link CommandExecutor#failsAlone}. */
    public boolean failsAlone(CommandExecutor.TransactionLost loss) {
        return executor.failsAlone(loss);
    }

    /** Begins again after a statement has rolled back the SQLite transaction. */
    public void restart(SessionValues session) throws SQLException {
        writer.rollback();
        begin(session, true);
        start(session);
    }

    /** See {@link CommandExecutor#repeat}. */
    public void repeat(RecordedStatement recorded, StatementResult.@Nullable Failed known)
            throws SQLException, CommandExecutor.TransactionLost {
        watched(() -> executor.repeat(recorded, known));
    }

    /** Runs a write again that has succeeded before. After a failure, the caller must roll back. */
    public StatementResult redo(RecordedStatement recorded) throws SQLException, CommandExecutor.TransactionLost {
        return watched(() -> executor.redo(recorded));
    }

    /** Runs a read, which sees the transaction's snapshot and its own writes. */
    public StatementResult read(RecordedStatement recorded) throws SQLException, CommandExecutor.TransactionLost {
        return watched(() -> withinLengthLimit(recorded, () -> executor.read(recorded)));
    }

    /** Returns the next rows of the query that is being read in pages, or the first of this one if there is none. */
    public StatementResult readPage(RecordedStatement recorded) throws SQLException, CommandExecutor.TransactionLost {
        PagedQuery query = paged == null ? executor.openQuery(recorded) : paged;
        paged = query;
        StatementResult page = watched(() -> withinLengthLimit(recorded, () -> query.next(PAGE_BYTES)));
        if (query.isFinished()) {
            closePages();
        }
        return page;
    }

    public boolean hasMorePages() {
        return paged != null;
    }

    private void closePages() throws SQLException {
        PagedQuery query = paged;
        paged = null;
        if (query != null) {
            query.close();
        }
    }

    private StatementResult withinLengthLimit(RecordedStatement recorded, Execution<SQLException> read)
            throws SQLException, CommandExecutor.TransactionLost {
        QueryCost cost = cost(recorded);
        if (cost.isOrdinary()) {
            return read.run();
        }
        try (LengthLimit limit = LengthLimit.forValues(writer.connection(), limits, cost.values())) {
            StatementResult result = read.run();
            Optional<StatementResult.Failed> violation = limit.violation(result);
            return violation.isPresent() ? violation.get() : result;
        }
    }

    private interface Execution<E extends Exception> {
        StatementResult run() throws SQLException, CommandExecutor.TransactionLost, E;
    }

    /** A statement that was stopped fails whatever its result, as the interrupt may have rolled the transaction back. */
    private <E extends Exception> StatementResult watched(Execution<E> statement)
            throws SQLException, CommandExecutor.TransactionLost, E {
        if (workLimit.isExceeded()) {
            throw interrupted();
        }
        checkNotStopped();
        steps.addAndGet(STEPS_PER_STATEMENT);
        watch.begin(writing);
        try {
            StatementResult result = statement.run();
            if (result instanceof StatementResult.Failed failed) {
                machine.damage().noticeCode(failed.code());
            }
            return result;
        } catch (SQLException | DataAccessException e) {
            machine.damage().notice(e);
            throw e;
        } finally {
            watch.end();
            checkNotStopped();
        }
    }

    private void checkNotStopped() throws SQLException, CommandExecutor.TransactionLost {
        StopReason reason = watch.stopReason();
        if (reason == StopReason.MEMORY) {
            throw new CommandExecutor.TransactionLost(OUT_OF_MEMORY);
        } else if (reason != null) {
            throw interrupted();
        }
    }

    /** Returns what a statement throws that has exceeded its {@link WorkLimit}. */
    public static SQLException interrupted() {
        return new SQLiteException("interrupted", SQLiteErrorCode.SQLITE_INTERRUPT);
    }

    /** Runs one of Lightraft's own statements. */
    public void execute(String sql) throws SQLException {
        executor.noteOtherUse();
        areCountsUnsure = true;
        writer.execute(sql);
    }

    /** Like {@link #execute}, for a statement that may run for long. It can be interrupted. */
    public void executeWatched(String sql, @Nullable Object... parameters)
            throws SQLException, CommandExecutor.TransactionLost {
        executor.noteOtherUse();
        areCountsUnsure = true;
        watched(() -> {
            writer.execute(sql, parameters);
            return StatementResult.NOTHING;
        });
    }

    /**
     * Gives a reader a new snapshot, in which it fills TEMP tables without foreign keys, checks and listeners. It is not
     * used for another transaction.
     */
    public void beginScratchWork() throws SQLException {
        if (writing) {
            throw new IllegalStateException("only a reader may do without constraints");
        }
        unfitForReuse = true;
        writer.pauseUpdateListeners(/* paused= */ true);
        writer.rollback(); // within a transaction, foreign keys can't be switched off
        SqliteConnections.execute(sqlite(), "PRAGMA foreign_keys = OFF");
        SqliteConnections.execute(sqlite(), "PRAGMA ignore_check_constraints = ON");
        writer.execute("BEGIN");
        SqliteConnections.loadSchema(sqlite());
    }

    /** Gives a statement the current time, and a seed of its own. */
    public RecordedStatement now(Statement statement) {
        return new RecordedStatement(
                statement, new RecordedStatement.Moment(System.currentTimeMillis(), time.nextSeed(rules)));
    }

    /** Starts to measure the work of the statements that follow. */
    public WorkLimit measureWork() {
        return new WorkLimit(steps::get, WorkLimit.UNLIMITED, time);
    }

    /** Makes the statements that follow throw SQLITE_INTERRUPT once they have taken this many steps together. */
    public WorkLimit limitWork(long maxSteps) {
        stopWhen(new WorkLimit(steps::get, maxSteps, time));
        return workLimit;
    }

    public void stopWhen(WorkLimit limit) {
        workLimit = limit;
        watch.limit(limit);
    }

    /** Sets who is told of written rows; see {@link WriteConnection#onRowWritten}. */
    public void onRowWritten(@Nullable ObjLongConsumer<String> listener) {
        onRowWritten = listener;
    }

    /** Whether this connection plans statements differently from a fresh one. */
    public boolean needsReopen() {
        return writer.needsReopen();
    }

    /** Whether the statements so far have left the connection as it was when the SQLite transaction began. */
    public boolean isUnchanged() {
        return !isOutdated() && writer.settings().areUnchanged();
    }

    /** Interrupts the running statement, if any. May be called by any thread. */
    public void interrupt() {
        watch.stop(StopReason.CANCELLED);
    }

    /** Rolls back the SQLite transaction, if there is one. */
    void rollback() {
        watch.reads(null);
        try {
            endStatements();
            writer.rollback();
            if (mayBeLarge()) {
                // Other writers wait meanwhile, so it takes only a small part of the time that they have waited.
                WriteAheadLog.discardRolledBack(writer, Duration.ofNanos((time.nanoTime() - writesSinceNanos) / 10));
            }
            writing = false;
        } catch (SQLException e) {
            unfitForReuse = true;
        }
    }

    private void endStatements() throws SQLException {
        stopWhen(WorkLimit.NONE);
        onRowWritten = null;
        closePages();
    }

    private boolean mayBeLarge() {
        return writing && time.nanoTime() - writesSinceNanos > LARGE_NANOS;
    }

    /**
     * Whether the connection must not be reused: it was interrupted, or no longer behaves like the writer's. SQLite
     * tells other connections about a new schema, but not about new statistics.
     */
    public boolean isOutdated() {
        return unfitForReuse || watch.stopReason() != null || writer.needsReopen() || generation != gate.generation();
    }

    void close() {
        watch.close();
        try {
            executor.close();
            writer.close();
        } catch (SQLException e) {
            unfitForReuse = true;
        }
    }
}
