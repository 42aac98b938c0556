package io.lightraft.sql.transaction.report;

import io.lightraft.common.DurationStats;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The transactions on the leader at one moment, and its totals since it started. Node ids are plain numbers, because an
 * application's JSON mapper may ignore the annotations of {@code NodeId}.
 *
 * @param holder the transaction that holds the write lock, if any; it is also in {@code open}
 * @param waiting how many writes, statements and COMMITs are waiting for the write lock
 * @param open oldest first
 * @param lockCauses the statements that took the write lock most recently, most frequent first
 */
public record TransactionReport(
        int leaderId,
        @Nullable Transaction holder,
        int waiting,
        LockWaits lockWaits,
        List<Transaction> open,
        Conflicts conflicts,
        Groups groups,
        List<StatementLocks> lockCauses,
        RowLockTotals rowLocks) {

    public enum Mode {
        /** Takes the write lock at its first write, or at BEGIN IMMEDIATE. */
        DEFAULT,
        CONCURRENT,
        READ_COMMITTED
    }

    public enum State {
        /** The client has to send the next statement. */
        IDLE,
        RUNNING,
        /** A statement is waiting for the write lock, or for its turn among concurrent transactions. */
        WAITING,
        COMMITTING
    }

    /**
     * An open transaction.
     *
     * @param client the user, if there is one, and the client's address
     * @param nodeId the node that the client is connected to
     * @param firstStatement the start of its first statement after BEGIN; empty if there was none yet
     * @param idleMillis 0 unless it is idle
     * @param lockMillis how long it has held the write lock; null if it doesn't hold it
     * @param lockCause why it holds the write lock; null if it doesn't
     * @param statement the start of the statement that is running, or ran last
     * @param waitsFor null unless it is waiting
     * @param rowLocks how many locks it holds on rows, keys and tables
     * @param lockingStatement the last statement that asked for such locks; empty if none has
     */
    public record Transaction(
            UUID id,
            String client,
            int nodeId,
            Mode mode,
            State state,
            String firstStatement,
            long ageMillis,
            long idleMillis,
            @Nullable Long lockMillis,
            @Nullable LockCause lockCause,
            String statement,
            @Nullable Wait waitsFor,
            int rowLocks,
            String lockingStatement) {}

    /**
     * What a statement or COMMIT is waiting for, and how long it has waited.
     *
     * @param lock the row, key or table, in words; null for other waits
     * @param blockers the ids of the transactions that it waits for
     */
    public record Wait(
            WaitReason reason, long millis, @Nullable String lock, List<UUID> blockers) {}

    /**
     * The locks on rows, keys and tables.
     *
     * @param escalations how many statements locked tables because they had too many rows
     */
    public record RowLockTotals(int held, int waiting, LockWaits waits, long deadlocks, long escalations) {}

    /**
     * Why the write lock was taken, and by which statement, without its constants.
     *
     * @param fallback null unless the lock was taken because a write can't be logged as rows
     */
    public record LockCause(LockReason reason, @Nullable FallbackCause fallback, String explanation, String statement) {

        public static LockCause of(LockReason reason, String statement) {
            return new LockCause(reason, null, reason.explanation(), statement);
        }

        public static LockCause of(FallbackCause fallback, String statement) {
            return new LockCause(fallback.reason(), fallback, fallback.explanation(), statement);
        }
    }

    /**
     * How often the write lock was taken for one cause.
     *
     * @param lastMillis when that last happened, by the leader's clock
     */
    public record StatementLocks(LockCause cause, long count, long lastMillis) {}

    /** The waits for the write lock. The longest is that of the last minute or two. */
    public record LockWaits(long count, long totalMillis, long longestMillis) {

        public static LockWaits of(DurationStats waits) {
            return new LockWaits(waits.count(), waits.totalNanos() / 1_000_000, waits.longestNanos() / 1_000_000);
        }
    }

    /** The number of conflicts, and the statements that conflicted most recently, most frequent first. */
    public record Conflicts(long count, List<StatementConflicts> statements) {}

    /**
     * The conflicts with one statement and cause.
     *
     * @param id identifies both in metrics; the same on every node
     * @param sql empty if no single statement caused them
     * @param lastMillis when the last one happened, by the leader's clock
     */
    public record StatementConflicts(String id, String sql, String cause, long count, long lastMillis) {}

    /** The groups in which concurrent transactions were committed. */
    public record Groups(long count, long transactions, long largest) {}
}
