package io.lightraft.sql.transaction.commit;

import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.rows.CommittedRows;
import io.lightraft.sql.transaction.rows.RowHashes;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Knows which COMMITs need no replay. A transaction is <em>covered</em> if its writes depend only on rows and keys that it
 * has locked. Covered transactions can't conflict with each other. So one needs no replay
 * if all log entries since its beginning are covered too.
 *
 * <p>Its row hashes are still compared, so that a missed lock is a conflict and not a lost update. They are compared with
 * what is applied, and it must share no row with another COMMIT that is under way. Thread-safe.
 */
public final class LockCoverage {

    /** The log entries after {@code start} and up to {@code end}, which are all covered. The last may not be applied yet. */
    private record Range(long start, long end) {}

    private static final Range NONE = new Range(Long.MAX_VALUE, Long.MIN_VALUE);

    private final SqliteStateMachine machine;

    /** The rows of the covered transactions whose COMMITs have no outcome yet. */
    private final Map<GroupCommit.Candidate, RowHashes> committing = new HashMap<>();

    /** Those of them whose rows were found unchanged. */
    private final Set<GroupCommit.Candidate> compared = ConcurrentHashMap.newKeySet();

    private Range range = NONE;

    public LockCoverage(SqliteStateMachine machine) {
        this.machine = machine;
    }

    /** Compares the rows of a member that is about to be queued, on its own thread. In any doubt it is left to a replay. */
    void compareRows(GroupCommit.Member member) {
        try {
            TransactionRecord record = member.transaction().record();
            if (record.isCoveredByLocks() && register(member, record.hashes()) && member.hasGeneratedKey()) {
                verify(record);
                compared.add(member.transaction());
            }
        } catch (SQLException | TransactionEndedException e) {
            // The replay reports it.
        }
    }

    /** The apply worker reports each write to a reserved rowid, so rows that are new under those need no query. */
    private static void verify(TransactionRecord record) throws SQLException, TransactionEndedException {
        try (CommittedRows committed = record.committedRows()) {
            record.hashes().verify(committed, record.rowids()::isUntouched);
        }
    }

    /** Returns false if another COMMIT that is under way has one of its rows. */
    private synchronized boolean register(GroupCommit.Member member, RowHashes rows) {
        boolean isAlone = true;
        for (RowHashes others : committing.values()) {
            isAlone &= !rows.overlaps(others);
        }
        committing.put(member.transaction(), rows);
        member.outcome().whenComplete((results, failure) -> forget(member.transaction()));
        return isAlone;
    }

    private synchronized void forget(GroupCommit.Candidate transaction) {
        committing.remove(transaction);
        compared.remove(transaction);
    }

    /**
     * Whether a member is sure to be applied as it ran, if it is appended now. A key that was used before would keep its
     * entry from running, and with it the later ones of its group. The caller must hold the write lock, and have
     * called {@link #catchUp} unless its entries directly follow covered ones.
     */
    synchronized boolean needsNoCheck(GroupCommit.Member member, long term) {
        GroupCommit.Candidate transaction = member.transaction();
        return compared.contains(transaction)
                && machine.allowsGroupCommit()
                && transaction.term() == term
                && transaction.beginIndex() >= range.start;
    }

    /** Notes whether other entries have followed the covered ones. The caller must know that all are applied. */
    synchronized void catchUp() {
        long applied = machine.appliedIndex();
        if (applied != range.end) {
            range = new Range(applied, applied);
        }
    }

    /** Notes that this many covered transactions are being appended. */
    synchronized void extend(int entries) {
        range = new Range(range.start, range.end + entries);
    }

    /** Notes that the end of the log is not covered, or may not be as it was appended. */
    synchronized void reset() {
        range = NONE;
    }
}
