package io.lightraft.sql.transaction;

import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.WriteLock;
import io.lightraft.sql.analysis.TableSet;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.WriteGate;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.rowid.RowidInserts;
import io.lightraft.sql.transaction.rowid.TransactionRowids;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of an interactive transaction on the leader. Its writes are always rolled back there. Only its {@link
 * Transcript} lasts, which every node applies.
 *
 * <pre>
 * reading   on its own connection, in one snapshot
 * locked    on its own connection, with the write lock
 * parked    without a connection; the {@link SharedWriter} resumes it for each request that needs its writes
 * </pre>
 *
 * Statements come one at a time. Any thread may call {@link #close}, and the next statement then fails with its reason.
 */
final class LiveTransaction {

    /** How long {@link #close} waits for an interrupted statement to give up the connection. */
    private static final int INTERRUPT_WAIT_MILLIS = 5;

    private final TransactionConnections connections;
    private final WriteGate gate;
    private final TransactionRowids rowids;
    private final long maxLoggedBytes;
    private final Runnable onEnd;
    private final ReentrantLock guard = new ReentrantLock();

    /** Null once the transaction is over, as this object is kept for a while. */
    private volatile @Nullable Transcript transcript;

    private volatile @Nullable TransactionConnection connection;
    /** A second connection, while it checks the transcript or runs a read of a parked transaction. */
    private volatile @Nullable TransactionConnection borrowed;

    private volatile @Nullable WriteLock<List<StatementResult>> lock;
    private volatile long term;

    /** The {@code last_sql_index} when it took the write lock. */
    private long base;

    private volatile @Nullable String endReason;

    /** @param onEnd runs once, when the transaction is rolled back or handed to the log */
    LiveTransaction(
            Transcript transcript,
            TransactionConnections connections,
            WriteGate gate,
            long maxLoggedBytes,
            Runnable onEnd) {
        this.transcript = transcript;
        this.connections = connections;
        this.gate = gate;
        this.maxLoggedBytes = maxLoggedBytes;
        this.onEnd = onEnd;
        rowids = transcript.rowids;
    }

    /** Returns the values of its session. */
    SessionValues session() {
        Transcript current = transcript;
        return current == null ? SessionValues.NONE : current.session;
    }

    /** Returns the write lock, or null if the transaction doesn't have it. */
    @Nullable
    WriteLock<List<StatementResult>> lock() {
        return lock;
    }

    /** Returns the term of the first write, the only one in which it can be committed; 0 as long as it only reads. */
    long term() {
        return term;
    }

    boolean isParked() {
        return term != 0 && lock == null;
    }

    Transcript transcript() throws TransactionEndedException {
        Transcript current = transcript;
        if (current == null) {
            throw new TransactionEndedException(String.valueOf(endReason));
        }
        return current;
    }

    /**
     * Continues with the write lock. If others have written since its last statement, all its statements run again.
     *
     * @param granted on success {@link #close} releases it; otherwise the caller must
     * @return the conflict, if there is one; the transaction is then as it was
     * @throws ReplicaException.Busy if the database stayed in use
     */
    Optional<Conflict> takeLock(WriteLock<List<StatementResult>> granted, Deadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        if (term != 0 && term != granted.term()) {
            throw new TransactionEndedException("the leader changed");
        }
        if (!gate.enter(deadline.remaining())) {
            throw new ReplicaException.Busy("busy: timed out waiting for the database");
        }
        try {
            return run(current -> {
                TransactionConnection own = connection;
                Conflict conflict = own != null && own.takeWriteLock() ? null : moveToPresent(current);
                if (conflict == null) {
                    base = Objects.requireNonNull(connection).lastSqlIndex();
                    lock = granted;
                    term = granted.term();
                }
                return Optional.ofNullable(conflict);
            });
        } finally {
            if (lock == null) {
                gate.leave();
            }
        }
    }

    /** Replays the transcript on a second connection, and keeps that instead of the old one unless there is a conflict. */
    private @Nullable Conflict moveToPresent(Transcript current) throws SQLException, TransactionEndedException {
        TransactionConnection fresh = connections.begin(current.session, true);
        TransactionConnection unused = fresh;
        borrowed = fresh;
        try {
            Conflict conflict = current.replay(fresh, Transcript.UNKNOWN_STATE);
            if (conflict == null) {
                unused = connection;
                connection = fresh;
            }
            return conflict;
        } finally {
            synchronized (this) {
                borrowed = null;
            }
            if (unused != null) {
                connections.release(unused);
            }
        }
    }

    /**
     * Gives up the connection, and the write lock if the transaction has it. Its transcript must be repeatable.
     *
     * @param firstTerm becomes its {@link #term}, unless it has one
     */
    void park(long firstTerm) throws SQLException, TransactionLost, TransactionEndedException {
        run(current -> {
            WriteLock<?> held = lock;
            if (held != null) {
                current.keepRowids(Objects.requireNonNull(
                        Objects.requireNonNull(connection).inserts()));
            }
            if (term == 0) {
                term = firstTerm;
            }
            releaseConnection();
            lock = null;
            if (held != null) {
                held.release();
            }
            return true;
        });
    }

    /** Returns the results of an earlier write with that key, if there was one. */
    Optional<List<StatementResult>> earlierResults(IdempotencyKey key)
            throws SQLException, TransactionLost, TransactionEndedException {
        return run(current -> Optional.ofNullable(own(current).known(key)));
    }

    /** Runs a read on the transaction's own connection. */
    StatementResult read(Statement statement, SqlText text)
            throws SQLException, TransactionLost, TransactionEndedException {
        return run(current -> afterStatement(current, current.read(own(current), statement, text)));
    }

    /** Runs a write, a setting or a savepoint statement on the transaction's own connection. */
    StatementResult write(Statement statement, SqlText text)
            throws SQLException, TransactionLost, TransactionEndedException {
        return run(current -> afterStatement(current, current.write(own(current), statement, text, lock != null)));
    }

    /** Runs a read of a parked transaction on a borrowed connection. Empty if it needs a replay instead. */
    Optional<StatementResult> readWithoutReplay(Statement statement, SqlText text, Duration maxWork)
            throws SQLException, TransactionLost, TransactionEndedException {
        TableSet inputs = transcript().unchangedInputs(text, connections.settings(session()));
        if (inputs == null) {
            return Optional.empty();
        }
        return run(current -> {
            TransactionConnection reader = connections.begin(current.session, false);
            borrowed = reader;
            try {
                reader.stopWhen(new WorkLimit(maxWork));
                return Optional.ofNullable(current.readCommitted(reader, statement, text, inputs));
            } finally {
                synchronized (this) {
                    borrowed = null;
                }
                connections.release(reader);
            }
        });
    }

    private StatementResult afterStatement(Transcript current, StatementResult result)
            throws TransactionEndedException {
        current.trim(lock != null);
        checkSize();
        return result;
    }

    /** Throws if the transaction has become too large for the log. */
    void checkSize() throws TransactionEndedException {
        if (transcript().loggedBytes() > maxLoggedBytes) {
            throw new TransactionEndedException(
                    "its statements exceed " + maxLoggedBytes + " bytes (transactionBytes)");
        }
    }

    /** Returns the transaction's connection. If it has none yet, the next statement takes the snapshot. */
    private TransactionConnection own(Transcript current) throws SQLException, TransactionEndedException {
        TransactionConnection own = connection;
        if (own == null) {
            own = connections.begin(current.session, false);
            connection = own;
        }
        return own;
    }

    /** Whether the transaction is so long that it goes into the log in parts. */
    boolean isLong() {
        Transcript current = transcript;
        return current != null && current.loggedBytes() >= Command.PART_BYTES;
    }

    /** Rolls the lock holder's connection back, and returns the encoded command for the log. */
    InputStream finish(IdempotencyKey key) throws SQLException, TransactionLost, TransactionEndedException {
        return guarded(current -> {
            RowidInserts inserts = own(current).inserts();
            if (inserts != null) {
                rowids.reserveUntilApplied(inserts);
            }
            handOver();
            releaseConnection();
            return new SequenceInputStream(Collections.enumeration(current.command(key, base).stream()
                    .map(ByteArrayInputStream::new)
                    .toList()));
        });
    }

    /** Marks the transaction as on its way into the log. Its rowids stay reserved until {@link #close}. */
    void handOver() throws TransactionEndedException {
        if (!end("the leader failed while it prepared the COMMIT")) { // reported only if it does
            throw new TransactionEndedException(String.valueOf(endReason));
        }
    }

    /** Returns false if the transaction was over already, or is on its way into the log. */
    synchronized boolean end(String reason) {
        if (endReason != null) {
            return false;
        }
        endReason = reason;
        transcript = null;
        onEnd.run();
        return true;
    }

    /** Ends the transaction and interrupts its statement. Any thread may call this; the first reason counts. */
    void close(String reason) {
        end(reason);
        if (!releaseUnlessBusy(0)) {
            interrupt();
            releaseUnlessBusy(INTERRUPT_WAIT_MILLIS); // otherwise the statement's thread does it
        }
        rowids.release();
        WriteLock<?> granted = lock;
        if (granted != null) {
            granted.release();
        }
    }

    /** Interrupts under the monitor, as a connection may belong to another transaction once it is released. */
    private synchronized void interrupt() {
        Stream.of(connection, borrowed).filter(Objects::nonNull).forEach(TransactionConnection::interrupt);
    }

    private boolean releaseUnlessBusy(int waitMillis) {
        try {
            // Unlike the timed tryLock, the plain one also works in an interrupted thread.
            boolean locked = guard.tryLock();
            if (!locked && waitMillis > 0) {
                locked = guard.tryLock(waitMillis, TimeUnit.MILLISECONDS);
            }
            if (!locked) {
                return false;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        try {
            releaseConnection();
            return true;
        } finally {
            guard.unlock();
        }
    }

    @Nullable
    String endReason() {
        return endReason;
    }

    private interface Action<T> {
        T run(Transcript current) throws SQLException, TransactionLost, TransactionEndedException;
    }

    private <T> T run(Action<T> action) throws SQLException, TransactionLost, TransactionEndedException {
        try {
            return guarded(action);
        } finally {
            guarded(current -> true); // a close() in the meantime could not roll back, so do it now
        }
    }

    private <T> T guarded(Action<T> action) throws SQLException, TransactionLost, TransactionEndedException {
        guard.lock();
        try {
            Transcript current = transcript;
            if (current == null) {
                releaseConnection();
                throw new TransactionEndedException(String.valueOf(endReason));
            }
            return action.run(current);
        } finally {
            guard.unlock();
        }
    }

    /** Rolls the connection back and releases it, if there is one. The caller must hold {@link #guard}. */
    private void releaseConnection() {
        TransactionConnection own;
        synchronized (this) {
            own = connection;
            connection = null;
        }
        if (own != null) {
            connections.release(own);
            if (lock != null) {
                gate.leave();
            }
        }
    }
}
