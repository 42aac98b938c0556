package io.lightraft.jdbc.hrana;

import java.util.concurrent.TimeUnit;

/** The time by which a request has to be done, with all its retries. */
public record Deadline(long startNanos, long lengthNanos) {

    public static final Deadline NONE = new Deadline(0, Long.MAX_VALUE);
    static final Deadline PASSED = new Deadline(System.nanoTime(), 0);

    /** Returns the deadline that is this many milliseconds from now. 0 means no deadline. */
    public static Deadline in(long millis) {
        return millis == 0 ? NONE : new Deadline(System.nanoTime(), TimeUnit.MILLISECONDS.toNanos(millis));
    }

    public boolean isNone() {
        return lengthNanos == Long.MAX_VALUE;
    }

    /** Returns the milliseconds left, at least 0. Without a deadline it returns {@link Integer#MAX_VALUE}. */
    public long remainingMillis() {
        if (isNone()) {
            return Integer.MAX_VALUE;
        }
        long left = lengthNanos - (System.nanoTime() - startNanos);
        // Rounded up, so that nobody gives up early.
        return Math.max(0, (left + 999_999) / 1_000_000);
    }

    public boolean hasPassed() {
        return remainingMillis() == 0;
    }

    /** Returns a deadline that is this many milliseconds later. */
    Deadline plus(long millis) {
        return isNone() ? this : new Deadline(startNanos, lengthNanos + TimeUnit.MILLISECONDS.toNanos(millis));
    }

    /** Returns this deadline or the other one, whichever comes first. */
    public Deadline or(Deadline other) {
        return other.remainingMillis() < remainingMillis() ? other : this;
    }

    /** Returns how long a step before a statement may take. Half of the time is left for the statement itself. */
    public long millisForPreparation(long maxMillis) {
        return Math.min(maxMillis, 1 + remainingMillis() / 2);
    }
}
