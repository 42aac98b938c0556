package io.lightraft.sql;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.RepeatedTask;
import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.analysis.StatementAnalyzer;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.FileUser;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.guard.QueryMemory;
import io.lightraft.sql.stuck.StuckReaders;
import io.lightraft.sql.table.AppliedState;
import io.lightraft.sql.table.IdempotencyStore;
import io.lightraft.sql.table.InternalTables;
import io.lightraft.sql.transaction.protocol.TransactionFates;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.springframework.dao.DataAccessException;

/** A bounded number of connections that read the database file, opened as they are needed. Thread-safe. */
public final class ReaderPool implements FileUser, TransactionFates, AutoCloseable {

    /** How long after its deadline a reader is closed, even though it is still in use. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** How long a client may read nothing while others wait for its reader. */
    private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(10);

    /** How long the log's clock is cached. An outdated value is safe: it only proves less. */
    private static final Duration CLOCK_LIFETIME = Duration.ofSeconds(30);

    /** How long the node's own queries may wait for a reader, and how long they may run. */
    private static final Duration INTERNAL_READ_TIMEOUT = Duration.ofSeconds(1);

    private static final int POLL_MILLIS = 50;
    private static final int CLOSE_TIMEOUT_SECONDS = 10;

    private final SqliteStateMachine machine;
    private final int size;
    private final Semaphore free;
    private final Deque<ReadConnection> idle = new ArrayDeque<>();
    private final Set<ReadConnection> busy = new HashSet<>();
    private final StuckReaders stuck;
    private final LongSupplier memory;
    private final ScheduledThreadPoolExecutor clock;
    /** How many permits {@link #suspend} has taken. */
    private int suspended;

    /** The log's clock, as it was at {@link #clockReadNanos}. */
    private volatile long lastClockMillis;

    private volatile long clockReadNanos =
            System.nanoTime() - CLOCK_LIFETIME.multipliedBy(2).toNanos();

    /** How often the database file has been replaced. */
    private final AtomicInteger fileReplacements = new AtomicInteger();

    /**
     * Creates a pool for the state machine's database file.
     *
     * @param machine has the file open; close the pool before it
     * @param size how many reads may run at once
     */
    public ReaderPool(SqliteStateMachine machine, int size) {
        this(machine, size, QueryMemory::nativeBytes);
    }

    /** @param memory measures the native memory of the process */
    ReaderPool(SqliteStateMachine machine, int size, LongSupplier memory) {
        this.memory = memory;
        this.machine = machine;
        this.size = size;
        stuck = new StuckReaders(machine.file());
        // Not fair: with a fair semaphore, every read under load would wait for another thread to wake up.
        free = new Semaphore(size);
        clock = new ScheduledThreadPoolExecutor(
                1, DaemonThreads.named("read-deadlines-" + machine.file().getFileName()));
        RepeatedTask.start(clock, this::watch, POLL_MILLIS, POLL_MILLIS);
        machine.addUser(this);
    }

    ClusterLimits limits() {
        return machine.limits();
    }

    /** See {@link SqliteStateMachine#onApplied}. */
    void onApplied(Runnable listener) {
        machine.onApplied(listener);
    }

    /** How many reads may run at once. */
    int size() {
        return size;
    }

    /** Returns how many queries are still running after their end, because SQLite can't interrupt them. */
    public int stuckQueries() {
        return stuck.count();
    }

    StatementAnalyzer analyzer() {
        return machine.analyzer();
    }

    /** Returns a number that changes whenever the schema may have changed. */
    int generation() {
        return machine.writeGate().generation();
    }

    /** An action that uses a reader. */
    interface Use<T> {
        T with(ReadConnection reader) throws IOException, SQLException;
    }

