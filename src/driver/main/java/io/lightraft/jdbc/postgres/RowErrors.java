package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.In;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import io.lightraft.jdbc.syntax.Expression.Unary;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Derived;
import io.lightraft.jdbc.syntax.Syntax.Query;
import io.lightraft.jdbc.syntax.Syntax.Select;
import io.lightraft.jdbc.text.LockingClause;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Makes a statement fail where PostgreSQL does, and SQLite would give NULL or any row. */
final class RowErrors {
    private static final String BY_ZERO = Failures.raise("22012", "division by zero");
    private static final String SEVERAL_ROWS =
            Failures.raise("21000", "more than one row returned by a subquery used as an expression");

    private final Expressions expressions;
    private final Rewriter out;

    /** The queries that must not give several rows. */
    private final Set<Span> singleRows = new HashSet<>();

    RowErrors(Expressions expressions) {
        this.expressions = expressions;
        out = expressions.out;
        Set<Span> sets = new HashSet<>();
        for (Syntax node : expressions.tree.nodes()) {
            for (Syntax rows : setsIn(node)) {
                sets.add(rows instanceof Expression value ? value.bare().span() : rows.span());
            }
        }
        for (Subquery rows : expressions.tree.all(Subquery.class)) {
            if (!sets.contains(rows.span())) {
                singleRows.add(rows.query().span());
            }
        }
    }

    private static List<? extends Syntax> setsIn(Syntax node) {
        if (node instanceof In in) {
            return List.of(in.set());
        } else if (node instanceof Query query) {
            return query.arms();
        }
        boolean takesRows = node instanceof Derived
                || (node instanceof Unary unary && unary.operator().equals("EXISTS"))
                || (node instanceof Call call && call.function().matches("ANY|ALL"));
        return takesRows ? node.children() : List.of();
    }

    /** Call it for each node, before that is rewritten. */
    void guard(Syntax node) throws SQLException {
        if (node instanceof Binary operation && operation.operator().matches("[/%]")) {
            guardDivisor(operation, operation.left(), operation.right());
        } else if (node instanceof Call mod
                && mod.function().equals("MOD")
                && mod.arguments().size() == 2) {
            guardDivisor(mod, mod.arguments().get(0), mod.arguments().get(1));
        }
    }

    /** Call it for each query, when it has its SQL. */
    void guardRows(Query query) throws SQLException {
        if (singleRows.contains(query.span()) && mayGiveSeveralRows(query)) {
            // Its columns stay plain ones, with their types and collations.
            out.wrap(query, "SELECT * FROM (", ") GROUP BY NULL HAVING count(*) = 1 OR " + SEVERAL_ROWS);
        }
    }

    /** NULL divided by zero is NULL, as in the average of no rows. */
    private void guardDivisor(Expression whole, Expression dividend, Expression divisor) throws SQLException {
        boolean isNeverZero = divisor.bare() instanceof Literal number
                ? number.value().matches("(?s).*[1-9].*")
                : divisor.bare() instanceof Call call
                        && call.function().equals("NULLIF")
                        && call.arguments().size() == 2
                        && call.arguments().get(1) instanceof Literal zero
                        && zero.value().equals("0");
        if (isNeverZero || expressions.intervals.has(divisor) || expressions.context.mayBeIndexed(whole)) {
            return;
        }
        boolean canRepeat = !expressions.intervals.has(dividend) && !expressions.sequenceCalls.findsIn(dividend);
        if (!expressions.sequenceCalls.findsIn(divisor)) {
            out.replace(
                    divisor,
                    Fragment.fill(
                                    "CASE WHEN $2 + 0 = 0 AND $1 NOT NULL THEN " + BY_ZERO + " ELSE $2 END",
                                    List.of(
                                            canRepeat ? out.fragment(dividend) : Fragment.plain("1"),
                                            out.fragment(divisor)))
                            .sql());
        }
    }

    /** A query that locks its rows must keep its form, by which the node knows them. */
    private boolean mayGiveSeveralRows(Query query) throws SQLException {
        Optional<Expression> count = query.page().isPresent()
                ? query.page().get().count()
                : query.limit().stream().findFirst();
        String sql = expressions.tree.source(query);
        if (count.filter(limit -> limit instanceof Literal number
                                && number.value().equals("1"))
                        .isPresent()
                || !LockingClause.removeFrom(sql).equals(sql)) {
            return false;
        }
        return query.arms().size() > 1
                || !(query.arms().get(0) instanceof Select select)
                || select.groups() == Select.Groups.BY_TERMS
                || (select.from().isPresent()
                        && !Aggregates.of(expressions.names, select).occurIn(select.items()));
    }
}
