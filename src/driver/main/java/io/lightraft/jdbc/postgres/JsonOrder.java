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
import java.util.regex.Pattern;

/** Compares JSON by its value. It is stored as the text that the program gave, in which 10 comes before 2. */
final class JsonOrder {
    private static final Set<Form> COMPARED = EnumSet.of(Form.OPERATOR, Form.IS, Form.BETWEEN, Form.IN_LIST);

    private static final Pattern WORD = Pattern.compile("true|false|null|\"[\\w ]*\"");

    private JsonOrder() {}

    /** Gives a number as a number, and a string without its quotes. JSON's null comes before both. */
    private static final String SORT_KEY = "iif($1 = 'null', -9e999, $1 ->> '$')";

    static String sortKey(String json) {
        return SORT_KEY.replace("$1", "(" + json + ")");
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
        boolean byValue = !hasOneSpelling(expressions, sides);
        for (Expression side : sides) {
            String json = expressions.out.sql(side);
            if (!comparison.isEquality()) {
                expressions.out.convert(side, value -> value.in(SORT_KEY));
            } else if (byValue) {
                expressions.out.convert(side, value -> JsonSql.converted(JsonSql.COMPARABLE, value));
            } else if (!isMinified(side)) {
                expressions.out.replace(side, "json(" + json + ")");
            }
        }
    }

    /** Whether the text tells if the sides are equal, as for a plain word, or must stay for an index or a window. */
    private static boolean hasOneSpelling(Expressions expressions, List<Expression> sides) throws SQLException {
        int open = 0;
        for (Expression side : sides) {
            if (expressions.out.traits(side).isPinned()
                    || (isMinified(side) && expressions.context.mayBeIndexed(side))) {
                return true;
            }
            open += expressions
                            .value(side)
                            .text()
                            .filter(WORD.asMatchPredicate())
                            .isPresent()
                    ? 0
                    : 1;
        }
        return open < 2;
    }

    /** The result of {@code ->} has no spaces already, so it stays as an index has it. */
    private static boolean isMinified(Expression json) {
        return json.bare() instanceof Expression.Binary part && part.operator().equals("->");
    }
}
