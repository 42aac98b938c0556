package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.text.ValueSources.Computed;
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
 * @param term what the rules have made of that
 */
record Side(Expression value, Term term, Set<Source> sources) {

    static final DeclaredType TIMESTAMP = DeclaredType.of("TIMESTAMP");

    /** Whether it is nothing but a parameter or a literal. */
    boolean isConstant() {
        return Terms.expression(term).filter(ValueSources::isConstant).isPresent();
    }

    /** Returns the parameter or literal of a side that {@link #isConstant}. */
    Expression constant() {
        return Terms.expression(term).orElseThrow();
    }

    boolean isName() {
        return term instanceof Term.Written written && written.value() instanceof Expression.Reference;
    }

    /** Whether it stays one operand beside any operator. */
    boolean isAtomic() {
        return !(term instanceof Term.Written written) || written.value().isAtomic();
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
