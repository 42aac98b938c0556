package io.lightraft.node.lease;

/**
 * How long a lease that this node knows of, or may have forgotten, can still be valid somewhere. Every node has one,
 * learners too. Only the raft loop changes it, but any thread may read it.
 */
final class LeaseTimer {

    private volatile long nowMillis = ClockReading.LONG_AGO.monotonicMillis();
    private volatile long endMillis = nowMillis;

    void now(long millis) {
        nowMillis = millis;
    }

    /** Makes the timer run for at least this long from now. */
    void raise(long millis) {
        endMillis = Math.max(endMillis, nowMillis + millis);
    }

    /** Returns 0 once the timer has run out. Between two turns of the loop it errs on the long side. */
    long remainingMillis() {
        return Math.max(0, endMillis - nowMillis);
    }
}