    /**
     * Runs an action with a reader on a new snapshot. Its statement is interrupted when the call's work time is up.
     *
     * @throws ReplicaException.Busy if no reader became free in time
     * @throws IOException if the action throws it
     */
    <T> T read(RequestContext call, Use<T> use) throws IOException {
        acquire(call.deadline());
        ReadConnection reader = null;
        try {
            reader = lend(call.work());
            call.session().setCanceller(reader::expire);
            reader.begin(call.session(), call.session().settings(limits().settings()));
            return use.with(reader);
        } catch (SQLException e) {
            throw unreadable(e);
        } finally {
            call.session().setCanceller(null);
            if (reader == null) {
                free.release();
            } else {
                giveBack(reader);
            }
        }
    }

    /**
     * Lends a reader that keeps its snapshot until the caller calls {@link #giveBack}. The pool takes the reader away
     * when its time is up, or when it has long been idle and others are waiting.
     *
     * @throws ReplicaException.Busy if no reader became free in time
     */
    ReadConnection borrow(RequestContext call) {
        acquire(call.deadline());
        ReadConnection reader = null;
        try {
            reader = lend(call.work());
            reader.begin(call.session(), call.session().settings(limits().settings()));
            return reader;
        } catch (SQLException e) {
            if (reader == null) {
                free.release();
            } else {
                giveBack(reader);
            }
            throw unreadable(e);
        }
    }

    /** Whether the reader is still lent, that is, the pool has not taken it away. */
    synchronized boolean isLent(ReadConnection reader) {
        return busy.contains(reader);
    }

    private ReplicaException unreadable(SQLException e) {
        return new ReplicaException.Stopped("This node can't read " + machine.file() + ": " + SqlErrors.message(e)
                + ". Use another node, and check this node's disk.");
    }

    @Override
    public long clockMillis() {
        if (System.nanoTime() - clockReadNanos > CLOCK_LIFETIME.toNanos()) {
            readNow(this::clockMillis, 0L);
        }
        return lastClockMillis;
    }

    private long clockMillis(Connection connection) {
        return note(InternalTables.readState(SqliteConnections.jdbc(connection)))
                .logClockMillis();
    }

    private AppliedState note(AppliedState state) {
        lastClockMillis = state.logClockMillis();
        clockReadNanos = System.nanoTime();
        return state;
    }

    @Override
    public CommitFate of(IdempotencyKey key, long term, long sinceMillis) {
        return readNow(
                connection -> {
                    List<StatementResult> results = IdempotencyStore.find(connection, key);
                    AppliedState state = note(InternalTables.readState(SqliteConnections.jdbc(connection)));
                    if (results != null) {
                        return new CommitFate.Applied(results);
                    }
                    if (state.term() <= term) {
                        return new CommitFate.Undecided();
                    }
                    return IdempotencyStore.remembersSince(connection, key, sinceMillis)
                            ? new CommitFate.Never()
                            : new CommitFate.Forgotten();
                },
                new CommitFate.Undecided());
    }

    @Override
    public boolean remembersSince(IdempotencyKey key, long sinceMillis) {
        return readNow(connection -> IdempotencyStore.remembersSince(connection, key, sinceMillis), false);
    }

    private interface Query<T> {
        T run(Connection connection) throws SQLException;
    }

    /**
     * @param otherwise returned if no reader is free or the query fails; the caller should then ask again
     */
    private <T> T readNow(Query<T> query, T otherwise) {
        try {
            return read(
                    RequestContext.ofNode(INTERNAL_READ_TIMEOUT, INTERNAL_READ_TIMEOUT),
                    reader -> query.run(reader.connection));
        } catch (IOException | DataAccessException | ReplicaException e) {
            return otherwise;
        }
    }

