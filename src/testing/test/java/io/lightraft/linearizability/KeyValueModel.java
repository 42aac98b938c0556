package io.lightraft.linearizability;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A model of a string that starts empty and can be read, replaced and appended to. With {@link #perKey()} it is a
 * key-value store.
 */
public record KeyValueModel() implements Model<String, KeyValueModel.Input, String> {

    public sealed interface Input {}

    /** Reads the string. The answer is its value. */
    public record Get() implements Input {}

    /** Replaces the string. The answer is an empty string. */
    public record Put(String value) implements Input {}

    /** Appends to the string. The answer is an empty string. */
    public record Append(String suffix) implements Input {}

    @Override
    public String initial() {
        return "";
    }

    @Override
    public Optional<String> step(String state, Input input, @Nullable String output) {
        if (input instanceof Put put) {
            return Optional.of(put.value());
        }
        if (input instanceof Append append) {
            return Optional.of(state + append.suffix());
        }
        return output == null || output.equals(state) ? Optional.of(state) : Optional.empty();
    }

    @Override
    public boolean readOnly(Input input, @Nullable String output) {
        return input instanceof Get;
    }

    /** Unless it is replaced, the string only grows at its end. */
    @Override
    public boolean canLeadTo(String state, String answer) {
        return answer.startsWith(state);
    }

    @Override
    public boolean resets(Input input, String answer) {
        return input instanceof Put put && answer.startsWith(put.value());
    }
}
