package io.lightraft.sql.transaction;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.transaction.leader.Slot;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Purpose;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits how many transactions are open on the leader. Writes outside of transactions have slots of their own, so that idle transactions
 * can't keep them out, and they wait for one: their clients never asked for a transaction. Thread-safe.
 */
final class TransactionSlots {

    private static final int MAX_INTERACTIVE = 256;

    private static final int MAX_HEAVY_WRITES = 64;
    private static final int MAX_AUTO_COMMITS = 256;

    /** Further waiters keep their slots, which bounds the threads and the memory of them all. */
    private static final int MAX_LENT = 512;

    /**
     * How long an interactive transaction waits for a slot. If it were refused at once, the retries of hundreds of clients
     * would take the processors from the transactions that are open. A longer wait would not help if those are idle.
     */
    static final Duration INTERACTIVE_WAIT = Duration.ofSeconds(1);

    /** The most interactive transactions, including those that have lent their slots. */
    static final int MAX_OPEN = MAX_INTERACTIVE + MAX_LENT;

    private final Pool interactive = new Pool(MAX_INTERACTIVE);
    private final Pool heavyWrites = new Pool(MAX_HEAVY_WRITES);
    private final Pool autoCommits = new Pool(MAX_AUTO_COMMITS);
    private final Semaphore loans = new Semaphore(MAX_LENT);
    private final AtomicInteger taken = new AtomicInteger();
    private final Duration interactiveWait;

    TransactionSlots(Duration interactiveWait) {
        this.interactiveWait = interactiveWait;
    }

    private static final class Pool extends Semaphore {
        Pool(int size) {
            super(size, /* fair= */ true);
        }

        void overdraw() {
            reducePermits(1);
        }
    }

    private enum State {
        HELD,
        LENT,
        FREE
    }

    private final class PooledSlot implements Slot {
        private final Pool pool;
        private State state = State.HELD;

        PooledSlot(Pool pool) {
            this.pool = pool;
            taken.incrementAndGet();
        }

        @Override
        public synchronized void lend() {
            if (state == State.HELD && loans.tryAcquire()) {
                state = State.LENT;
                pool.release();
            }
        }

        @Override
        public synchronized void reclaim() {
            if (state == State.LENT) {
                state = State.HELD;
                pool.overdraw();
                loans.release();
            }
        }

        @Override
        public synchronized void free() {
            reclaim();
            if (state == State.HELD) {
                state = State.FREE;
                taken.decrementAndGet();
                pool.release();
            }
        }
    }

    /**
     * Takes a slot, which the caller must free.
     *
     * @throws ReplicaException.Busy if there is none
     */
    Slot take(Purpose purpose, Duration timeout) {
        if (purpose == Purpose.HEAVY_WRITE) {
            return await(heavyWrites, timeout, "it timed out waiting for other heavy writes");
        } else if (purpose == Purpose.AUTO_COMMIT) {
            return await(autoCommits, timeout, "it timed out waiting for other writes");
        }
        return await(
                interactive,
                timeout.compareTo(interactiveWait) < 0 ? timeout : interactiveWait,
                "the cluster has reached its limit of " + MAX_INTERACTIVE + " open transactions");
    }

    private Slot await(Pool pool, Duration timeout, String refusal) {
        try {
            if (!pool.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new ReplicaException.Busy(refusal);
            }
            return new PooledSlot(pool);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ReplicaException.Busy("the leader is shutting down");
        }
    }

    /** How many transactions have a slot, or have lent it. */
    int taken() {
        return taken.get();
    }
}
