package io.lightraft.sql.transaction.protocol;

import io.lightraft.node.api.Deadline;
import java.time.Duration;

/** Until when a request on the leader may wait for others, on the clock that tests control. */
public record RequestDeadline(TransactionTime time, long nanoTime) {

    public static RequestDeadline in(Duration timeout, TransactionTime time) {
        return new RequestDeadline(time, time.nanoTime() + timeout.toNanos());
    }

    public Duration remaining() {
        return Duration.ofNanos(Math.max(0, nanoTime - time.nanoTime()));
    }

    /** How long to wait for the replica, which fails its futures at the deadline with a message that says more. */
    public Duration remainingWithGrace() {
        return remaining().plusMillis(Deadline.GRACE_MILLIS);
    }

    public boolean hasPassed() {
        return nanoTime - time.nanoTime() <= 0;
    }
}
