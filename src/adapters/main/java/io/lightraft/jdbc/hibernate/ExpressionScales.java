package io.lightraft.jdbc.hibernate;

import io.lightraft.jdbc.value.DecimalScales;
import io.lightraft.jdbc.value.Decimals;
import java.math.BigDecimal;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntBinaryOperator;
import java.util.stream.Stream;
import org.hibernate.query.sqm.sql.internal.SqmParameterInterpretation;
import org.hibernate.sql.ast.tree.SqlAstNode;
import org.hibernate.sql.ast.tree.expression.BinaryArithmeticExpression;
import org.hibernate.sql.ast.tree.expression.CaseSearchedExpression;
import org.hibernate.sql.ast.tree.expression.CaseSimpleExpression;
import org.hibernate.sql.ast.tree.expression.CastTarget;
import org.hibernate.sql.ast.tree.expression.ColumnReference;
import org.hibernate.sql.ast.tree.expression.Distinct;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.ast.tree.expression.FunctionExpression;
import org.hibernate.sql.ast.tree.expression.JdbcParameter;
import org.hibernate.sql.ast.tree.expression.Literal;
import org.hibernate.sql.ast.tree.expression.Over;
import org.hibernate.sql.ast.tree.expression.SqlSelectionExpression;
import org.hibernate.sql.ast.tree.expression.UnaryOperation;
import org.hibernate.sql.ast.tree.select.QueryPart;
import org.hibernate.sql.ast.tree.select.SelectStatement;
import org.hibernate.sql.exec.spi.JdbcParameterBinding;
import org.hibernate.sql.exec.spi.JdbcParameterBindings;
import org.jspecify.annotations.Nullable;

/**
 * Derives the number of places of a statement's expressions. That happens when the statement is bound, because Hibernate
 * caches its SQL: a parameter has the scale of its value, and a column the one that the database declares, which often
 * is not the mapping's.
 */
final class ExpressionScales {

    /** Hibernate casts to {@code numeric(38,2)} unless the query names a scale. */
    private static final int DEFAULT_CAST_SCALE = 2;

    /** The functions whose result has no more places than their arguments. */
    private static final Set<String> KEEPING_SCALE =
            Set.of("sum min max abs coalesce ifnull nullif least greatest lag lead first_value last_value nth_value"
                    .split(" "));

    private record Subquery(List<String> columns, QueryPart query) {}

    // By alias. Complete once the statement is rendered.
    private final Map<String, String> tables = new HashMap<>();
    private final Map<String, Subquery> subqueries = new HashMap<>();

    void addTable(@Nullable String alias, String tableSql) {
        tables.put(Objects.toString(alias, ""), tableSql);
    }

    void addSubquery(String alias, List<String> columns, QueryPart query) {
        subqueries.put(alias, new Subquery(columns, query));
    }

    /** Returns the expressions that give a column of a query, one for each part of a union. It counts from 0. */
    static List<Expression> selected(QueryPart query, int column) {
        List<Expression> values = new ArrayList<>();
        query.visitQuerySpecs(part -> part.getSelectClause().getSqlSelections().stream()
                .filter(selection -> !selection.isVirtual())
                .skip(column)
                .limit(1)
                .forEach(selection -> values.add(selection.getExpression())));
        return values;
    }

    /** Whether it is a column of a table, whose type SQLite reports. */
    boolean isStored(Expression value) {
        ColumnReference column = value.getColumnReference();
        return column != null && tables.containsKey(column.getQualifier());
    }

    static int ofCast(CastTarget target) {
        return Objects.requireNonNullElse(target.getScale(), target.getPrecision() == null ? DEFAULT_CAST_SCALE : 0);
    }

    /** Returns empty if any number of places is possible, as after a division. */
    OptionalInt largest(List<? extends SqlAstNode> values, PreparedStatement statement, JdbcParameterBindings bindings)
            throws SQLException {
        return new Bound(statement.unwrap(DecimalScales.class), bindings).combine(values, Math::max);
    }

    private final class Bound {
        private final DecimalScales database;
        private final JdbcParameterBindings bindings;

        Bound(DecimalScales database, JdbcParameterBindings bindings) {
            this.database = database;
            this.bindings = bindings;
        }

        OptionalInt combine(List<? extends SqlAstNode> values, IntBinaryOperator operator) throws SQLException {
            int combined = 0;
            for (SqlAstNode value : values) {
                OptionalInt scale = of(value);
                if (scale.isEmpty()) {
                    return scale;
                }
                combined = operator.applyAsInt(combined, scale.getAsInt());
            }
            return OptionalInt.of(combined);
        }

