package io.lightraft.jdbc;

/** What the driver sends around a statement. */
enum Framing {
    NONE,
    /** BEGIN comes first, and the transaction stays open. */
    BEGIN,
    /** A read-only transaction around the statement makes the node refuse a write. */
    READ_ONLY_TRANSACTION
}
