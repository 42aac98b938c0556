package io.lightraft.jdbc.hrana;

import java.util.concurrent.TimeUnit;

/** Spaces out attempts at something optional. The pause doubles with each attempt, and starts over after a quiet time. */
final class Backoff {

    private static final long FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final long maxPauseNanos;
    private long pauseNanos;
    private long lastNanos;

    Backoff(long maxPauseSeconds) {
        maxPauseNanos = TimeUnit.SECONDS.toNanos(maxPauseSeconds);
    }

    /** Whether an attempt may be made at this time. If so, it is counted. */
    boolean tryAcquire(long nowNanos) {
        long quietNanos = nowNanos - lastNanos;
        if (pauseNanos > 0 && quietNanos < pauseNanos) {
            return false;
        }
        boolean startsOver = pauseNanos == 0 || quietNanos > 2 * maxPauseNanos;
        pauseNanos = startsOver ? FIRST_PAUSE_NANOS : Math.min(2 * pauseNanos, maxPauseNanos);
        lastNanos = nowNanos;
        return true;
    }
}
