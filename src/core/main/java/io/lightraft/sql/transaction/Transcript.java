package io.lightraft.sql.transaction;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.ResultCodec;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Sha256;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.guard.ShadowTables;
import io.lightraft.sql.rowid.RowidInserts;
import io.lightraft.sql.rowid.TransactionRowids;
import io.lightraft.sql.table.RunningHash;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.security.MessageDigest;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.ListIterator;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a transaction has run, and what it was answered. Its writes go into the log at COMMIT. All its statements, reads
 * included, can be run again on a later state: if every answer comes out the same, the transaction is equivalent to one
 * that ran entirely there. Used by one thread at a time.
 */
final class Transcript {

    /** Above these, repeating a transaction costs more than the write lock does. */
    private static final long MAX_WORK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long MAX_ANSWER_BYTES = 1 << 20;
    private static final long MAX_HELD_BYTES = 256 << 10;

    /** The lock's holder keeps more, as it is the only one, and may still be asked to release the lock. */
    private static final int HOLDER_FACTOR = 16;

    /** A replay may take this much, plus twice the work of the first run. The data may have grown, but others wait. */
    private static final Duration REPLAY_ALLOWANCE = Duration.ofMillis(300);

    private static final int STEP_BYTES = 200;
    /** A LIKE pattern up to this length is never too long for {@link LongTexts}. */
    private static final int FEW_CHARACTERS = 100;
    /** A LIKE pattern above this length is always too long for {@link LongTexts}. */
    private static final int MANY_CHARACTERS = 1_000;

    /**
     * One statement.
     *
     * @param sql its text as the client sent it
     * @param position its index in {@link #logged}; -1 for a read
     * @param answer the SHA-256 of its result
     * @param rowid the last rowid after it; null for a read or a failure
     */
    private record Step(
            RecordedStatement recorded,
            String sql,
            int position,
            byte[] answer,
            @Nullable Long rowid) {}

    SessionValues session;
    final TransactionRowids rowids;

    private final SplittableRandom seeds = new SplittableRandom();
    /** The statements for the log, already encoded, so that a long transaction needs no extra memory. */
    private final List<byte[]> logged = new ArrayList<>();
    /** All statements; null once they are too many to be repeated. */
    private @Nullable List<Step> steps = new ArrayList<>();

    private final Set<String> texts = new HashSet<>();
    private @Nullable MessageDigest sha256;
    private @Nullable RollbackRecovery recovery;
    private long loggedBytes;
    /** A hash of the results of the logged statements, which every node compares. */
    private long digest;

    private long heldBytes;
    private long answerBytes;
    private long workNanos;
    private long replayNanos;
    private int generation;
    /** The state on which all answers were last seen together, as its {@code last_sql_index}; -1 if unknown. */
    private long validAt = -1;

