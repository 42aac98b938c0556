package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Between;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Case;
import io.lightraft.jdbc.syntax.Expression.In;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Row;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.Syntax;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A place where a statement compares one value, or a row of them, with others.
 *
 * @param operator one of {@code = < <= > >=}
 * @param isNegated whether it says NOT, DISTINCT or {@code <>}
 */
public record Comparison(
        Form form, Expression whole, Expression left, String operator, boolean isNegated, List<Expression> others) {

    public enum Form {
        OPERATOR,
        IS,
        BETWEEN,
        IN_LIST,
        IN_QUERY,
        NULLIF,
        /** {@code CASE left WHEN other …} */
        CASE
    }

    public static Optional<Comparison> of(Syntax node) {
        if (node instanceof Binary binary && binary.isComparison()) {
            boolean isNegated =
                    binary.operator().equals("<>") || binary.operator().equals("IS NOT");
            Form form = binary.operator().startsWith("IS") ? Form.IS : Form.OPERATOR;
            String operator = isNegated || form == Form.IS ? "=" : binary.operator();
            return Optional.of(
                    new Comparison(form, binary, binary.left(), operator, isNegated, List.of(binary.right())));
        } else if (node instanceof Between range) {
            return of(Form.BETWEEN, range, range.value(), range.isNegated(), List.of(range.low(), range.high()));
        } else if (node instanceof In in
                && in.set() instanceof Row list
                && !list.items().isEmpty()) {
            return of(Form.IN_LIST, in, in.value(), in.isNegated(), list.items());
        } else if (node instanceof In in && in.set() instanceof Subquery query) {
            return of(Form.IN_QUERY, in, in.value(), in.isNegated(), List.of(query));
        } else if (node instanceof Call call
                && call.function().equals("NULLIF")
                && call.arguments().size() == 2) {
            return of(
                    Form.NULLIF,
                    call,
                    call.arguments().get(0),
                    false,
                    call.arguments().subList(1, 2));
        }
        return node instanceof Case choice
                ? choice.operand().flatMap(value -> of(Form.CASE, choice, value, false, choice.whens()))
                : Optional.empty();
    }

    private static Optional<Comparison> of(
            Form form, Expression whole, Expression left, boolean isNegated, List<Expression> others) {
        return Optional.of(new Comparison(form, whole, left, "=", isNegated, others));
    }

    /** Returns the left value and then the others. */
    public List<Expression> sides() {
        return Stream.concat(Stream.of(left), others.stream()).toList();
    }

    public boolean isEquality() {
        return form != Form.BETWEEN && operator.equals("=");
    }

    /** Returns the place of the list, with its parentheses, or with its ANY. */
    Span list() {
        return whole instanceof In in
                ? in.set().span()
                : ((Binary) whole).right().span();
    }

    boolean isOfColumnWithLiterals(ValueSources sources) {
        return sources.isName(left)
                && others.stream()
                        .allMatch(other -> sources.terms
                                .expression(other)
                                .filter(sent -> sent.isLiteral(Literal.Kind.TEXT))
                                .isPresent())
                && (form == Form.OPERATOR || form == Form.BETWEEN || form == Form.IN_LIST);
    }
}
