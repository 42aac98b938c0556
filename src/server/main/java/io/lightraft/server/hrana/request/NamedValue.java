package io.lightraft.server.hrana.request;

import static java.util.Objects.requireNonNull;

/**
 * The value of a named parameter.
 *
 * @param name the parameter's name, with or without its {@code :}, {@code @} or {@code $}
 */
public record NamedValue(String name, Value value) {

    public NamedValue {
        requireNonNull(name);
        requireNonNull(value);
    }
}
