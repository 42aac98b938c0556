package io.lightraft.sql.text;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The savepoint stack of a transaction. At the bottom is the BEGIN or savepoint that opened it. Not thread-safe.
 *
 * @param <S> a state that is saved with each savepoint, and restored by a rollback to it
 */
public final class Savepoints<S extends @Nullable Object> {

    /** A savepoint, or a BEGIN, which has no name. A savepoint's name may be empty. */
    private record Savepoint<S extends @Nullable Object>(
            @Nullable String name, S state) {}

    private final List<Savepoint<S>> open = new ArrayList<>();

    public boolean isEmpty() {
        return open.isEmpty();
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
        int at = last(control.savepoint());
        return switch (control.kind()) {
            case BEGIN, BEGIN_IMMEDIATE, BEGIN_READONLY -> {
                S state = undo(0, now); // rolls back an earlier transaction that was lost and never ended
                open.clear();
                open.add(new Savepoint<>(null, state));
                yield state;
            }
            case SAVEPOINT -> {
                open.add(new Savepoint<>(control.savepoint(), now));
                yield now;
            }
            case RELEASE -> {
                open.subList(at < 0 ? open.size() : at, open.size()).clear();
                yield now;
            }
            case ROLLBACK_TO -> undo(at, now);
            case COMMIT, ROLLBACK -> {
                S state = control.kind() == TransactionControl.Kind.COMMIT ? now : undo(0, now);
                open.clear();
                yield state;
            }
            case NONE -> now;
        };
    }

    /** Updates the stack after a successful statement, for callers that keep no state. */
    @SuppressWarnings("NullAway") // S may be null, but NullAway doesn't see that
    public void follow(TransactionControl control) {
        follow(control, null);
    }

    private S undo(int at, S now) {
        if (at < 0 || at >= open.size()) {
            return now;
        }
        open.subList(at + 1, open.size()).clear();
        return open.get(at).state();
    }

    private int last(String name) {
        int at = open.size() - 1;
        while (at >= 0 && !name.equals(open.get(at).name())) {
            at--;
        }
        return at;
    }
}