        private OptionalInt of(SqlAstNode value) throws SQLException {
            Optional<BigDecimal> constant = constant(value);
            if (constant.isPresent()) {
                return OptionalInt.of(Math.max(0, constant.get().scale()));
            } else if (value instanceof BinaryArithmeticExpression arithmetic && ExactDecimals.isDecimal(value)) {
                return switch (arithmetic.getOperator()) {
                    case ADD, SUBTRACT, MODULO -> combine(ExactDecimals.operands(value), Math::max);
                    case MULTIPLY -> combine(ExactDecimals.operands(value), Integer::sum);
                    default -> OptionalInt.empty();
                };
            }
            List<? extends SqlAstNode> sources = sources(value);
            if (!sources.isEmpty()) {
                return combine(sources, Math::max);
            } else if (ExactDecimals.isInteger(value)) {
                return OptionalInt.of(0);
            } else if (value instanceof FunctionExpression call) {
                return ofCall(call);
            }
            ColumnReference column = value instanceof Expression path ? path.getColumnReference() : null;
            return column == null ? OptionalInt.empty() : ofColumn(column);
        }

        /** Returns the number of a literal or parameter. NULL has no places, like 0. */
        private Optional<BigDecimal> constant(SqlAstNode value) {
            if (value instanceof SqmParameterInterpretation parameter) {
                return constant(parameter.getResolvedExpression());
            } else if (value instanceof Literal literal) {
                return Decimals.parse(Objects.requireNonNullElse(literal.getLiteralValue(), 0));
            }
            JdbcParameterBinding binding =
                    value instanceof JdbcParameter parameter ? bindings.getBinding(parameter) : null;
            return binding == null
                    ? Optional.empty()
                    : Decimals.parse(Objects.requireNonNullElse(binding.getBindValue(), 0));
        }

        private OptionalInt ofColumn(ColumnReference column) throws SQLException {
            String alias = Objects.toString(column.getQualifier(), "");
            Subquery subquery = subqueries.get(alias);
            if (subquery != null) {
                int position = subquery.columns.indexOf(column.getColumnExpression());
                return position < 0 ? OptionalInt.empty() : combine(selected(subquery.query, position), Math::max);
            }
            String table = tables.get(alias);
            return table == null
                    ? OptionalInt.empty()
                    : database.declaredScale("select " + column.getExpressionText() + " from " + table + " " + alias);
        }

        private OptionalInt ofCall(FunctionExpression call) {
            List<? extends SqlAstNode> arguments = call.getArguments();
            return switch (call.getFunctionName()) {
                case "floor", "ceiling", "round", "trunc" ->
                    arguments.size() == 1 ? OptionalInt.of(0) : places(arguments.get(1));
                case "cast" ->
                    arguments.get(1) instanceof CastTarget target && ExactDecimals.isDecimal(target)
                            ? OptionalInt.of(ofCast(target))
                            : OptionalInt.empty();
                default -> OptionalInt.empty();
            };
        }

        private OptionalInt places(SqlAstNode argument) {
            return constant(argument).stream()
                    .mapToInt(places -> Math.max(0, places.intValue()))
                    .findFirst();
        }
    }

    /** Returns the expressions whose scale this one keeps, or none. */
    private static List<? extends SqlAstNode> sources(SqlAstNode value) {
        if (value instanceof UnaryOperation || value instanceof Over) {
            return ExactDecimals.operands(value);
        } else if (value instanceof Distinct distinct) {
            return List.of(distinct.getExpression());
        } else if (value instanceof SqlSelectionExpression alias) {
            return List.of(alias.getSelection().getExpression());
        } else if (value instanceof SelectStatement subquery) {
            return selected(subquery.getQueryPart(), 0);
        } else if (value instanceof CaseSearchedExpression choice) {
            return TimestampSources.results(choice);
        } else if (value instanceof CaseSimpleExpression choice) {
            return Stream.concat(
                            choice.getWhenFragments().stream().map(CaseSimpleExpression.WhenFragment::getResult),
                            Stream.ofNullable(choice.getOtherwise()))
                    .toList();
        } else if (value instanceof FunctionExpression call && KEEPING_SCALE.contains(call.getFunctionName())) {
            return call.getArguments();
        }
        return List.of();
    }
}
