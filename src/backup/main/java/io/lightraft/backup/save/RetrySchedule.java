package io.lightraft.backup.save;

import io.lightraft.common.Backoff;
import java.time.Duration;
import java.time.Instant;

/** Schedules the retries of something that failed, with exponential backoff. */
final class RetrySchedule {

    private final Backoff backoff;
    private int failures;
    private Pause wait = Pause.NONE;

    RetrySchedule(Duration first, Duration longest) {
        backoff = new Backoff(first, longest);
    }

    /** Ends the backoff, after a success or to force an attempt now. */
    void reset() {
        failures = 0;
        wait = Pause.NONE;
    }

    /** Records a failure, and returns the time of the next attempt. */
    Instant failed(Instant now) {
        Duration pause = backoff.pauseAfter(++failures);
        wait = new Pause(now, pause);
        return now.plus(pause);
    }

    boolean isDue(Instant now) {
        return wait.isOver(now);
    }
}
