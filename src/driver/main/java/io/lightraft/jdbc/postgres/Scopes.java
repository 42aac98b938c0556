package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import io.lightraft.jdbc.syntax.Name;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Syntax.Item;
import io.lightraft.jdbc.syntax.Syntax.NamedQuery;
import io.lightraft.jdbc.syntax.Syntax.Table;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.TableColumn;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Qualifies the names that SQLite would find in another scope than PostgreSQL. It lets a condition see the aliases of its
 * query, and a query of WITH see itself and the later ones. That stays where PostgreSQL would find nothing, as H2 has it too.
 */
final class Scopes {

    private Scopes() {}

    /** Returns empty if both find the same, as they nearly always do. */
    static Optional<SyntaxTree> spellOut(SyntaxTree tree, Names names, TableColumn.Catalog catalog)
            throws SQLException {
        if (tree.nodes().stream().noneMatch(node -> node instanceof Subquery || node instanceof NamedQuery)) {
            return Optional.empty();
        }
        Rewriter out = new Rewriter(tree, names);
        List<NamedQuery> with = tree.all(NamedQuery.class);
        for (Table table : tree.all(Table.class)) {
            String name = table.name().text();
            boolean mayBeHidden = table.name().qualifier().isEmpty()
                    ? names.isAheadOfItsQuery(table)
                    : !table.name().qualifier().matches("(?i)temp|pg_temp")
                            && with.stream().anyMatch(query -> query.name().is(name));
            if (mayBeHidden && !catalog.columns(name).isEmpty()) {
                out.replace(table.name().whole(), "main." + quote(name));
            }
        }
        // Only these need the schema.
        Set<String> aliases = tree.all(Item.class).stream()
                .flatMap(item -> item.alias().stream().map(Name::key))
                .collect(Collectors.toSet());
        for (Reference reference : tree.all(Reference.class)) {
            Optional<String> owner =
                    aliases.contains(reference.name().key()) ? names.ownerBehindAlias(reference) : Optional.empty();
            if (owner.isPresent()) {
                out.replace(reference, quote(owner.get()) + "." + tree.source(reference));
            }
        }
        String spelled = out.sql();
        return spelled.equals(tree.sql()) ? Optional.empty() : SyntaxTree.parse(spelled, Dialect.POSTGRESQL);
    }
}
