package io.lightraft.sql.transaction.report;

/** What a statement waits for. */
public enum WaitReason {
    /** For the leader to confirm that it leads, and to apply what is committed or restart its write-ahead log. */
    LEADER,
    WRITE_LOCK,
    /** For a row, a unique key or a table that another transaction has locked. */
    ROW_LOCK,
    /** For its turn among the transactions that write without the write lock. */
    SHARED_WRITER
}
