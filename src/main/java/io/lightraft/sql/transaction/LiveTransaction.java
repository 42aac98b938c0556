package io.lightraft.sql.transaction;

import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.WriteLock;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.file.LongTexts;
import io.lightraft.sql.file.WriteGate;
import io.lightraft.sql.state.CommandExecutor.TransactionLost;
import io.lightraft.sql.table.RunningHash;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An interactive transaction on the leader, on its own connection. Its writes stay in that connection and are rolled
 * back in the end. Only their record lasts, which {@link Replay} applies on every node. Statements come one at a time.
 * Any thread may call {@link #close}, and the next statement then fails with its reason.
 */
final class LiveTransaction {

    /** Thrown when the transaction is over and rolled back. The message says why. */
    static final class TransactionEndedException extends Exception {
        TransactionEndedException(String why) {
            super(why, null, false, false);
        }
    }

    private static final int URGE_MILLIS = 5;
    /** A LIKE pattern up to this length is never too long for {@link LongTexts}. */
    private static final int FEW_CHARACTERS = 100;
    /** A LIKE pattern above this length is always too long for {@link LongTexts}. */
    private static final int MANY_CHARACTERS = 1_000;

    private volatile TransactionConnection connection;
    private final WriteGate gate;
    private final SessionValues session;
    private final long maxRecordedBytes;
    private final SplittableRandom seeds = new SplittableRandom();
    private final ReentrantLock guard = new ReentrantLock();
    /** The recorded statements, already encoded for the log, so that a long transaction needs no extra memory. */
    private final List<byte[]> recorded = new ArrayList<>();

    private long recordedBytes;
    /** A hash of the results of all recorded statements. */
    private long digest;

    private long base;
    private boolean begun;
    private volatile boolean closed;
    /** The write lock; null until the transaction may write. */
    private volatile @Nullable WriteLock<List<StatementResult>> lock;

    private volatile @Nullable String endReason;

    /**
     * @param connection belongs to this transaction until {@link #close}
     * @param session the session's values at the start
     */
    LiveTransaction(TransactionConnection connection, WriteGate gate, SessionValues session, long maxRecordedBytes) {
        this.connection = connection;
        this.gate = gate;
        this.session = session;
        this.maxRecordedBytes = maxRecordedBytes;
    }

    /** Returns the write lock, or null as long as the transaction only reads. */
    @Nullable
    WriteLock<List<StatementResult>> lock() {
        return lock;
    }

    /** Begins the SQLite transaction, if it has not begun. The first statement that follows takes the snapshot. */
    void begin() throws SQLException, TransactionLost, TransactionEndedException {
        if (!begun) {
            run(() -> {
                connection = connection.current();
                begun = true;
                connection.begin(session);
                return true;
            });
        }
    }

    /**
     * Upgrades the transaction from reading to writing.
     *
     * @param granted on success {@link #close} releases it; on failure the caller must
     * @return null on success, otherwise the failure: the snapshot is stale, or the database stayed busy
     */
    StatementResult.@Nullable Failed startWriting(WriteLock<List<StatementResult>> granted, Deadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        if (!gate.enter(deadline.remaining())) {
            return new StatementResult.Failed(SqlErrors.BUSY, "busy: the database was in use until the deadline");
        }
        try {
            run(() -> {
                if (connection.takeWriteLock()) {
                    base = connection.lastSqlIndex();
                    lock = granted;
                }
                return true;
            });
        } finally {
            if (lock == null) {
                gate.leave();
            }
        }
        return lock != null
                ? null
                : new StatementResult.Failed(
                        SqlErrors.BUSY_SNAPSHOT,
                        "database is locked: another write came since this transaction began to read. ROLLBACK and"
                                + " begin it again.");
    }

    /** The results of an earlier write with that key, null if there was none. */
    @Nullable
    List<StatementResult> known(IdempotencyKey key) throws SQLException, TransactionLost, TransactionEndedException {
        return run(() -> Optional.ofNullable(connection.known(key))).orElse(null);
    }

    StatementResult read(Statement statement) throws SQLException, TransactionLost, TransactionEndedException {
        return run(() -> {
            boolean worn = connection.needsReopen();
            RecordedStatement now = now(statement);
            StatementResult result = connection.read(now);
            if (!worn && connection.needsReopen()) {
                record(new RecordedStatement(likeOf(statement), now.moment()));
            }
            return result;
        });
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

    /** Runs and records a write, a setting or a savepoint statement. */
    StatementResult write(Statement statement) throws SQLException, TransactionLost, TransactionEndedException {
        return run(() -> {
            String complaint = connection.complaint(statement.sql());
            if (complaint != null) {
                return new StatementResult.Failed(SqlErrors.REFUSED, complaint);
            }
            return record(now(statement));
        });
    }

    private StatementResult record(RecordedStatement statement) throws SQLException, TransactionLost {
        StatementResult result = connection.write(statement);
        byte[] encoded = CommandCodec.encode(statement);
        digest = RunningHash.fold(digest, recorded.size(), List.of(result));
        recorded.add(encoded);
        recordedBytes += encoded.length;
        if (recordedBytes > maxRecordedBytes) {
            close("its statements take more than " + maxRecordedBytes + " bytes (transactionBytes)");
        }
        return result;
    }

    private RecordedStatement now(Statement statement) {
        return new RecordedStatement(
                statement, new RecordedStatement.Moment(System.currentTimeMillis(), seeds.nextLong()));
    }

    /** Whether the transaction is so long that it goes into the log in parts. */
    boolean isLong() {
        return recordedBytes >= Command.PART_BYTES;
    }

    /** Rolls the connection back, and returns the encoded command for the log. */
    InputStream finish(IdempotencyKey key) throws SQLException, TransactionLost, TransactionEndedException {
        return guarded(() -> {
            endReason = "the leader failed while it prepared the COMMIT"; // reported only if it does
            undo();
            List<InputStream> command = new ArrayList<>();
            command.add(new ByteArrayInputStream(CommandCodec.encodeHead(
                    new Command.Transaction(session, key, base, digest, recorded.size(), List.of()))));
            recorded.forEach(statement -> command.add(new ByteArrayInputStream(statement)));
            recorded.clear(); // frees the memory, as this object is kept for a while
            return new SequenceInputStream(Collections.enumeration(command));
        });
    }

    /** Ends the transaction and interrupts its statement. Any thread may call this; the first reason counts. */
    void close(String reason) {
        synchronized (this) {
            if (endReason == null) {
                endReason = reason;
            }
        }
        if (!closed) { // once closed, its connection may belong to another transaction
            connection.interrupt();
            undoUnlessBusy();
        }
        WriteLock<?> granted = lock;
        if (granted != null) {
            granted.release();
        }
    }

    /** Rolls back, unless a statement is running. That statement's thread then rolls back once it is interrupted. */
    private void undoUnlessBusy() {
        try {
            // Unlike the timed tryLock, the plain one also works in an interrupted thread.
            if (guard.tryLock() || guard.tryLock(URGE_MILLIS, TimeUnit.MILLISECONDS)) {
                try {
                    undo();
                } finally {
                    guard.unlock();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Nullable
    String endReason() {
        return endReason;
    }

    private interface Action<T> {
        T run() throws SQLException, TransactionLost;
    }

    private <T> T run(Action<T> action) throws SQLException, TransactionLost, TransactionEndedException {
        try {
            return guarded(action);
        } finally {
            guarded(() -> true); // a close() in the meantime could not roll back, so do it now
        }
    }

    private <T> T guarded(Action<T> action) throws SQLException, TransactionLost, TransactionEndedException {
        guard.lock();
        try {
            if (endReason != null) {
                undo();
                throw new TransactionEndedException(endReason);
            }
            return action.run();
        } finally {
            guard.unlock();
        }
    }

    /** Rolls the connection back and releases it, once. The caller must hold {@link #guard}. */
    private void undo() {
        if (!closed) {
            closed = true;
            connection.release(begun);
            if (lock != null) {
                gate.leave();
            }
        }
    }
}
