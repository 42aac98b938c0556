package io.lightraft.sql.transaction;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Purpose;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Limits how many transactions are open on the leader. Writes outside of transactions have slots of their own, so that idle transactions
 * can't keep them out, and they wait for one: their clients never asked for a transaction. Thread-safe.
 */
final class TransactionSlots {

    private static final int MAX_INTERACTIVE = 256;
    private static final int MAX_HEAVY_WRITES = 64;
    private static final int MAX_AUTO_COMMITS = 256;

    private final Semaphore interactive = new Semaphore(MAX_INTERACTIVE);
    private final Semaphore heavyWrites = new Semaphore(MAX_HEAVY_WRITES, true);
    private final Semaphore autoCommits = new Semaphore(MAX_AUTO_COMMITS, /* fair= */ true);

    /**
     * Takes a slot. Returns what frees it, which must be run exactly once.
     *
     * @throws ReplicaException.Busy if there is none
     */
    Runnable take(Purpose purpose, Duration timeout) {
        if (purpose == Purpose.HEAVY_WRITE) {
            await(heavyWrites, timeout, "other heavy writes");
            return heavyWrites::release;
        } else if (purpose == Purpose.AUTO_COMMIT) {
            await(autoCommits, timeout, "other writes");
            return autoCommits::release;
        }
        if (!interactive.tryAcquire()) {
            throw new ReplicaException.Busy(
                    "the cluster has reached its limit of " + MAX_INTERACTIVE + " open transactions");
        }
        return interactive::release;
    }

    private static void await(Semaphore slots, Duration timeout, String others) {
        try {
            if (!slots.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new ReplicaException.Busy("it timed out waiting for " + others);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ReplicaException.Busy("the leader is shutting down");
        }
    }

    /** How many slots are taken. */
    int taken() {
        return MAX_INTERACTIVE
                - interactive.availablePermits()
                + MAX_HEAVY_WRITES
                - heavyWrites.availablePermits()
                + MAX_AUTO_COMMITS
                - autoCommits.availablePermits();
    }
}
