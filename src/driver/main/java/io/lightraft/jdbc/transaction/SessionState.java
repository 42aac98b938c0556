package io.lightraft.jdbc.transaction;

import java.time.ZoneId;

/**
 * What SQL such as BEGIN and SET has done to a connection with {@code compatibility=postgresql-15}. JDBC has no methods for
 * that, so Lightraft's shells get this with {@code unwrap}.
 */
public interface SessionState {

    boolean isInTransaction();

    /** Whether a statement of the open transaction has failed. */
    boolean isAborted();

    /** Rolls back the open transaction, if any. */
    void rollBack();

    ZoneId zone();
}