    private void acquire(Deadline deadline) {
        try {
            if (!free.tryAcquire(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS)) {
                throw new ReplicaException.Busy("Timed out waiting for a read connection: all " + size
                        + " readers of this node were busy. Retry, or use another node.");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ReplicaException.Busy("Interrupted while waiting for a read connection. Retry the query.");
        }
    }

    private ReadConnection lend(Duration work) throws SQLException {
        ReadConnection reader;
        synchronized (this) {
            reader = idle.pollFirst();
        }
        int fileNumber = fileReplacements.get();
        if (reader != null && (reader.fileNumber != fileNumber || !reader.limits.equals(limits()))) {
            reader.discard();
            reader = null;
        }
        reader = reader != null ? reader : new ReadConnection(machine, fileNumber, stuck, false);
        reader.useSchema(generation());
        reader.setWorkLimit(work);
        synchronized (this) {
            busy.add(reader);
        }
        return reader;
    }

    void giveBack(ReadConnection reader) {
        synchronized (this) {
            if (!busy.remove(reader)) {
                return; // it was taken away
            }
            if (reader.isAbandoned()) {
                reader.enforceDeadline();
            }
        }
        if (reader.isAbandoned()) {
            stuck.add(reader);
        } else if (reader.end()) {
            synchronized (this) {
                idle.addFirst(reader);
            }
        } else {
            reader.discard();
        }
        free.release();
    }

    private void watch() {
        limitMemory();
        takeAway();
        stuck.report();
    }

    /** Stops a query during which the process has grown too much: the newest one, if there are several. */
    private void limitMemory() {
        synchronized (this) {
            if (busy.isEmpty()) {
                return;
            }
        }
        long nativeBytes = memory.getAsLong();
        synchronized (this) {
            long budget = QueryMemory.budget(limits(), busy.size());
            busy.stream()
                    .filter(reader -> reader.memoryGrowth(nativeBytes) > budget && reader.isWorking())
                    .min(Comparator.comparingLong(reader -> reader.memoryGrowth(nativeBytes)))
                    .ifPresent(reader -> reader.interrupt(QueryMemory.EXCEEDED));
        }
    }

    /**
     * Takes readers away that don't end in time, because their clients don't read the results or SQLite ignores the
     * interrupt. Others need these readers, and their snapshots keep the write-ahead log from being reset.
     */
    private void takeAway() {
        List<ReadConnection> overdue;
        synchronized (this) {
            boolean wanted = free.hasQueuedThreads();
            busy.stream()
                    .filter(reader -> wanted && reader.isUnreadFor(CLIENT_TIMEOUT) && !reader.isStuck(Duration.ZERO))
                    .forEach(reader -> reader.interrupt("interrupted: the client did not read this result for "
                            + CLIENT_TIMEOUT.toSeconds() + " s, and other queries need its read connection"));
            overdue = busy.stream().filter(reader -> reader.isStuck(TIMEOUT)).toList();
            busy.forEach(ReadConnection::enforceDeadline);
            overdue.forEach(busy::remove);
        }
        overdue.forEach(stuck::add);
        free.release(overdue.size());
    }

    /** Interrupts running reads and closes all connections. New reads wait, up to their deadlines. */
    @Override
    public void suspend() {
        suspended = closeAll("interrupted: the database file is being replaced. Retry the query.");
    }

    @Override
    public void resume() {
        fileReplacements.incrementAndGet();
        free.release(suspended);
    }

    /** Interrupts running reads and closes all connections. */
    @Override
    public void close() {
        if (!clock.isShutdown()) {
            closeAll("interrupted: this node is shutting down. Use another node.");
            clock.shutdownNow();
        }
    }

    /**
     * Stops lending readers, interrupts the busy ones, and closes all connections that are not stuck.
     *
     * @return how many permits it has taken
     */
    private int closeAll(String reason) {
        int taken = 0;
        try {
            for (int i = 0; i < CLOSE_TIMEOUT_SECONDS && taken < size; i++) {
                synchronized (this) {
                    busy.forEach(reader -> reader.interrupt(reason));
                }
                // Take the permits one by one: under steady load they are never all free at once.
                while (taken < size && free.tryAcquire(1, TimeUnit.SECONDS)) {
                    taken++;
                }
            }
            stuck.awaitClosed();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        synchronized (this) {
            idle.forEach(ReadConnection::discard);
            idle.clear();
        }
        return taken;
    }
}
