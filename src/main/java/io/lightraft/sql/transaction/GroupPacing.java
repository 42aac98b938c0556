package io.lightraft.sql.transaction;

import java.util.concurrent.TimeUnit;

/**
 * Decides how long a group waits for more members. A group costs every node an fsync, a SQLite commit and a dozen thread
 * wake-ups, however small it is. So under load it is worth waiting a little. Not thread-safe.
 */
final class GroupPacing {

    private static final long MAX_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(30);
    /** A group waits for no more than this fraction of the open transactions, so that the others keep the node busy. */
    private static final int SHARE_OF_OPEN = 3;

    private int lastSize;
    private long lastNanos;

    /** Notes that a group was applied, and how long that took from its append. */
    void applied(int size, long nanos) {
        lastSize = size;
        lastNanos = nanos;
    }

    /**
     * Returns how much longer to wait; 0 to begin now. After a group of one, nobody waits.
     *
     * @param waitedNanos how long the oldest member has waited
     */
    long delayNanos(int waiting, int open, long waitedNanos) {
        int wanted = Math.min(open / SHARE_OF_OPEN, 2 * lastSize - 1);
        return waiting >= wanted ? 0 : Math.max(0, Math.min(3 * lastNanos, MAX_DELAY_NANOS) - waitedNanos);
    }
}
