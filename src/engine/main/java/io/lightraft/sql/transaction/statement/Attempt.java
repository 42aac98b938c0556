package io.lightraft.sql.transaction.statement;

import io.lightraft.sql.analysis.StatementAnalysis;
import io.lightraft.sql.analysis.TableSet;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.apply.Counts;
import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.guard.ShadowTables;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.UnfinishedIndex;
import io.lightraft.sql.text.FeedPragma;
import io.lightraft.sql.text.LockingClause;
import io.lightraft.sql.text.SchemaText;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.SqlText.Kind;
import io.lightraft.sql.text.SqlTexts;
import io.lightraft.sql.text.TransactionControl;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.lock.LockKey;
import io.lightraft.sql.transaction.lock.LockMode;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.lock.LockTable;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.replay.Execution;
import io.lightraft.sql.transaction.replay.Footprint;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.replay.UnstableWrites;
import io.lightraft.sql.transaction.rewrite.ColumnUse;
import io.lightraft.sql.transaction.rewrite.RedefinedTables;
import io.lightraft.sql.transaction.rewrite.StatementPlanner;
import io.lightraft.sql.transaction.rewrite.WriteEffects;
import io.lightraft.sql.transaction.rewrite.WritePlan;
import io.lightraft.sql.transaction.statement.Outcome.Done;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;

/** One attempt to run a statement, to get its locks, and to record it. It never waits. */
public final class Attempt {
    /** Which statements go into the log. */
    public enum Logging {
        WRITES,
        /** For one write with an idempotency key: its repeat gets the only result in the log. */
        ONE_WRITE,
        /** For a request of several statements with an idempotency key: its repeat gets all results from the log. */
        EVERY_STATEMENT
    }

    /**
     * What all attempts at one statement share.
     *
     * @param lockMark the count of the transaction's locks before the first attempt
     */
    public record Request(
            Statement statement, SqlText text, LockTable.IfTaken ifTaken, Logging logging, int lockMark) {}

    private static final StatementResult.Failed INDEX_UNFINISHED = new StatementResult.Failed(
            ErrorCode.LOCK_NOT_AVAILABLE.refine(SqlErrors.BUSY),
            "the index is still being built, and can't advance while this statement holds the write lock."
                    + " Try again once PRAGMA index_builds no longer lists it");

    static final Outcome RETRY = new Outcome.Unfit(Finding.ROWIDS_TAKEN);

    final TransactionRecord record;
    final Workspace workspace;
    final Request request;
    final StatementLocks locks;
    final TriggerRowids triggerRowids;
    private final long clockMillis = System.currentTimeMillis();

    /** The queries that a replay must answer in the same way, if the statement succeeds. */
    private final List<Execution> checks = new ArrayList<>(0);

    /** The tables in which a replay must repeat the writes before a position exactly, if the statement succeeds. */
    private final Map<String, Integer> shownWrites = new HashMap<>(0);

    private LockSet guardsOfShownWrites = new LockSet();

    /** Whether it uses rows that a replay could write differently without anybody noticing. */
    private boolean needsChecks;

    /** Whether the checks are needed for that reason alone. */
    private boolean onlyChecksWrites = true;

    public Attempt(TransactionRecord record, Workspace workspace, Request request) {
        this.record = record;
        this.workspace = workspace;
        this.request = request;
        locks = new StatementLocks(record, request);
        triggerRowids = new TriggerRowids(this);
    }

    /** Runs the statement. One that changes more than rows needs the write lock. */
    public Outcome run() throws SQLException, TransactionLost, TransactionEndedException {
        workspace.mergeSteps(record);
        record.inheritRowid(workspace.any());
        if (request.text.control().isSavepoint() && !record.recordsReads()) {
            return savepoint(request.text.control());
        }
        if (record.usesTemporaryObjects()) {
            temporaryTables().updateCopiesBefore(request.text);
        }
        boolean isDone = false;
        try {
            Optional<Outcome> blocked = stabilizeInputs();
            Outcome outcome = blocked.isPresent() ? blocked.get() : run(request.statement, request.text);
            if (outcome instanceof Done) {
                if (record.usesTemporaryObjects()) {
                    temporaryTables().noteUseBy(request.text, outcome);
                }
                recordChecks();
                locks.settle();
                isDone = true;
            }
            return outcome;
        } finally {
            if (!isDone) {
                locks.forgetRows();
            }
        }
    }

