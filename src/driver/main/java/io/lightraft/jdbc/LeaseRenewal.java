package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.hrana.Ticker;
import io.lightraft.jdbc.transaction.Transaction;
import java.util.concurrent.locks.Lock;

/** Keeps the row locks of a transaction while its program is busy with something else. They end with the process. */
final class LeaseRenewal implements Ticker.Listener {

    /** A quarter of the lease. */
    private static final int IDLE_MILLIS = 3_000;

    private final Ticker ticker = new Ticker(this);
    private final Lock lock;
    private final Transaction transaction;
    private final Runnable renew;
    private volatile boolean held;
    private volatile Deadline due = Deadline.NONE;

    /** @param lock guards the transaction, and is held while {@code renew} runs */
    LeaseRenewal(Lock lock, Transaction transaction, Runnable renew) {
        this.lock = lock;
        this.transaction = transaction;
        this.renew = renew;
    }

    /** Notes that a request has ended, which renews a lease too. The caller holds the lock. */
    void afterRequest() {
        held = transaction.hasLease();
        if (held) {
            due = Deadline.in(IDLE_MILLIS);
            ticker.start();
        }
    }

    @Override
    public boolean needsTicks() {
        return held;
    }

    @Override
    public void tick() {
        if (held && due.hasPassed()) {
            ticker.offer(this::renewUnlessBusy);
        }
    }

    private void renewUnlessBusy() {
        if (lock.tryLock()) {
            try {
                if (transaction.hasLease()) {
                    renew.run();
                }
                afterRequest();
            } finally {
                lock.unlock();
            }
        }
    }
}
