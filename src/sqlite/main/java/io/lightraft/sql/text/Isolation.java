package io.lightraft.sql.text;

/** How a transaction is kept apart from others. */
public enum Isolation {
    /** By the database lock, or by repeating all its statements when it commits. */
    SERIALIZABLE,
    /** By locks on the rows that it writes or selects FOR UPDATE. */
    READ_COMMITTED
}
