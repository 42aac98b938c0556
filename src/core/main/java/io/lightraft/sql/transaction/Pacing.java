package io.lightraft.sql.transaction;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * Decides how long a round of messages between the nodes waits for more transactions: a group commit, or the heartbeats
 * for a read point. A round costs a dozen thread wake-ups, and a commit also an fsync on every node, however few it
 * serves. So under load it is worth waiting a little. Guarded by its owner's monitor.
 */
final class Pacing {

    private static final long MAX_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(30);
    /** A round waits for no more than this fraction of the open transactions, so that the others keep the node busy. */
    private static final int SHARE_OF_OPEN = 3;

    private final IntSupplier open;
    private final ScheduledExecutorService timer;
    /** Whether the timer will ask again. */
    private volatile boolean delayed;

    private int lastSize;
    private long lastNanos;

    /** @param open how many transactions are open */
    Pacing(IntSupplier open, ScheduledExecutorService timer) {
        this.open = open;
        this.timer = timer;
    }

    /** Notes how many transactions a round has served, and how long it took. */
    void completed(int size, long nanos) {
        lastSize = size;
        lastNanos = nanos;
    }

    /**
     * Whether a round should begin now.
     *
     * @param sinceNanos when the oldest transaction began to wait
     * @param askAgain otherwise runs later, on the timer's thread
     */
    boolean isDue(int waiting, long sinceNanos, Runnable askAgain) {
        long delay = delayNanos(waiting, System.nanoTime() - sinceNanos);
        if (delay > 0 && !delayed) {
            delayed = true;
            try {
                timer.schedule(
                        () -> {
                            delayed = false;
                            askAgain.run();
                        },
                        delay,
                        TimeUnit.NANOSECONDS);
            } catch (RejectedExecutionException e) {
                delayed = false;
                return true; // the node is stopping, and the round will say so
            }
        }
        return delay == 0;
    }

    /** Returns how much longer to wait. After a round that served one transaction, nobody waits. */
    long delayNanos(int waiting, long waitedNanos) {
        int wanted = Math.min(open.getAsInt() / SHARE_OF_OPEN, 2 * lastSize - 1);
        return waiting >= wanted ? 0 : Math.max(0, Math.min(3 * lastNanos, MAX_DELAY_NANOS) - waitedNanos);
    }
}
