package io.lightraft.sql.transaction.outcome;

/** Thrown when a transaction is over, or has to be rolled back. */
public sealed class TransactionEndedException extends Exception permits ConflictException {

    private final transient Ending ending;

    public TransactionEndedException(Ending ending) {
        super(ending.message(), null, false, false);
        this.ending = ending;
    }

    public Ending ending() {
        return ending;
    }
}
