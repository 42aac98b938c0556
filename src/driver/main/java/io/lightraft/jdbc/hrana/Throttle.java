package io.lightraft.jdbc.hrana;

import java.time.Duration;

/** Spaces out attempts at something optional. The pause doubles with each attempt, and starts over after a quiet time. */
final class Throttle {

    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);

    private final Backoff backoff;
    private int attempts;
    private long lastNanos;

    Throttle(long maxPauseSeconds) {
        backoff = new Backoff(FIRST_PAUSE, Duration.ofSeconds(maxPauseSeconds));
    }

    /** Whether an attempt may be made at this time. If so, it is counted. */
    boolean tryAcquire(long nowNanos) {
        long quietNanos = nowNanos - lastNanos;
        if (attempts > 0 && quietNanos < backoff.pauseAfter(attempts).toNanos()) {
            return false;
        }
        boolean startsOver = quietNanos > 2 * backoff.longest().toNanos();
        attempts = startsOver ? 1 : attempts + 1;
        lastNanos = nowNanos;
        return true;
    }
}
