package io.lightraft.node.api.state;

import org.jspecify.annotations.Nullable;

/**
 * The entry that the state machine is applying right now.
 *
 * @param header null for an entry without a command
 * @param cancellable whether it has a command, and so could be recorded as a failed write
 * @param limitMillis how long it may run; {@link #NO_LIMIT} if it is known to end, as the leader has run it before
 */
public record ApplyActivity(
        long index, long term, @Nullable EntryHeader header, boolean cancellable, long limitMillis, Obstacle obstacle) {
    public static final long NO_LIMIT = Long.MAX_VALUE;

    /** What made the last attempt at the entry fail. The state machine keeps retrying. */
    public enum Obstacle {
        NONE,
        /** The disk is full or the file is locked, through no fault of the entry. */
        DISK,
        /** The entry itself wrote far more than its own size, until the disk was full. */
        OWN_OUTPUT
    }

    public ApplyActivity with(Obstacle newObstacle) {
        return new ApplyActivity(index, term, header, cancellable, limitMillis, newObstacle);
    }
}
