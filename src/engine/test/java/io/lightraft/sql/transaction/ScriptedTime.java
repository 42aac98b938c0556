package io.lightraft.sql.transaction;

import io.lightraft.sql.command.Seed;
import io.lightraft.sql.transaction.protocol.TransactionTime;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A leader's clock that shows which threads wait on it. It follows the system's until a test stops it. Thread-safe. */
final class ScriptedTime implements TransactionTime {

    /** One call of {@link #await}. */
    record Wait(CompletableFuture<?> awaited, long deadlineNanos, CompletableFuture<Void> expired) {}

    /** Decides when a thread that waits may continue. */
    interface Turns {
        void yieldUntil(CompletableFuture<?> woken) throws InterruptedException;

        long nextSeed();
    }

    private final Runnable onWait;
    private final Map<Thread, Wait> waits = new ConcurrentHashMap<>();
    private volatile OptionalLong stoppedAt = OptionalLong.empty();

    private volatile Optional<Turns> turns = Optional.empty();

    ScriptedTime(Runnable onWait) {
        this.onWait = onWait;
    }

    /** From now on, time passes only through {@link #advance}. */
    void stop() {
        stoppedAt = OptionalLong.of(nanoTime());
    }

    /** Stops the clock, and leaves all waits and random numbers to a {@link Scheduler}. */
    void handTo(Turns scheduler) {
        stop();
        turns = Optional.of(scheduler);
    }

    /** Returns a future whose callers wait on this clock once a {@link Scheduler} has it, as it must know all waits. */
    <T> CompletableFuture<T> newFuture() {
        return new CompletableFuture<>() {
            @Override
            public T get(long timeout, TimeUnit unit)
                    throws InterruptedException, ExecutionException, TimeoutException {
                return turns.isPresent()
                        ? await(thenApply(value -> value), unit.toNanos(timeout))
                        : super.get(timeout, unit);
            }
        };
    }

    void advance(Duration duration) {
        stoppedAt = OptionalLong.of(stoppedAt.orElseThrow() + duration.toNanos());
        waits.values().forEach(this::expireIfDue);
    }

    private void expireIfDue(Wait wait) {
        if (wait.deadlineNanos - nanoTime() <= 0) {
            wait.expired.complete(null);
        }
    }

    /** Returns what a thread waits for, unless it is running or about to wake up. */
    Optional<Wait> waitOf(Thread thread) {
        return Optional.ofNullable(waits.get(thread)).filter(wait -> !wait.awaited.isDone() && !wait.expired.isDone());
    }

    /** Returns the threads that are in a call of {@link #await}. */
    Set<Thread> waitingThreads() {
        return Set.copyOf(waits.keySet());
    }

    @Override
    public long nanoTime() {
        return stoppedAt.orElseGet(System::nanoTime);
    }

    @Override
    public void pause(long nanos) {
        if (turns.isEmpty()) {
            SYSTEM.pause(nanos);
            return;
        }
        try {
            turns.get().yieldUntil(CompletableFuture.completedFuture(null));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public Seed.Strong nextSeed() {
        return turns.map(scripted -> new Seed.Strong(scripted.nextSeed(), 0, 0, 0))
                .orElseGet(SYSTEM::nextSeed);
    }

    @Override
    public <T> T await(CompletableFuture<T> future, long nanos)
            throws InterruptedException, ExecutionException, TimeoutException {
        Wait wait = new Wait(future, nanoTime() + nanos, new CompletableFuture<>());
        expireIfDue(wait);
        waits.put(Thread.currentThread(), wait);
        onWait.run();
        try {
            if (stoppedAt.isEmpty()) {
                return SYSTEM.await(future, nanos);
            }
            CompletableFuture<?> woken = CompletableFuture.anyOf(future, wait.expired);
            if (turns.isPresent() && !woken.isDone()) {
                turns.get().yieldUntil(woken);
            }
            woken.get();
            return SYSTEM.await(future, 0);
        } finally {
            waits.remove(Thread.currentThread());
        }
    }
}
