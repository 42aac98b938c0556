package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/** The few rules that {@code types=declared} has for a statement in SQLite's SQL. */
final class SqliteRules implements DialectRules {

    private final SyntaxTree tree;
    private final Rewriter out;

    /** The casts of a constant to the type of its column. SQLite would cast '2026-03-01' to the number 2026. */
    private final IdentityHashMap<Syntax, Expression> droppedCasts = new IdentityHashMap<>();

    SqliteRules(SyntaxTree tree, Names names, TableColumn.Catalog catalog, Rewriter out) throws SQLException {
        this.tree = tree;
        this.out = out;
        List<Cast> casts = tree.all(Cast.class).stream()
                .filter(ValueSources::givesTextForm)
                .toList();
        Map<Expression, ValueTarget> targets = casts.isEmpty() ? Map.of() : TypedSql.firstTargets(tree, names, catalog);
        for (Cast cast : casts) {
            DeclaredType met = targets.getOrDefault(cast.value(), ValueTarget.NONE)
                    .column()
                    .type();
            if (met.hasTextFormOf(DeclaredType.of(cast.type()))) {
                droppedCasts.put(cast, cast.value());
            }
        }
    }

    @Override
    public Sent sent(Expression value) {
        return new Sent.As(droppedCasts.getOrDefault(value, value));
    }

    @Override
    public void write(Syntax node) throws SQLException {
        QueryColumns.keepLabels(node, tree, out);
        Expression constant = droppedCasts.get(node);
        if (constant != null) {
            out.replace(node, out.sql(constant));
        } else if (!TypedSql.isRecreated(tree)) {
            QueryColumns.fixRandomValues(node, out);
        }
    }
}
