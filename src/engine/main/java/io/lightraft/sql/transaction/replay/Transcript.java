package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.analysis.TableSet;
import io.lightraft.sql.apply.Counts;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.memory.HeapCost;
import io.lightraft.sql.table.RunningHash;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.rowid.RowidInserts;
import io.lightraft.sql.transaction.rowid.TransactionRowids;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a transaction has run, and what it was answered. Its writes go into the log at COMMIT. {@link Recorder} adds to it,
 * and {@link Validator} replays it. Used by one thread at a time.
 */
public final class Transcript implements TransactionRecord, SharedWriter.Contents {

    /** One statement, with the text that the client sent. */
    sealed interface Step {
        RecordedStatement recorded();

        SqlText text();

        ExpectedResult expected();
    }

    /** @param inputs the tables on which its result depends; all, unless it ran without the transaction's writes */
    record Read(RecordedStatement recorded, SqlText text, ExpectedResult expected, TableSet inputs) implements Step {}

    /**
     * A write, a setting or a savepoint statement.
     *
     * @param position its index among the statements for the log
     * @param counts the last rowid and the row count after it; null unless it is known to succeed
     */
    record Write(
            RecordedStatement recorded,
            SqlText text,
            ExpectedResult expected,
            int position,
            @Nullable Counts counts) implements Step {}

    private final TransactionRowids rowids;
    private final TableChanges changes;
    private final WriteDependencies writes;
    private final ReplayBudget budget = new ReplayBudget();
    private SessionValues session;

    /** The statements for the log, already encoded, so that a long transaction needs no extra memory. */
    private final List<byte[]> logged = new ArrayList<>();

    private long loggedBytes;

    /** A hash of the results of the logged statements, which every node compares. */
    private long digest;

    /** All statements, as long as it is replayable. */
    private final List<Step> steps = new ArrayList<>();

    private final Set<String> texts = new HashSet<>();
    private boolean replayable = true;

    /** The generation of the schema at its first statement. */
    private int generation;

    /** The {@code last_sql_index} of the committed state on which all answers were last seen together, if that is known. */
    private OptionalLong validAt = OptionalLong.empty();

    private @Nullable RollbackRecovery recovery;
    private boolean followsClock;

    public Transcript(SessionValues session, TransactionRowids rowids, TableChanges changes) {
        this.session = session;
        this.rowids = rowids;
        this.changes = changes;
        writes = new WriteDependencies(changes);
    }

    @Override
    public SessionValues session() {
        return session;
    }

    @Override
    public TransactionRowids rowids() {
        return rowids;
    }

    @Override
    public ReplayBudget budget() {
        return budget;
    }

    /** Fixes the rowid that a session without one inherits. Otherwise every insert by others would be a conflict. */
    public void inheritRowid(long previous) {
        if (session.rowid() == null) {
            session = new SessionValues(previous, 0, session.settings());
        }
    }

    /** Makes a statement that rolls back the SQLite transaction fail alone, as it does in a log entry. */
    public void surviveRollbacks() {
        recovery = new RollbackRecovery(session);
    }

    /**
     * Makes each replay run at the current time. The last one happens under the write lock, so the times of such writes
     * follow the order of the log, as those of entries do. Only for a client that has seen no result yet.
     */
    public void followClock() {
        followsClock = true;
    }

    /** Called before a replay. */
    void updateClock() {
        for (int i = 0; followsClock && i < steps.size(); i++) {
            if (steps.get(i) instanceof Write write) {
                RecordedStatement.Moment now = new RecordedStatement.Moment(
                        System.currentTimeMillis(), write.recorded.moment().seed());
                RecordedStatement recorded = new RecordedStatement(write.recorded.statement(), now);
                replace(i, new Write(recorded, write.text, write.expected, write.position, write.counts));
            }
        }
    }

    @Nullable
    RollbackRecovery recovery() {
        return recovery;
    }

    void addRead(RecordedStatement recorded, SqlText text, StatementResult result, TableSet inputs) {
        if (replayable) {
            add(new Read(recorded, text, ExpectedResult.of(result), inputs));
        }
    }

    void addWrite(RecordedStatement recorded, SqlText text, StatementResult result) {
        byte[] encoded = CommandCodec.encode(recorded);
        if (replayable) {
            Counts counts = countsAfter(result);
            add(new Write(recorded, text, ExpectedResult.of(result), logged.size(), counts));
            writes.add(text, counts != null);
            budget.chargeMemory(encoded.length);
        }
        digest = RunningHash.fold(digest, logged.size(), List.of(result));
        logged.add(encoded);
        loggedBytes += encoded.length;
    }

