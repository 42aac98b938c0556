package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Span;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/** Makes the quotient of a decimal keep its fraction. SQLite stores 5.00 as the integer 5, so {@code price / 2} would be 2. */
final class DecimalDivisions {
    private final ValueSources sources;
    private final Printer printer;

    /** What {@link #mayBeInteger} has found for the steps of a chain, which each division in it asks about. */
    private final IdentityHashMap<Expression, Boolean> known = new IdentityHashMap<>();

    DecimalDivisions(ValueSources sources, Printer printer) {
        this.sources = sources;
        this.printer = printer;
    }

    void rewrite(Binary operation) throws SQLException {
        if (operation.operator().equals("/") && mayBeInteger(operation)) {
            Span operator = operation.operatorSpan();
            printer.add(operation, () -> printer.out.replace(operator, "* 1.0 " + printer.out.sql(operator)));
        }
    }

    /** Whether the last decimal in a chain of products and quotients may be an integer. A literal such as 2.0 is none. */
    private boolean mayBeInteger(Binary division) throws SQLException {
        List<Expression> steps = new ArrayList<>();
        Expression rest = division;
        while (!known.containsKey(rest)) {
            steps.add(rest);
            Binary product = rest instanceof Binary inner && "*/".contains(inner.operator()) ? inner : null;
            Expression factor = product == null ? rest : product.right();
            if (product == null || sources.isDecimal(factor)) {
                known.put(rest, !factor.isLiteral(Literal.Kind.DECIMAL) && sources.isDecimal(factor));
            } else if (sources.terms.keepsFraction(product)) {
                known.put(rest, false);
            } else {
                rest = product.left();
            }
        }
        boolean answer = known.getOrDefault(rest, false);
        steps.forEach(step -> known.put(step, answer));
        return answer;
    }
}
