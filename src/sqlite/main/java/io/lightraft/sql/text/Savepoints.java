package io.lightraft.sql.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The savepoint stack of a transaction. At the bottom is the BEGIN or savepoint that opened it. Not thread-safe.
 *
 * @param <S> a state that is saved with each savepoint, and restored by a rollback to it
 */
public final class Savepoints<S extends @Nullable Object> {

    /** The names of the savepoints. A BEGIN has none; a savepoint's name may be empty. */
    private final List<@Nullable String> names = new ArrayList<>();

    /** The state for each name, if the caller keeps states. */
    private final List<S> states = new ArrayList<>();

    public boolean isEmpty() {
        return names.isEmpty();
    }

    /** Returns the names of the open savepoints in lower case, oldest first. */
    public List<String> names() {
        return names.stream().filter(Objects::nonNull).toList();
    }

    /** Whether a statement ends the transaction: COMMIT, ROLLBACK, or RELEASE of the savepoint that opened it. */
    public boolean isEndedBy(TransactionControl control) {
        return control.ends() || control.kind() == TransactionControl.Kind.RELEASE && last(control.savepoint()) == 0;
    }

    /**
     * Updates the stack after a successful statement.
     *
     * @param now the current state
     * @return the state after the statement
     */
    public S follow(TransactionControl control, S now) {
        int undone = switch (control.kind()) {
            // BEGIN rolls back an earlier transaction that was lost and never ended.
            case BEGIN,
                    BEGIN_IMMEDIATE,
                    BEGIN_READONLY,
                    BEGIN_CONCURRENT,
                    BEGIN_READ_COMMITTED,
                    BEGIN_WITH_LEASE,
                    ROLLBACK -> 0;
            case ROLLBACK_TO -> last(control.savepoint());
            case SAVEPOINT,
                    RELEASE,
                    COMMIT,
                    SET_CONCURRENT,
                    RENEW_LEASE,
                    SESSION_READ_COMMITTED,
                    SESSION_SERIALIZABLE,
                    NONE -> -1;
        };
        S state = undone < 0 || isEmpty() ? now : states.get(undone);
        follow(control);
        if (states.size() < names.size()) {
            states.add(state);
        }
        states.subList(names.size(), states.size()).clear();
        return state;
    }

    /** Updates the stack after a successful statement, for callers that never keep a state. */
    public void follow(TransactionControl control) {
        int at = last(control.savepoint());
        switch (control.kind()) {
            case BEGIN, BEGIN_IMMEDIATE, BEGIN_READONLY, BEGIN_CONCURRENT, BEGIN_READ_COMMITTED, BEGIN_WITH_LEASE -> {
                names.clear();
                names.add(null);
            }
            case SAVEPOINT -> names.add(control.savepoint());
            case RELEASE ->
                names.subList(at < 0 ? names.size() : at, names.size()).clear();
            case ROLLBACK_TO ->
                names.subList(at < 0 ? names.size() : at + 1, names.size()).clear();
            case COMMIT, ROLLBACK -> names.clear();
            case SET_CONCURRENT, RENEW_LEASE, SESSION_READ_COMMITTED, SESSION_SERIALIZABLE, NONE -> {}
        }
    }

    private int last(String name) {
        return names.lastIndexOf(name);
    }
}
