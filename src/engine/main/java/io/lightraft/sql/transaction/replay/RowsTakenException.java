package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.outcome.Conflict;
import io.lightraft.sql.transaction.outcome.ConflictException;

/**
 * Thrown when a replayed write reaches rows that its first run did not, and another transaction has locked or reserved
 * one. The replay can be repeated once the transaction has those locks, so it is a conflict only for a caller that can't
 * wait.
 */
public final class RowsTakenException extends ConflictException {

    private final transient LockSet locks;

    RowsTakenException(LockSet locks, String sql) {
        super(Conflict.ofTriggers(sql));
        this.locks = locks;
    }

    /** Returns the locks that the write needs now. */
    public LockSet locks() {
        return locks;
    }
}
