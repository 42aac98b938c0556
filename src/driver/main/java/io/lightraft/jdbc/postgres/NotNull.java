package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Nesting;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.From;
import io.lightraft.jdbc.syntax.Syntax.NamedQuery;
import io.lightraft.jdbc.syntax.Syntax.Table;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.TableColumn;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Tells which columns of a statement can't be NULL, so that their order needs no NULLS LAST, and keeps its plan. */
final class NotNull {
    private final SyntaxTree tree;
    private final Names names;
    private final TableColumn.Catalog catalog;
    private final BaseColumns bases;
    private final Nesting nesting;

    /** The sources for which an outer join may give NULL. */
    private final List<Syntax> optional = new ArrayList<>();

    NotNull(Binding binding) {
        this(binding.tree(), binding.names(), binding.catalog(), binding.bases(), new Nesting());
    }

    private NotNull(SyntaxTree tree, Names names, TableColumn.Catalog catalog, BaseColumns bases, Nesting nesting) {
        this.tree = tree;
        this.names = names;
        this.catalog = catalog;
        this.bases = bases;
        this.nesting = nesting;
        for (From from : tree.all(From.class)) {
            for (int i = 0; i < from.joins().size(); i++) {
                List<String> words = from.joins().get(i).words();
                if (words.contains("LEFT") || words.contains("FULL")) {
                    optional.add(from.joins().get(i).source());
                }
                if (words.contains("RIGHT") || words.contains("FULL")) {
                    optional.addAll(from.joins().subList(0, i));
                }
            }
        }
    }

    boolean holdsFor(Expression value) throws SQLException {
        Optional<Names.Column> column = value.bare() instanceof Reference name ? names.resolve(name) : Optional.empty();
        return column.isPresent() && holdsFor(column.get());
    }

    /** A UNION has several origins, and no index for its order. */
    boolean holdsFor(Names.Column column) throws SQLException {
        if (column.origins().size() != 1) {
            return false;
        }
        nesting.descend(1);
        boolean holds = column.origins().get(0) instanceof Names.Selected selected
                ? holdsFor(selected.value())
                : holdsFor((Names.Stored) column.origins().get(0));
        nesting.descend(-1);
        return holds;
    }

    private boolean holdsFor(Names.Stored stored) throws SQLException {
        for (Syntax source : optional) {
            boolean hasNamedQuery = !names.tables().containsAll(source.all(Table.class)); // which may read the table
            if (source.span().contains(stored.table().span()) || (hasNamedQuery && isInNamedQuery(stored.table()))) {
                return false;
            }
        }
        String name = stored.table().name().text();
        SyntaxTree view = catalog.view(name).orElse(null);
        if (view != null) {
            Names inView = catalog.names(view);
            List<Names.Column> row = inView.columns(view.root());
            return stored.index() < row.size()
                    && new NotNull(view, inView, catalog, bases, nesting).holdsFor(row.get(stored.index()));
        }
        return bases.table(name)
                .filter(table -> table.findColumn(stored.column())
                        .filter(column -> column.has("NOT") || table.isRowid(column))
                        .isPresent())
                .isPresent();
    }

    private boolean isInNamedQuery(Table table) {
        return tree.all(NamedQuery.class).stream()
                .anyMatch(query -> query.span().contains(table.span()));
    }
}