    /** Records a statement whose {@link Rehearsal} has succeeded, without running it. It needs the write lock. */
    public Outcome keepRehearsed() throws SQLException, TransactionEndedException {
        TransactionConnection connection = workspace.any();
        if (findsUnfinishedIndex(request.text)) {
            return answer(INDEX_UNFINISHED);
        }
        record.inheritRowid(connection);
        record.makeUnreplayable();
        Execution unrun = withoutRunning(connection, now(request.statement));
        keepBarrier(unrun);
        return new Done(unrun.result());
    }

    /** Returns what a statement gives that succeeds, and changes neither rows nor counts. */
    private Execution withoutRunning(TransactionConnection connection, RecordedStatement statement) {
        Counts counts = record.logCounts();
        StatementResult result = new StatementResult.Changed(counts.rowsAffected(), counts.rowid());
        return new Execution(connection, statement, counts, result, counts, 0, 0);
    }

    /** What a client has seen of its writes must be what gets committed. So their replays may no longer differ. */
    Optional<Outcome> stabilizeInputs() throws SQLException, TransactionEndedException {
        if (record.unstable().isEmpty() || !record.canWait() || record.checksAllReads()) {
            return Optional.empty();
        }
        Set<String> used = tablesShown();
        LockSet guards = new LockSet();
        List<String> pinnable = new ArrayList<>();
        List<String> floating = new ArrayList<>();
        for (String name : used) {
            UnstableWrites.Table table = record.unstable().table(name).orElse(null);
            if (table == null) {
                continue;
            }
            boolean canPin = table.isAppendedTo() && triggerRowids.canPin(name);
            if (canPin) {
                pinnable.add(name);
            } else {
                floating.add(name);
            }
            if (!canPin || !table.differsOnlyInRowids()) {
                guards.addAll(table.guards());
            }
            needsChecks |= !table.isHashed();
        }
        if (floating.isEmpty() && pinnable.isEmpty()) {
            return Optional.empty();
        } else if (needsChecks) {
            used.forEach(table -> guards.add(LockKey.ofContent(table), LockMode.SHARE));
        }
        Optional<Outcome> blocked = guards.isEmpty()
                ? Optional.empty()
                : locks.guard(guards, "it uses rows that its triggers or an unrepeatable write have changed");
        if (blocked.isPresent()) {
            return blocked;
        }
        for (String name : pinnable) {
            if (triggerRowids.pin(name)) {
                return Optional.of(RETRY);
            }
        }
        workspace.with(neededSteps()); // this replay is the one that counts
        floating.stream()
                .filter(name -> !record.unstable().numbering(name).isEmpty())
                .forEach(record.unstable()::noteUsedRowids);
        guardsOfShownWrites = guards;
        used.forEach(table -> shownWrites.put(table, record.nextPosition()));
        return Optional.empty();
    }

    /** Like {@link #tablesUsed}, with the unstable tables whose keys it may refer to, or read from their counters. */
    private Set<String> tablesShown() throws SQLException, TransactionEndedException {
        Set<String> tables = tablesUsed();
        String target = request.text.head().countsRows() ? request.text.head().table() : null;
        if (target != null && !request.text.head().verb().equals("DELETE")) {
            planner().table(target).stream()
                    .flatMap(table -> table.parents().stream())
                    .filter(record.unstable()::mayHaveInsertedInto)
                    .forEach(tables::add);
        }
        if (tables.contains(WriteEffects.SEQUENCES)) {
            for (String name : record.unstable().tableNames()) {
                if (planner()
                        .table(name)
                        .filter(table -> table.definition().hasAutoincrement())
                        .isPresent()) {
                    tables.add(name);
                }
            }
        }
        return tables;
    }

    /** Returns the tables that the statement both names and reads. A column or a text may be spelled like a table. */
    Set<String> tablesUsed() throws SQLException, TransactionEndedException {
        return TableLocks.used(planner().tablesNamedIn(request.text.sql()), record.analysis(request.text));
    }

    /** Runs the statement, or what is left of it once some of its subqueries have locked their rows. */
    Outcome run(Statement statement, SqlText text) throws SQLException, TransactionLost, TransactionEndedException {
        if (record.locksRows() && text.lock() != LockingClause.Lock.NONE) {
            return new LockingQuery(this, statement, text).run();
        }
        return runWithoutClauses(statement, text);
    }

