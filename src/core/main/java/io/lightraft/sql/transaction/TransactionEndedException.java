package io.lightraft.sql.transaction;

import org.jspecify.annotations.Nullable;

/** Thrown when a transaction is over and rolled back. The message says why. */
final class TransactionEndedException extends Exception {

    /** Null unless the transaction ended because of one. */
    final transient @Nullable Conflict conflict;

    TransactionEndedException(String why) {
        super(why, null, false, false);
        conflict = null;
    }

    TransactionEndedException(Conflict conflict) {
        super("it had a conflict with another write", null, false, false);
        this.conflict = conflict;
    }
}
