package io.lightraft.node;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.raft.log.InvariantViolation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The raft loop, the one thread that owns a {@link ReplicaCore}. Each turn runs the queued events, then at most one
 * tick, and then lets the core hand out its work. So a process that was paused reads its messages before it notices the
 * time, and never ticks in bursts.
 */
final class EventLoop implements Runnable {

    private static final Logger log = LoggerFactory.getLogger(EventLoop.class);
    private static final int MAX_EVENTS_PER_TURN = 1024;
    private static final int MAX_REMEMBERED_EVENTS = 64;
    private static final long TIMEOUT_MILLIS = 500;

    private record Event(Object what, Runnable action, Runnable otherwise) {}

    private final BlockingQueue<Event> queue = new LinkedBlockingQueue<>();
    private final Deque<Object> lastEvents = new ArrayDeque<>();
    private final long tickNanos;
    private final Supplier<String> stopReason;
    private @Nullable ReplicaCore<?> core;
    private boolean stopping;
    private volatile boolean ended;

    /**
     * Creates a loop that is not running yet.
     *
     * @param stopReason says why the loop has ended, without a full stop
     */
    EventLoop(int tickMillis, Supplier<String> stopReason) {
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
        queue.add(new Event(what, action, otherwise));
        if (ended) {
            refuseQueued();
        }
    }

    void post(Object what, Runnable action) {
        post(what, action, () -> {});
    }

    /**
     * Queues a request that is answered through a future. May be called on any thread.
     *
     * @param question runs on the loop, and is responsible for completing the future that it gets
     * @return the future; fails with {@link ReplicaException.Stopped} if the loop has ended
     */
    <T> CompletableFuture<T> ask(String what, Consumer<CompletableFuture<T>> question) {
        CompletableFuture<T> future = new CompletableFuture<>();
        post(
                what,
                () -> question.accept(future),
                () -> future.completeExceptionally(
                        new ReplicaException.Stopped(stopReason.get() + ". Nothing was done; use another node.")));
        return future;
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

    @Override
    public void run() {
        ReplicaCore<?> driven = Objects.requireNonNull(core, "drive() must be called before run()");
        Deque<Event> events = new ArrayDeque<>();
        long nextTick = System.nanoTime() + tickNanos;
        try {
            while (!stopping) {
                drainQueue(events, driven.raft.hasReady() ? 0 : nextTick - System.nanoTime());
                long now = System.nanoTime();
                driven.now(TimeUnit.NANOSECONDS.toMillis(now));
                runAll(events);
                boolean tick = now - nextTick >= 0;
                if (tick) {
                    nextTick = now + tickNanos;
                }
                if (!stopping) {
                    driven.turn(TimeUnit.NANOSECONDS.toMillis(now), tick);
                }
            }
        } catch (InvariantViolation violation) {
            log.error(
                    "Internal Raft error; please report it with this line. Last events: {}; state: {}",
                    lastEvents,
                    driven.raft);
            throw violation;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            ended = true;
            events.forEach(event -> event.otherwise().run());
            refuseQueued();
        }
    }

    /**
     * Runs the events until one stops the loop. The rest stay in {@code events} to be refused, or their callers would
     * wait forever.
     */
    private void runAll(Deque<Event> events) {
        for (Event event = events.peek(); event != null && !stopping; event = events.peek()) {
            remember(event.what());
            event.action().run();
            events.poll();
        }
    }

    private void refuseQueued() {
        for (Event event = queue.poll(); event != null; event = queue.poll()) {
            event.otherwise().run();
        }
    }

    private void drainQueue(Deque<Event> events, long waitNanos) throws InterruptedException {
        Event first = waitNanos > 0 ? queue.poll(waitNanos, TimeUnit.NANOSECONDS) : queue.poll();
        if (first != null) {
            events.add(first);
            queue.drainTo(events, MAX_EVENTS_PER_TURN - 1);
        }
    }

    private void remember(Object what) {
        if (lastEvents.size() == MAX_REMEMBERED_EVENTS) {
            lastEvents.poll();
        }
        lastEvents.add(what);
    }
}
