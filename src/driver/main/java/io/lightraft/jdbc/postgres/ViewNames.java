package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.postgres.Dependents.Dependent;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Star;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Names.Column;
import io.lightraft.jdbc.syntax.Names.Stored;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Create.Kind;
import io.lightraft.jdbc.syntax.Syntax.Item;
import io.lightraft.jdbc.syntax.Syntax.Join;
import io.lightraft.jdbc.syntax.Syntax.Select;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * Keeps a view's meaning when its table gets a column, or one gets another name. PostgreSQL resolves the names in a view
 * once, and SQLite for each query, so those that could come to mean something else are spelled out first.
 */
final class ViewNames {

    private final Schema schema;
    private final Dependent view;
    private final String table;
    private final Syntax root;
    private final Rewriter output;

    private ViewNames(Schema schema, Dependent view, String table) {
        this.schema = schema;
        this.view = view;
        this.table = table;
        root = view.tree().root();
        output = new Rewriter(view.tree(), view.names());
    }

    /** @param oldName that of the column which will be renamed; empty if one will be added */
    static void pin(Tables tables, String table, Optional<String> oldName, String newName) throws SQLException {
        for (Dependent view : tables.dependents.of(table, Kind.VIEW)) {
            ViewNames names = new ViewNames(tables.schema, view, table);
            names.checkNaturalJoins(newName);
            names.checkNaturalJoins(oldName.orElse(newName));
            names.qualify(newName);
            if (oldName.isPresent()) {
                names.qualifyRenamed(oldName.get());
            }
            names.spellOutResults(oldName);
            if (!names.output.sql().equals(view.tree().sql())) {
                tables.schema.runAll(tables.dependents.dropForNow(view, names.output.sql()));
            }
        }
    }

    private void checkNaturalJoins(String column) throws SQLException {
        for (Syntax.From from : root.all(Syntax.From.class)) {
            // The results of a subquery keep their names.
            boolean mayChange = from.joins().stream().anyMatch(Join::isNatural)
                    && !mentionsIn(from).isEmpty();
            for (Join join : mayChange ? from.joins() : List.<Join>of()) {
                boolean isOther = !(join.source() instanceof Syntax.Table own
                        && own.name().is(table));
                if (isOther
                        && view.names().columns(join.source()).stream()
                                .anyMatch(other -> SqlNames.same(other.name(), column))) {
                    throw wouldChange(column);
                }
            }
        }
    }

    private Refusal wouldChange(String column) {
        return new Refusal(
                "Adding or renaming the column " + column,
                "It would change the meaning of " + view.description() + ". Drop that first.");
    }

    /** Keeps the new column from capturing a name. */
    private void qualify(String newName) throws SQLException {
        Names afterwards = new Names(view.tree(), read -> {
            List<String> columns = new ArrayList<>(schema.columns(read));
            if (SqlNames.same(read, table)) {
                columns.add(newName);
            }
            return columns;
        });
        for (Reference reference : root.all(Reference.class)) {
            if (reference.name().is(newName) && reference.name().qualifier().isEmpty()) {
                Optional<Column> column = view.names().resolve(reference);
                if (column.flatMap(ViewNames::stored).isPresent()) {
                    output.replace(reference, sqlOf(column.orElseThrow()));
                } else if (!column.equals(afterwards.resolve(reference))) {
                    throw wouldChange(newName);
                }
            }
        }
    }

    /** Keeps a subquery's table from capturing the renamed column, as it would if it has a column of the new name. */
    private void qualifyRenamed(String oldName) throws SQLException {
        for (Reference reference : root.all(Reference.class)) {
            if (reference.name().is(oldName) && reference.name().qualifier().isEmpty()) {
                Optional<Column> column = view.names().resolve(reference);
                if (column.flatMap(ViewNames::stored)
                        .filter(one -> one.table().name().is(table))
                        .isPresent()) {
                    output.replace(reference, sqlOf(column.orElseThrow()));
                }
            }
        }
    }

    /** Expands each star that has the table, and gives a result that is the renamed column its old name. */
    private void spellOutResults(Optional<String> oldName) throws SQLException {
        for (Select select : root.all(Select.class)) {
            for (Item item : select.items()) {
                if (item.value() instanceof Star star) {
                    expand(star, select);
                } else if (item.alias().isEmpty() && oldName.isPresent()) {
                    String label = Names.label(item.value());
                    if (SqlNames.same(label, oldName.get())) {
                        output.wrap(item, "", " AS " + quote(label));
                    }
                }
            }
        }
    }

    /** Returns the places where the table itself is joined. */
    private List<Syntax.Table> mentionsIn(Syntax.From from) {
        return from.insideOut(node -> !(node instanceof Syntax.Query)).stream()
                .filter(node -> node instanceof Syntax.Table read && read.name().is(table))
                .map(Syntax.Table.class::cast)
                .toList();
    }

    private void expand(Star star, Select select) throws SQLException {
        List<Syntax.Table> own = select.from().map(this::mentionsIn).orElse(List.of());
        List<Column> columns = view.names().expand(star);
        if (columns.stream().flatMap(column -> stored(column).stream()).noneMatch(one -> own.contains(one.table()))) {
            return;
        }
        StringJoiner list = new StringJoiner(", ");
        for (Column column : columns) {
            boolean isShared = star.table().isEmpty() && isShared(column.name(), select);
            list.add((isShared ? quote(column.name()) : sqlOf(column)) + " AS " + quote(column.name()));
        }
        output.replace(star, list.toString());
    }

    /** A column of USING has the value of either side. */
    private boolean isShared(String column, Select select) {
        return select.from().stream()
                .flatMap(from -> from.joins().stream())
                .anyMatch(join -> join.isNatural() || join.using().stream().anyMatch(name -> name.is(column)));
    }

    private static Optional<Stored> stored(Column column) {
        return column.origins().size() == 1 && column.origins().get(0) instanceof Stored stored
                ? Optional.of(stored)
                : Optional.empty();
    }

    private static String sqlOf(Column column) {
        return stored(column)
                        .map(Stored::table)
                        .map(owner -> quote(owner.alias().orElse(owner.name()).text()) + ".")
                        .orElse("")
                + quote(column.name());
    }
}
