package io.lightraft.sql.transaction.connection;

import io.lightraft.common.OpenFiles;
import io.lightraft.node.api.Deadline;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.Seed;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.connection.PageCache;
import io.lightraft.sql.connection.WorkMeter;
import io.lightraft.sql.transaction.outcome.EndReason;
import io.lightraft.sql.transaction.outcome.Ending;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.protocol.TransactionTime;
import io.lightraft.sql.watchdog.WalGuard;
import io.lightraft.sql.watchdog.Watchdog;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The pool of connections for transactions. Opening one takes milliseconds, so idle ones are kept for a while. Thread-safe. */
public final class TransactionConnections {

    private static final int MIN_IDLE = 4;
    private static final long MAX_IDLE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** How many connections keep all their statements prepared. This bounds the memory of hundreds of snapshots. */
    private static final int MAX_FULL_CACHES = 40;

    /** A connection opens the database and its write-ahead log. */
    private static final int DESCRIPTORS = 2;

    private record Idle(TransactionConnection connection, long sinceNanos) {}

    private final SqliteStateMachine machine;
    private final IntSupplier rulesVersion;
    private final Watchdog watchdog;
    private final TransactionTime time;
    private final WorkMeter meter = new WorkMeter();
    /** Most recently used first. */
    private final Deque<Idle> idle = new ArrayDeque<>();

    /** The connection that wrote last, kept for the next writer: its cache has the pages that writers need. */
    private @Nullable TransactionConnection writer;

    /** The same for those with hooks, which take a millisecond or more to load or to drop. */
    private @Nullable TransactionConnection writerWithHooks;

    private int lent;
    private volatile @Nullable Ending closedFor;

    public TransactionConnections(SqliteStateMachine machine, Watchdog watchdog, TransactionTime time) {
        this.time = time;
        this.watchdog = watchdog;
        this.machine = machine;
        rulesVersion = machine.rules().inForce();
    }

    public WalGuard wal() {
        return watchdog.wal();
    }

    /** Returns a seed for the random values of a statement. */
    public Seed nextSeed() {
        return time.nextSeed(new Rules(rulesVersion.getAsInt()));
    }

    public TransactionTime time() {
        return time;
    }

    /** Returns the meter of all its connections. */
    public WorkMeter meter() {
        return meter;
    }

    /** Lends a connection whose first statement takes a snapshot. */
    public TransactionConnection beginReading(SessionValues session) throws SQLException, TransactionEndedException {
        return begin(session, /* writes= */ false, /* withHooks= */ false);
    }

    /** Lends a connection that has SQLite's write lock. The caller must have entered the gate. */
    public TransactionConnection beginWriting(SessionValues session, boolean withHooks)
            throws SQLException, TransactionEndedException {
        return begin(session, /* writes= */ true, withHooks);
    }

    /** @throws TransactionEndedException if the pool is closed, or file descriptors are short */
    private TransactionConnection begin(SessionValues session, boolean writes, boolean withHooks)
            throws SQLException, TransactionEndedException {
        TransactionConnection connection;
        boolean isOneOfMany;
        boolean mayBeRefused;
        synchronized (this) {
            if (closedFor != null) {
                throw new TransactionEndedException(closedFor);
            }
            lent++;
            isOneOfMany = !writes && lent > MAX_FULL_CACHES;
            mayBeRefused = !writes && lent > MIN_IDLE;
            connection = takeIdle(writes, withHooks);
        }
        try {
            if (connection != null && connection.isOutdated()) {
                connection.close();
                connection = null;
            }
            if (connection == null) {
                if (mayBeRefused && !OpenFiles.OF_PROCESS.tryTake(DESCRIPTORS)) {
                    throw EndReason.TOO_MANY_FILES.exception();
                }
                connection = new TransactionConnection(machine, watchdog, time, meter);
            }
            connection.keepFewStatements(isOneOfMany);
            connection.begin(session, writes);
            connection.start(session);
            if (withHooks) {
                connection.hooks();
            }
            return connection;
        } catch (SQLException | TransactionEndedException | RuntimeException | Error e) {
            if (connection != null) {
                connection.close();
            }
            returned();
            throw e;
        }
    }

    /** Takes the best idle connection out of the pool, or returns null if there is none. */
    private synchronized @Nullable TransactionConnection takeIdle(boolean writes, boolean withHooks) {
        TransactionConnection lastWriter = withHooks ? writerWithHooks : writer;
        if (!writes || lastWriter == null) {
            return idle.isEmpty() ? null : idle.removeFirst().connection;
        } else if (withHooks) {
            writerWithHooks = null;
        } else {
            writer = null;
        }
        return lastWriter;
    }

    /** Returns the settings that a session's statements begin with. */
    public Settings settings(SessionValues session) {
        return Objects.requireNonNullElse(session.settings(), machine.limits().settings());
    }

    /** Rolls a connection back, and takes it back. */
    public void release(TransactionConnection connection) {
        connection.rollback();
        synchronized (this) {
            if (closedFor == null && !connection.isOutdated() && !(connection.hasHooks() && writerWithHooks != null)) {
                if (connection.hasHooks()) {
                    writerWithHooks = connection;
                } else if (writer == null && connection.beganAsWriter()) {
                    writer = connection;
                } else {
                    connection.useCache(PageCache.SMALL);
                    idle.addFirst(new Idle(connection, System.nanoTime()));
                }
                lent--;
                return;
            }
        }
        connection.close();
        returned();
    }

    private synchronized void returned() {
        lent--;
        notifyAll();
    }

    /** Closes a connection that has long been idle, if there is one. */
    public synchronized void shrink() {
        if (idle.size() > MIN_IDLE && System.nanoTime() - idle.getLast().sinceNanos > MAX_IDLE_NANOS) {
            idle.removeLast().connection.close();
        }
    }

    /** Returns why no transaction can begin now, or null if they can. */
    public @Nullable Ending closedFor() {
        return closedFor;
    }

    /** Closes the idle connections, and the others as they come back. None is lent until {@link #reopen}. */
    public synchronized void close(Ending reason) {
        closedFor = reason;
        idle.forEach(one -> one.connection.close());
        idle.clear();
        Stream.of(writer, writerWithHooks).filter(Objects::nonNull).forEach(TransactionConnection::close);
        writer = null;
        writerWithHooks = null;
    }

    /** Waits for the lent connections of a closed pool. Returns whether all are back. */
    public synchronized boolean awaitClosed(long millis) throws InterruptedException {
        Deadline deadline = Deadline.in(Duration.ofMillis(millis));
        while (lent > 0 && !deadline.hasPassed()) {
            wait(deadline.remaining().toMillis() + 1);
        }
        return lent == 0;
    }

    public void reopen() {
        closedFor = null;
    }
}
