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

/** Compares JSON by its value. It is stored as the text that the program gave, in which 10 comes before 2. */
final class JsonOrder {
    private static final Set<Form> COMPARED = EnumSet.of(Form.OPERATOR, Form.IS, Form.BETWEEN, Form.IN_LIST);

    private JsonOrder() {}

    /** Returns SQL that gives a number as a number, and a string without its quotes. */
    static String sortKey(String json) {
        return "((" + json + ") ->> '$')";
    }

    /** Converts the sides of a comparison with JSON, unless an index has it. Call it before that is rewritten. */
    static void compare(Expressions expressions, Syntax node) throws SQLException {
        Comparison comparison = Comparison.of(node).orElse(null);
        if (comparison == null
                || !COMPARED.contains(comparison.form())
                || (node instanceof Expression.Binary search && ArrayFunctions.isSearch(search))) {
            return;
        }
        List<Expression> sides = comparison.sides();
        if (!expressions.types.oneOf(sides).type().is(Kind.JSON)
                || sides.stream().anyMatch(side -> side.isLiteral(Expression.Literal.Kind.NULL))
                || expressions.context.mayBeIndexed(comparison.whole())) {
            return;
        }
        for (Expression side : sides) {
            String json = expressions.out.sql(side);
            if (!comparison.isEquality()) {
                expressions.out.replace(side, sortKey(json));
            } else if (!isMinified(side)) {
                expressions.out.replace(side, "json(" + json + ")");
            }
        }
    }

    /** The result of {@code ->} has no spaces already, so it stays as an index has it. */
    private static boolean isMinified(Expression json) {
        return json.bare() instanceof Expression.Binary part && part.operator().equals("->");
    }
}
