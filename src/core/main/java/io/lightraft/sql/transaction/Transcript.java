package io.lightraft.sql.transaction;

import io.lightraft.sql.analysis.TableSet;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.guard.ShadowTables;
import io.lightraft.sql.table.RunningHash;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.rowid.RowidInserts;
import io.lightraft.sql.transaction.rowid.TransactionRowids;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.ListIterator;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What a transaction has run, and what it was answered. Its writes go into the log at COMMIT. All its statements, reads
 * included, can be run again on a later state: if every answer comes out the same, the transaction is equivalent to one
 * that ran entirely there. Used by one thread at a time.
 */
final class Transcript {

    /** Stands for the {@code last_sql_index} of a state that is not known, or has other transactions' writes. */
    static final long UNKNOWN_STATE = -1;

    /** The position of a read, which is not among the logged statements. */
    private static final int NOT_LOGGED = -1;

    /** Above these, repeating a transaction costs more than the write lock does. */
    private static final long MAX_WORK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long MAX_ANSWER_BYTES = 1 << 20;
    private static final long MAX_HELD_BYTES = 256 << 10;

    /** The lock's holder keeps more, as it is the only one, and may still be asked to release the lock. */
    private static final int HOLDER_FACTOR = 16;

    /** A replay may take this much, plus twice the work of the first run. The data may have grown, but others wait. */
    private static final Duration REPLAY_ALLOWANCE = Duration.ofMillis(300);

    /** Estimates of the memory that a step and a parameter value take, apart from their texts and blobs. */
    private static final int STEP_BYTES = 200;

    private static final int VALUE_BYTES = 24;

    /**
     * One statement.
     *
     * @param text as the client sent it
     * @param position its index in {@link #logged}, or {@link #NOT_LOGGED}
     * @param inputs the tables on which its result depends; all, unless it is a read of tables that the transaction
     *     had not written
     * @param rowid the last rowid after it; null for a read or a failure
     */
    private record Step(
            RecordedStatement recorded,
            SqlText text,
            int position,
            ExpectedResult expected,
            TableSet inputs,
            @Nullable Long rowid) {

        static Step ofRead(RecordedStatement recorded, SqlText text, StatementResult result, TableSet inputs) {
            return new Step(recorded, text, NOT_LOGGED, ExpectedResult.of(result), inputs, null);
        }

        boolean isRead() {
            return position == NOT_LOGGED;
        }
    }

    SessionValues session;
    final TransactionRowids rowids;

    private final TableChanges changes;
    private final WriteDependencies writes;
    private final SplittableRandom seeds = new SplittableRandom();
    /** The statements for the log, already encoded, so that a long transaction needs no extra memory. */
    private final List<byte[]> logged = new ArrayList<>();
    /** All statements; null once they are too many to be repeated. */
    private @Nullable List<Step> steps = new ArrayList<>();

    private final Set<String> texts = new HashSet<>();
    private @Nullable RollbackRecovery recovery;
    private long loggedBytes;
    /** A hash of the results of the logged statements, which every node compares. */
    private long digest;

    private long heldBytes;
    private long answerBytes;
    private long workNanos;
    private long replayNanos;
    private int generation;
    /** The state on which all answers were last seen together, as its {@code last_sql_index}. */
    private long validAt = UNKNOWN_STATE;

    Transcript(SessionValues session, TransactionRowids rowids, TableChanges changes) {
        this.changes = changes;
        writes = new WriteDependencies(changes);
        this.session = session;
        this.rowids = rowids;
    }

    /** Fixes the rowid that a session without one inherits. Otherwise every insert by others would be a conflict. */
    void inheritRowid(long previous) {
        if (session.rowid() == null) {
            session = new SessionValues(previous, 0, session.settings());
        }
    }

    /** Makes a statement that rolls back the SQLite transaction fail alone, as it does in a log entry. */
    void surviveRollbacks() {
        recovery = new RollbackRecovery(session);
    }

    /** Runs a read, which sees the connection's snapshot and the transaction's own writes. */
    StatementResult read(TransactionConnection connection, Statement statement, SqlText text)
            throws SQLException, TransactionLost {
        boolean neededReopen = connection.needsReopen();
        RecordedStatement recorded = now(statement);
        WorkLimit work = new WorkLimit();
        StatementResult result = connection.read(recorded);
        workNanos += work.usedNanos();
        remember(connection, Step.ofRead(recorded, text, result, TableSet.ALL), result);
        if (!neededReopen && connection.needsReopen()) { // the read has replaced LIKE, as all nodes then must
            log(connection, new RecordedStatement(LongPatterns.usedBy(statement), recorded.moment()), text);
        }
        return result;
    }

    /**
     * Returns the tables of a read that needs no replay, or null if it does. It needs none if neither this transaction
     * nor an applied entry has written them since the last replay. They are then the same in the committed state as in
     * the transaction's.
     */
    @Nullable
    TableSet unchangedInputs(SqlText read, Settings settings) {
        if (validAt == UNKNOWN_STATE || steps == null) {
            return null;
        }
        TableSet inputs = changes.reads(settings, read);
        return inputs.intersects(writes.written(settings)) || changes.changedSince(validAt, inputs) ? null : inputs;
    }

