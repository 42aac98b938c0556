package io.lightraft.sql.watchdog;

import io.lightraft.sql.connection.SqliteConnections;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;

/**
 * What the {@link Watchdog} knows about one connection. Its user calls {@link #begin} and {@link #end} around each
 * statement. They take only this object's monitor, which keeps an interrupt from reaching a later statement.
 * Thread-safe.
 */
public final class StatementWatch implements AutoCloseable {

    /** A limit on the time of one or more statements. The watchdog's thread checks it. */
    public interface TimeLimit {
        /** Takes how long statements have run under this limit, not counting pauses of the process. */
        boolean isExceeded(long watchedMillis);
    }

    /** A statement counts as stuck when it has ignored its interrupt for this long. */
    private static final long STUCK_MILLIS = 500;

    /** The bit of {@link #clientWaits} that is set during a wait. The bits above it count the waits. */
    private static final int WAITING = 1;

    private static final int ONE_WAIT = WAITING << 1;

    private final SQLiteConnection connection;
    private final Consumer<StatementWatch> onClose;
    private final HangDetector hang = new HangDetector();

    private TimeLimit limit = watchedMillis -> false;
    private boolean running;
    private boolean writes;
    private volatile @Nullable StopReason stopReason;

    private boolean closing;

    private volatile @Nullable OpenSnapshot snapshot;

    /** Whether the connection waits for its client, and the number of the wait. It changes for every row. */
    private final AtomicInteger clientWaits = new AtomicInteger();

    private int seenClientWaits;
    private long clientMillis;
    private long watchedMillis;
    private long stoppedMillis;
    /** The native memory of the process when the watchdog first saw the statement. */
    private long memoryAtStart = NativeMemory.UNKNOWN;

    StatementWatch(SQLiteConnection connection, Consumer<StatementWatch> onClose) {
        this.connection = connection;
        this.onClose = onClose;
    }

    /** Notes the snapshot that the connection reads from now on; null once it has none. */
    public void reads(@Nullable OpenSnapshot newSnapshot) {
        snapshot = newSnapshot;
    }

    @Nullable
    OpenSnapshot snapshot() {
        return snapshot;
    }

    /** Sets the limit of the statements that follow. */
    public synchronized void limit(TimeLimit newLimit) {
        limit = newLimit;
        watchedMillis = 0;
    }

    /** Marks the start of a statement. One that holds SQLite's write lock keeps all others from writing. */
    public synchronized void begin(boolean holdsWriteLock) {
        running = true;
        writes = holdsWriteLock;
        hang.progressed();
        stoppedMillis = 0;
        memoryAtStart = NativeMemory.UNKNOWN;
    }

    /** Notes that the running statement has taken some steps. */
    public synchronized void progressed() {
        hang.progressed();
    }

    public synchronized void end() {
        running = false;
    }

    /** Lets a stopped connection run statements again, and ends its wait for the client. */
    public synchronized void reset() {
        stopReason = null;
        clientMillis = 0;
        resume();
    }

    /** Marks the connection as waiting until {@link #resume}, for example for its client to take a row. */
    public void waitForClient() {
        clientWaits.setRelease((clientWaits.getPlain() + ONE_WAIT) | WAITING);
    }

    public void resume() {
        clientWaits.setRelease(clientWaits.getPlain() & ~WAITING);
    }

    /** Whether a statement is running, and not waiting for its client. */
    synchronized boolean isWorking() {
        return running && (clientWaits.get() & WAITING) == 0;
    }

    /** How long the connection has been waiting for its client; 0 if it isn't. */
    public synchronized long clientMillis() {
        return clientMillis;
    }

    /** Interrupts the running statement, if any, until it ends. The first reason counts. */
    public synchronized void stop(StopReason reason) {
        if (stopReason == null) {
            stopReason = reason;
        }
        if (running && !closing) {
            SqliteConnections.interrupt(connection);
        }
    }

    /**
     * Interrupts the running statement for the last time. Call it before another thread closes the connection, which
     * SQLite must not be asked to interrupt meanwhile.
     */
    public synchronized void stopForClose() {
        stop(StopReason.CANCELLED);
        closing = true;
    }

    /** Returns why this connection was stopped, or null if it may run statements. */
    public @Nullable StopReason stopReason() {
        return stopReason;
    }

    /** Counts one interval of the watchdog, and enforces the time limit. Returns whether a statement is running. */
    synchronized boolean tick(long intervalMillis) {
        int waits = clientWaits.get();
        boolean isSameWait = (waits & WAITING) != 0 && waits == seenClientWaits;
        clientMillis = isSameWait ? clientMillis + intervalMillis : 0;
        seenClientWaits = waits;
        if (!running) {
            return false;
        }
        StopReason reason = stopReason;
        if (reason != null) {
            stoppedMillis += isWorking() ? intervalMillis : 0;
            stop(reason); // SQLite forgets an interrupt that comes between two of its calls
        } else if (limit.isExceeded(watchedMillis)) {
            stop(StopReason.TIME);
        }
        watchedMillis += intervalMillis;
        if (writes) {
            hang.tick(intervalMillis);
        }
        return true;
    }

    /** How long the running statement has ignored its interrupt; 0 if there is none. */
    public synchronized long stoppedMillis() {
        return running ? stoppedMillis : 0;
    }

    public boolean isStuck() {
        return stoppedMillis() > STUCK_MILLIS;
    }

    synchronized boolean isHungWriter() {
        return running && hang.isHung();
    }

    synchronized boolean holdsWriteLock() {
        return writes;
    }

    /** Returns how much the process has grown since this was first called for the running statement. */
    synchronized long memoryGrowth(long nativeBytes) {
        if (memoryAtStart == NativeMemory.UNKNOWN || !running) {
            memoryAtStart = nativeBytes;
        }
        return nativeBytes - memoryAtStart;
    }

    /** Stops the statement that {@link #memoryGrowth} has measured, unless another one has taken its place. */
    synchronized void stopForMemory() {
        if (running && memoryAtStart != NativeMemory.UNKNOWN) {
            stop(StopReason.MEMORY);
        }
    }

    /** Ends the watch. Call it when the connection is closed. */
    @Override
    public void close() {
        onClose.accept(this);
    }
}
