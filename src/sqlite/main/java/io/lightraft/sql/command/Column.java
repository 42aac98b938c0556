package io.lightraft.sql.command;

import org.jspecify.annotations.Nullable;

/**
 * A column of a result.
 *
 * @param declaredType the type as in CREATE TABLE; null for an expression
 * @param table the table that the column is from; null for an expression, and unless the statement was described
 */
public record Column(
        String name,
        @Nullable String declaredType,
        @Nullable String table) {

    public Column(String name, @Nullable String declaredType) {
        this(name, declaredType, null);
    }
}
