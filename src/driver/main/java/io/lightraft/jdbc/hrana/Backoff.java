package io.lightraft.jdbc.hrana;

import java.time.Duration;

/** Exponential backoff: the pause doubles with each failure in a row, up to a limit. */
public record Backoff(Duration first, Duration longest) {

    public static Backoff ofMillis(long first, long longest) {
        return new Backoff(Duration.ofMillis(first), Duration.ofMillis(longest));
    }

    /** Returns the pause after this many failures in a row, counted from 1. */
    public Duration pauseAfter(int failures) {
        Duration pause = first;
        for (int i = 1; i < failures && pause.compareTo(longest) < 0; i++) {
            pause = pause.multipliedBy(2);
        }
        return pause.compareTo(longest) < 0 ? pause : longest;
    }
}
