package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.text.Comparison;
import io.lightraft.jdbc.text.Comparison.Form;
import java.sql.SQLException;
import java.util.List;

/**
 * Compares wall times or dates with instants, so that an index on the former serves. Where the clocks change, local times
 * aren't in the order of their instants: 02:30 in a skipped hour comes after 03:10. So the instant's local time only
 * bounds the search, and the rows within two days of it are converted.
 *
 * @param local the type of the sides that are no instants
 */
record LocalBounds(Expressions expressions, Comparison comparison, List<Expression> instants, DataType local) {

    /** Whether a comparison is one that an index can serve, and its sides may be repeated. */
    static boolean takes(Expressions expressions, Comparison comparison) throws SQLException {
        for (Expression side : comparison.sides()) {
            if (side.bare() instanceof Expression.Row row && row.items().size() > 1) {
                return false;
            } else if (expressions.out.traits(side).isVolatile()) {
                return false;
            }
        }
        return comparison.form() == Form.BETWEEN || (comparison.form() == Form.OPERATOR && !comparison.isNegated());
    }

    void print() throws SQLException {
        Expression left = comparison.left();
        List<Expression> others = comparison.others();
        String sql = comparison.form() == Form.BETWEEN
                ? of(left, ">=", others.get(0)) + " AND " + of(left, "<=", others.get(1))
                : of(left, comparison.operator(), others.get(0));
        expressions.out.replace(comparison.whole(), comparison.isNegated() ? "(NOT (" + sql + "))" : "(" + sql + ")");
    }

    private String of(Expression left, String operator, Expression right) throws SQLException {
        Fragment first = expressions.out.fragment(left);
        Fragment second = expressions.out.fragment(right);
        if (instants.contains(left) == instants.contains(right)) {
            return "(" + first.sql() + ") " + operator + " (" + second.sql() + ")";
        }
        String mirrored = operator.startsWith("<") ? operator.replace('<', '>') : operator.replace('>', '<');
        return instants.contains(right) ? bounded(first, operator, second) : bounded(second, mirrored, first);
    }

    private String bounded(Fragment time, String operator, Fragment instant) throws SQLException {
        Zones zones = expressions.casts.times.zones();
        Zone zone = zones.clockOf(instant).isPresent() ? zones.session().nowadays() : zones.session();
        String row = "(" + time.sql() + ")";
        String utc = "(" + zones.toUtc(instant).sql() + ")";
        boolean isDate = local.is(Kind.DATE);
        Fragment whole = isDate ? time.in("iif(length($1) = 10, $1 || '" + Casts.MIDNIGHT + "', $1)") : time;
        String exact = zones.localToUtc(whole, zone).sql() + " " + operator + " " + utc;
        if (operator.startsWith("<")) {
            return "%1$s <= %2$s AND iif(%1$s < date(%3$s, '-1 day'), 1, %4$s)"
                    .formatted(row, zones.toLocal(instant, zone).sql(), utc, exact);
        }
        String earliest = zones.toEarliestLocal(instant, zone).sql();
        String from = row + " >= " + (isDate ? "substr(" + earliest + ", 1, 10)" : earliest);
        return operator.equals("=")
                ? from + " AND " + row + " <= " + zones.toLocal(instant, zone).sql() + " AND " + exact
                : "%s AND iif(%s >= date(%s, '+2 days'), 1, %s)".formatted(from, row, utc, exact);
    }
}
