package io.lightraft.jdbc.hrana;

import java.util.concurrent.TimeUnit;

/**
 * The time by which a request has to be done, with all its retries.
 *
 * @param setting what the program has set it with, or empty for a deadline of the driver's own
 */
public record Deadline(long startNanos, long lengthNanos, String setting) {

    public static final Deadline NONE = new Deadline(0, Long.MAX_VALUE);
    static final Deadline PASSED = new Deadline(System.nanoTime(), 0);

    public Deadline(long startNanos, long lengthNanos) {
        this(startNanos, lengthNanos, "");
    }

    /** Returns the deadline that is this many milliseconds from now. 0 means no deadline. */
    public static Deadline in(long millis) {
        return in(millis, "");
    }

    public static Deadline in(long millis, String setting) {
        return millis == 0 ? NONE : new Deadline(System.nanoTime(), TimeUnit.MILLISECONDS.toNanos(millis), setting);
    }

    /** Returns the end of an error message that names the setting, if this deadline has one and has passed. */
    public String blame() {
        return setting.isEmpty() || !hasPassed()
                ? ""
                : " (" + setting + " of " + TimeUnit.NANOSECONDS.toMillis(lengthNanos) + " ms has passed)";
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
        return isNone() ? this : new Deadline(startNanos, lengthNanos + TimeUnit.MILLISECONDS.toNanos(millis), setting);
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
