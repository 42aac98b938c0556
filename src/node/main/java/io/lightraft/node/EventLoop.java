package io.lightraft.node;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.proposal.QueuedWriteLock;
import io.lightraft.raft.log.InvariantViolation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The raft loop, which owns a {@link ReplicaCore}. Each turn runs the queued events, then at most one tick, and then
 * lets the core hand out its work. So a process that was paused reads its messages before it notices the time, and never
 * ticks in bursts.
 *
 * <p>One turn runs at a time, on the loop's own thread or on one that has called {@link #runOrPost}.
 */
final class EventLoop implements Runnable {

    private static final Logger log = LoggerFactory.getLogger(EventLoop.class);
    private static final int MAX_EVENTS_PER_TURN = 1024;

    /** Callbacks often post the next event, such as the next round of reads. But the caller has work of its own. */
    private static final int MAX_TURNS_OF_CALLER = 2;

    private static final int MAX_REMEMBERED_EVENTS = 64;
    private static final long TIMEOUT_MILLIS = 500;

    private record Event(Object what, Runnable action, Runnable otherwise) {}

    private final Queue<Event> queue = new ConcurrentLinkedQueue<>();
    private final long tickNanos;
    private final LongSupplier clock;
    private final Supplier<String> stopReason;
    private volatile @Nullable Thread thread;
    private volatile boolean ended;

    /** Held during a turn. Guards the core and the fields below. Whoever unlocks it checks the queue afterwards. */
    private final ReentrantLock turn = new ReentrantLock();

    private final Deque<Event> taken = new ArrayDeque<>();
    private final Deque<Object> lastEvents = new ArrayDeque<>();
    private @Nullable ReplicaCore<?> core;
    private boolean stopping;

    /** What a turn on another thread has thrown. The loop's own thread throws it again. */
    private @Nullable Throwable failure;

    /**
     * Creates a loop that is not running yet.
     *
     * @param clock the monotonic time in milliseconds, for the core
     * @param stopReason says why the loop has ended, without a full stop
     */
    EventLoop(int tickMillis, LongSupplier clock, Supplier<String> stopReason) {
        this.clock = clock;
        this.tickNanos = TimeUnit.MILLISECONDS.toNanos(tickMillis);
        this.stopReason = stopReason;
    }

    /**
     * Queues an event. May be called on any thread.
     *
     * @param what describes the event in the dump of the last events, should the node fail
     * @param otherwise runs instead of {@code action}, on any thread, if the loop has ended
     */
    void post(Object what, Runnable action, Runnable otherwise) {
        post(new Event(what, action, otherwise));
    }

    private void post(Event event) {
        queue.add(event);
        if (ended) {
            refuseQueued();
        } else if (!turn.isLocked()) {
            LockSupport.unpark(thread);
        }
    }

    void post(Object what, Runnable action) {
        post(what, action, () -> {});
    }

    /**
     * Like {@link #post}, but runs the turn on this thread if the loop is idle: waking a thread costs more than most
     * turns do. The turn also completes futures, so the caller must hold no lock that their callbacks may need.
     */
    void runOrPost(Object what, Runnable action) {
        runOrPost(new Event(what, action, () -> {}));
    }

    private void runOrPost(Event event) {
        boolean isIdle = thread != null && !turn.isLocked() && !turn.hasQueuedThreads();
        if (!isIdle || !turn.tryLock()) {
            post(event);
            return;
        }
        boolean leavesWork = true;
        try {
            if (stopping) {
                event.otherwise().run();
            } else {
                queue.add(event);
                for (int i = 0; i < MAX_TURNS_OF_CALLER && !stopping && !queue.isEmpty(); i++) {
                    runTurn(false);
                }
                leavesWork = stopping || driven().raft.hasReady();
            }
        } catch (RuntimeException | Error e) {
            failure = e;
            stopping = true;
        } finally {
            turn.unlock();
        }
        if (leavesWork || !queue.isEmpty()) {
            LockSupport.unpark(thread);
        }
    }

    /**
     * Queues a request that is answered through a future. May be called on any thread.
     *
     * @param question runs on the loop, and is responsible for completing the future that it gets
     * @return the future; fails with {@link ReplicaException.Stopped} if the loop has ended
     */
    <T> CompletableFuture<T> ask(String what, Consumer<CompletableFuture<T>> question) {
        CompletableFuture<T> future = new CompletableFuture<>();
        post(request(what, question, future));
        return future;
    }

