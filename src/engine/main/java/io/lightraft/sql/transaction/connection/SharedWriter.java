package io.lightraft.sql.transaction.connection;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.connection.WriteGate;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection that concurrent transactions share. SQLite has one writer, so they take turns: a
 * transaction stays open on the connection until somebody else needs it, and is then rolled back (parked). For its next
 * request it is replayed (resumed). A request that finds the writer free runs on its own thread. The others queue up for
 * one thread, which does more than many threads passing a lock around: it never waits for the next one to wake up.
 * Thread-safe.
 */
public final class SharedWriter implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(SharedWriter.class);

    /** How long the writer is kept although others want it, so that the queue moves under any load. */
    private static final long MIN_TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    /** How long a transaction stays open while nobody needs the writer. */
    private static final long MAX_IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final Duration GATE_TIMEOUT = Duration.ofSeconds(1);

    /** Statements of a transaction. If they throw, the connection is rolled back. */
    public interface Work {
        void run(Turn turn) throws SQLException, TransactionLost, TransactionEndedException;
    }

    /** Says whose writes the connection has.  */
    public interface Contents {}

    /** The connection, for the work whose turn it is. */
    public final class Turn {
        private Turn() {}

        /** Returns how the last user has described the writes on the connection; null if they are of no use. */
        public @Nullable Contents contents() {
            return contents;
        }

        public void setContents(Contents description) {
            contents = description;
        }

        /** Returns the connection as it is. It must have {@link #contents}. */
        public TransactionConnection connection() {
            return Objects.requireNonNull(connection);
        }

        /** Parks whichever transaction is open, and returns a connection that has only what is committed. */
        public TransactionConnection begin(SessionValues session, boolean withHooks)
                throws SQLException, TransactionEndedException {
            contents = null;
            if (connection == null
                    || connections.closedFor() != null
                    || connection.hasHooks() != withHooks
                    || !connection.tryHandOver(session)) {
                park();
                connection = connections.beginWriting(session, withHooks);
                connection.allowHandOver();
            }
            return connection;
        }

        public void rollBack() {
            park();
        }
    }

    /** Work that has been submitted. */
    public final class Task implements Runnable {
        private final Work work;
        private final CompletableFuture<Optional<Throwable>> failure = new CompletableFuture<>();
        private final CompletableFuture<Task> announced = new CompletableFuture<>();

        private Task(Work work) {
            this.work = work;
        }

        @Override
        public void run() {
            try {
                runOrPark(work);
                failure.complete(Optional.empty());
            } catch (SQLException | TransactionLost | TransactionEndedException | RuntimeException | Error e) {
                failure.complete(Optional.of(e));
            }
        }

        /** Completes soon after the work has run, whether it failed or not. */
        public CompletableFuture<?> done() {
            return announced;
        }

        private void announce() {
            announced.complete(this);
        }

        /** Takes the work out of the queue. Returns false if it has already started. */
        public boolean withdraw() {
            return queue.remove(this);
        }

        /** Waits for work that has started, which its {@link WorkLimit} soon ends, and throws what it threw. */
        public void finish() throws SQLException, TransactionLost, TransactionEndedException {
            Throwable thrown = failure.join().orElse(null);
            if (thrown instanceof SQLException e) {
                throw e;
            } else if (thrown instanceof TransactionLost e) {
                throw e;
            } else if (thrown instanceof TransactionEndedException e) {
                throw e;
            } else if (thrown != null) {
                throw new IllegalStateException(thrown);
            }
        }
    }

    private final TransactionConnections connections;
    private final WriteGate gate;
    private final Deque<Runnable> queue = new ConcurrentLinkedDeque<>();
    private final Thread thread;
    private final AtomicBoolean started = new AtomicBoolean();
    private volatile boolean closed;

    /** The tasks whose owners have not been woken yet. Confined to the thread. */
    private final List<Task> finished = new ArrayList<>();

    /** Whether the thread waits without a timeout, and so would not notice an idle transaction. */
    private volatile boolean sleeping;

    /** Guards the writing of the fields below, and the use of the connection. */
    private final ReentrantLock turn = new ReentrantLock();

    /** Whether the writer has entered the gate. */
    private volatile boolean entered;

    private volatile long usedNanos;
    private @Nullable TransactionConnection connection;

    private @Nullable Contents contents;

    public SharedWriter(TransactionConnections connections, WriteGate gate, ThreadFactory threads) {
        this.connections = connections;
        this.gate = gate;
        thread = threads.newThread(this::loop);
        gate.onWanted(this::leaveIfWanted);
    }

    /** Resumes a transaction and runs its statements: at once if the writer is free, and otherwise in their turn. */
    public Task submit(Work work) {
        Task task = new Task(work);
        if (tryRunHere(task)) {
            task.announce();
        } else {
            queue.addLast(task);
            wake();
        }
        return task;
    }

    private boolean tryRunHere(Runnable task) {
        if (!queue.isEmpty() || gate.isWanted() || !turn.tryLock()) {
            return false;
        }
        try {
            entered = entered || gate.tryEnter();
            if (!entered) {
                return false;
            }
            task.run();
            return true;
        } finally {
            usedNanos = System.nanoTime();
            turn.unlock();
            leaveIfWanted();
            if (sleeping || !started.get()) {
                wake();
            }
        }
    }

    /** Whoever has the turn calls this afterwards, so nobody waits for a writer that is idle. */
    private void leaveIfWanted() {
        while (entered && gate.isWanted() && !turn.isHeldByCurrentThread() && turn.tryLock()) {
            try {
                leave();
            } finally {
                turn.unlock();
            }
        }
    }

    private void runOrPark(Work work) throws SQLException, TransactionLost, TransactionEndedException {
        boolean succeeded = false;
        try {
            work.run(new Turn());
            succeeded = true;
        } finally {
            if (!succeeded) {
                park();
            }
        }
    }

    /**
     * Runs a task before all waiting statements, with the gate entered and no transaction open. It may call {@link
     * #leave}. Doesn't wait for it.
     */
    public void runFirst(Runnable task) {
        queue.addFirst(afterParking(task));
        wake();
    }

    /** Like {@link #runFirst}, but runs the task on this thread if the writer is free. */
    public void runHereOrFirst(Runnable task) {
        if (!tryRunHere(afterParking(task))) {
            runFirst(task);
        }
    }

    /**
     * Runs the next waiting task on this thread, for a test that holds the writer's own thread back. Returns false if
     * there is none, or somebody else writes.
     */
    public boolean runNextHere() {
        turn.lock();
        try {
            if (queue.isEmpty() || !(entered || gate.tryEnter())) {
                return false;
            }
            entered = true;
            runNext();
            announceFinished();
            return true;
        } finally {
            turn.unlock();
        }
    }

    private Runnable afterParking(Runnable task) {
        return () -> {
            park();
            task.run();
        };
    }

    private void wake() {
        if (!started.get() && started.compareAndSet(false, true)) {
            thread.start();
        }
        LockSupport.unpark(thread);
    }

    /** Whether statements are waiting. */
    public boolean hasWaiting() {
        return !queue.isEmpty();
    }

    public int queueLength() {
        return queue.size();
    }

    private void loop() {
        while (!closed || !queue.isEmpty() || entered) {
            turn.lock();
            try {
                runQueue();
                if (closed || System.nanoTime() - usedNanos >= MAX_IDLE_NANOS) {
                    leave();
                }
            } finally {
                turn.unlock();
            }
            leaveIfWanted();
            announceFinished();
            sleeping = System.nanoTime() - usedNanos >= MAX_IDLE_NANOS;
            if (queue.isEmpty() && !closed) {
                LockSupport.parkNanos(sleeping && !entered ? Long.MAX_VALUE : MAX_IDLE_NANOS);
            }
            sleeping = false;
        }
    }

    private void runQueue() {
        long enteredNanos = System.nanoTime();
        long announcedNanos = enteredNanos;
        while (!queue.isEmpty()) {
            if (!entered && !closed) { // once closed, tasks only learn that their transactions are over
                announceFinished();
                entered = gate.enter(GATE_TIMEOUT);
                enteredNanos = System.nanoTime();
            } else {
                runNext();
                usedNanos = System.nanoTime();
                if (gate.isWanted() && usedNanos - enteredNanos > MIN_TURN_NANOS) {
                    leave();
                }
                if (usedNanos - announcedNanos > MIN_TURN_NANOS) {
                    announceFinished();
                    announcedNanos = System.nanoTime();
                }
            }
        }
    }

    /**
     * Wakes the owners of finished tasks. A woken thread takes the processor from this one, so waking each at once would
     * leave the writer locked but idle after every statement.
     */
    private void announceFinished() {
        finished.forEach(Task::announce);
        finished.clear();
    }

    private void runNext() {
        Runnable task = queue.pollFirst();
        try {
            if (task instanceof Task statements) {
                statements.run();
                finished.add(statements);
            } else if (task != null) {
                announceFinished();
                task.run();
            }
        } catch (RuntimeException | Error e) { // the other transactions still need this thread
            log.error("Unexpected error in the thread that runs concurrent transactions", e);
        }
    }

    private void park() {
        TransactionConnection shared = connection;
        connection = null;
        contents = null;
        if (shared != null) {
            connections.release(shared);
        }
    }

    /** Lets others write to the file. Only for whoever has the turn. */
    public void leave() {
        park();
        if (entered) {
            entered = false;
            gate.leave();
        }
    }

    /** Ends the thread. The connections must be closed already. */
    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
    }
}
