package io.lightraft.backup.save;

import java.time.Duration;
import java.time.Instant;

/** A time span that ends by the wall clock. It counts as over when the clock was set back meanwhile. */
record Pause(Instant from, Duration length) {

    static final Pause NONE = new Pause(Instant.MAX, Duration.ZERO);

    boolean isOver(Instant now) {
        return now.isBefore(from) || !now.isBefore(from.plus(length));
    }
}
