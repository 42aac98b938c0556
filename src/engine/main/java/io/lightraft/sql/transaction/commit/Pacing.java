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

    private static final int FEW_ROUNDS = 3;

    /** Rounds that take this much longer than the fastest are queueing for a processor or a disk. */
    private static final double CONGESTED_SLOWDOWN = 1.5;

    private static final double NEWEST_WEIGHT = 0.125;

    /** The fastest round is forgotten by this factor with each later one, as the network may have become slower. */
    private static final double FORGETTING = 1.0002;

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
    private double usualNanos;
    private double fastestNanos = Double.POSITIVE_INFINITY;

    public Pacing(Active active, ScheduledExecutorService timer) {
        this.active = active;
        this.timer = timer;
    }

    /** Whether rounds slow each other down. Otherwise they mostly wait for the network, and each COMMIT can have its own. */
    boolean isCongested() {
        return usualNanos > CONGESTED_SLOWDOWN * fastestNanos;
    }

    /** Whether a round that has taken this long so far may be stuck. */
    boolean isOverdue(long nanos) {
        return lastSize > 0 && nanos > FEW_ROUNDS * Math.max(usualNanos, (double) lastNanos);
    }

    /** Notes how many transactions a round has served, and how long it took. */
    public void completed(int size, long nanos) {
        lastSize = size;
        lastNanos = nanos;
        usualNanos += NEWEST_WEIGHT * (nanos - usualNanos);
        fastestNanos = Math.min((double) nanos, FORGETTING * fastestNanos);
    }

    /**
     * Whether a round should begin now.
     *
     * @param inFlight how many transactions the rounds that are under way serve
     * @param sinceNanos when the oldest transaction began to wait
     * @param ranNanos how long it had run before
     * @param askAgain otherwise runs later, on the timer's thread
     */
    public boolean isDue(int waiting, int inFlight, long sinceNanos, long nowNanos, long ranNanos, Runnable askAgain) {
        if (expiredSince.equals(OptionalLong.of(sinceNanos))) {
            return true;
        }
        long delay = delayNanos(waiting, inFlight, nowNanos - sinceNanos, ranNanos);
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
     * served one transaction, nobody waits for others to come.
     */
    long delayNanos(int waiting, int inFlight, long waitedNanos, long ranNanos) {
        if (!isCongested() || isLargeEnough(waiting, inFlight)) {
            return 0;
        }
        long affordableNanos = Math.min(Math.max(FEW_ROUNDS * lastNanos, ranNanos / 4), MAX_DELAY_NANOS);
        return Math.max(0, affordableNanos - waitedNanos);
    }

    /** A round overlaps others only with half of the clients, so that overlapping doesn't make the groups smaller. */
    private boolean isLargeEnough(int waiting, int inFlight) {
        if (inFlight > 0) {
            return 2 * waiting >= active.count(lastNanos) + inFlight;
        }
        return waiting >= 2 * lastSize - 1 || waiting >= enough();
    }

    /**
     * Also counts the members of the last group, whose clients are about to come back. Under steady load a group then has
     * about half of the clients. Waiting for all would leave the node idle whenever one of them is slow.
     */
    private int enough() {
        return (active.count(lastNanos) + lastSize) * 2 / 5;
    }
}
