package io.lightraft.linearizability;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The sequential specification of an object: what it does when one client at a time uses it.
 *
 * @param <S> the states: immutable, with {@code equals} by content and a {@code hashCode} that tells them apart
 * @param <I> the inputs; open operations with equal inputs are treated as interchangeable
 * @param <O> the answers
 */
public interface Model<S, I, O> {

    /** Returns the state in which every history, or every partition of one, begins. */
    S initial();

    /**
     * Applies one operation.
     *
     * @param output the answer that the client saw; null if it saw none, and then any answer is right
     * @return the state afterwards; empty if this state can't have given that answer
     */
    Optional<S> step(S state, I input, @Nullable O output);

    /**
     * Returns whether an operation with this input and answer changes no state that can give the answer. True saves the
     * checker work; false is always safe.
     *
     * @param output as in {@link #step}
     */
    default boolean readOnly(I input, @Nullable O output) {
        return false;
    }

    /**
     * Returns the partition of the object that an input concerns. Partitions are independent and are checked one by
     * one: a history is linearizable if and only if each partition is.
     */
    default Object partition(I input) {
        return "all";
    }

    /**
     * Returns whether an object in this state can ever give this answer to a {@link #readOnly} operation, if no
     * operation that {@link #resets} it comes in between. False saves the checker dead ends; true is always safe.
     */
    default boolean canLeadTo(S state, O answer) {
        return true;
    }

    /** Returns whether an operation with this input may make an answer possible that {@link #canLeadTo} ruled out. */
    default boolean resets(I input, O answer) {
        return false;
    }

    /** Returns a model of many such objects, each under its own key. */
    default Model<S, PerKeyModel.KeyedInput<I>, O> perKey() {
        return new PerKeyModel<>(this);
    }
}