    Outcome runWithoutClauses(Statement statement, SqlText text)
            throws SQLException, TransactionLost, TransactionEndedException {
        if (text.kind() == Kind.SETTING || text.kind() == Kind.CONTROL) {
            return control(statement);
        } else if (text.kind() != Kind.WRITE && text.kind() != Kind.TEMPORARY) {
            return logsEverything()
                    ? runAsWritten(statement)
                    : answer(read(statement).result());
        }
        SqlHead head = text.head();
        String violation = ShadowTables.isSuspect(head) ? workspace.any().violation(statement.sql()) : null;
        if (violation != null) {
            return answer(new StatementResult.Failed(SqlErrors.REFUSED, violation));
        } else if (findsUnfinishedIndex(text)) {
            return answer(INDEX_UNFINISHED);
        } else if (text.kind() == Kind.TEMPORARY && record.locksRows()) {
            return temporaryTables().create(statement);
        } else if (head.changesSchema()) {
            record.willChangeSchema(workspace.any());
        } else if (head.countsRows()) {
            return record.locksRows() ? new RowWrite(this).run(statement) : writeWithoutLocks(statement);
        } else if (FeedPragma.of(head) == FeedPragma.CONSUMED) {
            return runBarrier(statement);
        }
        return runAsWritten(statement);
    }

    /** Whether a CREATE INDEX IF NOT EXISTS would succeed although its index refuses no duplicates yet, and may fail. */
    private boolean findsUnfinishedIndex(SqlText text) throws SQLException, TransactionEndedException {
        Optional<String> index = SchemaText.indexUnlessItExists(text);
        return index.isPresent()
                && UnfinishedIndex.of(SchemaReader.of(workspace.any().sqlite()).find(index.get()))
                        .isPresent();
    }

    private TemporaryTables temporaryTables() {
        return new TemporaryTables(this, record);
    }

    /** Runs an INSERT, UPDATE or DELETE whose replay is checked by its answer alone. */
    private Outcome writeWithoutLocks(Statement statement)
            throws SQLException, TransactionLost, TransactionEndedException {
        TransactionConnection connection = workspace.with(neededSteps());
        GeneratedRowids rowids = new GeneratedRowids(record, connection);
        if (!workspace.hasWriteLock() && rowids.needWriteLock(statement, request.text)) {
            return new Outcome.Unfit(Finding.UNRESERVABLE_ROWIDS);
        }
        Optional<GeneratedRowids.Choice> choice = rowids.choose(statement, request.text, workspace.hasWriteLock());
        Execution run = record.write(
                connection, now(choice.map(GeneratedRowids.Choice::statement).orElse(statement)));
        choice.ifPresent(chosen -> rowids.ran(chosen, run));
        record.setSessionCounts(run.after());
        keep(run, run.hasFailed() ? barrier() : Footprint.ofRows(analysis()), Optional.empty());
        return new Done(run.result());
    }

    private Outcome control(Statement statement) throws SQLException, TransactionLost, TransactionEndedException {
        if (!record.recordsReads()) {
            record.addSetting(statement);
        }
        Done done = runBarrier(statement);
        return done.result() instanceof StatementResult.Failed ? done : new Done(StatementResult.NOTHING);
    }

    /** Runs a statement that locks no rows, and that any later one may depend on. */
    Done runBarrier(Statement statement) throws SQLException, TransactionLost, TransactionEndedException {
        Execution run = write(workspace.with(record.steps().neededFor(TableSet.ALL)), statement);
        if (run.hasFailed() && !record.recordsReads()) {
            workspace.undoTrial();
        } else {
            keepBarrier(run);
        }
        return answer(withSessionRowid(run.result()));
    }

    /** Runs a statement that has no plan. With row locks it needs the write lock, unless it fails. */
    Outcome runAsWritten(Statement statement) throws SQLException, TransactionLost, TransactionEndedException {
        if (record.recordsReads()) {
            if (request.text.head().changesSchema()) {
                limitReplays(/* changedSchema= */ true);
            }
            return runBarrier(statement);
        }
        TransactionConnection connection = workspace.any();
        long schemaVersion = connection.schemaVersion();
        Execution run = write(connection, statement);
        if (run.hasFailed() && !logsEverything()) {
            workspace.undoTrial();
        } else if (workspace.hasWriteLock()) {
            limitReplays(connection.schemaVersion() != schemaVersion);
            keepBarrier(run);
        } else {
            workspace.undoTrial();
            return new Outcome.Unfit(Finding.NOT_REPLAYABLE);
        }
        return answer(withSessionRowid(run.result()));
    }

    private void limitReplays(boolean changedSchema) throws SQLException, TransactionEndedException {
        if (RedefinedTables.isDefinition(request.text)) {
            record.changeDefinitions(changedSchema);
        } else if (record.recordsReads()) {
            record.makeUnreplayable();
        } else if (request.text.kind() != Kind.TEMPORARY && !analyzesTemporaryTable()) {
            record.checkAllReads();
        }
        if (record.usesTemporaryObjects() && record.hasUnplannedObjects(workspace.any())) {
            record.checkAllReads();
        }
    }

