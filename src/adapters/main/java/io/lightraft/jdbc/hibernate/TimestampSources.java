package io.lightraft.jdbc.hibernate;

import io.lightraft.jdbc.hibernate.DateTimeSql.Kind;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import org.hibernate.sql.ast.tree.SqlAstNode;
import org.hibernate.sql.ast.tree.Statement;
import org.hibernate.sql.ast.tree.expression.BinaryArithmeticExpression;
import org.hibernate.sql.ast.tree.expression.CaseSearchedExpression;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.ast.tree.expression.FunctionExpression;
import org.hibernate.sql.ast.tree.insert.InsertSelectStatement;
import org.hibernate.sql.ast.tree.select.QuerySpec;

/**
 * Finds the stored values that the current time meets in a statement. A LocalDateTime and an Instant are texts in different
 * zones, so the current time must be written like the one that it is compared with, or assigned to.
 */
final class TimestampSources {

    private TimestampSources() {}

    /** Returns the columns, parameters and literals with a date from which these values are computed. */
    static List<SqlAstNode> of(List<? extends SqlAstNode> values) {
        List<SqlAstNode> sources = new ArrayList<>();
        for (SqlAstNode value : values) {
            if (value instanceof FunctionExpression call) {
                sources.addAll(of(dates(call.getArguments())));
            } else if (value instanceof BinaryArithmeticExpression sum) {
                sources.addAll(of(List.of(sum.getLeftHandOperand(), sum.getRightHandOperand())));
            } else if (value instanceof CaseSearchedExpression choice) {
                sources.addAll(of(results(choice)));
            } else if (hasDate(value)) {
                sources.add(value);
            }
        }
        return sources;
    }

    static List<? extends SqlAstNode> dates(List<? extends SqlAstNode> values) {
        return values.stream().filter(TimestampSources::hasDate).toList();
    }

    private static boolean hasDate(SqlAstNode value) {
        Kind kind = DateTimeFunctions.kind(value);
        return kind == Kind.DATE || kind == Kind.TIMESTAMP;
    }

    static List<Expression> results(CaseSearchedExpression choice) {
        List<Expression> results = new ArrayList<>();
        choice.getWhenFragments().forEach(when -> results.add(when.getResult()));
        if (choice.getOtherwise() != null) {
            results.add(choice.getOtherwise());
        }
        return results;
    }

    /** Returns the column for each value of an INSERT. */
    static IdentityHashMap<Expression, Expression> insertedColumns(Statement statement) {
        IdentityHashMap<Expression, Expression> columns = new IdentityHashMap<>();
        if (statement instanceof InsertSelectStatement insert) {
            for (List<Expression> row : rows(insert)) {
                int count = Math.min(row.size(), insert.getTargetColumns().size());
                for (int i = 0; i < count; i++) {
                    columns.put(row.get(i), insert.getTargetColumns().get(i));
                }
            }
        }
        return columns;
    }

    private static List<List<Expression>> rows(InsertSelectStatement insert) {
        List<List<Expression>> rows = new ArrayList<>();
        if (insert.getSourceSelectStatement() == null) {
            insert.getValuesList().forEach(values -> rows.add(values.getExpressions()));
        } else {
            insert.getSourceSelectStatement().visitQuerySpecs(query -> rows.add(selected(query)));
        }
        return rows;
    }

    private static List<Expression> selected(QuerySpec query) {
        return query.getSelectClause().getSqlSelections().stream()
                .map(item -> item.getExpression())
                .toList();
    }
}
