package io.lightraft.sql.transaction.commit;

import java.util.OptionalLong;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Decides how long a group commit waits for more transactions. A round costs a dozen thread wake-ups and an fsync on
 * every node, however few it serves. So under load it is worth waiting a little. Guarded by its owner's monitor.
 */
public final class Pacing {

    private static final long MAX_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(60);
    /** With fewer transactions under way, the node waits for disk and network, and has time for a round for each. */
    private static final int BUSY_TRANSACTIONS = 16;

    /** The open transactions that may join a round soon. */
    public interface Active {
        /** Counts those that neither wait for a row, nor have been idle for longer than this. */
        int count(long maxIdleNanos);
    }

    private final Active active;

    private final ScheduledExecutorService timer;
    /** Whether the timer will ask again. */
    private volatile boolean delayed;

    /** When the waiter arrived whose delay the timer has last seen out. */
    private volatile OptionalLong expiredSince = OptionalLong.empty();

    private int lastSize;
    private long lastNanos;

    public Pacing(Active active, ScheduledExecutorService timer) {
        this.active = active;
        this.timer = timer;
    }

    /** Whether so few transactions are under way, with those that are being committed, that none should wait for others. */
    boolean isQuiet(int committing) {
        return active.count(lastNanos) + committing < BUSY_TRANSACTIONS;
    }

    /** Notes how many transactions a round has served, and how long it took. */
    public void completed(int size, long nanos) {
        lastSize = size;
        lastNanos = nanos;
    }

    /**
     * Whether a round should begin now.
     *
     * @param sinceNanos when the oldest transaction began to wait
     * @param ranNanos how long it had run before
     * @param askAgain otherwise runs later, on the timer's thread
     */
    public boolean isDue(int waiting, long sinceNanos, long nowNanos, long ranNanos, Runnable askAgain) {
        if (expiredSince.equals(OptionalLong.of(sinceNanos))) {
            return true;
        }
        long delay = delayNanos(waiting, nowNanos - sinceNanos, ranNanos);
        if (delay > 0 && !delayed) {
            delayed = true;
            try {
                timer.schedule(
                        () -> {
                            expiredSince = OptionalLong.of(sinceNanos);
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

    /**
     * Returns how much longer to wait: for a few rounds' time, or a part of the transaction's own. After a round that
     * served one transaction, nobody waits.
     */
    long delayNanos(int waiting, long waitedNanos, long ranNanos) {
        if (waiting >= 2 * lastSize - 1 || isQuiet(lastSize) || waiting >= enough()) {
            return 0;
        }
        long affordableNanos = Math.min(Math.max(3 * lastNanos, ranNanos / 4), MAX_DELAY_NANOS);
        return Math.max(0, affordableNanos - waitedNanos);
    }

    /**
     * Also counts the members of the last group, whose clients are about to come back. Under steady load a group then has
     * about half of the clients. Waiting for all would leave the node idle whenever one of them is slow.
     */
    private int enough() {
        return (active.count(lastNanos) + lastSize) * 2 / 5;
    }
}
