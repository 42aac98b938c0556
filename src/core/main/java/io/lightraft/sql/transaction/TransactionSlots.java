package io.lightraft.sql.transaction;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Purpose;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Limits how many transactions are open on the leader. Heavy writes have slots of their own, so that idle transactions
 * can't keep them out, and they wait for one: their clients never asked for a transaction. Thread-safe.
 */
final class TransactionSlots {

    private static final int MAX_INTERACTIVE = 256;
    private static final int MAX_HEAVY_WRITES = 64;

    private final Semaphore interactive = new Semaphore(MAX_INTERACTIVE);
    private final Semaphore heavyWrites = new Semaphore(MAX_HEAVY_WRITES, true);

    /**
     * Takes a slot. Returns what frees it, which must be run exactly once.
     *
     * @throws ReplicaException.Busy if there is none
     */
    Runnable take(Purpose purpose, Duration timeout) {
        if (purpose == Purpose.HEAVY_WRITE) {
            awaitHeavyWrite(timeout);
            return heavyWrites::release;
        }
        if (!interactive.tryAcquire()) {
            throw new ReplicaException.Busy(
                    "the cluster has reached its limit of " + MAX_INTERACTIVE + " open transactions");
        }
        return interactive::release;
    }

    private void awaitHeavyWrite(Duration timeout) {
        try {
            if (!heavyWrites.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new ReplicaException.Busy("it timed out waiting for other heavy writes");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ReplicaException.Busy("the leader is shutting down");
        }
    }

    /** How many slots are taken. */
    int taken() {
        return MAX_INTERACTIVE - interactive.availablePermits() + MAX_HEAVY_WRITES - heavyWrites.availablePermits();
    }
}
