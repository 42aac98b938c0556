package io.lightraft.sql.api;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How fresh a read must be, and how long it may take.
 *
 * @param freshness for {@link ReadLevel#NONE}: the longest time since this node heard from the leader; null for any
 * @param timeout how long to wait for a leader, for other writers or for a free reader
 * @param endsWork whether the timeout is the client's own deadline, and so also stops a running statement
 */
public record ReadOptions(ReadLevel level, @Nullable Duration freshness, Duration timeout, boolean endsWork) {

    public static final ReadOptions DEFAULT =
            new ReadOptions(ReadLevel.LINEARIZABLE, null, Duration.ofSeconds(30), false);

    /** Creates options with one timeout for both waiting and running. */
    public ReadOptions(ReadLevel level, @Nullable Duration freshness, Duration timeout) {
        this(level, freshness, timeout, true);
    }
}
