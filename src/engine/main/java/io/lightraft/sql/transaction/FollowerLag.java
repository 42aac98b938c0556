package io.lightraft.sql.transaction;

import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.Replicator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/** Notices that this node applies the log later than the leader, so that requests need not wait for it. Thread-safe. */
public final class FollowerLag {

    /** How often a wait checks whether the leader is ahead. A node's ordinary hiccups are shorter. */
    private static final long CHECK_MILLIS = 500;

    private final Replicator<?> replicator;
    private final LongSupplier appliedIndex;

    /** The applied index when a wait was last given up. Until that changes, others need not wait to find out. */
    private volatile long stuckAt = -1;

    public FollowerLag(Replicator<?> replicator, LongSupplier appliedIndex) {
        this.replicator = replicator;
        this.appliedIndex = appliedIndex;
    }

    /** Waits for a future, unless the leader is seen to be ahead of this node first. The caller reports any failure. */
    public boolean delays(CompletableFuture<?> future, Deadline deadline) {
        if (!future.isDone() && stuckAt == appliedIndex.getAsLong() && replicator.isLeaderAhead()) {
            return true;
        }
        while (!deadline.hasPassed()) {
            try {
                future.get(CHECK_MILLIS, TimeUnit.MILLISECONDS);
                return false;
            } catch (TimeoutException e) {
                long applied = appliedIndex.getAsLong();
                if (replicator.isLeaderAhead()) {
                    stuckAt = applied;
                    return true;
                }
            } catch (ExecutionException e) { // a node that has lagged for long refuses to wait
                return e.getCause() instanceof ReplicaException.NoLeader
                        && !deadline.hasPassed()
                        && replicator.quarantine() == null
                        && replicator.isLeaderAhead();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
        return false;
    }
}
