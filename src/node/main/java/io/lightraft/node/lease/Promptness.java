package io.lightraft.node.lease;

/**
 * Decides whether one follower receives entries quickly enough for a lease, as commits wait for every holder. It times
 * one entry after another, from when a majority has stored it until the follower has it. Safety doesn't depend on this.
 */
final class Promptness {

    /** A follower that lacks an entry for this long gets no renewal: its requests may arrive while appends don't. */
    private static final int OVERDUE_MILLIS = 50;

    /** An equally near follower is the later one half of the time at worst, and a distant one nearly always. */
    private static final double MAX_LATE_SHARE = 0.75;

    private static final double NEWEST_WEIGHT = 0.125;

    /** After this long without a write, a follower that was usually late gets another chance. */
    private static final int FORGET_MILLIS = 2_000;

    /** A longer delay is a stall. Shorter ones are usual on a busy machine. */
    private static final int STALL_MILLIS = 5;

    /** Stalls may take one part in this many of the time. */
    private static final int TIME_PER_STALL = 20;

    /** How long stalls may take in all before that limit applies. */
    private static final int TOLERATED_STALL_MILLIS = 100;

    /** The entry that is being timed, or was timed last. */
    private long timedIndex;

    private boolean isTiming;
    private long timedSinceMillis = ClockReading.LONG_AGO.monotonicMillis();
    /** How long commits have waited for the timed entry because of a lease. */
    private long delayMillis;

    private double lateShare;
    /** When the stalls so far will be no more than their share of the time. */
    private long stallsPaidMillis = timedSinceMillis;

    /**
     * Notes how far the follower has come.
     *
     * @param stored the last entry that a majority has stored
     * @param received the last entry that the follower has
     * @param heldUntilMillis until when commits wait for the follower
     */
    void observe(long nowMillis, long stored, long received, long heldUntilMillis) {
        if (!isTiming && stored > timedIndex) {
            if (nowMillis - timedSinceMillis > FORGET_MILLIS) {
                lateShare = 0;
            }
            isTiming = true;
            timedIndex = stored;
            timedSinceMillis = nowMillis;
        }
        if (isTiming) {
            delayMillis = Math.min(nowMillis, heldUntilMillis) - timedSinceMillis;
            if (received >= timedIndex) {
                arrived(nowMillis);
            }
        }
    }

    private void arrived(long nowMillis) {
        isTiming = false;
        lateShare += NEWEST_WEIGHT * ((nowMillis > timedSinceMillis ? 1 : 0) - lateShare);
        if (delayMillis > STALL_MILLIS) {
            stallsPaidMillis = Math.max(stallsPaidMillis, timedSinceMillis) + delayMillis * TIME_PER_STALL;
        }
    }

    /** Whether an entry is being timed, so that {@link #observe} must be called until it has arrived. */
    boolean isTiming() {
        return isTiming;
    }

    boolean deservesLease(long nowMillis) {
        long sinceMillis = nowMillis - timedSinceMillis;
        boolean isOverdue = isTiming && sinceMillis >= OVERDUE_MILLIS;
        boolean isUsuallyLate = lateShare > MAX_LATE_SHARE && sinceMillis <= FORGET_MILLIS;
        boolean stallsTooMuch = stallsPaidMillis - nowMillis > (long) TOLERATED_STALL_MILLIS * TIME_PER_STALL;
        return !isOverdue && !isUsuallyLate && !stallsTooMuch;
    }
}
