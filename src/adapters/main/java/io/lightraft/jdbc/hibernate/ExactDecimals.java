package io.lightraft.jdbc.hibernate;

import io.lightraft.jdbc.text.DecimalSql;
import io.lightraft.jdbc.value.DecimalScales;
import io.lightraft.jdbc.value.Decimals;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.sql.ast.tree.SqlAstNode;
import org.hibernate.sql.ast.tree.expression.BinaryArithmeticExpression;
import org.hibernate.sql.ast.tree.expression.CastTarget;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.ast.tree.expression.FunctionExpression;
import org.hibernate.sql.ast.tree.expression.Over;
import org.hibernate.sql.ast.tree.expression.UnaryOperation;
import org.hibernate.sql.ast.tree.select.QueryPart;
import org.hibernate.sql.exec.spi.JdbcParameterBinder;

/**
 * Renders the decimal arithmetic of one statement for {@code types=declared}. SQLite computes in floating point, so each
 * computation is rounded, once and as a whole, to the places that its exact result has. See {@link DecimalSql}.
 */
final class ExactDecimals {

    /** The most places that SQLite's {@code round} takes. */
    private static final int ALL_PLACES = 30;

    /** From here on, cents are the 16th digit, which rounding to 15 digits would drop. */
    private static final String LIMIT = "1e13";

    /** In the patterns, ?1 is the value, ?2 is bound according to its scale, and ?3 is a function's second argument. */
    private static final String EXACT = DecimalSql.ifBelow(LIMIT, "?1", DecimalSql.significant("round(?1,?2)"));

    private static final String AS_TEXT = "cast(" + DecimalSql.ifBelow(LIMIT, "?1", "format(?2,?1)") + " as text)";

    final ExpressionScales scales = new ExpressionScales();

    private final SqliteTranslator<?> translator;

    /** The parts of the computations that are being rendered. They need no rounding of their own. */
    private final Set<SqlAstNode> enclosed = Collections.newSetFromMap(new IdentityHashMap<>());

    ExactDecimals(SqliteTranslator<?> translator) {
        this.translator = translator;
    }

    /** Renders an expression exactly if it computes with decimals, and otherwise in the usual way. */
    void render(Expression value, Runnable usual) {
        if (enclosed.contains(value)) {
            usual.run();
        } else if (isComputation(value) && isDecimal(value)) {
            renderAround(value, EXACT, List.of(value, scaleOf(value)));
        } else if (value instanceof FunctionExpression call) {
            renderCall(call, usual);
        } else {
            usual.run();
        }
    }

    private void renderCall(FunctionExpression call, Runnable usual) {
        String name = call.getFunctionName();
        List<? extends SqlAstNode> arguments = call.getArguments();
        if (name.equals("cast") && arguments.get(1) instanceof CastTarget target) {
            renderCast(arguments.get(0), target, usual);
        } else if ((name.equals("round") || name.equals("trunc")) && isDecimal(arguments.get(0))) {
            SqlAstNode value = arguments.get(0);
            SqlAstNode places = arguments.size() > 1 ? arguments.get(1) : walker -> translator.appendSql('0');
            renderAround(value, reduced(name, "?3"), List.of(value, scaleOf(value), places));
        } else {
            usual.run();
        }
    }

    private void renderCast(SqlAstNode value, CastTarget target, Runnable usual) {
        if (isDecimal(target)) {
            String rounded = reduced("round", String.valueOf(ExpressionScales.ofCast(target)));
            renderAround(value, "cast(" + rounded + " as numeric)", List.of(value, scaleOf(value)));
        } else if (isDecimal(value) && isInteger(target)) {
            renderAround(value, "cast(" + reduced("round", "0") + " as bigint)", List.of(value, scaleOf(value)));
        } else if (isDecimal(value)
                && target.getExpressionType()
                        .getSingleJdbcMapping()
                        .getJdbcType()
                        .isStringLike()) {
            SqlAstNode format = parameter(value, scale -> scale.isPresent() ? "%." + scale.getAsInt() + "f" : "%.15g");
            translator.render(AS_TEXT, List.of(value, format));
        } else {
            usual.run();
        }
    }

    /** Returns a pattern that applies {@code round} or {@code trunc} to whole units, where a half is exact. */
    private static String reduced(String function, String places) {
        String unit = "pow(10," + places + ")";
        String units = function + "(" + DecimalSql.significant("round(?1,?2)*" + unit) + ")";
        String limit = "pow(10," + Decimals.DIGITS + "-max(0," + places + "))";
        return DecimalSql.ifBelow(limit, "?1", DecimalSql.significant(units + "/" + unit));
    }

