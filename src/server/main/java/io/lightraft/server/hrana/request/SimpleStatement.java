package io.lightraft.server.hrana.request;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonCreator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A statement in libSQL's simple form: a string, or an object.
 *
 * @param q the SQL
 * @param params an array, an object with names, or null; their values are plain JSON
 */
public record SimpleStatement(String q, @Nullable Object params) {

    @JsonCreator
    public SimpleStatement {
        requireNonNull(q);
        if (params != null && !(params instanceof List) && !(params instanceof Map)) {
            throw new IllegalArgumentException("params must be an array, or an object of named values");
        }
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static SimpleStatement of(String sql) {
        return new SimpleStatement(sql, null);
    }

    public Stmt stmt() {
        List<Value> args = new ArrayList<>();
        List<NamedValue> named = new ArrayList<>();
        if (params instanceof List<?> list) {
            list.forEach(value -> args.add(Value.of(value)));
        } else if (params instanceof Map<?, ?> names) {
            names.forEach((name, value) -> named.add(new NamedValue(String.valueOf(name), Value.of(value))));
        }
        return new Stmt(q, null, args, named, null);
    }
}
