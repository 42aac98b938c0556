package io.lightraft.sql.transaction.leader;

/** A transaction's place among the limited number that a leader serves. Thread-safe. */
public interface Slot {

    /** Lets another transaction begin while this one waits for a row. The row's holder may need a nested one to finish. */
    void lend();

    /** Counts the transaction again after its wait, even if that exceeds the limit. */
    void reclaim();

    /** Gives the place up for good. Later calls of any method do nothing. */
    void free();
}
