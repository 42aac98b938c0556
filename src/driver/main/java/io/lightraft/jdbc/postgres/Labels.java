package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Name;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Derived;
import io.lightraft.jdbc.syntax.Syntax.Item;
import io.lightraft.jdbc.syntax.Syntax.NamedQuery;
import io.lightraft.jdbc.syntax.Syntax.Query;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Puts the labels that have no quotes into lower case, as PostgreSQL does. SQLite keeps their spelling. */
final class Labels {
    private final Binding binding;
    private final SyntaxTree tree;
    private final Rewriter out;

    Labels(Binding binding, Rewriter out) {
        this.binding = binding;
        this.out = out;
        tree = binding.tree();
    }

    /** Changes only ASCII letters, as both databases do. */
    static String folded(String name) {
        StringBuilder folded = new StringBuilder();
        name.chars().forEach(c -> folded.append((char) (c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c)));
        return folded.toString();
    }

    /** Returns the label that an alias or a column's name gives. */
    static String of(Name name, SyntaxTree tree) {
        return tree.source(name.span()).equals(name.text()) ? folded(name.text()) : name.text();
    }

    /** Call it before any node is rewritten. */
    void foldAliases() throws SQLException {
        List<Name> aliases = new ArrayList<>();
        tree.all(Item.class).forEach(item -> item.alias().ifPresent(aliases::add));
        tree.all(NamedQuery.class).forEach(query -> aliases.addAll(query.columns()));
        tree.all(Derived.class).forEach(rows -> aliases.addAll(rows.columns()));
        for (Name alias : aliases) {
            if (!of(alias, tree).equals(alias.text())) {
                out.replace(alias.span(), SqlNames.quote(of(alias, tree)));
            }
        }
    }

    /** Gives an alias to each selected or returned column that was declared in another case. */
    void foldColumns(Syntax rows) throws SQLException {
        for (Syntax child : rows instanceof Query ? List.<Syntax>of() : rows.children()) {
            if (child instanceof Item item
                    && item.alias().isEmpty()
                    && item.value() instanceof Reference column
                    && out.sql(item).equals(tree.source(item))) {
                String label = of(column.name(), tree);
                if (binding.names()
                        .resolve(column)
                        .filter(found -> !found.name().equals(label))
                        .isPresent()) {
                    out.label(item, SqlNames.quote(label));
                }
            }
        }
    }
}