    private void renderAround(SqlAstNode value, String pattern, List<SqlAstNode> arguments) {
        List<SqlAstNode> parts = new ArrayList<>();
        addParts(value, parts);
        parts.removeIf(part -> !enclosed.add(part));
        translator.render(pattern, arguments);
        parts.forEach(enclosed::remove);
    }

    /** A quotient has no scale by which to remove the errors of its operands, so those are rounded first. */
    private static void addParts(SqlAstNode value, List<SqlAstNode> parts) {
        if (isComputation(value)) {
            parts.add(value);
            boolean hasScale = !divides(value);
            for (SqlAstNode operand : operands(value)) {
                if (hasScale || divides(operand)) {
                    addParts(operand, parts);
                }
            }
        }
    }

    private static boolean divides(SqlAstNode value) {
        return (value instanceof BinaryArithmeticExpression arithmetic
                        && arithmetic.getOperator().getOperatorSqlText() == '/')
                || (isComputation(value) && operands(value).stream().anyMatch(ExactDecimals::divides));
    }

    private SqlAstNode scaleOf(SqlAstNode value) {
        return parameter(value, scale -> scale.orElse(ALL_PLACES));
    }

    private SqlAstNode parameter(SqlAstNode value, Function<OptionalInt, Object> ofScale) {
        ExpressionScales known = scales; // the binder is cached, and must not keep the translator
        JdbcParameterBinder binder = (statement, at, bindings, context) ->
                statement.setObject(at, ofScale.apply(known.largest(List.of(value), statement, bindings)));
        return walker -> {
            translator.appendSql('?');
            translator.getParameterBinders().add(binder);
        };
    }

    /** Has the driver read a sum of 0.8 as 0.80. These binders set no parameter, so they must be the last ones. */
    void declareResultScales(QueryPart query) {
        ExpressionScales known = scales;
        int count =
                query.getFirstQuerySpec().getSelectClause().getSqlSelections().size();
        for (int i = 0; i < count; i++) {
            int column = i + 1;
            List<Expression> values = ExpressionScales.selected(query, i);
            if (values.stream().anyMatch(value -> isDecimal(value) && !known.isStored(value))) {
                translator.getParameterBinders().add((statement, at, bindings, context) -> {
                    DecimalScales result = statement.unwrap(DecimalScales.class);
                    known.largest(values, statement, bindings).ifPresent(scale -> result.setResultScale(column, scale));
                });
            }
        }
    }

    private static boolean isComputation(SqlAstNode value) {
        if (value instanceof UnaryOperation || value instanceof Over) {
            return isComputation(operands(value).get(0));
        }
        return !operands(value).isEmpty();
    }

    /** Returns the operands of arithmetic, a sum or a window function, and none for other expressions. */
    static List<? extends SqlAstNode> operands(SqlAstNode value) {
        if (value instanceof BinaryArithmeticExpression arithmetic) {
            return List.of(arithmetic.getLeftHandOperand(), arithmetic.getRightHandOperand());
        } else if (value instanceof UnaryOperation sign) {
            return List.of(sign.getOperand());
        } else if (value instanceof Over<?> window) {
            return List.of(window.getExpression());
        }
        return value instanceof FunctionExpression call
                        && call.getFunctionName().equals("sum")
                ? call.getArguments()
                : List.of();
    }

    /** Also true for {@code price * 0.5} and {@code avg(price)}: Doubles to Hibernate, but decimals on other databases. */
    static boolean isDecimal(SqlAstNode value) {
        JdbcMapping type = DateTimeFunctions.mapping(value);
        return (type != null && type.getJdbcJavaType().getJavaTypeClass() == BigDecimal.class)
                || operands(value).stream().anyMatch(ExactDecimals::isDecimal)
                || (value instanceof FunctionExpression call
                        && call.getFunctionName().equals("avg")
                        && isDecimal(call.getArguments().get(0)));
    }

    static boolean isInteger(SqlAstNode value) {
        JdbcMapping type = DateTimeFunctions.mapping(value);
        return type != null
                && (type.getJdbcType().isInteger() || type.getJdbcJavaType().getJavaTypeClass() == BigInteger.class);
    }
}
