package io.lightraft.node.health;

import io.lightraft.common.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Has the leader start a comparison of all content when there was none for a long time. Every node keeps the time, so
 * that a new leader continues the schedule, and saves it, so that restarts don't put a comparison off. Any node may also want one, but waits longer each time: a client can cause
 * signs of damage at will, and must not keep all nodes hashing. Owned by the raft loop.
 */
public final class ComparisonSchedule {

    private static final long RETRY_MILLIS = 60_000;
    private static final Backoff BETWEEN_WANTED = new Backoff(Duration.ofSeconds(10), Duration.ofHours(6));

    /** Another node may hash this much longer. A second comparison would slow it down further, and so cause a third. */
    private static final int SLOWER_NODE_FACTOR = 4;

    private final long intervalMillis;
    private final LongSupplier lastCompared;
    private final Supplier<CompletableFuture<?>> start;
    private final Note compared;
    private final LongSupplier wallClockMillis;
    private long seenIndex = -1;
    private long dueMillis;

    /** When this node may next start a comparison that it wants. */
    private long allowedMillis = Long.MIN_VALUE;

    private int wantedInARow;

    /** Whether this node has started a comparison, and not hashed its content since. */
    private boolean underWay;

    private long startedMillis;

    /**
     * Creates the schedule of one node.
     *
     * @param intervalMillis 0 for no comparisons
     * @param lastCompared the index as of which this node last hashed its content; 0 if it has not since it started
     * @param start proposes a comparison; its future completes on the raft loop
     */
    public ComparisonSchedule(
            long intervalMillis,
            StateRecord record,
            LongSupplier wallClockMillis,
            LongSupplier lastCompared,
            Supplier<CompletableFuture<?>> start) {
        this.compared = record.compared;
        this.wallClockMillis = wallClockMillis;
        this.intervalMillis = intervalMillis;
        this.lastCompared = lastCompared;
        this.start = start;
    }

    /**
     * Starts a comparison if one is due.
     *
     * @param wanted whether this node has a reason of its own to compare
     */
    public void tick(long nowMillis, boolean leads, boolean wanted) {
        if (lastCompared.getAsLong() != seenIndex) {
            seenIndex = lastCompared.getAsLong();
            if (intervalMillis > 0 && (seenIndex > 0 || compared.get().isEmpty())) {
                compared.set(Optional.of(
                        Instant.ofEpochMilli(wallClockMillis.getAsLong()).toString()));
            }
            dueMillis = nowMillis + (seenIndex > 0 ? intervalMillis : restOfSavedInterval());
            ended(nowMillis);
        }
        boolean isAllowed = wanted && !underWay && nowMillis >= allowedMillis;
        if (intervalMillis > 0 && (isAllowed || leads && nowMillis >= dueMillis)) {
            dueMillis = nowMillis + intervalMillis;
            wantedInARow = nowMillis > allowedMillis + pauseMillis() ? 1 : wantedInARow + 1;
            underWay = true;
            startedMillis = nowMillis;
            start.get().exceptionally(failure -> {
                dueMillis = Math.min(dueMillis, nowMillis + RETRY_MILLIS);
                ended(nowMillis);
                return null;
            });
        }
    }

    /** A time that is unreadable or in the future proves no recent comparison. */
    private long restOfSavedInterval() {
        try {
            long passed = wallClockMillis.getAsLong()
                    - Instant.parse(compared.get().orElse("")).toEpochMilli();
            return passed < 0 ? 0 : Math.max(0, intervalMillis - passed);
        } catch (DateTimeParseException e) {
            return 0;
        }
    }

    /** Allows a comparison at once: the earlier ones say nothing about the new state. */
    public void stateReplaced() {
        underWay = false;
        allowedMillis = Long.MIN_VALUE;
    }

    private void ended(long nowMillis) {
        if (underWay) {
            underWay = false;
            allowedMillis = nowMillis + Math.max(pauseMillis(), SLOWER_NODE_FACTOR * (nowMillis - startedMillis));
        }
    }

    private long pauseMillis() {
        return BETWEEN_WANTED.pauseAfter(wantedInARow).toMillis();
    }
}