    private static @Nullable Counts countsAfter(StatementResult result) {
        if (result instanceof StatementResult.Changed changed) {
            return new Counts(changed.lastInsertRowid(), changed.rowsAffected(), changed.rowsAffected());
        }
        return result instanceof StatementResult.Rows rows
                ? new Counts(rows.lastInsertRowid(), rows.rowsAffected(), rows.rowsAffected())
                : null;
    }

    private void add(Step step) {
        steps.add(step);
        if (texts.add(step.text().sql())) {
            budget.chargeMemory(step.text().sql().length());
        }
    }

    /** Replaces a write by one that has the same result. */
    private void replace(int index, Write write) {
        byte[] encoded = CommandCodec.encode(write.recorded);
        loggedBytes += encoded.length - logged.set(write.position, encoded).length;
        steps.set(index, write);
    }

    /** Reserves the rowids that SQLite chose under the write lock, so that a replay gets them again. */
    public void keepRowids(RowidInserts inserts) throws SQLException {
        for (int i = 0; i < steps.size(); i++) {
            if (steps.get(i) instanceof Write write && write.counts != null && !wasRewritten(write)) {
                Optional<Statement> withRowid = rowids.keep(inserts, write.recorded.statement(), write.counts.rowid());
                if (withRowid.isPresent()) {
                    RecordedStatement recorded = new RecordedStatement(withRowid.get(), write.recorded.moment());
                    replace(i, new Write(recorded, write.text, write.expected, write.position, null));
                }
            }
        }
        validAt = OptionalLong.empty();
    }

    private static boolean wasRewritten(Write write) {
        return !write.recorded.statement().sql().equals(write.text.sql());
    }

    List<Step> steps() {
        return steps;
    }

    WriteDependencies writes() {
        return writes;
    }

    @Override
    public boolean isReplayable() {
        return replayable;
    }

    /** Stops keeping what a replay needs, if that has become too much. The transaction must have its own connection. */
    public void trim(ReplayBudget.Retention retention) {
        if (budget.exceeds(retention)) {
            makeUnreplayable();
        }
    }

    void makeUnreplayable() {
        replayable = false;
        budget.spendAll();
        steps.clear();
        texts.clear();
    }

    /** Notes the generation of the schema on which a statement runs. That of the first one counts. */
    void runsOn(int schemaGeneration) {
        if (steps.isEmpty()) {
            generation = schemaGeneration;
        }
    }

    boolean fitsSchema(int schemaGeneration) {
        return steps.isEmpty() || generation == schemaGeneration;
    }

    void markValidAt(OptionalLong lastSqlIndex) {
        validAt = lastSqlIndex;
    }

    boolean isValidAt(long lastSqlIndex) {
        return validAt.isPresent() && validAt.getAsLong() == lastSqlIndex;
    }

    /** Whether no applied entry has written these tables since all answers were last seen together. */
    boolean areUnchanged(TableSet tables) {
        return validAt.isPresent() && !tables.isAll() && !changes.changedSince(validAt.getAsLong(), tables);
    }

    /**
     * Returns the tables of a read if it needs no replay: neither this transaction nor an applied entry has written them
     * since the last one. They are then the same in the committed state as in the transaction's.
     */
    public Optional<TableSet> unchangedInputs(SqlText read, Settings settings) {
        TableSet inputs = changes.reads(settings, read);
        boolean needsReplay = inputs.intersects(writes.written(settings)) || !areUnchanged(inputs);
        return needsReplay ? Optional.empty() : Optional.of(inputs);
    }

    @Override
    public long loggedBytes() {
        return loggedBytes;
    }

    @Override
    public long heapBytes() {
        return HeapCost.ofArrays(logged.size(), loggedBytes);
    }

    /**
     * Returns the encoded command for the log, in pieces.
     *
     * @param base the {@code last_sql_index} of the state that it must be applied to
     */
    @Override
    public List<byte[]> command(IdempotencyKey key, long base) {
        List<byte[]> command = new ArrayList<>(logged.size() + 1);
        command.add(
                CommandCodec.encodeHead(new Command.Transaction(session, key, base, digest, logged.size(), List.of())));
        command.addAll(logged);
        return command;
    }

    @Override
    public RecordCheck checkOn(TransactionConnection connection) {
        return new Validator(this, connection);
    }
}
