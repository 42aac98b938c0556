package io.lightraft.sql.transaction.outcome;

/** Thrown when a replay shows that a transaction can't continue on the current state. */
public non-sealed class ConflictException extends TransactionEndedException {

    private final transient Conflict conflict;

    public ConflictException(Conflict conflict) {
        super(EndReason.CONFLICT.ending());
        this.conflict = conflict;
    }

    public Conflict conflict() {
        return conflict;
    }
}
