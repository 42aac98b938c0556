package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.Expression.Row;
import io.lightraft.jdbc.syntax.Expression.Unary;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Item;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;

/** The intervals of one statement. Each has no SQL until the expression around it takes it, as a sum with a date does. */
final class Intervals {
    private static final List<String> FIELDS = List.of("YEARS", "MONTHS", "WEEKS", "DAYS", "HOURS", "MINS", "SECS");
    private static final String DIFFERENCE = "round(unixepoch(substr($1, 1, 19)) - unixepoch(substr($2, 1, 19))"
            + " + (('0' || substr($1, 20, 7)) - ('0' || substr($2, 20, 7))), 6)";

    private final Expressions expressions;
    private final Types types;
    private final IdentityHashMap<Expression, Interval> waiting = new IdentityHashMap<>();

    /** What each {@code n || ' days'} would be if it were cast. */
    private final IdentityHashMap<Expression, Interval> spelled = new IdentityHashMap<>();

    Intervals(Expressions expressions) {
        this.expressions = expressions;
        types = expressions.types;
    }

    boolean has(Expression value) {
        return waiting.containsKey(value.bare());
    }

    /** Returns the interval that an expression is, or that its text spells. */
    Optional<Interval> take(Expression value) throws SQLException {
        Interval interval = waiting.remove(value.bare());
        return interval != null
                ? Optional.of(interval)
                : expressions.value(value.bare()).text().flatMap(Interval::parse);
    }

    private Interval require(Expression value, Expression whole) throws SQLException {
        return take(value)
                .orElseThrow(() -> expressions.refusal(whole, "Use an interval here, as in INTERVAL '1 day 2 hours'."));
    }

    /** Refuses a node that has left an interval among its operands, unless it sorts by that. */
    void requireTaken(Syntax node) throws SQLException {
        if (node instanceof Item item && has(item.value()) && expressions.tree.isSortedBy(item.value())) {
            compare(item.value(), List.of(item.value()));
        }
        boolean passesOn = node instanceof Row row && row.items().size() == 1;
        for (Syntax child : waiting.isEmpty() || passesOn ? List.<Syntax>of() : node.children()) {
            if (child instanceof Expression value && has(value)) {
                throw expressions.refusal(
                        child,
                        "Add an interval to a date or timestamp, compare it with another, or write extract(epoch FROM …) for its seconds.");
            }
        }
    }

    /** Notes {@code n || ' days'}, before its operands become texts. */
    void noteConcatenation(Binary joined) throws SQLException {
        if (joined.right() instanceof Literal unit && Interval.isUnit(unit.value())) {
            boolean isFine = mayBeFraction(joined.left());
            Interval.of(expressions.out.fragment(joined.left()), unit.value())
                    .ifPresent(interval -> spelled.put(joined, interval.withFineFactor(isFine)));
        }
    }

    private boolean mayBeFraction(Expression factor) throws SQLException {
        return !types.of(factor).is(Kind.INTEGER);
    }

    void cast(Cast cast) throws SQLException {
        Expression value = cast.value().bare();
        Optional<Interval> interval;
        if (value instanceof Parameter parameter) { // see bound
            Fragment both = expressions.out.fragment(parameter);
            interval = Interval.of(both.map(sql -> sql + " ->> 0"), "months")
                    .flatMap(months -> Interval.of(both.map(sql -> sql + " ->> 1"), "seconds")
                            .map(months::plus))
                    .map(sum ->
                            sum.withDays(both.map(sql -> "(" + sql + " ->> 2)")).withFineFactor(true));
        } else if (value instanceof Literal text) {
            interval = Interval.parse(text.value());
        } else {
            interval = spelled.containsKey(value) ? Optional.ofNullable(spelled.get(value)) : take(value);
        }
        waiting.put(
                cast,
                interval.orElseThrow(() -> expressions.refusal(
                        cast, "Write numbers with their units, as in n * INTERVAL '1 day 2 hours'.")));
    }

    /** Returns what is sent for a parameter that is cast to an interval: its months, its seconds and the days among those, as JSON. */
    static String bound(Object value) throws SQLException {
        Interval interval = Interval.parse(value.toString())
                .orElseThrow(() -> new SQLDataException(
                        "'" + value + "' is not an interval. Pass a text such as '1 day 2 hours', or a Duration.",
                        "22007"));
        Interval.Part part = interval.parts().get(0);
        String days = interval.days().stream().map(Fragment::sql).findFirst().orElse("0");
        return "[" + part.months() + "," + part.seconds().toPlainString() + "," + days + "]";
    }

