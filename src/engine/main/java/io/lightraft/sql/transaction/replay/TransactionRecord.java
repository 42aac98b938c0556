package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.analysis.StatementAnalysis;
import io.lightraft.sql.analysis.TableSet;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.apply.Counts;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.RecordedStatement.PinnedRowids;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.memory.HeapCost;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.Isolation;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.connection.WorkLimit;
import io.lightraft.sql.transaction.lock.LockKey;
import io.lightraft.sql.transaction.lock.LockMode;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.lock.LockTable;
import io.lightraft.sql.transaction.lock.RowLocks;
import io.lightraft.sql.transaction.rewrite.StatementPlanner;
import io.lightraft.sql.transaction.rewrite.WritePlan;
import io.lightraft.sql.transaction.rowid.TransactionRowids;
import io.lightraft.sql.transaction.rows.CommittedRows;
import io.lightraft.sql.transaction.rows.RowHashes;
import io.lightraft.sql.transaction.rows.RowSource;
import io.lightraft.sql.transaction.rows.TouchedRows;
import io.lightraft.sql.transaction.rows.WriteLocks;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What the leader keeps of a transaction: the statements for the log, and what it takes to replay them on a later state.
 * The isolation level only decides {@link #recordsReads} and {@link #locksRows}. Used by one thread at a time.
 */
public final class TransactionRecord {
    /** A row's key takes the heap of about two locks, and one transaction may use an eighth of what locks may. */
    private static final int LOCKS_PER_KEY = 16;

    /** A statement looks at each step, and a step takes much more memory than its entry in the log. */
    private static final int MAX_UNMERGED_STEPS = 256;

    private static final int STEP_BYTES = 500;
    private static final int LOCK_BYTES = 16;
    private static final int KEY_BYTES = 100;
    private static final int UNSTABLE_WRITE_BYTES = 300;

    /**
     * A query that a replay must answer in the same way.
     *
     * @param position how many statements the log had when it ran
     * @param inputs the tables on which its result depends; all, unless it ran without the transaction's writes
     * @param checksWrites whether it only has to show that the {@link UnstableWrites} have left the same rows
     */
    record Read(
            int position,
            RecordedStatement recorded,
            SqlText text,
            Counts counts,
            ExpectedResult expected,
            TableSet inputs,
            boolean checksWrites) {}

    /** All that ROLLBACK TO goes back to. */
    private record Savepoint(
            String name,
            RecordedLog.End end,
            int steps,
            int hashes,
            int locks,
            int settings,
            Replays replays,
            UnstableWrites.Tables unstable,
            UsedDefinitions definitions,
            TemporaryCopies copies) {}

    private final Isolation isolation;
    private final TransactionRowids rowids;
    private final RowLocks.Locker locker;
    private final RecordServices services;
    private final RecordedLog log = new RecordedLog();
    private final ReplayBudget budget = new ReplayBudget();
    private final RowHashes hashes = new RowHashes();

    /** Those from while it could be replayed, like the reads. */
    private final Steps steps = new Steps();

    private final List<Read> reads = new ArrayList<>();
    private final Set<String> texts = new HashSet<>();
    private final List<Savepoint> savepoints = new ArrayList<>();
    private final List<Statement> settings = new ArrayList<>();
    private final Set<String> writtenTables = new TreeSet<>();
    private final Set<String> withUntrackedRows = new TreeSet<>();

    private final UnstableWrites unstable = new UnstableWrites();
    private final TriggerReach reach = new TriggerReach();

    private SessionValues session;
    private Counts sessionCounts = log.end().counts();
    private Replays replays = Replays.ANYWHERE;
    private boolean followsClock;
    private boolean isOneStatement;
    private boolean hasWaitedForTable;
    private long replayNanos;
    private long bytesInParts;
    private @Nullable RollbackRecovery recovery;

    /** The generation of the schema in which it got its answers. */
    private int generation;

    /** The {@code last_sql_index} of the committed state on which all answers were last seen together, if that is known. */
    private OptionalLong validAt = OptionalLong.empty();

    private UsedDefinitions definitions = UsedDefinitions.NONE;
    private TemporaryCopies copies = TemporaryCopies.NONE;

    /** The number of its hashes before it changed the schema. */
    private int hashesOfCommittedSchema;

    /** Null until it is needed, and after each DDL. */
    private @Nullable OwnSchema ownSchema;

    public TransactionRecord(
            Isolation isolation,
            SessionValues session,
            TransactionRowids rowids,
            RowLocks.Locker locker,
            RecordServices services) {
        this.isolation = isolation;
        this.session = session;
        this.rowids = rowids;
        this.locker = locker;
        this.services = services;
        if (session.rowid() != null) {
            startWith(session.rowid(), session.changes());
        }
    }

    /** Whether every answer must be the same in a replay. Failures and what ROLLBACK TO has undone then stay in the log. */
    public boolean recordsReads() {
        return isolation == Isolation.SERIALIZABLE;
    }

    public boolean locksRows() {
        return isolation == Isolation.READ_COMMITTED;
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

    public RowHashes hashes() {
        return hashes;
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
        addRead(query, text, inputs, /* checksWrites= */ false);
    }

    /** Like {@link #addRead}, for as long as the {@link UnstableWrites} need guards. */
    public void addCheckOfWrites(Execution query, SqlText text) {
        addRead(query, text, TableSet.ALL, /* checksWrites= */ true);
    }

    private void addRead(Execution query, SqlText text, TableSet inputs, boolean checksWrites) {
        if (canWait()) {
            charge(query, text);
            if (checksAllReads()) {
                budget.chargeMemory(text.sql().length());
            }
            reads.add(new Read(
                    log.end().statements(),
                    query.recorded(),
                    text,
                    query.before(),
                    ExpectedResult.of(query.result()),
                    inputs,
                    checksWrites));
        }
    }

    /** Adds a statement for the log. Only a write with row locks has a plan. */
    public void addWrite(Execution write, SqlText text, Footprint footprint, Optional<WritePlan> plan)
            throws SQLException {
        RecordedLog.End start = log.end();
        int bytes = log.add(write);
        if (plan.isPresent() && !plan.get().isTemporary()) {
            writtenTables.addAll(plan.get().effects().written());
        }
        if (hasChangedDefinitions()
                && plan.filter(planned -> planned.effects().passesOn()).isPresent()) {
            makeUnreplayable(); // it may write tables that it has not locked
        }
        if (!canWait()) {
            return;
        }
        charge(write, text);
        budget.chargeMemory(bytes);
        steps.add(new Step.Single(
                start,
                footprint,
                write.steps(),
                write.recorded(),
                text,
                ExpectedResult.of(write.result()),
                write.hasFailed(),
                plan.filter(this::locksAgain)));
    }

    /** Whether a replay of a write may find rows that are not locked yet. */
    private boolean locksAgain(WritePlan plan) {
        boolean searchesAgain = plan.effects().passesOn() || plan.effects().mayReplaceRowsOf(plan.table());
        return !hasChangedDefinitions() && !plan.isTemporary() && (searchesAgain || checksAllReads());
    }

    /** Notes the tables and views whose definitions a write with row locks depends on. */
    public void dependOn(Set<String> tables, TransactionConnection connection) throws SQLException {
        definitions = definitions.with(tables, planner(connection), connection.settings(session));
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
        int from = usesTemporaryObjects() ? steps.afterDefinitions(saved) : saved;
        if (recordsReads() || !isReplayable() || steps.size() - from <= MAX_UNMERGED_STEPS) {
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

    // What a replay depends on.

    /** If it is not, its transaction moves to another state of the database only when it has to wait, or not at all. */
    public boolean isReplayable() {
        return canWait() && !hasChangedDefinitions() && !checksAllReads();
    }

    /** Whether its transaction can give up the write lock while it waits, even if it then has to take it again. */
    public boolean canWait() {
        return replays.arePossible();
    }

    /** Whether its transaction can give up the write lock between two statements, as it is no migration. */
    public boolean canGiveUpWriteLock() {
        return canWait() && !hasChangedDefinitions();
    }

    /** Whether it can be replayed, but only by a holder of the write lock; see {@link Replays}. */
    public boolean replaysNeedWriteLock() {
        return replays.needWriteLock();
    }

    /** Whether it {@link #canWait}, and is a migration; see {@link Replays#changedDefinitions}. */
    public boolean hasChangedDefinitions() {
        return replays.changedDefinitions();
    }

    /** Whether a replay has to repeat each query from now on, although it has row locks. */
    public boolean checksAllReads() {
        return replays.checksAllReads();
    }

    /**
     * Notes that the statement that is added next is DDL.
     *
     * @param changedSchema false if it has left the schema of the database itself as it was
     */
    public void changeDefinitions(boolean changedSchema) {
        if (canGiveUpWriteLock()) {
            hashesOfCommittedSchema = hashes.size();
        }
        replays = replays.afterDefinition(changedSchema);
    }

    /** Notes that a transaction with row locks is about to create a TEMP object. */
    public void addTemporaryObject() {
        replays = replays.withTemporaryObjects();
    }

    /** See {@link #addTemporaryObject}. */
    public boolean usesTemporaryObjects() {
        return replays.hasTemporaryObjects();
    }

    public TemporaryCopies copies() {
        return copies;
    }

    public void setCopies(TemporaryCopies now) {
        copies = now;
    }

    /** Notes that locks don't keep the present statement the same in a replay. */
    public void checkAllReads() {
        replays = replays.checkingAllReads();
    }

    /** Called before it gives up the write lock. A replay compares hashes before it repeats any DDL. */
    public void forgetRowsOfOwnSchema() {
        if (hasChangedDefinitions()) {
            hashes.truncate(hashesOfCommittedSchema);
        }
    }

    /** Returns the texts of its statements, if it {@link #recordsReads} and {@link #canWait}. */
    public Set<String> texts() {
        return texts;
    }

    /** The transaction must have a connection of its own, and keep it. */
    public void makeUnreplayable() {
        replays = Replays.NOWHERE;
        if (recordsReads()) { // otherwise ROLLBACK TO may make it replayable again
            budget.spendAll();
            steps.truncate(0);
            reads.clear();
            texts.clear();
        }
    }

    /** Whether it is about to be refused more heap, so that it must {@link #forgetReplays}. */
    public boolean fillsHeap() {
        return heapBytes() > services.locks().maxRecordBytes();
    }

    /** Like {@link #makeUnreplayable}, but frees all that a replay needs. Not even ROLLBACK TO undoes that. */
    public void forgetReplays() {
        replays = Replays.NOWHERE;
        steps.truncate(0);
        reads.clear();
        hashes.truncate(0);
        unstable.clear();
        reach.rollBack(0);
        savepoints.replaceAll(saved -> new Savepoint(
                saved.name,
                saved.end,
                0,
                0,
                saved.locks,
                saved.settings,
                replays,
                unstable.tables(),
                saved.definitions,
                saved.copies));
    }

    /** Stops keeping what a replay needs if that has become too much, unless its row locks rely on replays. */
    public void trim(ReplayBudget.Retention retention) {
        if ((recordsReads() || !isReplayable()) && budget.exceeds(retention)) {
            makeUnreplayable();
        }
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
        if (steps.size() > 0 || !canWait() || fitsGeneration(connection)) {
            return false;
        }
        StatementPlanner schema = planner(connection);
        return reads.stream()
                .flatMap(read -> schema.objectsNamedIn(read.text.sql()).stream())
                .noneMatch(object -> object.type() == SchemaObject.Type.VIEW);
    }

    /** Call it once all its answers were seen there. Its queries may read other tables now. */
    void moveToNewSchema(TransactionConnection connection) {
        generation = connection.generation();
        reads.replaceAll(read -> new Read(
                read.position, read.recorded, read.text, read.counts, read.expected, TableSet.ALL, read.checksWrites));
    }

    /** Whether its writes mean the same in the connection's schema. */
    boolean fitsSchema(TransactionConnection connection) throws SQLException {
        return fitsGeneration(connection)
                && (definitions.isEmpty()
                        || definitions.areUnchangedIn(planner(connection), connection.settings(session)));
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

    /** Returns the position in the log of the write that is added next. */
    public int nextPosition() {
        return log.end().statements();
    }

    public UnstableWrites unstable() {
        return unstable;
    }

    TriggerReach reach() {
        return reach;
    }

    /** Whether a replay may fail if others commit changes to the tables that it guards. */
    public boolean needsGuards() {
        return unstable.needGuards() || !reads.isEmpty();
    }

    /** Whether a {@link RowListing} might let it do without guards. */
    public boolean hasRowsToList() {
        return unstable.hasUntried() && canWait();
    }

    /** Returns how to ask for locks. A wait may last, or end in a deadlock, so it first lists the rows that it can. */
    public LockTable.IfTaken ifTaken(LockTable.IfTaken wanted) {
        return wanted == LockTable.IfTaken.WAIT && hasRowsToList() ? LockTable.IfTaken.POSTPONE : wanted;
    }

    /** Replaces the guarded write at a position of the log by one that has the same result on any later state. */
    void replaceGuarded(int position, RecordedStatement listed) {
        replaceInLog(position, listed);
        if (unstable.at(position).orElseThrow().plan().searchesView()) {
            unstable.keepGuarded(position); // nothing locks the view's rows, so a replay may find others
        } else {
            unstable.removeGuarded(position);
        }
    }

    /** Called after a {@link RowListing}. */
    void settle() {
        unstable.settleTables();
        if (!unstable.needGuards()) {
            reads.removeIf(Read::checksWrites);
        }
    }

    void replaceInLog(int position, RecordedStatement other) {
        int step = steps.positionOf(position);
        if (steps.get(step) instanceof Step.Single write) {
            replace(step, write, other);
        } else {
            log.replace(position, other);
        }
    }

    /** Whether its plans know all triggers, and nothing but its log repeats its writes. */
    public boolean canPinRowids(TransactionConnection connection) {
        return recovery == null && (isReplayable() || !connection.hasChangedSchema());
    }

    /** See {@link TriggerReach#add}, for the write that is added next. */
    public Set<String> noteReach(WritePlan plan, TouchedRows touched, TransactionConnection connection)
            throws SQLException {
        boolean mayLimit = connection.rules().limitsReachOfTriggers() && canPinRowids(connection) && keepsFirstRuns();
        return reach.add(nextPosition(), plan, touched, planner(connection), mayLimit);
    }

    /** A request that commits by itself has shown its client nothing, and its replay may run at another time. */
    private boolean keepsFirstRuns() {
        return !isOneStatement && !followsClock;
    }

    /** Whether a {@link RowListing} may turn its writes into redo logs, which know only the committed schema. */
    public boolean mayHaveRedoLogs(TransactionConnection connection) {
        return connection.rules().allowsSchemaOverlays()
                && recovery == null
                && !connection.hasChangedSchema()
                && !usesTemporaryObjects()
                && keepsFirstRuns();
    }

    /** Whether a write has pinned that rowid. The table is spelled as in the schema. */
    boolean hasPinned(String table, long rowid) {
        return unstable.numbering(AsciiCase.lower(table)).keySet().stream()
                .flatMap(position -> pinAt(position, table).stream())
                .anyMatch(pin -> pin.first() <= rowid && rowid <= pin.last());
    }

    /** Returns what the write at a position of the log has pinned in a table, which is spelled as in the schema. */
    Optional<PinnedRowids> pinAt(int position, String table) {
        return log.get(position).pins().stream()
                .filter(pin -> pin.table().equals(table))
                .findFirst();
    }

    /** Sets the pin of the write at a position of the log in one table. */
    public void pin(int position, PinnedRowids rowids) {
        RecordedStatement write = log.get(position);
        List<PinnedRowids> pins = new ArrayList<>(write.pins());
        pins.removeIf(pin -> pin.table().equals(rowids.table()));
        pins.add(rowids);
        replaceInLog(position, write.with(pins));
    }

    /** Returns the size of the listed rows that the nodes store for it. */
    public long bytesInParts() {
        return bytesInParts;
    }

    void addPart(long bytes) {
        bytesInParts += bytes;
    }

    /** Notes a table that a write without a plan affects. */
    public void addWrittenTable(String table) {
        writtenTables.add(table);
    }

    /** Whether a write with row locks may have changed a table. ROLLBACK TO may have undone that. */
    public boolean mayHaveWritten(String table) {
        return writtenTables.contains(table);
    }

    /** Notes that a replay may change rows of a table that have no hash, and that the update hook doesn't report. */
    public void addUntrackedRows(String table) {
        withUntrackedRows.add(table);
    }

    /** See {@link #addUntrackedRows}. */
    public boolean hasUntrackedRows(String table) {
        return withUntrackedRows.contains(table);
    }

    public StatementAnalysis analysis(SqlText text) {
        return services.tables().analysis(settings(), text);
    }

    public StatementPlanner planner(TransactionConnection connection) throws SQLException {
        return connection.hasChangedSchema()
                ? new StatementPlanner(ownSchema(connection).plans(), connection.sqlite())
                : services.plans().on(connection);
    }

    private OwnSchema ownSchema(TransactionConnection connection) throws SQLException {
        if (ownSchema == null) {
            ownSchema = OwnSchema.read(connection.sqlite());
        }
        return ownSchema;
    }

    /** Whether it has TEMP objects that its plans don't know. */
    public boolean hasUnplannedObjects(TransactionConnection connection) throws SQLException {
        return connection.hasChangedSchema()
                && !ownSchema(connection).unplanned().isEmpty();
    }

    /** Whether such an object is a table of that name, hides one, or is a trigger on it. */
    public boolean hasTemporary(String table) {
        return ownSchema != null
                && ownSchema.unplanned().stream()
                        .anyMatch(object -> AsciiCase.lower(object.table()).equals(table));
    }

    public void willChangeSchema(TransactionConnection connection) {
        connection.willChangeSchema();
        ownSchema = null;
    }

    /** Prepares to find the locks of a write that has just run on the connection. */
    public WriteLocks locksOf(WritePlan plan, TransactionConnection writer, CommittedRows committed)
            throws SQLException {
        return new WriteLocks(
                plan,
                planner(writer),
                RowSource.of(writer),
                committed,
                hashes,
                settings().has(Setting.FOREIGN_KEYS),
                locker.limitPerWrite(),
                maxKeysPerWrite());
    }

    /** Returns how many rows without rowids a write may lock one by one. */
    public int maxKeysPerWrite() {
        return Math.max(WritePlan.MAX_LISTED_ROWS, locker.room() / LOCKS_PER_KEY - hashes.keyCount());
    }

    public CommittedRows committedRows() {
        return new CommittedRows(services.connections(), session);
    }

    // Savepoints, unless reads are recorded.

    public void addSetting(Statement pragma) {
        settings.add(pragma);
    }

    /** Marks the present, after the SAVEPOINT itself was added. */
    public void addSavepoint(String name) {
        savepoints.add(new Savepoint(
                name,
                log.end(),
                steps.size(),
                hashes.size(),
                locker.count(),
                settings.size(),
                replays,
                unstable.tables(),
                definitions,
                copies));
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
        release(savepoint + 1);
        log.truncate(saved.end);
        steps.truncate(saved.steps);
        reads.removeIf(read -> read.position >= saved.end.statements());
        hashes.truncate(saved.hashes);
        replays = saved.replays;
        unstable.rollBack(saved.end.statements(), saved.unstable);
        locker.releaseAfter(saved.locks, unstable.guardsOfShownTables()); // what the client has seen must still stay
        reach.rollBack(saved.end.statements());
        definitions = saved.definitions;
        copies = saved.copies;
        ownSchema = null;
        List<Statement> later = settings.subList(saved.settings, settings.size());
        List<Statement> lasting = List.copyOf(later);
        later.clear();
        return lasting;
    }

    // The COMMIT.

    /** Returns the statements that its COMMIT appends. */
    public Command.Write loggedStatements() {
        return log.asWrite();
    }

    /** Whether COMMIT and ROLLBACK would be the same. */
    public boolean isEmpty() {
        return locksRows() && log.end().statements() == 0 && locker.count() == 0;
    }

    public long loggedBytes() {
        return log.bytes();
    }

    /** Estimates the memory that grows with its statements. */
    public long heapBytes() {
        long unbounded = locksRows()
                ? (long) STEP_BYTES * (steps.size() + reads.size())
                        + (long) LOCK_BYTES * hashes.size()
                        + (long) KEY_BYTES * hashes.keyCount()
                        + (long) UNSTABLE_WRITE_BYTES * unstable.size()
                        + reach.heapBytes()
                : 0;
        return HeapCost.ofArrays(log.end().statements(), log.bytes()) + unbounded;
    }

    /** Returns the locks with which its COMMIT waits for the guards of others. */
    public LockSet commitLocks() {
        return commitLocksOf(writtenTables);
    }

    /** Like {@link #commitLocks}, for some tables. */
    public static LockSet commitLocksOf(Set<String> tables) {
        LockSet locks = new LockSet();
        tables.forEach(table -> locks.add(LockKey.ofContent(table), LockMode.COMMIT));
        return locks;
    }

    /**
     * Whether all that its writes depend on is locked, so that only writers who ignore row locks can change it. Without
     * foreign keys a row doesn't lock its parent, and deferred ones are checked only when it is applied.
     */
    public boolean isCoveredByLocks() {
        Settings own = settings();
        return locksRows()
                && isReplayable()
                && reads.isEmpty()
                && steps.areCoveredByLocks()
                && own.has(Setting.FOREIGN_KEYS)
                && !own.has(Setting.DEFER_FOREIGN_KEYS);
    }

    /** Returns the encoded command for the log in pieces, for the state with that {@code last_sql_index}. */
    public List<byte[]> command(IdempotencyKey key, long base) {
        return log.command(session, key, base);
    }
}
