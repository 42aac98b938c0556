package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** The few rules that {@code types=declared} has for a statement in SQLite's SQL. */
final class SqliteRules implements DialectRules {

    private final SyntaxTree tree;
    private final Rewriter out;

    final Terms terms = new Terms();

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
                // SQLite would cast '2026-03-01' to the number 2026.
                terms.put(cast, new Term.Operand(cast.value()));
            }
        }
    }

    @Override
    public void write(Syntax node) throws SQLException {
        QueryColumns.keepLabels(node, tree, out);
        terms.print(node, out);
        if (!TypedSql.isRecreated(tree)) {
            QueryColumns.fixRandomValues(node, out);
        }
    }
}
