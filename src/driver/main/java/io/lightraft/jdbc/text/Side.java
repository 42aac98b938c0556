package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.text.Sent.Computed;
import io.lightraft.jdbc.text.ValueSources.Constant;
import io.lightraft.jdbc.text.ValueSources.FromColumn;
import io.lightraft.jdbc.text.ValueSources.Source;
import io.lightraft.jdbc.value.DeclaredType;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/**
 * One side of a comparison.
 *
 * @param value for a column of a subquery, the whole subquery
 * @param sent what that is printed as
 */
record Side(Expression value, Sent sent, Set<Source> sources) {

    static final DeclaredType TIMESTAMP = DeclaredType.of("TIMESTAMP");

    /** Whether it is nothing but a parameter or a literal. */
    boolean isConstant() {
        return sent instanceof Sent.As as && ValueSources.isConstant(as.value());
    }

    /** Returns the parameter or literal of a side that {@link #isConstant}. */
    Expression constant() {
        return ((Sent.As) sent).value();
    }

    boolean isName() {
        return sent instanceof Sent.As as && as.value() instanceof Expression.Reference;
    }

    /** Whether it stays one operand beside any operator. */
    boolean isAtomic() {
        return !(sent instanceof Sent.As as) || as.value().isAtomic();
    }

    /** Returns the column that gives it its type. What a function computes counts as a column without a name. */
    Optional<TableColumn> column() {
        return columnOf(sources);
    }

    /** As in PostgreSQL, dates and timestamps together are timestamps. */
    static Optional<TableColumn> columnOf(Collection<Source> sources) {
        return sources.stream()
                .flatMap(source -> columnOf(source).stream())
                .min(Comparator.comparing((TableColumn column) -> !column.type().isTimestamp())
                        .thenComparing(column -> !column.type().hasTextForm())
                        .thenComparing(column -> column.table().isEmpty()));
    }

    private static Optional<TableColumn> columnOf(Source source) {
        if (source instanceof FromColumn from) {
            return Optional.of(from.column());
        }
        return source instanceof Computed computed && !computed.type().name().isEmpty()
                ? Optional.of(ValueTarget.NONE.column().as(computed.type()))
                : Optional.empty();
    }

    /** Whether all its times come from the driver, so that each has one spelling. */
    boolean hasOneSpelling(DeclaredType type) {
        return sources.stream()
                .allMatch(source -> source instanceof Constant
                        || (source instanceof FromColumn from
                                && from.column().type().hasTextFormOf(type)
                                && !from.column().hasDefault()));
    }

    boolean isComputedDecimal() {
        return sources.stream()
                .anyMatch(source ->
                        source instanceof Computed computed && computed.type().isDecimal());
    }
}
