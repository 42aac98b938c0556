package io.lightraft.backup.save;

import java.time.Duration;
import java.time.Instant;

/** Schedules the retries of something that failed, with exponential backoff. */
final class Backoff {

    private final Duration first;
    private final Duration longest;
    private Duration pause = Duration.ZERO;
    private Pause wait = Pause.NONE;

    Backoff(Duration first, Duration longest) {
        this.first = first;
        this.longest = longest;
    }

    /** Ends the backoff, after a success or to force an attempt now. */
    void reset() {
        pause = Duration.ZERO;
        wait = Pause.NONE;
    }

    /** Records a failure, and returns the time of the next attempt. */
    Instant failed(Instant now) {
        pause = pause.isZero() ? first : pause.multipliedBy(2);
        pause = pause.compareTo(longest) > 0 ? longest : pause;
        wait = new Pause(now, pause);
        return now.plus(pause);
    }

    boolean areDue(Instant now) {
        return wait.isOver(now);
    }
}
