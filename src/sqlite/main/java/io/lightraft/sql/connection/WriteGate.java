package io.lightraft.sql.connection;

import io.lightraft.node.api.state.WriteBlocker;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A lock for writing to the database file, so that nobody ever meets SQLite's own lock. It is granted in order of
 * arrival: to the apply worker, to the transaction that holds the cluster's write lock, or to the writer that concurrent
 * transactions share. Thread-safe.
 */
public final class WriteGate implements FileUser {

    private final Semaphore permit = new Semaphore(1, true);
    private final AtomicInteger generation = new AtomicInteger();
    private final AtomicInteger waiting = new AtomicInteger();
    private volatile int oldestCompatible;
    private volatile boolean applierWaits;
    private volatile boolean isApplying;
    private volatile @Nullable WriteBlocker blocker;
    private volatile Runnable onWanted = () -> {};
    private volatile IntConsumer onGeneration = number -> {};

    /** Returns a number that changes when connections opened earlier should no longer be used. */
    public int generation() {
        return generation.get();
    }

    /**
     * Whether all that is committed by now belongs to that generation. False while the apply worker has the lock, as it
     * begins the next generation only after it has committed the change.
     */
    public boolean isSurelyCurrent(int number) {
        return !isApplying && generation.get() == number;
    }

    public void nextGeneration() {
        oldestCompatible = generation.get() + 1;
        nextCompatibleGeneration();
    }

    /** Begins a generation that differs only in indexes and statistics, so that open transactions can go on in it. */
    public void nextCompatibleGeneration() {
        onGeneration.accept(generation.incrementAndGet());
    }

    /** Whether statements mean the same in two generations. It may say no for two that are both past. */
    public boolean areCompatible(int one, int other) {
        return one == other || Math.min(one, other) >= oldestCompatible;
    }

    @Override
    public void suspend() {
        // The gate itself has no connection to close.
    }

    /** Begins a generation for the file that has replaced the old one. */
    @Override
    public void resume() {
        nextGeneration();
    }

    /** Sets who is told the number of each new generation. */
    public void onGeneration(IntConsumer listener) {
        onGeneration = listener;
    }

    /** Sets what to run when somebody begins to wait, so that an idle holder can leave. */
    public void onWanted(Runnable listener) {
        onWanted = listener;
    }

    /** Takes the lock for the apply worker, however long that takes. */
    public void enterToApply() {
        applierWaits = true;
        beginToWait();
        permit.acquireUninterruptibly();
        waiting.decrementAndGet();
        isApplying = true;
        applierWaits = false;
    }

    /** Takes the lock for transactions. Returns false if it was not released in time. */
    public boolean enter(Duration timeout) {
        beginToWait();
        try {
            return permit.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            waiting.decrementAndGet();
        }
    }

    /** Takes the lock if it is free, and nobody waits for it. */
    public boolean tryEnter() {
        return !isWanted() && permit.tryAcquire();
    }

    private void beginToWait() {
        waiting.incrementAndGet();
        boolean mustWait = permit.availablePermits() == 0 || waiting.get() > 1;
        if (mustWait) {
            onWanted.run();
        }
    }

    /** Whether anybody is waiting. */
    public boolean isWanted() {
        return waiting.get() > 0;
    }

    /** Whether the apply worker is waiting. The holder of the cluster's write lock has to end then. */
    public boolean isApplierWaiting() {
        return applierWaits;
    }

    /** Releases the lock. Its holder must call this exactly once. */
    public void leave() {
        isApplying = false;
        permit.release();
    }

    /** Returns the transaction that has been keeping others out for seconds, if any. */
    public @Nullable WriteBlocker blocker() {
        return blocker;
    }

    public void setBlocker(@Nullable WriteBlocker newBlocker) {
        blocker = newBlocker;
    }
}
