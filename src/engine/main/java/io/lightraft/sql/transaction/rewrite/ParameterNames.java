package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.command.Statement;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The parameters of a statement, as {@code Parameters.names} lists them. */
public record ParameterNames(List<String> names) {

    /** Returns a value for each, as {@code Parameters.bind} chooses them. Empty if that would fail. */
    public Optional<List<@Nullable Object>> valuesOf(Statement statement) {
        List<@Nullable Object> values = new ArrayList<>(names.size());
        Iterator<@Nullable Object> positional = statement.positional().iterator();
        for (String parameter : names) {
            String name = parameter.startsWith("?") ? "" : parameter.substring(1);
            if (statement.named().containsKey(name)) {
                values.add(statement.named().get(name));
            } else if (positional.hasNext()) {
                values.add(positional.next());
            } else {
                return Optional.empty();
            }
        }
        return positional.hasNext() ? Optional.empty() : Optional.of(values);
    }
}
