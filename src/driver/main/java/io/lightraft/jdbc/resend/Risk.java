package io.lightraft.jdbc.resend;

/** What is at stake if a request runs twice. */
public enum Risk {
    /** The request leaves nothing behind: it only reads, or begins a transaction, which ends with its stream. */
    NONE,
    ATOMIC_WRITE,
    /** An atomic write with an idempotency key. The cluster applies it once, and then repeats its result. */
    KEYED_WRITE,
    /** The request has several writes that commit separately, so it can't have an idempotency key. */
    SEPARATE_WRITES,
    /** The request continues the stream's transaction, and can't be sent on another stream. */
    IN_TRANSACTION,
    /** The request continues the stream's transaction and may commit it. */
    COMMITS,
    /** A COMMIT with an idempotency key. On another stream it asks for the outcome of the first one. */
    KEYED_COMMIT;

    public boolean continuesTransaction() {
        return this == IN_TRANSACTION || this == COMMITS || this == KEYED_COMMIT;
    }

    /** Whether the request may commit something. Then only the complete answer shows what was done. */
    public boolean mayCommit() {
        return this != NONE && this != IN_TRANSACTION;
    }

    public boolean isKeyed() {
        return this == KEYED_WRITE || this == KEYED_COMMIT;
    }
}
