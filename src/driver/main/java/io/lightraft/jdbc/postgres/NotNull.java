package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Nesting;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.From;
import io.lightraft.jdbc.syntax.Syntax.NamedQuery;
import io.lightraft.jdbc.syntax.Syntax.Table;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.TableColumn;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells which columns of a statement can't be NULL, so that their order needs no NULLS LAST, and keeps its plan. */
final class NotNull {

    private final Names names;
    private final TableColumn.Catalog catalog;
    private final BaseColumns bases;
    private final Nesting nesting;

    /** The places of the tables for which an outer join may give NULL. */
    private final Set<Span> optional;

    NotNull(Binding binding) {
        this(binding.tree(), binding.names(), binding.catalog(), binding.bases(), new Nesting());
    }

    private NotNull(SyntaxTree tree, Names names, TableColumn.Catalog catalog, BaseColumns bases, Nesting nesting) {

        this.names = names;
        this.catalog = catalog;
        this.bases = bases;
        this.nesting = nesting;
        optional = optionalTables(tree, names);
    }

    private static Set<Span> optionalTables(SyntaxTree tree, Names names) {
        List<Syntax> sources = new ArrayList<>();
        for (From from : tree.all(From.class)) {
            for (int i = 0; i < from.joins().size(); i++) {
                List<String> words = from.joins().get(i).words();
                if (words.contains("LEFT") || words.contains("FULL")) {
                    sources.add(from.joins().get(i).source());
                }
                if (words.contains("RIGHT") || words.contains("FULL")) {
                    sources.addAll(from.joins().subList(0, i));
                }
            }
        }
        Set<Span> places = placesOfTables(sources);
        if (!placesOfTables(names.tables())
                .containsAll(places)) { // one is a query of WITH, which may read any of theirs
            places.addAll(placesOfTables(tree.all(NamedQuery.class)));
        }
        return places;
    }

    private static Set<Span> placesOfTables(List<? extends Syntax> sources) {
        return sources.stream()
                .flatMap(source -> source.all(Table.class).stream())
                .map(Table::span)
                .collect(Collectors.toCollection(HashSet::new));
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
        if (optional.contains(stored.table().span())) {
            return false;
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
}
