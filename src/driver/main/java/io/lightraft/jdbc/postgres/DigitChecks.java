package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.text.DecimalSql.significant;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.value.Decimals;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;

/**
 * Builds the condition that a stored result of {@code + - * /} is exact with 15 digits. A float doesn't tell whether its
 * digits go on, so the condition counts those of the operands.
 */
final class DigitChecks {

    /** For a result whose operands are gone, such as an average. One that fills its 15th digit is taken to go on. */
    static final String ENDS_EARLY = "format('%.13e', $1) + 0 = format('%.14e', $1) + 0";

    private final Types types;
    private final Rewriter out;

    /** The operations that lead to a stored value. */
    private final Set<Span> checked = new HashSet<>();

    private final Map<Span, Fragment> conditions = new HashMap<>();

    DigitChecks(Types types, Rewriter out) {
        this.types = types;
        this.out = out;
    }

    void noteStored(Expression value) {
        Deque<Expression> waiting = new ArrayDeque<>(List.of(value));
        while (!waiting.isEmpty()) {
            if (waiting.pop().bare() instanceof Binary operation
                    && operation.operator().matches("[-+*/]")) {
                checked.add(operation.span());
                waiting.addAll(List.of(operation.left(), operation.right()));
            }
        }
    }

    boolean isChecked(Binary operation) {
        return checked.contains(operation.span());
    }

    /** Returns empty unless the value is such an operation. */
    Optional<Fragment> conditionOf(Expression value) {
        return Optional.ofNullable(conditions.get(value.bare().span()));
    }

    /** @param places SQL for the place of the 15th digit of the largest term or of the sum, in the terms' holes */
    void addSum(Binary sum, List<Expression> terms, String places) throws SQLException {
        StringJoiner keepsAll = new StringJoiner(" AND ");
        for (int i = 1; i <= terms.size(); i++) {
            keepsAll.add("round($" + i + ", " + places + ") = " + significant("$" + i));
        }
        add(sum, terms, keepsAll.toString());
    }

    /** A quotient is exact if its product with the divisor is, and gives the dividend. */
    void addProductOrQuotient(Binary operation) throws SQLException {
        String quotient = "$1 * 1.0 / $2";
        add(
                operation,
                List.of(operation.left(), operation.right()),
                operation.operator().equals("*")
                        ? hasExactProduct("$1", "$2")
                        : hasExactProduct(quotient, "$2") + " AND " + significant(significant(quotient) + " * $2")
                                + " = " + significant("$1"));
    }

    private static String hasExactProduct(String one, String other) {
        return digitsOf(one) + " + " + digitsOf(other) + " <= " + Decimals.DIGITS;
    }

    /** Counts them in the mantissa, which has a point after its first. */
    private static String digitsOf(String number) {
        return "(length(rtrim(substr(format('%.14e', abs(" + number + ")), 1, 16), '0')) - 1)";
    }

    private void add(Binary operation, List<Expression> operands, String own) throws SQLException {
        List<Fragment> values = new ArrayList<>();
        for (Expression operand : operands) {
            values.add(out.fragment(operand));
        }
        StringJoiner all = new StringJoiner(" AND ", "(", ")").add(own);
        for (Expression operand : operands) {
            Optional<Fragment> inner = conditionOf(operand);
            if (inner.isPresent() || types.typed(operand).isComputed()) {
                values.add(
                        inner.isPresent() ? inner.get() : out.fragment(operand).in(ENDS_EARLY));
                all.add("$" + values.size());
            }
        }
        conditions.put(operation.span(), Fragment.fill(all.toString(), values));
    }
}
