package io.lightraft.sql;

import io.lightraft.common.Disks;
import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.analysis.StatementAnalyzer;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.apply.PendingWrites;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.apply.WrittenRows;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.FileUser;
import io.lightraft.sql.connection.PageCache;
import io.lightraft.sql.watchdog.OpenSnapshot;
import io.lightraft.sql.watchdog.Watchdog;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;

/** A bounded number of connections that read the database file, opened as they are needed. Thread-safe. */
public final class ReaderPool implements FileUser, AutoCloseable {

    private static final long HEAP_BYTES_PER_LARGE_CACHE = 256L << 20;

    /** How many readers have a large page cache. The heap's size stands for the memory of the machine. */
    private static final long LARGE_CACHES = Math.max(2, Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_LARGE_CACHE);

    /** How long to wait for readers that were taken away, until they are closed or count as stuck. */
    private static final Duration DISCARD_TIMEOUT = Duration.ofSeconds(3);

    private static final int POLL_MILLIS = 10;
    private static final int CLOSE_TIMEOUT_SECONDS = 10;

    private final SqliteStateMachine machine;
    private final int size;
    private final Semaphore free;
    private final Watchdog watchdog;

    /** The readers that are idle or lent. It changes only when one is opened or closed. */
    private final Set<ReadConnection> open = ConcurrentHashMap.newKeySet();
    /** The readers that were taken from their users, and are not closed yet. */
    private final Set<ReadConnection> closing = ConcurrentHashMap.newKeySet();
    /** The idle readers, most recently used first. Those with a large cache are lent before the others. */
    private final Deque<ReadConnection> idleLarge = new ConcurrentLinkedDeque<>();

    private final Deque<ReadConnection> idleOthers = new ConcurrentLinkedDeque<>();
    private final AtomicBoolean closed = new AtomicBoolean();
    /** How many permits {@link #suspend} has taken. */
    private int suspended;

    /** How often the database file has been replaced. */
    private final AtomicInteger fileReplacements = new AtomicInteger();