    private boolean analyzesTemporaryTable() throws SQLException, TransactionEndedException {
        return request.text.head().verb().equals("ANALYZE") && planner().isTemporary(request.text.head());
    }

    /** The log gets SAVEPOINT and RELEASE, so that a replay has the savepoints. ROLLBACK TO shortens the record instead. */
    private Outcome savepoint(TransactionControl control)
            throws SQLException, TransactionLost, TransactionEndedException {
        OptionalInt savepoint = record.findSavepoint(control.savepoint());
        if (savepoint.isEmpty() && control.kind() != TransactionControl.Kind.SAVEPOINT) {
            return new Done(new StatementResult.Failed(SqlErrors.ERROR, "no such savepoint: " + control.text()));
        }
        RecordedStatement statement = now(request.statement);
        // The shared writer may lack the savepoint, but SQLite must check the syntax of a new one.
        Execution run = workspace.hasWriteLock() || control.kind() == TransactionControl.Kind.SAVEPOINT
                ? record.write(workspace.any(), statement)
                : withoutRunning(workspace.any(), statement);
        if (run.hasFailed()) {
            return new Done(run.result());
        } else if (control.kind() == TransactionControl.Kind.ROLLBACK_TO) {
            rollBackTo(savepoint.getAsInt());
        } else {
            keep(run, Footprint.ofInert(analysis()), Optional.empty());
            if (control.kind() == TransactionControl.Kind.SAVEPOINT) {
                record.addSavepoint(control.savepoint());
            } else {
                record.release(savepoint.getAsInt());
            }
        }
        return new Done(StatementResult.NOTHING);
    }

    private void rollBackTo(int savepoint) throws SQLException, TransactionLost, TransactionEndedException {
        if (!workspace.hasWriteLock()) {
            workspace.undoTrial();
        }
        for (Statement pragma : record.rollBackTo(savepoint)) {
            control(pragma);
        }
    }

    // For the parts of a statement.

    StatementPlanner planner() throws SQLException, TransactionEndedException {
        return record.planner(workspace.any());
    }

    /**
     * Whether an UPDATE or DELETE keeps the write lock until it is in the log. Nothing replays it then, and nobody can
     * change its rows.
     */
    boolean commitsWithLock(WritePlan write) {
        return record.isOneStatement() && workspace.hasWriteLock() && !write.inserts();
    }

    /** Whether a replay has to repeat what the statement reads; see {@link #checked}. */
    boolean needsChecks() {
        return needsChecks || record.checksAllReads();
    }

    boolean logsEverything() {
        return request.logging == Logging.EVERY_STATEMENT;
    }

    /** Whether the log may get statements that the client has not sent. */
    boolean mayLogOwnStatements() {
        return request.logging == Logging.WRITES;
    }

    /** Keeps a write that prepares the statement, whatever becomes of that. Its COMMIT waits for guards on the table. */
    void keepOwnStatement(Execution write, String table) throws SQLException {
        record.addWrittenTable(table);
        SqlText text = SqlTexts.one(write.recorded().statement().sql());
        record.addWrite(write, text, Footprint.ofRows(analysisOf(text)), Optional.empty());
        workspace.keepWrite();
    }

    /** Returns the steps that the statement may depend on, to judge by its tables. */
    BitSet neededSteps() {
        return workspace.hasAllSteps()
                ? new BitSet()
                : record.steps().neededFor(record.analysis(request.text).reads());
    }

    Execution read(Statement query) throws SQLException, TransactionLost, TransactionEndedException {
        return checked(read(workspace.with(neededSteps()), query));
    }

    /** Runs a query that uses only some columns of the statement's tables. */
    Execution read(Statement query, ColumnUse columns) throws SQLException, TransactionLost, TransactionEndedException {
        BitSet needed = workspace.missing(neededSteps()).isEmpty()
                ? new BitSet()
                : record.steps().neededFor(record.analysis(request.text).reads(), columns);
        return checked(read(workspace.with(needed), query));
    }

    /** Notes a query for replays if its answer has to stay the same. */
    Execution checked(Execution query) {
        if (record.recordsReads() || (record.checksAllReads() && !query.hasFailed())) {
            addCheck(query);
        } else if (needsChecks && !query.hasFailed()) {
            addOnce(query);
        }
        return query;
    }

