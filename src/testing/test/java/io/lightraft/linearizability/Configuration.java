package io.lightraft.linearizability;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * A point in the search: every operation that was answered before {@code next} is placed, and so are some later ones.
 * The bit sets are never modified, so configurations can share them.
 *
 * @param next the first answer that is not explained yet
 * @param placed the slots of the operations placed already whose answers come after {@code next}
 * @param spent the open operations that took effect
 * @param state the state of the object
 * @param parent the previous configuration; null at the start
 * @param last the operation that led here; null at the start
 */
record Configuration<S, I, O>(
        int next,
        BitSet placed,
        BitSet spent,
        S state,
        @Nullable Configuration<S, I, O> parent,
        @Nullable Operation<I, O> last) {

    /** Everything that the rest of the search depends on, except which open operations are left. */
    record Key<S>(int next, BitSet placed, S state) {}

    Key<S> key() {
        return new Key<>(next, placed, state);
    }
}
