package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.ServerError;
import org.jspecify.annotations.Nullable;

/** The state of a connection's transaction, as the driver knows it. */
final class Transaction {

    enum State {
        NONE,
        OPEN,
        /**
         * The transaction was rolled back, but not by the program. Nothing may run until the program rolls back too.
         * Otherwise a statement would commit at once, outside the transaction that the program believes is open.
         */
        LOST
    }

    private final BeginModes beginModes;
    private State state = State.NONE;
    private @Nullable String firstRead;
    private long readNanos;

    /** The time from the answer to the first statement until the first write, or -1 if there was no write yet. */
    private long nanosToWrite = -1;

    private boolean wrote;
    private boolean isSavepoint;
    private String loss = "";

    Transaction(BeginModes beginModes) {
        this.beginModes = beginModes;
    }

    State state() {
        return state;
    }

    boolean isOpen() {
        return state == State.OPEN;
    }

    /** Whether the transaction may have written, so that the outcome of its COMMIT matters. */
    boolean hasWritten() {
        return wrote;
    }

    /** Returns the reason why the transaction was lost. */
    String loss() {
        return loss;
    }

    /**
     * Records that the transaction has begun with its first statement.
     *
     * @param learns whether {@link BeginModes} should learn from this transaction
     */
    void begin(String firstSql, boolean learns) {
        state = State.OPEN;
        SqlKind kind = SqlKind.of(firstSql);
        wrote = kind != SqlKind.READ && kind != SqlKind.SAVEPOINT;
        firstRead = learns ? firstSql : null;
        readNanos = System.nanoTime();
        nanosToWrite = -1;
    }

    /** Whether a statement of this kind may begin or end the transaction. */
    boolean isChangedBy(SqlKind kind) {
        return kind == SqlKind.CONTROL || kind == SqlKind.SAVEPOINT && (state != State.OPEN || isSavepoint);
    }

    /** Records that a statement of this kind is about to run. */
    void willRun(SqlKind kind) {
        if (state == State.OPEN && (kind == SqlKind.WRITE || kind == SqlKind.PRAGMA)) {
            nanosToWrite = nanosToWrite < 0 ? System.nanoTime() - readNanos : nanosToWrite;
            wrote = true;
        }
    }

    /**
     * Reports to {@link BeginModes} how soon this transaction wrote. Call it only after the first write or at the end:
     * the transactions that wait for this report could otherwise get ahead of this one.
     */
    private void learn() {
        if (firstRead != null) {
            beginModes.learn(firstRead, nanosToWrite);
        }
        firstRead = null;
    }

    /**
     * Updates the state from a node's answer.
     *
     * @param isOpen whether a transaction is open on the node
     * @param change the kind of the statement if it may have begun or ended a transaction, otherwise null
     * @param failure the statement's error, or null
     */
    void updateFromNode(boolean isOpen, @Nullable SqlKind change, @Nullable ServerError failure) {
        if (firstRead != null && failure != null && failure.is(ServerError.BUSY)) {
            beginModes.cameTooLate(firstRead);
        }
        if (nanosToWrite >= 0) {
            learn();
        }
        if (isOpen && state != State.OPEN) {
            begin("BEGIN", false);
            isSavepoint = change == SqlKind.SAVEPOINT;
        } else if (!isOpen && state == State.OPEN && change != null) {
            end();
        } else if (!isOpen && state == State.OPEN) {
            lose(failure == null ? "the node has ended it" : failure.message());
        }
    }

    void end() {
        learn();
        state = State.NONE;
        wrote = false;
        isSavepoint = false;
    }

    void lose(String why) {
        learn();
        state = State.LOST;
        loss = why;
    }
}