    /**
     * Creates a pool for the state machine's database file.
     *
     * @param machine has the file open; close the pool before it
     * @param size how many reads may run at once
     */
    public ReaderPool(SqliteStateMachine machine, Watchdog watchdog, int size) {
        this.machine = machine;
        this.watchdog = watchdog;
        this.size = size;
        // Not fair: with a fair semaphore, every read under load would wait for another thread to wake up.
        free = new Semaphore(size);
        watchdog.afterEachCheck(this::takeAway);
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

    long freeDiskBytes() {
        return Disks.freeBytesBeside(machine.file());
    }

    Map<String, String> registry() {
        return machine.registry();
    }

    long appliedIndex() {
        return machine.appliedIndex();
    }

    WrittenRows writtenRows() {
        return machine.writtenRows();
    }

    PendingWrites pendingWrites() {
        return machine.pendingWrites();
    }

    StatementAnalyzer analyzer() {
        return machine.analyzer();
    }

    /** Whether queries that take long should first {@link #awaitTurn}, so that the write-ahead log can start over. */
    boolean holdsBackLongQueries() {
        return watchdog.wal().holdsBack(OpenSnapshot.Kind.QUERY);
    }

    /** Waits while readers of this kind are held back. Returns the call with a new deadline, as this is not its fault. */
    RequestContext awaitTurn(RequestContext call, OpenSnapshot.Kind kind) {
        if (!watchdog.wal().holdsBack(kind)) {
            return call;
        }
        ReadOptions options = call.options();
        CompletableFuture<Void> turn = watchdog.wal().turnOf(kind, options.timeout(), options.endsWork());
        call.session().setCanceller(() -> turn.cancel(false));
        try {
            turn.get();
        } catch (CancellationException | ExecutionException e) {
            throw new ReplicaException.Busy("The query was cancelled before it began.");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ReplicaException.Busy("Interrupted while waiting for a read connection. Retry the query.");
        } finally {
            call.session().setCanceller(null);
        }
        return new RequestContext(call.session(), options, Deadline.in(options.timeout()), call.work());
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
        ReadConnection reader = borrow(call, OpenSnapshot.Kind.QUERY);
        try {
            call.session().readsOn(reader.lease);
            return use.with(reader);
        } catch (SQLException e) {
            throw unreadable(e);
        } catch (DataAccessException e) {
            machine.damage().divertIfDamaged(e);
            throw e;
        } finally {
            call.session().readsOn(null);
            giveBack(reader);
        }
    }

    /** Attempts a query on an idle reader, without waiting for one or opening one. See {@link QuickStatements}. */
    QuickResult tryRead(Session session, Statement query, Duration maxTime, long maxBytes) {
        if (free.hasQueuedThreads() || !free.tryAcquire()) {
            return QuickResult.None.NOT_NOW;
        }
        ReadConnection reader = pollIdle();
        boolean isOwn = true;
        try {
            if (reader == null || isOutdated(reader)) {
                return QuickResult.None.NOT_NOW;
            }
            reader.lease.start(maxTime);
            try {
                session.readsOn(reader.lease);
                return reader.tryRead(session, session.settings(reader.limits.settings()), query, maxBytes);
            } finally {
                isOwn = reader.lease.end(); // otherwise it was taken away, with its permit
                session.readsOn(null);
            }
        } finally {
            if (isOwn) {
                if (reader != null) {
                    addIdle(reader);
                }
                free.release();
            }
        }
    }

    /**
     * Lends a reader that keeps its snapshot until the caller calls {@link #giveBack}. The pool takes the reader away
     * when its time is up, or when it has long been idle and others are waiting.
     *
     * @throws ReplicaException.Busy if no reader became free in time
     */
    ReadConnection borrow(RequestContext call, OpenSnapshot.Kind kind) {
        acquire(call.deadline());
        ReadConnection reader = null;
        boolean isLent = false;
        try {
            reader = idleOrNew();
            reader.begin(call.session(), call.session().settings(limits().settings()), kind);
            reader.lease.start(call.work());
            isLent = true;
            return reader;
        } catch (SQLException e) {
            throw unreadable(e);
        } finally {
            if (!isLent) {
                if (reader != null) {
                    discard(reader);
                }
                free.release();
            }
        }
    }

    private ReplicaException unreadable(SQLException e) {
        machine.damage().notice(e);
        return new ReplicaException.Stopped("This node can't read " + machine.file() + ": " + SqlErrors.message(e)
                + ". Use another node, and check this node's disk.");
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

    private ReadConnection idleOrNew() throws SQLException {
        ReadConnection reader = pollIdle();
        if (reader == null) {
            return openReader();
        }
        if (isOutdated(reader)) {
            discard(reader);
            return openReader();
        }
        return reader;
    }

    private @Nullable ReadConnection pollIdle() {
        ReadConnection reader = idleLarge.pollFirst();
        return reader != null ? reader : idleOthers.pollFirst();
    }

    private void addIdle(ReadConnection reader) {
        (reader.hasLargeCache() ? idleLarge : idleOthers).addFirst(reader);
    }

    private boolean isOutdated(ReadConnection reader) {
        return reader.fileNumber != fileReplacements.get() || !reader.limits.equals(limits());
    }

    private synchronized ReadConnection openReader() throws SQLException {
        long large = open.stream().filter(ReadConnection::hasLargeCache).count();
        PageCache cache = large < LARGE_CACHES ? PageCache.LARGE : PageCache.MEDIUM;
        ReadConnection reader = new ReadConnection(machine, fileReplacements.get(), watchdog, cache);
        open.add(reader);
        return reader;
    }

    void giveBack(ReadConnection reader) {
        if (!reader.lease.end()) {
            return; // it was taken away
        }
        if (reader.lease.isAbandoned()) {
            discardInBackground(reader);
        } else if (reader.end()) {
            addIdle(reader);
        } else {
            discard(reader);
        }
        free.release();
    }

    private void discard(ReadConnection reader) {
        open.remove(reader);
        reader.discard();
    }

    private void discardInBackground(ReadConnection reader) {
        open.remove(reader);
        closing.add(reader);
        reader.discardInBackground(() -> closing.remove(reader));
    }

    /**
     * Takes readers away that don't end in time. Others need these readers, and their snapshots keep the write-ahead
     * log from being reset.
     */
    private void takeAway() {
        boolean wanted = free.hasQueuedThreads();
        for (ReadConnection reader : open) {
            if (reader.lease.takeAwayIfOverdue(wanted)) {
                discardInBackground(reader);
                free.release();
            }
        }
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
        if (closed.compareAndSet(false, true)) {
            closeAll("interrupted: this node is shutting down. Use another node.");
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
                open.forEach(reader -> reader.lease.interrupt(reason));
                // Take the permits one by one: under steady load they are never all free at once.
                while (taken < size && free.tryAcquire(1, TimeUnit.SECONDS)) {
                    taken++;
                }
            }
            Deadline deadline = Deadline.in(DISCARD_TIMEOUT);
            while (!closing.stream().allMatch(ReadConnection::isStuck) && !deadline.hasPassed()) {
                Thread.sleep(POLL_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        for (Deque<ReadConnection> idle : List.of(idleLarge, idleOthers)) {
            for (ReadConnection reader = idle.pollFirst(); reader != null; reader = idle.pollFirst()) {
                discard(reader);
            }
        }
        return taken;
    }
}
