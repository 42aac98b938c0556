package io.lightraft.sql.transaction;

import io.lightraft.common.DurationStats;
import io.lightraft.node.api.WriteLock;
import io.lightraft.sql.transaction.TransactionReport.Groups;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The lock waits, conflicts and commit groups of the transactions on this node, since it started. Thread-safe. */
public final class TransactionStats {

    /** A transaction that took the write lock. */
    record Holder(LiveTransaction live, WriteLock<?> lock, long sinceNanos) {

        long heldMillis() {
            return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sinceNanos);
        }
    }

    private final DurationStats lockWaits = new DurationStats();
    private final ConflictCounts conflicts = new ConflictCounts();
    private volatile @Nullable Holder lastHolder;
    private Groups groups = new Groups(0, 0, 0);

    /** How long statements of transactions have waited for the write lock, or for its holder to finish. */
    public DurationStats lockWaits() {
        return lockWaits;
    }

    public ConflictCounts conflicts() {
        return conflicts;
    }

    public synchronized Groups groups() {
        return groups;
    }

    /** How long the current holder has held the write lock; 0 if no transaction holds it. */
    public long lockHeldMillis() {
        Holder holder = holder();
        return holder == null ? 0 : holder.heldMillis();
    }

    @Nullable
    Holder holder() {
        Holder last = lastHolder;
        return last == null || last.lock.isOver() ? null : last;
    }

    void tookLock(LiveTransaction live, WriteLock<?> lock) {
        lastHolder = new Holder(live, lock, System.nanoTime());
    }

    /**
     * Starts timing a request on the {@link SharedWriter}. It counts as a lock wait if a transaction held the lock at any
     * time in between.
     *
     * @return ends the timing
     */
    Runnable timeSharedRequest() {
        long startNanos = System.nanoTime();
        boolean wasLocked = holder() != null;
        return () -> {
            Holder last = lastHolder;
            boolean wasLockedSince = last != null && last.sinceNanos - startNanos > 0;
            if (wasLocked || wasLockedSince) {
                lockWaits.add(System.nanoTime() - startNanos);
            }
        };
    }

    void conflict(Conflict conflict) {
        conflicts.add(conflict.statement(), conflict.cause(), System.currentTimeMillis());
    }

    synchronized void committedGroup(int members) {
        groups = new Groups(groups.count() + 1, groups.transactions() + members, Math.max(groups.largest(), members));
    }
}