    /** Like {@link #ask}, but may run the turn on this thread, as {@link #runOrPost} does. */
    <T> CompletableFuture<T> runOrAsk(String what, Consumer<CompletableFuture<T>> question) {
        CompletableFuture<T> future = new CompletableFuture<>();
        runOrPost(request(what, question, future));
        return future;
    }

    <T> QueuedWriteLock.Loop<T> forWriteLocks() {
        return new QueuedWriteLock.Loop<>() {
            @Override
            public CompletableFuture<T> ask(String what, Consumer<CompletableFuture<T>> question) {
                return EventLoop.this.ask(what, question);
            }

            @Override
            public CompletableFuture<T> runOrAsk(String what, Consumer<CompletableFuture<T>> question) {
                return EventLoop.this.runOrAsk(what, question);
            }
        };
    }

    private <T> Event request(String what, Consumer<CompletableFuture<T>> question, CompletableFuture<T> future) {
        return new Event(
                what,
                () -> question.accept(future),
                () -> future.completeExceptionally(
                        new ReplicaException.Stopped(stopReason.get() + ". Nothing was done; use another node.")));
    }

    /**
     * Runs a quick query on the loop and waits for its result. Returns {@code otherwise} if the loop is busy or has
     * ended.
     */
    <T> T answer(String what, Supplier<T> question, T otherwise) {
        try {
            return this.<T>ask(what, answer -> answer.complete(question.get()))
                    .get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return otherwise;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return otherwise;
        }
    }

    /**
     * Ends the loop after the events that are queued now. Later events are refused.
     *
     * @param last runs as the loop's last action, or at once if the loop has already ended
     */
    void stop(Runnable last) {
        post(
                "stop",
                () -> {
                    stopping = true;
                    last.run();
                },
                last);
    }

    /** Ends the loop at once, and refuses the queued events. Must be called on the loop. */
    void end() {
        stopping = true;
    }

    void drive(ReplicaCore<?> driven) {
        core = driven;
    }

    private ReplicaCore<?> driven() {
        return Objects.requireNonNull(core, "drive() must be called before run()");
    }

    @Override
    public void run() {
        long nextTick = System.nanoTime() + tickNanos;
        turn.lock();
        try {
            thread = Thread.currentThread();
            while (!stopping && !Thread.currentThread().isInterrupted()) {
                long now = System.nanoTime();
                boolean tick = now - nextTick >= 0;
                if (tick) {
                    nextTick = now + tickNanos;
                }
                runTurn(tick);
                if (!stopping && !driven().raft.hasReady()) {
                    awaitEvent(nextTick);
                }
            }
            rethrowFailure();
        } finally {
            stopping = true;
            ended = true;
            turn.unlock();
            taken.forEach(event -> event.otherwise().run());
            refuseQueued();
        }
    }

    /** Lets other threads run turns until an event is left for this one, or the time has come. */
    private void awaitEvent(long untilNanos) {
        turn.unlock();
        try {
            if (queue.isEmpty()) {
                LockSupport.parkNanos(this, untilNanos - System.nanoTime());
            }
        } finally {
            turn.lock();
        }
    }

    private void rethrowFailure() {
        if (failure instanceof RuntimeException e) {
            throw e;
        } else if (failure instanceof Error e) {
            throw e;
        }
    }

    private void runTurn(boolean tick) {
        ReplicaCore<?> driven = driven();
        try {
            takeQueued();
            // Only now: after a pause, an earlier time would let an expired lease answer reads that came meanwhile.
            long nowMillis = clock.getAsLong();
            driven.now(nowMillis);
            runTaken();
            if (!stopping) {
                driven.turn(nowMillis, tick);
            }
        } catch (InvariantViolation violation) {
            log.error(
                    "Internal Raft error; please report it with this line. Last events: {}; state: {}",
                    lastEvents,
                    driven.raft);
            throw violation;
        }
    }

    private void takeQueued() {
        while (taken.size() < MAX_EVENTS_PER_TURN && !queue.isEmpty()) {
            taken.add(queue.remove());
        }
    }

    /** Runs events until one stops the loop. The rest stay to be refused, or their callers would wait forever. */
    private void runTaken() {
        for (Event event = taken.peek(); event != null && !stopping; event = taken.peek()) {
            remember(event.what());
            event.action().run();
            taken.poll();
        }
    }

    private void refuseQueued() {
        for (Event event = queue.poll(); event != null; event = queue.poll()) {
            event.otherwise().run();
        }
    }

    private void remember(Object what) {
        if (lastEvents.size() == MAX_REMEMBERED_EVENTS) {
            lastEvents.poll();
        }
        lastEvents.add(what);
    }
}