    void addCheck(Execution query) {
        onlyChecksWrites = false;
        addOnce(query);
    }

    private void addOnce(Execution query) {
        if (!checks.contains(query)) {
            checks.add(query);
        }
    }

    void recordChecks() {
        for (Execution query : checks) {
            if (onlyChecksWrites) {
                record.addCheckOfWrites(query, request.text);
            } else {
                record.addRead(query, request.text, TableSet.ALL);
            }
        }
        checks.clear();
        shownWrites.forEach(record.unstable()::fix);
    }

    Execution read(TransactionConnection connection, Statement query) throws SQLException, TransactionLost {
        boolean neededReopen = connection.needsReopen();
        Execution run = record.read(connection, now(query));
        boolean staysOnConnection = record.recordsReads() || workspace.hasWriteLock();
        if (staysOnConnection && !neededReopen && connection.needsReopen() && !logsEverything()) {
            keepBarrier(write(connection, LongPatterns.usedBy(query))); // all nodes must replace LIKE too
        }
        return run;
    }

    /** Runs a write, which must then be kept or undone. */
    Execution write(TransactionConnection connection, Statement statement) throws SQLException, TransactionLost {
        if (!record.recordsReads()) { // otherwise it is kept whatever happens
            workspace.beginTrial();
        }
        return record.write(connection, now(statement));
    }

    /** Runs a variant of the statement only for its result. */
    StatementResult probe(TransactionConnection connection, Statement variant, long seed)
            throws SQLException, TransactionLost {
        connection.execute("SAVEPOINT _lightraft_probe");
        StatementResult result =
                record.write(connection, withSeed(variant, seed)).result();
        connection.execute("ROLLBACK TO _lightraft_probe");
        connection.execute("RELEASE _lightraft_probe");
        return result;
    }

    /** Runs a write with row locks, which must then be kept or undone. */
    Execution write(TransactionConnection connection, RecordedStatement write) throws SQLException, TransactionLost {
        workspace.beginTrial();
        return record.write(connection, write);
    }

    /** Gives a write the random numbers of its probes. */
    RecordedStatement withSeed(Statement statement, long seed) {
        return new RecordedStatement(statement, new RecordedStatement.Moment(clockMillis, seed));
    }

    void keep(Execution write, Footprint footprint, Optional<WritePlan> plan) throws SQLException {
        recordChecks();
        record.addWrite(write, request.text, footprint, plan);
        workspace.keepWrite();
    }

    private void keepBarrier(Execution write) throws SQLException {
        if (record.recordsReads()) {
            record.setSessionCounts(write.after());
        }
        keep(write, barrier(), Optional.empty());
    }

    private Footprint barrier() {
        if (request.text.kind() != Kind.SETTING) {
            return Footprint.ofBarrier(analysis());
        }
        Supplier<StatementAnalysis> own = analysis(); // but it changes what all later statements do
        return Footprint.ofBarrier(() ->
                new StatementAnalysis(TableSet.ALL, TableSet.ALL, own.get().cost()));
    }

    Supplier<StatementAnalysis> analysis() {
        return analysisOf(request.text);
    }

    /** It must not keep this attempt, and so the statement's rows, in memory. */
    private Supplier<StatementAnalysis> analysisOf(SqlText text) {
        TransactionRecord owner = record;
        return () -> owner.analysis(text);
    }

    /** The parts of a statement share its time, but not its random numbers. */
    RecordedStatement now(Statement statement) {
        return new RecordedStatement(statement, new RecordedStatement.Moment(clockMillis, nextSeed()));
    }

    long nextSeed() {
        return record.services().connections().time().nextSeed();
    }

    /** Ends the statement. If it has failed, it keeps no lock. */
    Done answer(StatementResult result) {
        if (result instanceof StatementResult.Failed) {
            dropLocks();
        }
        return new Done(result);
    }

    /** For a statement that has had no effect. Even that may have told its client what the earlier triggers wrote. */
    void dropLocks() {
        if (record.locksRows()) {
            locks.drop();
            locks.hold(guardsOfShownWrites);
            checks.clear();
        }
    }

    StatementResult withSessionRowid(StatementResult result) {
        long rowid = record.sessionCounts().rowid();
        if (result instanceof StatementResult.Changed changed) {
            return new StatementResult.Changed(changed.rowsAffected(), rowid);
        }
        return result instanceof StatementResult.Rows rows
                ? new StatementResult.Rows(rows.columns(), rows.rows(), rows.rowsAffected(), rowid)
                : result;
    }
}
