package io.lightraft.node.api;

/**
 * The time by which a request has to be done, on the clock that the raft loop passes to its core. It never reads a
 * clock itself, so that the core stays deterministic. A {@link Deadline} is on the JVM's clock; the two don't mix.
 */
public record LoopDeadline(long atMillis) {

    public static final LoopDeadline NEVER = new LoopDeadline(Long.MAX_VALUE);

    public static LoopDeadline after(long nowMillis, long timeoutMillis) {
        return new LoopDeadline(nowMillis + timeoutMillis);
    }

    public boolean isNever() {
        return atMillis == NEVER.atMillis;
    }

    public boolean hasPassedAt(long nowMillis) {
        return atMillis <= nowMillis;
    }

    public long remainingMillisAt(long nowMillis) {
        return Math.max(0, atMillis - nowMillis);
    }

    /** Returns the earlier of the two. */
    public LoopDeadline min(LoopDeadline other) {
        return atMillis <= other.atMillis ? this : other;
    }
}
