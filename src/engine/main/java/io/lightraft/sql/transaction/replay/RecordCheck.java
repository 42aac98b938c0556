package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import java.sql.SQLException;

/**
 * Checks whether a transaction can continue on a connection that has SQLite's write lock, and leaves its writes there.
 * After a conflict the caller must roll back.
 */
public interface RecordCheck {

    /** Replays on a connection that may have other transactions' writes. */
    void replayAll() throws SQLException, TransactionEndedException;

    /** Replays on a connection that has only the committed state. */
    default void replayOnCommitted() throws SQLException, TransactionEndedException {
        replayAll();
    }

    /** Whether a replay on the committed state is known to succeed. */
    default boolean isCurrent() {
        return false;
    }
}
