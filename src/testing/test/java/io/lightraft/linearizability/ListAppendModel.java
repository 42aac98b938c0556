package io.lightraft.linearizability;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A model of a list that starts empty and can be read and appended to. */
public record ListAppendModel<E>() implements Model<List<E>, ListAppendModel.Input<E>, List<E>> {

    public sealed interface Input<E> {}

    /** Reads the list. The answer is the whole list. */
    public record Read<E>() implements Input<E> {}

    /** Appends an element. The answer is always an empty list. */
    public record Append<E>(E element) implements Input<E> {}

    @Override
    public List<E> initial() {
        return List.of();
    }

    @Override
    public Optional<List<E>> step(List<E> state, Input<E> input, @Nullable List<E> output) {
        if (input instanceof Append<E> append) {
            List<E> longer = new ArrayList<>(state.size() + 1);
            longer.addAll(state);
            longer.add(append.element());
            return Optional.of(longer);
        }
        return output == null || output.equals(state) ? Optional.of(state) : Optional.empty();
    }

    @Override
    public boolean readOnly(Input<E> input, @Nullable List<E> output) {
        return input instanceof Read;
    }

    /** Elements are never moved or removed, so the state must be a prefix of the answer. */
    @Override
    public boolean canLeadTo(List<E> state, List<E> answer) {
        return state.size() <= answer.size() && state.equals(answer.subList(0, state.size()));
    }
}
