package io.lightraft.sql.transaction.commit;

import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;

/**
 * Knows which COMMITs need no replay. A transaction is <em>covered</em> if its writes depend only on rows and keys that it
 * has locked. Covered transactions can't conflict with each other. So one needs no replay
 * if all log entries since its beginning are covered too. Thread-safe.
 */
public final class LockCoverage {

    /** The log entries after {@code start} and up to {@code end}, which are all covered and applied. */
    record Range(long start, long end) {}

    private final SqliteStateMachine machine;
    private Range range = new Range(0, 0);

    public LockCoverage(SqliteStateMachine machine) {
        this.machine = machine;
    }

    /**
     * Whether a member is sure to be applied as it ran, if it is appended now. A key that was used before would keep its
     * entry from running, and with it the later ones of its group. The caller must hold the write lock.
     */
    boolean needsNoCheck(GroupCommit.Member member, long term) {
        GroupCommit.Candidate transaction = member.transaction();
        try {
            return member.hasGeneratedKey()
                    && machine.allowsGroupCommit()
                    && transaction.term() == term
                    && transaction.beginIndex() >= current().start
                    && transaction.record().isCoveredByLocks();
        } catch (TransactionEndedException e) {
            return false; // its check reports that
        }
    }

    /** Returns the covered entries at the end of the log. The caller must hold the write lock, so that all are applied. */
    synchronized Range current() {
        long applied = machine.appliedIndex();
        if (applied != range.end) {
            range = new Range(applied, applied);
        }
        return range;
    }

    /** Notes that this many covered transactions were applied after a range. */
    synchronized void extend(Range before, int entries) {
        if (range.equals(before)) {
            range = new Range(before.start, before.end + entries);
        }
    }
}
