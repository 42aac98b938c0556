package io.lightraft.embedded;

import io.lightraft.node.api.Fault;
import io.lightraft.node.api.ReplicaStatus;
import java.time.Duration;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Decides how long a start waits for its node. The timeout restarts while the node catches up, as an instance that gave
 * up would only have more to catch up with at its next start.
 */
final class StartPatience {

    /** For a start in all, even if it never stops catching up. */
    private static final Duration LIMIT = Duration.ofDays(1);

    /** A leader is no help against these. */
    private static final Set<Fault> STUCK = Set.of(Fault.BLOCKED, Fault.LOG_STALLED);

    private final Duration timeout;
    private final LongSupplier nanoTime;
    private final long startNanos;
    private long advancedNanos;
    private long appliedIndex;

    StartPatience(Duration timeout, long appliedIndex, LongSupplier nanoTime) {
        this.timeout = timeout;
        this.appliedIndex = appliedIndex;
        this.nanoTime = nanoTime;
        startNanos = nanoTime.getAsLong();
        advancedNanos = startNanos;
    }

    /**
     * Notes the status of a node that is not ready, and returns whether it is catching up. One that has a leader counts
     * even if its index doesn't move: that lasts minutes during a migration, or while the leader copies its database.
     */
    boolean observe(ReplicaStatus status) {
        boolean isCatchingUp = status.lastApplied() > appliedIndex
                || (status.leaderId() != null
                        && !STUCK.contains(status.condition().fault()));
        appliedIndex = status.lastApplied();
        if (isCatchingUp) {
            advancedNanos = nanoTime.getAsLong();
        }
        return isCatchingUp;
    }

    boolean isOver() {
        long nowNanos = nanoTime.getAsLong();
        return Duration.ofNanos(nowNanos - advancedNanos).compareTo(timeout) > 0
                || nowNanos - startNanos > LIMIT.toNanos();
    }
}