    /** Translates {@code make_interval}. */
    static void make(Invocation call) throws SQLException {
        Interval sum = new Interval(List.of());
        for (int i = 0; i < Math.max(1, call.count()); i++) {
            Expression amount = call.argument(i);
            String field = i < FIELDS.size() ? FIELDS.get(i) : "";
            if (amount instanceof Binary named && named.operator().equals("=>")) {
                field = ((Literal) named.left()).value();
                amount = named.right();
            }
            sum = sum.plus(Interval.of(call.expressions().out.fragment(amount), FIELDS.contains(field) ? field : "")
                    .orElseThrow(() -> call.refusal("Give it years, months, weeks, days, hours, mins or secs."))
                    .withFineFactor(
                            field.equals("SECS") && call.expressions().intervals.mayBeFraction(amount)));
        }
        call.expressions().intervals.waiting.put(call.node(), sum);
    }

    /** Translates arithmetic whose result is an interval. */
    void compute(Binary operation) throws SQLException {
        Expression left = operation.left();
        Expression right = operation.right();
        String operator = operation.operator();
        Interval result;
        if (!has(left) && !has(right) && operator.equals("-")) {
            List<Fragment> moments = List.of(subtracted(left, right), subtracted(right, left));
            result = Interval.ofDifference(Times.difference(DIFFERENCE, moments, expressions.casts.times));
        } else if (operator.equals("+") || operator.equals("-")) {
            result = require(left, operation).plus(require(right, operation).signed(operator));
        } else {
            boolean isFirst = has(left);
            Value factor = expressions.value(isFirst ? right : left);
            boolean divides = isFirst && operator.equals("/");
            if (!(divides || operator.equals("*"))
                    || !(factor.type().isNumber() || factor.type().is(Kind.UNKNOWN))) {
                throw expressions.refusal(operation, "Multiply or divide an interval by a number.");
            }
            result = require(isFirst ? left : right, operation)
                    .times(divides ? factor.fragment().in("1.0 / $1") : factor.fragment());
            boolean isFine = divides || mayBeFraction(isFirst ? right : left);
            result = isFine ? result.withFineFactor(true) : result;
        }
        waiting.put(operation, result);
    }

    /** Returns one side of a difference of moments. Instants are subtracted in UTC. */
    private Fragment subtracted(Expression side, Expression other) throws SQLException {
        TimeCasts casts = expressions.casts.times;
        Value value = expressions.value(side);
        boolean givesInstant = types.of(other).isInstant() && !value.type().isUndeclared() && !value.isParameter();
        DataType type = types.of(other).is(Kind.TIMESTAMP) && (!(other.bare() instanceof Parameter) || givesInstant)
                ? types.of(other).unrounded()
                : value.type();
        Fragment moment = value.fragment();
        if (side.bare() instanceof Parameter parameter) {
            type = types.of(other).is(Kind.DATE) ? DataType.WALL_TIME : type;
            expressions.context.takesType(parameter, type);
            if (type.isWallTime() && casts.crossesZones(DataType.INSTANT, type)) {
                expressions.context.keepsOffset(parameter);
                type = value.type().isInstant() ? DataType.INSTANT : type;
            }
        } else {
            type = value.type().is(Kind.TIMESTAMP) ? TimeTypes.common(value.type(), type) : type;
            Coercion coercion = expressions.casts.conversion(value, type);
            boolean isMidnightImplied = value.type().is(Kind.DATE) && !casts.crossesZones(value.type(), type);
            moment = isMidnightImplied ? moment : coercion.of(moment);
        }
        return type.isInstant() && !casts.zones().storage().isFixed()
                ? casts.zones().toUtc(moment)
                : moment;
    }

    void sign(Unary sign) throws SQLException {
        waiting.put(sign, require(sign.operand(), sign).signed(sign.operator()));
    }

    /** Replaces the intervals that are compared by their lengths. */
    void compare(Expression whole, List<Expression> sides) throws SQLException {
        for (Expression side : sides) {
            if (!side.isLiteral(Literal.Kind.NULL)) {
                expressions.out.replace(
                        side, "round(" + require(side, whole).length().sql() + ", 6)");
            }
        }
    }

    /** Translates an aggregate or a choice of intervals, as in {@code avg(done - begun)}, to that of their seconds. */
    void ofSeconds(Invocation call) throws SQLException {
        for (Expression argument : call.node().arguments()) {
            Interval interval = require(argument, call.node());
            if (interval.hasMonths()) {
                throw call.refusal("Write its months as days.");
            }
            expressions.out.replace(argument, interval.length().sql());
        }
        waiting.put(call.node(), Interval.ofDifference(expressions.out.fragment(call.node())));
    }

    /** Whether {@link #ofSeconds} can translate a call. */
    boolean areArgumentsOf(Call call) throws SQLException {
        return call.function().matches("SUM|AVG|MIN|MAX|COALESCE")
                && types.of(call).is(Kind.INTERVAL);
    }
}
