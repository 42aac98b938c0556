package io.lightraft.jdbc.hrana;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A column of a result.
 *
 * @param declaredType the type as written in CREATE TABLE, or null for an expression
 * @param table the table that the column comes from, or null for an expression or if the node doesn't say
 */
public record Column(
        String name,
        @Nullable String declaredType,
        @Nullable String table) {

    public Column(String name, @Nullable String declaredType) {
        this(name, declaredType, null);
    }

    static Column of(Map<?, ?> json) {
        String name = text(json, "name");
        return new Column(name == null ? "" : name, text(json, "decltype"), text(json, "table"));
    }

    private static @Nullable String text(Map<?, ?> json, String field) {
        Object value = json.get(field);
        return value == null ? null : value.toString();
    }
}
