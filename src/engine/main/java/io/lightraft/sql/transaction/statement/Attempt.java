package io.lightraft.sql.transaction.statement;

import io.lightraft.sql.analysis.TableSet;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.RowChanges;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.Counts;
import io.lightraft.sql.guard.ShadowTables;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.UnfinishedIndex;
import io.lightraft.sql.text.FeedPragma;
import io.lightraft.sql.text.LockingClause;
import io.lightraft.sql.text.SchemaText;
import io.lightraft.sql.text.SessionTime;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.SqlText.Kind;
import io.lightraft.sql.text.TransactionControl;
import io.lightraft.sql.transaction.capture.ChangedRows;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.lock.LockTable;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.replay.Execution;
import io.lightraft.sql.transaction.replay.Footprint;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.report.FallbackCause;
import io.lightraft.sql.transaction.rewrite.RedefinedTables;
import io.lightraft.sql.transaction.rewrite.StatementPlanner;
import io.lightraft.sql.transaction.statement.Outcome.Done;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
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
     * @param isInteractive false if its transaction is one request, whose COMMIT follows at once
     * @param fallback why an earlier attempt could not capture its rows
     */
    public record Request(
            Statement statement,
            SqlText text,
            LockTable.IfTaken ifTaken,
            Logging logging,
            int lockMark,
            boolean isInteractive,
            Optional<FallbackCause> fallback) {}

    private static final StatementResult.Failed INDEX_UNFINISHED = new StatementResult.Failed(
            ErrorCode.LOCK_NOT_AVAILABLE.refine(SqlErrors.BUSY),
            "the index is still being built, and can't advance while this statement holds the write lock."
                    + " Try again once PRAGMA index_builds no longer lists it");

    final TransactionRecord record;
    final Workspace workspace;
    final Request request;
    final StatementLocks locks;
    private final long clockMillis = System.currentTimeMillis();

    /** The queries that a replay must answer in the same way, if the statement succeeds. */
    private final List<Execution> checks = new ArrayList<>(0);

    /** The size of the record's rows before the attempt. */
    private final long rowsMark;

    /** Whether the statement has its place in the log. */
    private boolean isLogged;

    public Attempt(TransactionRecord record, Workspace workspace, Request request) {
        this.record = record;
        this.workspace = workspace;
        this.request = request;
        locks = new StatementLocks(record, request);
        rowsMark = record.writeSet().bytes();
    }

    /** Runs the statement. One that changes more than rows needs the write lock. */
    public Outcome run() throws SQLException, TransactionLost, TransactionEndedException {
        workspace.mergeSteps(record);
        record.inheritRowid(workspace.any());
        if (request.text.control().isSavepoint() && !record.recordsReads()) {
            return savepoint(request.text.control());
        }
        boolean isDone = false;
        try {
            Outcome outcome = run(request.statement, request.text);
            workspace.checkNoTrial();
            if (outcome instanceof Done done) {
                recordChecks();
                if (!isLogged && keepsResults() && record.locksRows()) {
                    keepAnswer(done.result());
                }
                locks.settle();
                isDone = true;
            }
            return outcome;
        } finally {
            if (!isDone) {
                record.writeSet().dropPendingAfter(rowsMark);
            }
        }
    }

    /** Gives a statement that has changed nothing its place in the log, if a repeated request needs its result. */
    private void keepAnswer(StatementResult result) {
        boolean isNeeded =
                request.logging == Logging.EVERY_STATEMENT || record.writeSet().bytes() > rowsMark;
        if (isNeeded) {
            RowChanges none = record.writeSet().pending(List.of(), result);
            addChanges(now(request.statement), none, Footprint.INERT, /* rows= */ 1);
        } else {
            record.writeSet().dropPendingAfter(rowsMark);
        }
    }

    /** Records a statement whose {@link Rehearsal} has succeeded, without running it. It needs the write lock. */
    public Outcome keepRehearsed() throws SQLException, TransactionEndedException {
        TransactionConnection connection = workspace.any();
        if (findsUnfinishedIndex(request.text)) {
            return answer(INDEX_UNFINISHED);
        }
        record.inheritRowid(connection);
        record.pin();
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
            if (!logsEverything()) {
                return answer(read(statement).result());
            }
            return runBarrier(statement);
        }
        SqlHead head = text.head();
        String violation = ShadowTables.isSuspect(head) ? workspace.any().violation(statement.sql()) : null;
        if (violation != null) {
            return answer(new StatementResult.Failed(SqlErrors.REFUSED, violation));
        } else if (findsUnfinishedIndex(text)) {
            return answer(INDEX_UNFINISHED);
        } else if (FeedPragma.of(head) == FeedPragma.CONSUMED) {
            return runBarrier(statement);
        } else if (record.locksRows()) {
            return writeWithLocks(statement, head);
        } else if (head.changesSchema()) {
            record.willChangeSchema(workspace.any());
            if (RedefinedTables.isDefinition(text)) {
                record.changeDefinitions();
            } else {
                record.pin();
            }
        } else if (head.countsRows()) {
            return writeWithoutLocks(statement);
        }
        return runBarrier(statement);
    }

    /** Whether a CREATE INDEX IF NOT EXISTS would succeed although its index refuses no duplicates yet, and may fail. */
    private boolean findsUnfinishedIndex(SqlText text) throws SQLException, TransactionEndedException {
        Optional<String> index = SchemaText.indexUnlessItExists(text);
        return index.isPresent()
                && UnfinishedIndex.of(SchemaReader.of(workspace.any().sqlite()).find(index.get()))
                        .isPresent();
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
        if (request.isInteractive()) {
            rowids.noteSerialKeys(statement, request.text);
        }
        record.setSessionCounts(run.after());
        keep(run, run.hasFailed() ? barrier() : Footprint.ofRows(tables()));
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
    private Done runBarrier(Statement statement) throws SQLException, TransactionLost, TransactionEndedException {
        Execution run = write(workspace.with(record.steps().neededFor(TableSet.ALL)), statement);
        if (run.hasFailed() && !record.recordsReads()) {
            workspace.undoTrial();
        } else {
            keepBarrier(run);
        }
        return answer(withSessionRowid(run.result()));
    }

    private Outcome writeWithLocks(Statement statement, SqlHead head)
            throws SQLException, TransactionLost, TransactionEndedException {
        StatementWrite asStatement = new StatementWrite(this, statement);
        if (record.state().logsStatements() || !head.countsRows() || head.changesSchema() || head.temporary()) {
            return asStatement.run(FallbackCause.NOT_ONLY_ROWS);
        }
        Optional<Outcome> alone =
                record.isOneStatement() && workspace.hasWriteLock() ? asStatement.tryAlone() : Optional.empty();
        if (alone.isPresent()) {
            return alone.get();
        }
        return request.fallback.isPresent()
                ? asStatement.run(request.fallback.get())
                : new RowWrite(this, statement).run();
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
            keep(run, Footprint.INERT);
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

    /** Whether even queries and failures run again on every node. With write sets, the log can keep just their results. */
    private boolean logsEverything() {
        return request.logging == Logging.EVERY_STATEMENT && record.recordsReads();
    }

    /** Whether the log must have exactly the client's statements, with their whole results. */
    boolean keepsResults() {
        return request.logging != Logging.WRITES;
    }

    /** Returns the steps that the statement may depend on, to judge by its tables. */
    BitSet neededSteps() {
        return workspace.hasAllSteps()
                ? new BitSet()
                : record.steps().neededFor(record.analysis(request.text).reads());
    }

    Execution read(Statement query) throws SQLException, TransactionLost, TransactionEndedException {
        Execution run = read(workspace.with(neededSteps()), query);
        if (record.recordsReads() || (record.state().logsStatements() && !run.hasFailed() && readsOnlyLockedTables())) {
            addCheck(run);
        }
        return run;
    }

    /** A replay of statements could leave other rows there, if a write without locks has come in between. */
    private boolean readsOnlyLockedTables() throws SQLException, TransactionEndedException {
        String sql = request.text.sql();
        return !planner().tablesNamedIn(sql).isEmpty()
                && record.hasLocked(planner().sharedTablesNamedIn(sql));
    }

    /** Notes a query whose answer has to stay the same in a replay. */
    void addCheck(Execution query) {
        if (!checks.contains(query)) {
            checks.add(query);
        }
    }

    private void recordChecks() {
        checks.forEach(query -> record.addRead(query, request.text, TableSet.ALL));
        checks.clear();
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

    private void keep(Execution write, Footprint footprint) throws SQLException {
        recordChecks();
        if (keepsResults()) {
            record.writeSet().dropPendingAfter(rowsMark); // they would take a place in the log
        }
        record.addWrite(write, request.text, footprint);
        isLogged = true;
        workspace.keepWrite();
    }

    /** Returns what the log keeps of a result whose rows it has. */
    StatementResult answerForLog(Execution write) {
        return keepsResults()
                ? write.result()
                : new StatementResult.Changed(
                        write.after().changes(), write.after().rowid());
    }

    void keepRows(Execution write, RowChanges changes, ChangedRows rows) throws SQLException {
        long count = 0;
        for (LockSet held : rows.locks()) {
            count += held.size();
        }
        addChanges(
                write.recorded(),
                changes,
                Footprint.ofChanges(rows, record.analysis(request.text).writes()),
                count);
        workspace.keepWrite();
    }

    private void addChanges(RecordedStatement cause, RowChanges changes, Footprint footprint, long rows) {
        Statement shown = Abbreviation.of(cause.statement());
        record.addChanges(new RecordedStatement(shown, cause.moment(), changes), request.text, footprint, rows);
        isLogged = true;
    }

    void keepBarrier(Execution write) throws SQLException {
        if (record.recordsReads()) {
            record.setSessionCounts(write.after());
        }
        keep(write, barrier());
    }

    private Footprint barrier() {
        // A setting uses no table, but changes what all later statements do.
        return Footprint.ofBarrier(request.text.kind() == Kind.SETTING ? () -> Footprint.Tables.ALL : tables());
    }

    /** It must not keep this attempt, and so the statement's rows, in memory. */
    private Supplier<Footprint.Tables> tables() {
        TransactionRecord owner = record;
        SqlText text = request.text;
        return () -> Footprint.Tables.of(owner.analysis(text));
    }

    /** The parts of a statement share its time, but not its random numbers. */
    RecordedStatement now(Statement statement) {
        return new RecordedStatement(
                SessionTime.inherit(statement, request.statement),
                new RecordedStatement.Moment(
                        clockMillis, record.services().connections().nextSeed()));
    }

    /** Ends the statement. If it has failed, it keeps no lock. */
    Done answer(StatementResult result) {
        if (result instanceof StatementResult.Failed) {
            dropLocks();
        }
        return new Done(result);
    }

    /** Ends a write that has changed nothing. As in PostgreSQL, it keeps the rows that it has asked for. */
    Done answerWithoutChange(StatementResult result) {
        if (!locks.hasRequestedRows()) {
            dropLocks();
        }
        return answer(result);
    }

    private void dropLocks() {
        if (record.locksRows()) {
            locks.drop();
            checks.clear();
            record.writeSet().dropPendingAfter(rowsMark);
        }
    }

    private StatementResult withSessionRowid(StatementResult result) {
        long rowid = record.sessionCounts().rowid();
        if (result instanceof StatementResult.Changed changed) {
            return new StatementResult.Changed(changed.rowsAffected(), rowid);
        }
        return result instanceof StatementResult.Rows rows
                ? new StatementResult.Rows(rows.columns(), rows.rows(), rows.rowsAffected(), rowid)
                : result;
    }
}
