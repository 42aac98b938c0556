package io.lightraft.sql.file;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A lock for writing to the database file: either the apply worker has it, or one interactive transaction, so that neither
 * ever meets SQLite's own lock. The transaction has to end when {@link #isAwaited}. Thread-safe.
 */
public final class WriteGate {

    private final Semaphore permit = new Semaphore(1);
    private final AtomicInteger generation = new AtomicInteger();

    /** Returns a number that changes when connections opened earlier should no longer be used. */
    public int generation() {
        return generation.get();
    }

    public void nextGeneration() {
        generation.incrementAndGet();
    }

    public void enterToApply() {
        permit.acquireUninterruptibly();
    }

    /** Takes the lock for a transaction. Returns false if the apply worker did not release it in time. */
    public boolean enter(Duration timeout) {
        try {
            return permit.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    public boolean isAwaited() {
        return permit.hasQueuedThreads();
    }

    /** Releases the lock. Its holder must call this exactly once. */
    public void leave() {
        permit.release();
    }
}
