package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.text.TableColumn;
import io.lightraft.jdbc.value.Decimals;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Makes a statement fail where a result is out of PostgreSQL's range, or a function is not defined. SQLite would go on
 * with a float, the largest integer or NULL.
 */
final class Ranges {

    /** More than any count of rows, and any length. */
    private static final double MAX_COUNT = 1e9;

    private final Expressions expressions;
    private final Types types;

    /** The results that something around them checks: further arithmetic, or the limit of a column. */
    private final Set<Span> checkedOutside = new HashSet<>();

    Ranges(Expressions expressions) throws SQLException {
        this.expressions = expressions;
        types = expressions.types;
        for (Syntax node : expressions.tree.nodes()) {
            if (node instanceof Binary operation && grows(operation)) {
                for (Expression operand : List.of(operation.left(), operation.right())) {
                    if (types.of(operand).bits() == types.of(operation).bits()) {
                        checkedOutside.add(operand.bare().span());
                    }
                }
            }
        }
    }

    /** Notes that a value is stored in a column. */
    void noteStored(Expression value, TableColumn column, DataType type) throws SQLException {
        if (column.declaration().limit().endsWith("BITS")
                && type.bits() <= types.of(value).bits()) {
            checkedOutside.add(value.bare().span());
        }
    }

    private boolean grows(Binary operation) throws SQLException {
        return "+-*".contains(operation.operator())
                && types.of(operation).is(Kind.INTEGER)
                && types.of(operation.left()).is(Kind.INTEGER)
                && !types.of(operation).equals(DataType.LONG_SUM);
    }

    /** PostgreSQL drops the bits that leave the type, and SQLite keeps 64. */
    private boolean shiftsNarrowInteger(Binary operation) throws SQLException {
        return operation.operator().equals("<<") && types.of(operation).bits() < Long.SIZE;
    }

    /** Call it for each node, when it has been rewritten. */
    void guard(Syntax node) throws SQLException {
        Optional<String> template = Optional.empty();
        if (node instanceof Binary operation && grows(operation) && !checkedOutside.contains(node.span())) {
            template = ofInteger(operation, largest(operation));
        } else if (node instanceof Binary shift && shiftsNarrowInteger(shift)) {
            template = ofInteger(shift, Double.POSITIVE_INFINITY);
        } else if (node instanceof Cast cast
                && !types.isSqlites(cast)
                && !ParameterCasts.takes(cast, expressions.tree)) {
            template = ofCast(cast);
        } else if (node instanceof Call call) {
            guardResult(call);
        }
        if (template.isPresent() && mayChange((Expression) node)) {
            expressions.out.replace(
                    node,
                    expressions
                            .out
                            .fragment((Expression) node)
                            .in(template.get())
                            .sql());
        }
    }

    private boolean mayChange(Expression value) throws SQLException {
        Fragment sql = expressions.out.fragment(value);
        return (sql.isRepeatable() || !sql.traits().isPinned())
                && !expressions.sequenceCalls.findsIn(value)
                && !expressions.context.isIndexedAs(sql.sql());
    }

    private Optional<String> ofInteger(Expression value, double largest) throws SQLException {
        DataType type = types.of(value);
        long limit = Long.MAX_VALUE >> (Long.SIZE - type.bits());
        return largest < (double) limit ? Optional.empty() : Optional.of(within(-limit - 1, limit, type));
    }

    private static String within(long lowest, long highest, DataType type) {
        return "CASE WHEN $1 NOT BETWEEN " + lowest + " AND " + highest + " THEN " + outOfRange(type) + " ELSE $1 END";
    }

    private static String outOfRange(DataType type) {
        return Failures.raise(Invalid.OUT_OF_RANGE, type.name() + " out of range. Cast the value to a wider type.");
    }

    private Optional<String> ofCast(Cast cast) throws SQLException {
        DataType from = types.of(cast.value());
        DataType to = types.of(cast);
        if (to.is(Kind.DECIMAL) && to.size().hasScale()) {
            int digits = to.size().precision() - to.size().scale();
            return largest(cast.value()) + 1 < Math.pow(10, digits)
                    ? Optional.empty()
                    : Optional.of("CAST(CASE WHEN abs($1) >= 1e" + digits + " THEN " + outOfRange(to)
                            + " ELSE $1 END AS NUMERIC)");
        } else if (!to.is(Kind.INTEGER)
                || cast.value().isLiteral(Literal.Kind.TEXT)
                || (from.is(Kind.INTEGER) && from.bits() <= to.bits())) {
            return Optional.empty();
        }
        // SQLite's cast has made the largest integer of any number above it. The outer one keeps the affinity.
        return ofInteger(cast, largest(cast.value()) + 1)
                .map(usual -> to.bits() == Long.SIZE ? within(Long.MIN_VALUE + 1, Long.MAX_VALUE - 1, to) : usual)
                .map(checked -> "CAST(" + checked + " AS INTEGER)");
    }

    /** Returns a bound of a value's size. */
    private double largest(Expression value) throws SQLException {
        Expression inner = value.bare();
        DataType type = types.of(inner);
        if (inner instanceof Literal number) {
            return Decimals.parse(number.value())
                    .map(exact -> exact.abs().doubleValue())
                    .orElse(0.0);
        } else if (inner instanceof Binary operation && grows(operation)) {
            double left = largest(operation.left());
            double right = largest(operation.right());
            return operation.operator().equals("*") ? left * right : left + right;
        } else if (inner instanceof Call call
                && call.function().matches("COUNT|ROW_NUMBER|(DENSE_)?RANK|(CHAR_)?LENGTH|STRPOS|POSITION")) {
            return MAX_COUNT;
        } else if (type.is(Kind.DECIMAL) && type.limit().isPresent()) {
            return Math.pow(10, type.size().precision() - type.size().scale());
        } else if (type.is(Kind.BOOLEAN)) {
            return 1;
        }
        return type.is(Kind.INTEGER) ? Math.pow(2, type.bits() - 1) : Double.POSITIVE_INFINITY;
    }

    private void guardResult(Call call) throws SQLException {
        String state = switch (call.function()) {
            case "SQRT", "POWER" -> "2201F";
            case "POW" ->
                call.arguments().stream()
                                .limit(1)
                                .allMatch(base -> base instanceof Literal ten
                                        && ten.value().equals("10"))
                        ? ""
                        : "2201F"; // Hibernate scales so
            case "LN", "LOG", "LOG10" -> "2201E";
            case "EXP", "ASIN", "ACOS", "ACOSH" -> Invalid.OUT_OF_RANGE;
            default -> "";
        };
        if (state.isEmpty() || call.arguments().isEmpty() || !mayChange(call)) {
            return;
        }
        String name = call.function().toLowerCase(Locale.ROOT);
        String holes = call.arguments().size() == 1 ? "$1" : "$1, $2";
        String failure = Failures.raise(state, name + " has no finite result for this argument. Leave out such rows.");
        if (call.arguments().size() <= 2) {
            new Invocation(call, expressions)
                    .fill("coalesce(nullif(nullif(" + name + "(" + holes + "), 9e999), -9e999), CASE WHEN "
                            + holes.replace(",", " +") + " NOT NULL THEN " + failure + " END)");
        }
    }
}
