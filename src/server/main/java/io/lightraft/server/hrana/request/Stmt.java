package io.lightraft.server.hrana.request;

import static java.util.Objects.requireNonNullElse;

import io.lightraft.sql.command.PackedValues;
import io.lightraft.sql.command.Statement;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One statement and its values.
 *
 * @param sql null when {@code sqlId} names a stored text
 * @param args bound to {@code ?} and {@code ?N}, in order
 * @param wantRows whether the client wants the rows of the result; null means that it does
 */
public record Stmt(
        @Nullable String sql,
        @Nullable Integer sqlId,
        List<Value> args,
        List<NamedValue> namedArgs,
        @Nullable Boolean wantRows) {

    public Stmt {
        args = List.copyOf(requireNonNullElse(args, List.of()));
        namedArgs = List.copyOf(requireNonNullElse(namedArgs, List.of()));
    }

    public boolean wantsRows() {
        return wantRows == null || wantRows;
    }

    /**
     * Combines an SQL text with these values, as a statement for the engine.
     *
     * @throws IllegalArgumentException if the values can't be bound
     */
    public Statement statement(String text) {
        PackedValues.Builder positional = new PackedValues.Builder();
        Map<String, @Nullable Object> named = new HashMap<>();
        for (Value value : args) {
            positional.add(value.toSqlite());
        }
        for (NamedValue value : namedArgs) {
            String name = value.name().matches("(?s)[:@$].*") ? value.name().substring(1) : value.name();
            Object bound = value.value().toSqlite();
            if (named.containsKey(name) && !Objects.deepEquals(named.get(name), bound)) {
                throw new IllegalArgumentException("duplicate value for the parameter " + name
                        + " (the prefixes :, @ and $ are ignored); rename one parameter");
            }
            named.put(name, bound);
        }
        if (!args.isEmpty() && !named.isEmpty()) {
            throw new IllegalArgumentException("a statement can't have both args and named_args");
        }
        return new Statement(text, positional.build(), named.isEmpty() ? Map.of() : Collections.unmodifiableMap(named));
    }
}
