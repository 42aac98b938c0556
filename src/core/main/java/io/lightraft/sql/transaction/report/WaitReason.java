package io.lightraft.sql.transaction.report;

/** What a statement waits for. */
public enum WaitReason {
    /** For the leader to confirm that it leads, and to apply what is committed. */
    LEADER,
    WRITE_LOCK,
    /** For its turn among the transactions that write without the write lock. */
    SHARED_WRITER
}
