package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.postgres.Types.Typed;
import io.lightraft.jdbc.syntax.Conversion;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import io.lightraft.jdbc.syntax.Finder;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Item;
import io.lightraft.jdbc.text.DecimalSql;
import io.lightraft.jdbc.value.Decimals;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Removes the errors of floating point from decimals. A result with a few known places is rounded to those. Any other,
 * such as a quotient or what a {@code numeric} without a scale gives, is rounded to 15 digits.
 *
 * <p>That is done only where the error would show, so that a chain keeps all digits: before a value is compared, cut or
 * stored. A sum is rounded at once, because its error is that of its largest term, and may reach into its first digits.
 */
final class DecimalRules {

    private static final String TOO_LONG = Failures.raise(
            Invalid.OUT_OF_RANGE,
            "Cannot store a result exactly: a decimal column keeps " + Decimals.DIGITS + " digits. Round the value.");

    /** The first number that has more digits before its point. */
    private static final String LIMIT = "1e" + Decimals.DIGITS;

    private final Expressions expressions;
    private final Types types;
    private final Rewriter out;
    private final Finder sums = new Finder(
            node -> isSum(node) || (node instanceof Call call && call.function().equals("SUM")),
            node -> !(node instanceof Subquery));

    /** The sums that are the left operand of another. */
    private final Set<Span> continued = new HashSet<>();

    /** The values that are stored in a column of more than 15 digits, with its type. */
    private final IdentityHashMap<Expression, DataType> stored = new IdentityHashMap<>();

    private final DigitChecks digits;

    DecimalRules(Expressions expressions) {
        this.expressions = expressions;
        types = expressions.types;
        out = expressions.out;
        digits = new DigitChecks(types, out);
        for (Syntax node : expressions.tree.nodes()) {
            if (isSum(node) && isSum(((Binary) node).left())) {
                continued.add(((Binary) node).left().span());
            }
        }
    }

    private static boolean isSum(Syntax node) {
        return node instanceof Binary sum
                && (sum.operator().equals("+") || sum.operator().equals("-"));
    }

    /** With more places, they would be beyond the digits of ordinary amounts. */
    private static boolean hasFewPlaces(Typed typed) {
        return typed.places().orElse(Integer.MAX_VALUE) <= DecimalSql.GUARD_PLACES;
    }

    private boolean roundsToDigits(Expression value) throws SQLException {
        Typed typed = types.typed(value);
        return typed.isComputed() && typed.type().is(Kind.DECIMAL) && !hasFewPlaces(typed) && mayChange(value);
    }

    /** A definition and an index must keep their SQL, and a random value in a window can't be repeated. */
    private boolean mayChange(Expression value) throws SQLException {
        Fragment.Traits traits = out.traits(value);
        return !expressions.isDefinition
                && !(traits.isVolatile() && traits.isPinned())
                && !expressions.sequenceCalls.findsIn(value)
                && !expressions.context.mayBeIndexed(value);
    }

    boolean needsRounding(Expression value) throws SQLException {
        Typed typed = types.typed(value);
        return roundsToDigits(value)
                || (typed.isComputed() && typed.places().orElse(0) > 0 && !expressions.context.mayBeIndexed(value));
    }

    /** Rounds a computed decimal to its exact value, so that 1.10 + 2.20 is 3.30, and 1.15 / 0.05 is 23. */
    void makeExact(Expression value) throws SQLException {
        if (roundsToDigits(value)) {
            out.convert(value, DecimalRules::toDigits);
        } else if (needsRounding(value)) {
            int places = types.typed(value).places().orElseThrow();
            out.wrap(value, "round(", (expressions.isDefinition ? ", +" : ", ") + places + ")"); // see adjustedBy
        }
    }

    static Fragment toDigits(Fragment value) throws SQLException {
        return value.let(number -> DecimalSql.ifBelow(LIMIT, number, DecimalSql.significant(number)));
    }

    /** Rounds what a definition computes for a column that has no scale. */
    static Fragment withoutError(Value computed) throws SQLException {
        Typed typed = Typed.of(computed.type());
        return hasFewPlaces(typed)
                ? DecimalSql.stored(computed.fragment(), typed.places().orElseThrow())
                : toDigits(computed.fragment());
    }

    /** A result is read with its places, which would show the error if there are many. */
    void prepareResult(Item item) throws SQLException {
        if (roundsToDigits(item.value()) && types.typed(item.value()).places().isPresent()) {
            makeExact(item.value());
        }
    }