    Transcript(SessionValues session, TransactionRowids rowids) {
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
    StatementResult read(TransactionConnection connection, Statement statement) throws SQLException, TransactionLost {
        boolean worn = connection.needsReopen();
        RecordedStatement recorded = now(statement);
        long start = WorkLimit.cpuNanos();
        StatementResult result = connection.read(recorded);
        workNanos += WorkLimit.cpuNanos() - start;
        remember(connection, recorded, statement.sql(), -1, result);
        if (!worn && connection.needsReopen()) {
            write(connection, new RecordedStatement(likeOf(statement), recorded.moment()), statement.sql());
        }
        return result;
    }

    /**
     * Returns a statement without rows that uses the long patterns of a read. Such patterns make the connection replace
     * LIKE by a version that can't use an index, and all nodes must plan the following statements the same way.
     */
    private static Statement likeOf(Statement read) {
        List<Object> patterns = Stream.concat(
                        Stream.concat(read.positional().stream(), read.named().values().stream()),
                        SqlLexer.tokens(read.sql()).stream()
                                .filter(token -> token.kind() == Token.Kind.STRING)
                                .map(Token::text))
                .filter(value -> value instanceof String text && text.length() > FEW_CHARACTERS)
                .map(Object.class::cast)
                .toList();
        return patterns.isEmpty()
                ? Statement.of(
                        "SELECT 1 WHERE '' LIKE '" + "%x".repeat(MANY_CHARACTERS) + "'") // they came from a table
                : new Statement(
                        "SELECT 1 WHERE '' LIKE ?" + " OR '' LIKE ?".repeat(patterns.size() - 1), patterns, Map.of());
    }

    /** Runs a write, a setting or a savepoint statement, and keeps it for the log. */
    StatementResult write(TransactionConnection connection, Statement statement, SqlHead head, boolean hasLock)
            throws SQLException, TransactionLost {
        String complaint = ShadowTables.isSuspect(head) ? connection.complaint(statement.sql()) : null;
        if (complaint != null) {
            return new StatementResult.Failed(SqlErrors.REFUSED, complaint);
        }
        if (head.changesSchema()) {
            connection.willChangeSchema();
            steps = null;
        }
        RowidInserts inserts = connection.inserts();
        TransactionRowids.Choice choice = inserts == null ? null : rowids.choose(inserts, statement, head, hasLock);
        StatementResult result =
                write(connection, now(choice == null ? statement : choice.statement()), statement.sql());
        if (choice != null) {
            rowids.ran(choice, result);
        }
        return result;
    }

    private StatementResult write(TransactionConnection connection, RecordedStatement recorded, String sql)
            throws SQLException, TransactionLost {
        long start = WorkLimit.cpuNanos();
        StatementResult result = recovery == null ? connection.write(recorded) : recovery.write(connection, recorded);
        workNanos += WorkLimit.cpuNanos() - start;
        byte[] encoded = CommandCodec.encode(recorded);
        digest = RunningHash.fold(digest, logged.size(), List.of(result));
        heldBytes += encoded.length;
        remember(connection, recorded, sql, logged.size(), result);
        logged.add(encoded);
        loggedBytes += encoded.length;
        return result;
    }

    private RecordedStatement now(Statement statement) {
        return new RecordedStatement(
                statement, new RecordedStatement.Moment(System.currentTimeMillis(), seeds.nextLong()));
    }

    private void remember(
            TransactionConnection connection,
            RecordedStatement recorded,
            String sql,
            int position,
            StatementResult result) {
        if (steps == null) {
            return;
        }
        if (steps.isEmpty()) {
            generation = connection.generation;
        }
        byte[] answer = encode(result);
        answerBytes += answer.length;
        heldBytes += STEP_BYTES + valueBytes(recorded.statement()) + (texts.add(sql) ? sql.length() : 0);
        Long rowid = position < 0 ? null : TransactionRowids.lastRowid(result);
        steps.add(new Step(recorded, sql, position, hash(answer), rowid));
    }

    /** Encodes the column names, the rows in order with the type of each value, the counts and the rowid, or the error. */
    private static byte[] encode(StatementResult result) {
        return Objects.requireNonNull(ResultCodec.encode(List.of(result), Integer.MAX_VALUE));
    }

    private byte[] hash(byte[] answer) {
        if (sha256 == null) {
            sha256 = Sha256.begin();
        }
        return sha256.digest(answer);
    }

    private static long valueBytes(Statement statement) {
        long bytes = 0;
        for (Collection<@Nullable Object> values :
                List.of(statement.positional(), statement.named().values())) {
            for (Object value : values) {
                bytes += 24
                        + (value instanceof String text
                                ? text.length()
                                : value instanceof byte[] blob ? blob.length : 0);
            }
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
     * @param lastSqlIndex that of the connection's state; -1 if it is not known, or has other transactions' writes
     * @return null if every answer is the same
     */
    @Nullable
    Conflict replay(TransactionConnection connection, long lastSqlIndex) throws SQLException {
        Conflict conflict = conflictWithoutReplay(connection);
        if (conflict != null || steps == null || steps.isEmpty()) {
            validAt = conflict == null ? lastSqlIndex : -1;
            return conflict;
        }
        WorkLimit limit = new WorkLimit(REPLAY_ALLOWANCE.plusNanos(2 * workNanos));
        connection.stopWhen(limit);
        try {
            // On the very state on which they were last checked, the reads can only give the same answers.
            boolean sameState = lastSqlIndex >= 0 && lastSqlIndex == validAt;
            for (Step step : steps) {
                conflict = sameState && step.position < 0 ? null : replay(connection, step);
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

    private @Nullable Conflict replay(TransactionConnection connection, Step step) throws SQLException {
        try {
            StatementResult result =
                    step.position < 0 ? connection.read(step.recorded) : connection.write(step.recorded);
            return Arrays.equals(hash(encode(result)), step.answer) ? null : Conflict.ofAnswer(step.sql);
        } catch (TransactionLost lost) {
            return Conflict.ofAnswer(step.sql);
        } catch (SQLException e) {
            if (SqlErrors.isPrimary(e, SqlErrors.INTERRUPT)) {
                return Conflict.ofWork(step.sql);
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
            Statement kept = step.rowid == null || !given.sql().equals(step.sql)
                    ? given
                    : rowids.keep(inserts, given, step.rowid);
            if (kept != given) {
                RecordedStatement recorded = new RecordedStatement(kept, step.recorded.moment());
                byte[] encoded = CommandCodec.encode(recorded);
                loggedBytes += encoded.length - logged.set(step.position, encoded).length;
                all.set(new Step(recorded, step.sql, step.position, step.answer, null));
            }
        }
        validAt = -1;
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
