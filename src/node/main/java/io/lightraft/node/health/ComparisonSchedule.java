package io.lightraft.node.health;

import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Has the leader start a comparison of all content when there was none for a long time. Every node keeps the time, so
 * that a new leader continues the schedule. Owned by the raft loop.
 */
public final class ComparisonSchedule {

    private static final long RETRY_MILLIS = 60_000;

    private final long intervalMillis;
    private final LongSupplier lastCompared;
    private final Supplier<CompletableFuture<?>> start;
    private long seenIndex = -1;
    private long dueMillis;

    /**
     * Creates the schedule of one node.
     *
     * @param intervalMillis 0 for no comparisons
     * @param lastCompared the index as of which this node last hashed its content; 0 for never
     * @param start proposes a comparison; its future completes on the raft loop
     */
    public ComparisonSchedule(long intervalMillis, LongSupplier lastCompared, Supplier<CompletableFuture<?>> start) {
        this.intervalMillis = intervalMillis;
        this.lastCompared = lastCompared;
        this.start = start;
    }

    /**
     * Starts a comparison if one is due.
     *
     * @param healed whether this node has just left quarantine. The others' alarm lasts until the next comparison
     */
    public void tick(long nowMillis, boolean leads, boolean healed) {
        if (lastCompared.getAsLong() != seenIndex) {
            seenIndex = lastCompared.getAsLong();
            dueMillis = nowMillis + intervalMillis;
        }
        if (intervalMillis > 0 && (healed || leads && nowMillis >= dueMillis)) {
            dueMillis = nowMillis + intervalMillis;
            start.get().exceptionally(failure -> {
                dueMillis = Math.min(dueMillis, nowMillis + RETRY_MILLIS);
                return null;
            });
        }
    }
}