    /**
     * Runs a read on the committed state. Returns null, and records nothing, if the result may not be the one that a
     * replay would give.
     *
     * @param inputs from {@link #unchangedInputs}
     */
    @Nullable
    StatementResult readCommitted(TransactionConnection reader, Statement statement, SqlText text, TableSet inputs)
            throws SQLException, TransactionLost {
        RecordedStatement recorded = now(statement);
        WorkLimit work = new WorkLimit();
        StatementResult result = reader.read(recorded);
        workNanos += work.usedNanos();
        boolean isSameSchema = reader.generation == generation && !reader.isOutdated();
        // Checked again, as an entry may have been applied before the read took its snapshot.
        if (result instanceof StatementResult.Failed || !isSameSchema || changes.changedSince(validAt, inputs)) {
            return null;
        }
        remember(reader, Step.ofRead(recorded, text, result, inputs), result);
        return result;
    }

    /** Runs a write, a setting or a savepoint statement, and keeps it for the log. */
    StatementResult write(TransactionConnection connection, Statement statement, SqlText text, boolean hasLock)
            throws SQLException, TransactionLost {
        SqlHead head = text.head();
        String violation = ShadowTables.isSuspect(head) ? connection.violation(statement.sql()) : null;
        if (violation != null) {
            return new StatementResult.Failed(SqlErrors.REFUSED, violation);
        }
        if (head.changesSchema()) {
            connection.willChangeSchema();
            steps = null;
        }
        RowidInserts inserts = connection.inserts();
        TransactionRowids.Choice choice = inserts == null ? null : rowids.choose(inserts, statement, head, hasLock);
        StatementResult result = log(connection, now(choice == null ? statement : choice.statement()), text);
        if (choice != null) {
            rowids.ran(choice, result);
        }
        return result;
    }

    private StatementResult log(TransactionConnection connection, RecordedStatement recorded, SqlText text)
            throws SQLException, TransactionLost {
        WorkLimit work = new WorkLimit();
        StatementResult result = recovery == null ? connection.write(recorded) : recovery.write(connection, recorded);
        workNanos += work.usedNanos();
        byte[] encoded = CommandCodec.encode(recorded);
        digest = RunningHash.fold(digest, logged.size(), List.of(result));
        heldBytes += encoded.length;
        Long rowid = TransactionRowids.lastRowid(result);
        remember(
                connection,
                new Step(recorded, text, logged.size(), ExpectedResult.of(result), TableSet.ALL, rowid),
                result);
        logged.add(encoded);
        loggedBytes += encoded.length;
        return result;
    }

    private RecordedStatement now(Statement statement) {
        return new RecordedStatement(
                statement, new RecordedStatement.Moment(System.currentTimeMillis(), seeds.nextLong()));
    }

    private void remember(TransactionConnection connection, Step step, StatementResult result) {
        if (steps == null) {
            return;
        }
        if (steps.isEmpty()) {
            generation = connection.generation;
        }
        String sql = step.text.sql();
        answerBytes += ExpectedResult.bytes(result);
        heldBytes += STEP_BYTES + valueBytes(step.recorded.statement()) + (texts.add(sql) ? sql.length() : 0);
        steps.add(step);
        if (!step.isRead()) {
            writes.add(step.text, step.rowid != null);
        }
    }

    private static long valueBytes(Statement statement) {
        long bytes = 0;
        for (Object value : statement.positional()) {
            bytes += VALUE_BYTES + ExpectedResult.length(value);
        }
        for (Object value : statement.named().values()) {
            bytes += VALUE_BYTES + ExpectedResult.length(value);
        }
        return bytes;
    }

    /** Whether the transaction should take the write lock rather than be repeated any more. */
    boolean isExpensive() {
        return exceeds(1) || replayNanos > MAX_WORK_NANOS;
    }

    /** Whether the statement alone would make the transaction expensive to keep. */
    static boolean isLarge(Statement statement) {
        return statement.sql().length() + valueBytes(statement) > MAX_HELD_BYTES / 2;
    }

    private boolean exceeds(int factor) {
        return workNanos > factor * MAX_WORK_NANOS
                || answerBytes > factor * MAX_ANSWER_BYTES
                || heldBytes > factor * MAX_HELD_BYTES;
    }

    /** Stops keeping what a replay needs, if that has become too much. The transaction must have its own connection. */
    void trim(boolean hasLock) {
        if (exceeds(hasLock ? HOLDER_FACTOR : 1)) {
            steps = null;
            texts.clear();
        }
    }

    boolean isRepeatable() {
        return steps != null;
    }

    /**
     * Runs all statements again, on a connection that has just begun to write. After a conflict the caller must roll
     * back, and SQLite may have done so already.
     *
     * @param lastSqlIndex that of the connection's state, or {@link #UNKNOWN_STATE}
     * @return null if every answer is the same
     */
    @Nullable
    Conflict replay(TransactionConnection connection, long lastSqlIndex) throws SQLException {
        return replay(connection, lastSqlIndex, new BitSet());
    }

