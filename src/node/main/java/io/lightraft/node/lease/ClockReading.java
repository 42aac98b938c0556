package io.lightraft.node.lease;

/**
 * A moment on both clocks of this machine. The monotonic clock stops while the machine sleeps, and the wall
 * clock can be set. So a lease ends when either clock says so, and a wait only when the monotonic one does.
 */
public record ClockReading(long monotonicMillis, long wallMillis) {

    /** Before all other readings, and far enough from overflow to calculate with. */
    static final ClockReading LONG_AGO = new ClockReading(Long.MIN_VALUE / 2, Long.MIN_VALUE / 2);

    ClockReading plus(long millis) {
        return new ClockReading(monotonicMillis + millis, wallMillis + millis);
    }

    /** Returns the time until either clock reaches a later reading; 0 or less if one has. */
    long millisUntil(ClockReading later) {
        return Math.min(later.monotonicMillis - monotonicMillis, later.wallMillis - wallMillis);
    }
}