    /** Call it for each arithmetic operation on numbers, when it has been rewritten. */
    void compute(Binary operation) throws SQLException {
        boolean rounds = roundsToDigits(operation);
        for (Expression operand : rounds ? List.of(operation.left(), operation.right()) : List.<Expression>of()) {
            if (!out.hasLostChildren(operation)) {
                makeSumExact(operand);
            }
        }
        if (!isSum(operation) && digits.isChecked(operation)) {
            digits.addProductOrQuotient(operation);
        }
        if (!isSum(operation) || continued.contains(operation.span()) || !(rounds || digits.isChecked(operation))) {
            return;
        }
        List<Expression> operands = new ArrayList<>();
        StringBuilder sum = new StringBuilder();
        addTerms(operation, operands, sum);
        String sizes = IntStream.rangeClosed(1, operands.size())
                .mapToObj(i -> "abs($" + i + ")")
                .collect(Collectors.joining(", "));
        if (digits.isChecked(operation)) {
            digits.addSum(operation, operands, placesBelow(sizes + ", abs(" + sum + ")"));
        }
        if (rounds) {
            List<Fragment> terms = new ArrayList<>();
            for (Expression operand : operands) {
                terms.add(out.fragment(operand));
            }
            out.replace(
                    operation,
                    Fragment.fill(rounded(sum.toString(), sizes), terms).sql());
        }
    }

    /** The error of a difference is too large for the rounding to 15 digits, but its places are known. */
    private void makeSumExact(Expression operand) throws SQLException {
        if (sums.findsIn(operand) && hasFewPlaces(types.typed(operand))) {
            makeExact(operand);
        }
    }

    void average(Invocation call) throws SQLException {
        call.keep();
        makeSumExact(call.argument(0));
    }

    private void addTerms(Binary operation, List<Expression> terms, StringBuilder sum) {
        Deque<Binary> chain = new ArrayDeque<>(List.of(operation));
        while (isSum(chain.getFirst().left())
                && !out.hasLostChildren(chain.getFirst().left())) {
            chain.addFirst((Binary) chain.getFirst().left());
        }
        terms.add(chain.getFirst().left());
        sum.append("$1");
        for (Binary step : chain) {
            terms.add(step.right());
            sum.append(' ').append(step.operator()).append(" $").append(terms.size());
        }
    }

    /** Returns SQL for the place of the 15th digit of the largest of some sizes. */
    private static String placesBelow(String sizes) {
        return (Decimals.DIGITS - 1) + " - floor(log10(max(" + sizes + ", 1e-16)))";
    }

    /** Integers are exact, and have more digits. */
    private static String rounded(String sum, String sizes) {
        return "CASE WHEN typeof(%1$s) = 'real' THEN round(%1$s, %2$s) ELSE %1$s END"
                .formatted(sum, placesBelow(sizes));
    }

    /** Translates the aggregate {@code sum}. */
    void sum(Invocation call) throws SQLException {
        call.keep();
        if (call.count() == 1 && roundsToDigits(call.node())) {
            Fragment total = out.fragment(call.node());
            Span rest =
                    new Span(call.argument(0).span().end(), call.node().span().end());
            String largest = "max(abs(" + out.sql(call.argument(0)) + ")" + out.sql(rest);
            call.replace(Fragment.fill(rounded("$1", "$2"), List.of(total, new Fragment(largest, total.traits())))
                    .sql());
        }
    }

    private static boolean mayLoseDigits(Typed value, DataType column) {
        DeclaredType size = column.size();
        return column.is(Kind.DECIMAL)
                && (!size.hasScale() || size.precision() > Decimals.DIGITS)
                && value.type().is(Kind.DECIMAL)
                && value.isComputed();
    }

    /** Notes that a value is stored, and returns whether {@link #stored} must then give it its column's form. */
    boolean noteStored(Expression value, DataType column) throws SQLException {
        if (mayLoseDigits(types.typed(value), column) && mayChange(value)) {
            stored.put(value, column);
            digits.noteStored(value);
        }
        return stored.containsKey(value);
    }

    /** Returns the SQL of a value for which {@link #noteStored} is true. */
    Fragment stored(Expression value, Fragment sql) throws SQLException {
        return stored(sql, types.typed(value), Objects.requireNonNull(stored.get(value)), digits.conditionOf(value));
    }

    /** Returns the conversion for a column of a query whose rows are stored. */
    static Conversion ofStoredColumn(Typed value, DataType column) {
        return mayLoseDigits(value, column) ? sql -> stored(sql, value, column, Optional.empty()) : Conversion.NONE;
    }

    /** @param lossless see {@link DigitChecks#conditionOf} */
    private static Fragment stored(Fragment value, Typed typed, DataType column, Optional<Fragment> lossless)
            throws SQLException {
        OptionalInt scale = IntStream.concat(
                        typed.places().stream().filter(places -> hasFewPlaces(typed)),
                        column.size().hasScale() ? IntStream.of(column.size().scale()) : IntStream.empty())
                .min();
        String isExact = lossless.isPresent() ? "$2" : DigitChecks.ENDS_EARLY;
        String beyondScale = "CASE WHEN typeof($1) <> 'real' THEN $1 WHEN " + isExact + " THEN "
                + DecimalSql.significant("$1") + " ELSE " + TOO_LONG + " END";
        return Fragment.fill(
                scale.isPresent() ? DecimalSql.stored("$1", scale.getAsInt(), beyondScale) : beyondScale,
                Stream.concat(Stream.of(value), lossless.stream()).toList());
    }
}
