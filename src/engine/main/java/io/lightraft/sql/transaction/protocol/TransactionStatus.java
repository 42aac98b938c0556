package io.lightraft.sql.transaction.protocol;

/** A session's transaction, as its client needs to know it. */
public enum TransactionStatus {
    /** No transaction is open. */
    NONE,
    /** It has neither written nor locked anything, so COMMIT and ROLLBACK are the same. */
    READING,
    /** It has something to commit, and doesn't hold the write lock. */
    WRITING,
    /** It holds the write lock. */
    LOCKED,
    /** It was rolled back. Statements fail until the client ends it. */
    FAILED
}
