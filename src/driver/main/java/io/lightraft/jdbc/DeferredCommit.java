package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.Deadline;
import java.io.IOException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;

/**
 * Saves the round trip for the COMMIT of a transaction that has only read. Such a COMMIT can't fail, so it travels with
 * the connection's next request. If none follows soon, a daemon thread sends it, as the node keeps a snapshot open until
 * then.
 */
final class DeferredCommit {

    private static final long DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long TIMEOUT_MILLIS = 5_000;
    private static final ScheduledThreadPoolExecutor TIMER = timer();

    private final Lock lock;
    private final Sender sender;
    private final AtomicBoolean scheduled = new AtomicBoolean();
    /** Whether a COMMIT was deferred, and no statement has followed. */
    private volatile boolean pending;

    private volatile long deferredNanos;

    /** @param lock guards the sender, and is held by the callers of all methods */
    DeferredCommit(Lock lock, Sender sender) {
        this.lock = lock;
        this.sender = sender;
    }

    private static ScheduledThreadPoolExecutor timer() {
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, task -> {
            Thread thread = new Thread(null, task, "lightraft-jdbc-commits", 0, false);
            thread.setDaemon(true);
            return thread;
        });
        timer.setKeepAliveTime(1, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
        return timer;
    }

    /** Returns false if the COMMIT has to be sent now. */
    boolean tryDefer() {
        deferredNanos = System.nanoTime();
        pending = sender.stream().deferCommit();
        scheduleIfPending();
        return pending;
    }

    /** Notes that a statement is about to take the COMMIT along. */
    void statementFollows() {
        pending = false;
    }

    private void scheduleIfPending() {
        if (pending && scheduled.compareAndSet(false, true)) {
            // All connections use the same instants, so that one wake-up of the timer serves them all.
            long delayNanos = 2 * DELAY_NANOS - Math.floorMod(System.nanoTime(), DELAY_NANOS);
            TIMER.schedule(this::sendUnlessBusy, delayNanos, TimeUnit.NANOSECONDS);
        }
    }

    private void sendUnlessBusy() {
        // On a busy connection this is a later COMMIT than the one that started the timer.
        boolean overdue = System.nanoTime() - deferredNanos >= DELAY_NANOS;
        if (pending && overdue && lock.tryLock()) {
            try {
                send();
            } finally {
                lock.unlock();
            }
        }
        scheduled.set(false);
        scheduleIfPending();
    }

    void send() {
        pending = false;
        try {
            sender.stream().sendDeferredCommit(new Call(Deadline.in(TIMEOUT_MILLIS)));
        } catch (IOException e) {
            // The node will end the transaction by itself, and the next statement finds another node.
        }
    }
}
