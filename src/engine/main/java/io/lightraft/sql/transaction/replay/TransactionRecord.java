package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.transaction.rowid.TransactionRowids;
import java.util.List;

/** What the leader keeps of a transaction in order to commit it, whatever its isolation. */
public interface TransactionRecord {

    SessionValues session();

    TransactionRowids rowids();

    ReplayBudget budget();

    /** If it is not, its transaction can't move to another state of the database. */
    boolean isReplayable();

    long loggedBytes();

    /** Estimates the memory that grows with its statements. */
    long heapBytes();

    /** Returns the encoded command for the log in pieces, for the state with that {@code last_sql_index}. */
    List<byte[]> command(IdempotencyKey key, long base);

    /** Whether all that its writes depend on is locked, so that only writers who ignore row locks can change it. */
    default boolean isCoveredByLocks() {
        return false;
    }

    RecordCheck checkOn(TransactionConnection connection);
}
