package io.lightraft.sql.transaction.report;

import io.lightraft.common.DurationStats;
import io.lightraft.sql.stats.StatementStats;
import io.lightraft.sql.transaction.outcome.Conflict;
import io.lightraft.sql.transaction.protocol.TransactionTime;
import io.lightraft.sql.transaction.report.TransactionReport.Groups;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The lock waits, conflicts and commit groups of the transactions on this node, since it started. Thread-safe. */
public final class TransactionStats {

    private final DurationStats lockWaits = new DurationStats();
    private final ConflictCounts conflicts;
    private final LockCounts locks = new LockCounts();
    private final FallbackCounts fallbacks;
    private final StatementStats replays;
    private final TransactionTime time;
    private volatile @Nullable HeldLock lastHolder;
    private Groups groups = new Groups(0, 0, 0);

    public TransactionStats(TransactionTime time, Predicate<String> isInSchema) {
        conflicts = new ConflictCounts(isInSchema);
        replays = new StatementStats(isInSchema);
        fallbacks = new FallbackCounts(time, isInSchema);
        this.time = time;
    }

    public LockCounts locks() {
        return locks;
    }

    public FallbackCounts fallbacks() {
        return fallbacks;
    }

    /** How long statements of transactions have waited for the write lock, or for its holder to finish. */
    public DurationStats lockWaits() {
        return lockWaits;
    }

    /** The time that it took to run statements of transactions again: to replay them, and to apply them. */
    public StatementStats replays() {
        return replays;
    }

    public ConflictCounts conflicts() {
        return conflicts;
    }

    public synchronized Groups groups() {
        return groups;
    }

    /** How long the current holder has held the write lock; 0 if no transaction holds it. */
    public long lockHeldMillis() {
        HeldLock last = lastHolder;
        return last == null || last.lock().isOver() ? 0 : last.heldMillis(time.nanoTime());
    }

    /** Whether a transaction holds the write lock. */
    public boolean isLocked() {
        HeldLock last = lastHolder;
        return last != null && !last.lock().isOver();
    }

    public void tookLock(HeldLock held) {
        lastHolder = held;
        locks.add(held.cause(), System.currentTimeMillis());
    }

    /**
     * Starts timing a request on the shared writer. It counts as a lock wait if a transaction held the lock at any
     * time in between.
     *
     * @return ends the timing
     */
    public Runnable timeSharedRequest() {
        long startNanos = time.nanoTime();
        boolean wasLocked = isLocked();
        return () -> {
            HeldLock last = lastHolder;
            boolean wasLockedSince = last != null && last.sinceNanos() - startNanos > 0;
            if (wasLocked || wasLockedSince) {
                lockWaits.add(time.nanoTime() - startNanos);
            }
        };
    }

    public void conflict(Conflict conflict) {
        conflicts.add(conflict.statement(), conflict.cause(), System.currentTimeMillis());
    }

    public synchronized void committedGroup(int members) {
        groups = new Groups(groups.count() + 1, groups.transactions() + members, Math.max(groups.largest(), members));
    }
}
