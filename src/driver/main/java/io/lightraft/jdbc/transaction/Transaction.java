package io.lightraft.jdbc.transaction;

import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.hrana.ServerError;
import io.lightraft.jdbc.hrana.TransactionState;
import io.lightraft.jdbc.text.SqlKind;
import io.lightraft.jdbc.transaction.AutoBeginPolicy.Choice;
import org.jspecify.annotations.Nullable;

/** The state of a connection's transaction, as the driver knows it. */
public final class Transaction {

    public enum State {
        NONE,
        OPEN,
        /**
         * The transaction was rolled back, but not by the program. Nothing may run until the program rolls back too.
         * Otherwise a statement would commit at once, outside the transaction that the program believes is open.
         */
        LOST
    }

    private State state = State.NONE;
    private BeginMode mode = BeginMode.DEFERRED;

    /** The mode of the transaction that the program's own SQL may be about to begin. */
    private BeginMode written = BeginMode.DEFERRED;

    /** Where to report how the transaction went. Null if the program has chosen the mode, or after a report. */
    private @Nullable Choice choice;

    /** What the node has last reported. Until a statement is answered, the most it can be. */
    private TransactionState onNode = TransactionState.NONE;

    /** Whether the program asked for IMMEDIATE. Then the driver never releases the write lock. */
    private boolean keepsLock;

    private @Nullable Runnable endTurn;

    /** Null unless it is counted in {@link ThreadTransactions}. */
    private @Nullable Runnable leaveThread;

    private boolean isSavepoint;
    private String loss = "";
    private long number;

    private final Runnable whenEnded;

    public Transaction(Runnable whenEnded) {
        this.whenEnded = whenEnded;
    }

    public State state() {
        return state;
    }

    /** Returns how many of the connection's transactions have ended. */
    public long number() {
        return number;
    }

    public boolean isOpen() {
        return state == State.OPEN;
    }

    /** Whether the transaction may have written or locked, so that the outcome of its COMMIT matters. */
    public boolean hasWritten() {
        return onNode != TransactionState.NONE && onNode != TransactionState.READING;
    }

    /** Returns the reason why the transaction was lost. */
    public String loss() {
        return loss;
    }

    public boolean holdsLock() {
        return state == State.OPEN && onNode == TransactionState.LOCKED;
    }

    /** Whether the transaction may hold row locks, which the leader frees unless it hears from the client. */
    public boolean hasLease() {
        return state == State.OPEN
                && mode == BeginMode.READ_COMMITTED
                && hasWritten()
                && onNode != TransactionState.FAILED;
    }

    /** Waits for a turn that lasts until the transaction ends, unless it has one. */
    public void awaitTurn(Turns turns, Deadline deadline) {
        if (endTurn == null) {
            endTurn = turns.await(deadline);
        }
    }

    /** Whether the transaction may hold the write lock, and is allowed to release it to resolve a deadlock. */
    boolean mayReleaseLock() {
        return state == State.OPEN
                && (onNode == TransactionState.LOCKED || onNode == TransactionState.OPEN)
                && !keepsLock;
    }

    /** Whether a transaction of this kind has deadlocked before. */
    boolean nests() {
        return choice != null && choice.nests();
    }

    /** Records that the transaction has released the write lock, and continues as a concurrent one. */
    public void becameConcurrent() {
        mode = mode == BeginMode.READ_COMMITTED ? mode : BeginMode.CONCURRENT;
        onNode = TransactionState.WRITING;
        if (choice != null) {
            choice.releasedLock();
        }
    }

    /**
     * Records that the transaction has begun with its first statement.
     *
     * @param newChoice null if the program has chosen the mode
     */
    public void begin(SqlKind first, BeginMode newMode, @Nullable Choice newChoice) {
        if (leaveThread == null) {
            leaveThread = ThreadTransactions.begin();
        }
        state = State.OPEN;
        mode = newMode;
        choice = newChoice;
        keepsLock = mode == BeginMode.IMMEDIATE && newChoice == null;
        if (mode == BeginMode.IMMEDIATE) {
            onNode = TransactionState.LOCKED;
        } else {
            onNode = first == SqlKind.READ || first == SqlKind.SAVEPOINT
                    ? TransactionState.READING
                    : TransactionState.WRITING;
        }
        if (newChoice != null) {
            newChoice.began();
        }
        if (first.isWriteOrLock()) {
            willRun(first);
        }
    }

    /** Records the program's own BEGIN, COMMIT or SAVEPOINT before it runs. */
    public void willControl(String sql) {
        written = BeginMode.of(sql);
    }

    /** Whether a statement of this kind may begin or end the transaction. */
    public boolean isChangedBy(SqlKind kind) {
        return kind == SqlKind.CONTROL || kind == SqlKind.SAVEPOINT && (state != State.OPEN || isSavepoint);
    }

    /** Records that a statement of this kind is about to run. */
    public void willRun(SqlKind kind) {
        if (state == State.OPEN && (kind.isWriteOrLock() || kind == SqlKind.PRAGMA)) {
            if (choice != null) {
                choice.willWriteOrLock(kind);
            }
            if (mode != BeginMode.READONLY && onNode != TransactionState.LOCKED) {
                boolean locks =
                        mode == BeginMode.DEFERRED || (mode == BeginMode.CONCURRENT && kind == SqlKind.LOCKING_READ);
                onNode = locks ? TransactionState.LOCKED : TransactionState.OPEN;
            }
        }
    }

    private void finish() {
        if (choice != null) {
            choice.finish();
        }
        if (endTurn != null) {
            endTurn.run();
        }
        endTurn = null;
        if (leaveThread != null) {
            leaveThread.run();
        }
        leaveThread = null;
    }

    /** Reports that a statement or the COMMIT failed with SQLITE_BUSY. */
    public void failedAsBusy(boolean conflict) {
        finish();
        if (choice != null) {
            choice.failed(conflict);
        }
        choice = null;
    }

    /** Reports a successful COMMIT, after which the transaction may have ended already. */
    public void committed() {
        if (choice != null) {
            choice.committed();
        }
    }

    /**
     * Updates the state from a node's answer.
     *
     * @param change the kind of the statement if it may have begun or ended a transaction, otherwise null
     * @param failure the statement's error, or null
     */
    public void updateFromNode(TransactionState reported, @Nullable SqlKind change, @Nullable ServerError failure) {
        boolean isOpen = reported != TransactionState.NONE;
        if (state == State.OPEN && failure != null && failure.is(ServerError.BUSY) && !failure.isLockNotAvailable()) {
            failedAsBusy(failure.isConflict());
        }
        if (choice != null) {
            choice.answered();
        }
        if (isOpen && state != State.OPEN) {
            begin(SqlKind.CONTROL, written, null);
            isSavepoint = change == SqlKind.SAVEPOINT;
        } else if (!isOpen && state == State.OPEN && change != null) {
            end();
        } else if (!isOpen && state == State.OPEN) {
            lose(failure == null ? "the node ended the transaction" : failure.message());
        }
        if (reported != TransactionState.OPEN) {
            onNode = reported;
        }
    }

    public void end() {
        finish();
        state = State.NONE;
        onNode = TransactionState.NONE;
        isSavepoint = false;
        number++;
        whenEnded.run();
    }

    public void lose(String why) {
        finish();
        state = State.LOST;
        loss = why;
    }
}
