package io.lightraft.sql.transaction;

import io.lightraft.node.api.DurationStats;
import java.util.concurrent.atomic.LongAdder;

/** What the transactions on this leader have waited for, and failed at, since the node started. Thread-safe. */
public final class TransactionStats {

    private final DurationStats lockWaits = new DurationStats();
    private final LongAdder conflicts = new LongAdder();
    private final LongAdder groups = new LongAdder();
    private final LongAdder groupMembers = new LongAdder();

    /** How long transactions have waited for the write lock. */
    public DurationStats lockWaits() {
        return lockWaits;
    }

    public long conflicts() {
        return conflicts.sum();
    }

    /** How many groups of concurrent transactions were appended. */
    public long groups() {
        return groups.sum();
    }

    public long groupMembers() {
        return groupMembers.sum();
    }

    void conflict(Conflict conflict) {
        conflicts.increment();
    }

    void committedGroup(int members) {
        groups.increment();
        groupMembers.add(members);
    }
}
