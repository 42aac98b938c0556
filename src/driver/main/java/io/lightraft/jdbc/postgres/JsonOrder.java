package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.text.Comparison;
import io.lightraft.jdbc.text.Comparison.Form;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Compares JSON by its value. It is stored as the text that the program gave, in which 10 comes before 2. */
final class JsonOrder {
    private static final Set<Form> COMPARED = EnumSet.of(Form.OPERATOR, Form.IS, Form.BETWEEN, Form.IN_LIST);

    private JsonOrder() {}

    /** Returns SQL that gives a number as a number, and a string without its quotes. */
    static String sortKey(String json) {
        return "((" + json + ") ->> '$')";
    }

    /** Converts the sides of a comparison with JSON, unless an index has them. Call it before that is rewritten. */
    static void compare(Expressions expressions, Syntax node) throws SQLException {
        Comparison comparison = Comparison.of(node).orElse(null);
        if (comparison == null
                || !COMPARED.contains(comparison.form())
                || (node instanceof Expression.Binary search && ArrayFunctions.isSearch(search))) {
            return;
        }
        List<Expression> sides = Stream.concat(Stream.of(comparison.left()), comparison.others().stream())
                .toList();
        if (!expressions.types.oneOf(sides).type().is(Kind.JSON)
                || sides.stream().anyMatch(side -> side.isLiteral(Expression.Literal.Kind.NULL))
                || expressions.context.mayBeIndexed(comparison.whole())
                || (comparison.isEquality() && expressions.context.mayBeIndexed(comparison.left()))) {
            return;
        }
        for (Expression side : sides) {
            String json = expressions.out.sql(side);
            expressions.out.replace(side, comparison.isEquality() ? "json(" + json + ")" : sortKey(json));
        }
    }
}
