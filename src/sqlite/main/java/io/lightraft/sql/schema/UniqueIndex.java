package io.lightraft.sql.schema;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A unique index, whether created by a statement or implied by a constraint.
 *
 * @param primary whether it is the primary key's
 * @param where the condition of a partial index
 */
public record UniqueIndex(
        String name,
        boolean primary,
        List<Term> terms,
        @Nullable String where) {

    /**
     * An indexed column or expression.
     *
     * @param column null if the term is an expression
     * @param sql the expression, or the column's quoted name
     */
    public record Term(@Nullable TableColumn column, String sql, String collation) {}
}
