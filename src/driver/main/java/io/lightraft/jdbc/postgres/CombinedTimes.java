package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Item;
import io.lightraft.jdbc.syntax.Syntax.Query;
import io.lightraft.jdbc.syntax.Syntax.Values;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Gives one type to the timestamps and dates that a UNION or a VALUES combines in a column. */
final class CombinedTimes {

    private final Expressions expressions;
    private final Map<Span, DataType> converted = new HashMap<>();

    /** @param stored the values that get the type of a table's column instead */
    CombinedTimes(Expressions expressions, Set<Syntax> stored) throws SQLException {
        this.expressions = expressions;
        for (Query query : expressions.tree.all(Query.class)) {
            boolean combines = query.arms().size() > 1 || query.arms().get(0) instanceof Values;
            List<Names.Column> row = combines ? expressions.names.columns(query) : List.of();
            for (int i = 0; i < row.size(); i++) {
                DataType common = expressions.types.typed(row.get(i)).type().unrounded();
                if (common.is(Kind.DATE)) {
                    noteParameters(row.get(i));
                }
                for (Syntax arm : common.is(Kind.TIMESTAMP) ? query.arms() : List.<Syntax>of()) {
                    List<Names.Column> own = expressions.names.columns(arm);
                    if (own.size() == row.size()) {
                        add(arm, own.get(i), common, stored);
                    }
                }
            }
        }
    }

    /** Beside dates, the value of a parameter decides whether they become timestamps. */
    private void noteParameters(Names.Column column) throws SQLException {
        for (Names.Origin origin : column.origins()) {
            if (origin instanceof Names.Selected selected && selected.value().bare() instanceof Parameter parameter) {
                expressions.context.dependsOnType(parameter);
            }
        }
    }

    private void add(Syntax arm, Names.Column column, DataType common, Set<Syntax> stored) throws SQLException {
        for (Names.Origin origin : column.origins()) {
            Optional<Expression> value = origin instanceof Names.Selected selected
                    ? Optional.of(selected.value()).filter(inner -> arm.span().contains(inner.span()))
                    : Optional.empty();
            if (value.filter(stored::contains).isPresent()) {
                continue;
            }
            DataType type = expressions
                    .types
                    .typed(new Names.Column(column.name(), List.of(origin)))
                    .type();
            boolean isOwn = value.filter(inner -> arm instanceof Values || isItemOf(arm, inner))
                    .isPresent();
            if (!isOwn) { // a star has it
                new TimeComparisons(expressions).requireOneZone(type, common, arm, "Select it with a cast.");
            }
            boolean differs = type.is(Kind.DATE)
                    || (isOwn
                            && type.is(Kind.TIMESTAMP)
                            && type.time().holds() != common.time().holds());
            if (value.isPresent() && (differs || (isOwn && isUntyped(value.get())))) {
                converted.put(value.get().span(), common);
            }
        }
    }

    private static boolean isItemOf(Syntax arm, Expression value) {
        return arm.children().stream()
                .anyMatch(child ->
                        child instanceof Item item && item.value().span().equals(value.span()));
    }

    private static boolean isUntyped(Expression value) {
        return value instanceof Parameter || value.isLiteral(Literal.Kind.TEXT);
    }

    /** Returns the type to which a value is converted. */
    Optional<DataType> typeFor(Expression value) {
        return Optional.ofNullable(converted.get(value.span()));
    }

    /** Converts a value that has been bound, if it needs that. */
    void convert(Expression value) throws SQLException {
        DataType type = typeFor(value).orElse(DataType.UNKNOWN);
        if (type.is(Kind.TIMESTAMP) && value instanceof Parameter parameter) {
            expressions.context.takesType(parameter, type);
        } else if (type.is(Kind.TIMESTAMP)) {
            expressions.implicit.cast(value, type, expressions.casts.conversion(expressions.operand(value), type));
        }
    }
}
