package io.lightraft.linearizability;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A model of many independent objects of one kind. Each is a partition, and a state is that of one object. */
public record PerKeyModel<S, I, O>(Model<S, I, O> each) implements Model<S, PerKeyModel.KeyedInput<I>, O> {

    /** An input for the object with the given key. */
    public record KeyedInput<I>(String key, I input) {

        @Override
        public String toString() {
            return key + ": " + input;
        }
    }

    @Override
    public S initial() {
        return each.initial();
    }

    @Override
    public Optional<S> step(S state, KeyedInput<I> keyed, @Nullable O output) {
        return each.step(state, keyed.input(), output);
    }

    @Override
    public boolean readOnly(KeyedInput<I> keyed, @Nullable O output) {
        return each.readOnly(keyed.input(), output);
    }

    @Override
    public boolean canLeadTo(S state, O answer) {
        return each.canLeadTo(state, answer);
    }

    @Override
    public boolean resets(KeyedInput<I> keyed, O answer) {
        return each.resets(keyed.input(), answer);
    }

    @Override
    public Object partition(KeyedInput<I> keyed) {
        return keyed.key();
    }
}