    /**
     * Returns the writes that a replay may leave out, if only this statement runs after it. There are none on a state
     * that the answers were not checked on: the transaction would see two states.
     */
    BitSet unneededWrites(TransactionConnection connection, long lastSqlIndex, SqlText next) {
        return isValidAt(connection, lastSqlIndex)
                ? writes.unneededFor(next, connection.settings(session))
                : new BitSet();
    }

    /** @param leftOut from {@link #unneededWrites} */
    @Nullable
    Conflict replay(TransactionConnection connection, long lastSqlIndex, BitSet leftOut) throws SQLException {
        Conflict conflict = conflictWithoutReplay(connection);
        if (conflict != null || steps == null || steps.isEmpty()) {
            validAt = conflict == null ? lastSqlIndex : UNKNOWN_STATE;
            return conflict;
        }
        WorkLimit limit = new WorkLimit(REPLAY_ALLOWANCE.plusNanos(2 * workNanos));
        connection.stopWhen(limit);
        try {
            for (Step step : steps) {
                if (step.rowid != null && leftOut.get(step.position)) {
                    connection.skip(step.rowid);
                    continue;
                }
                conflict = isUnchangedRead(step, lastSqlIndex) ? null : replay(connection, step);
                if (conflict != null) {
                    return conflict;
                }
            }
            validAt = lastSqlIndex;
            return null;
        } finally {
            connection.stopWhen(WorkLimit.NONE);
            replayNanos += limit.usedNanos();
        }
    }

    /** Whether a step is a read that can only give the answer that it gave when it was last checked. */
    private boolean isUnchangedRead(Step step, long lastSqlIndex) {
        if (!step.isRead() || lastSqlIndex == UNKNOWN_STATE || validAt == UNKNOWN_STATE) {
            return false;
        }
        if (lastSqlIndex == validAt) {
            return true;
        }
        return !step.inputs.isAll() && !changes.changedSince(validAt, step.inputs);
    }

    private @Nullable Conflict replay(TransactionConnection connection, Step step) throws SQLException {
        try {
            StatementResult result;
            if (step.isRead()) {
                result = connection.read(step.recorded);
            } else {
                result = step.rowid != null ? connection.redo(step.recorded) : connection.write(step.recorded);
            }
            return step.expected.matches(result) ? null : Conflict.ofAnswer(step.text.sql());
        } catch (TransactionLost lost) {
            return Conflict.ofAnswer(step.text.sql());
        } catch (SQLException e) {
            if (SqlErrors.isPrimary(e, SqlErrors.INTERRUPT)) {
                return Conflict.ofWork(step.text.sql());
            }
            throw e;
        }
    }

    private @Nullable Conflict conflictWithoutReplay(TransactionConnection connection) {
        String table = rowids.lostIn();
        if (steps == null) {
            return Conflict.TOO_MUCH_READ;
        } else if (!steps.isEmpty() && generation != connection.generation) {
            return Conflict.SCHEMA;
        }
        return table == null ? null : Conflict.ofRowid(table);
    }

    /** Whether nothing was written since all answers were last seen together. */
    boolean isValidAt(TransactionConnection connection, long lastSqlIndex) {
        return validAt == lastSqlIndex && conflictWithoutReplay(connection) == null;
    }

    /** Reserves the rowids that SQLite chose under the write lock, so that a replay gets them again. */
    void keepRowids(RowidInserts inserts) throws SQLException {
        for (ListIterator<Step> all = Objects.requireNonNull(steps).listIterator(); all.hasNext(); ) {
            Step step = all.next();
            Statement given = step.recorded.statement();
            boolean wasRewritten = !given.sql().equals(step.text.sql());
            if (step.rowid == null || wasRewritten) {
                continue;
            }
            Optional<Statement> withRowid = rowids.keep(inserts, given, step.rowid);
            if (withRowid.isPresent()) {
                RecordedStatement recorded = new RecordedStatement(withRowid.get(), step.recorded.moment());
                byte[] encoded = CommandCodec.encode(recorded);
                byte[] replaced = logged.set(step.position, encoded);
                loggedBytes += encoded.length - replaced.length;
                all.set(new Step(recorded, step.text, step.position, step.expected, step.inputs, null));
            }
        }
        validAt = UNKNOWN_STATE;
    }

    long loggedBytes() {
        return loggedBytes;
    }

    /**
     * Returns the encoded command for the log, in pieces.
     *
     * @param base the {@code last_sql_index} of the state that it must be applied to
     */
    List<byte[]> command(IdempotencyKey key, long base) {
        List<byte[]> command = new ArrayList<>(logged.size() + 1);
        command.add(
                CommandCodec.encodeHead(new Command.Transaction(session, key, base, digest, logged.size(), List.of())));
        command.addAll(logged);
        return command;
    }
}
