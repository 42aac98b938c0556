package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Star;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import io.lightraft.jdbc.syntax.Name;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Delete;
import io.lightraft.jdbc.syntax.Syntax.Derived;
import io.lightraft.jdbc.syntax.Syntax.From;
import io.lightraft.jdbc.syntax.Syntax.Item;
import io.lightraft.jdbc.syntax.Syntax.NamedQuery;
import io.lightraft.jdbc.syntax.Syntax.Select;
import io.lightraft.jdbc.syntax.Syntax.Update;
import io.lightraft.jdbc.syntax.Syntax.Upsert;
import io.lightraft.jdbc.syntax.SyntaxTree;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Refuses the names of a statement for which SQLite would find something, and PostgreSQL nothing or something else. */
final class NameChecks {

    private static final Pattern NO_USERS_SCHEMA = Pattern.compile("(?i)main|temp|information_schema|pg_catalog");

    private final Binding binding;
    private final SyntaxTree tree;
    private final Names names;

    /** By the place of a table or subquery. */
    private final Map<Span, Set<String>> repeatedNames = new HashMap<>();

    NameChecks(Binding binding) {
        this.binding = binding;
        tree = binding.tree();
        names = binding.names();
    }

    /** Whether SQLite takes a name for a text if there is no such column. */
    static boolean mayBecomeText(Syntax node, SyntaxTree tree) {
        return node instanceof Reference name
                && name.name().qualifier().isEmpty()
                && tree.sql().charAt(name.name().span().start()) == '"';
    }

    /** Whether a statement would mean something else if a column that it names had been dropped. */
    static boolean hasQuotedColumn(SyntaxTree tree) {
        return tree.nodes().stream().anyMatch(node -> mayBecomeText(node, tree));
    }

    void require(SearchPath path) throws SQLException {
        for (Name table : binding.writtenTables()) {
            requireSchema(table, path);
        }
        boolean hasSubqueries =
                tree.nodes().stream().anyMatch(node -> node instanceof Derived || node instanceof NamedQuery);
        for (Syntax node : tree.nodes()) {
            if (node instanceof Select select
                    && select.items().stream().anyMatch(item -> item.alias().isPresent())) {
                refuseAliases(select);
            } else if (node instanceof Update update) {
                refuseRepeated(update.assignments().stream()
                        .flatMap(set -> set.columns().stream())
                        .toList());
                refuseStar(update.from(), update.returning());
            } else if (node instanceof Delete delete) {
                refuseStar(delete.using(), delete.returning());
            } else if (node instanceof Upsert upsert) {
                refuseRepeated(upsert.assignments().stream()
                        .flatMap(set -> set.columns().stream())
                        .toList());
            } else if (node instanceof Syntax.Insert insert) {
                refuseRepeated(insert.columns());
            } else if (node instanceof Reference name && hasSubqueries) {
                refuseAmbiguous(name);
            }
        }
        new ClauseChecks(binding).require();
    }

    /** Of a subquery's columns with one name, SQLite takes the first. */
    private void refuseAmbiguous(Reference name) throws SQLException {
        Optional<Syntax> source = names.sourceOf(name);
        if (source.isPresent()
                && repeatedNamesOf(source.get()).contains(name.name().key())) {
            throw Invalid.statement(
                    Invalid.AMBIGUOUS_COLUMN,
                    "The column " + tree.source(name)
                            + " is ambiguous. Give the subquery's columns different aliases.");
        }
    }

    private Set<String> repeatedNamesOf(Syntax source) throws SQLException {
        Set<String> repeated = repeatedNames.get(source.span());
        if (repeated == null) {
            repeated = new HashSet<>();
            Set<String> seen = new HashSet<>();
            for (Names.Column column : names.columns(source)) {
                if (!seen.add(Name.key(column.name()))) {
                    repeated.add(Name.key(column.name()));
                }
            }
            repeatedNames.put(source.span(), repeated);
        }
        return repeated;
    }

    /** Refuses {@code staging.t} if the one table with that name is in another schema. */
    private void requireSchema(Name table, SearchPath path) throws SQLException {
        String schema = table.qualifier();
        if ((schema.isEmpty() && path.schemas().isEmpty())
                || NO_USERS_SCHEMA.matcher(schema).matches()
                || table.key().startsWith("SQLITE_")) {
            return;
        }
        Optional<String> definition = binding.catalog().definitions(table.text()).stream()
                .filter(sql -> sql.matches("(?s)CREATE (VIRTUAL )?(TABLE|VIEW).*"))
                .findFirst();
        if (definition.isPresent()) {
            path.check(new Cursor.Name(schema, table.text()), definition.get(), /* isConditional= */ false);
        } else if (!schema.matches("(?i)|pg_temp")
                && !binding.catalog().columns(table.text()).isEmpty()) {
            throw new Refusal(schema + "." + table.text(), "Only a TEMP table has this name. Leave out the schema.");
        }
    }

    private void refuseAliases(Select select) throws SQLException {
        List<Expression> conditions = new ArrayList<>();
        select.where().ifPresent(conditions::add);
        select.having().ifPresent(conditions::add);
        select.from().ifPresent(from -> from.joins().forEach(join -> join.on().ifPresent(conditions::add)));
        for (Expression condition : conditions) {
            for (Syntax node : condition.insideOut(inner -> !(inner instanceof Subquery))) {
                if (node instanceof Reference name
                        && names.isAlias(name)
                        && names.knowsColumnsAt(name)
                        && !isOwnLabel(name, select)) {
                    throw Invalid.statement(
                            Invalid.UNDEFINED_COLUMN,
                            "The column " + name.name().text() + " does not exist. A condition can't use an alias of"
                                    + " its query: repeat the expression, or select from a subquery.");
                }
            }
        }
    }

    /** Whether it is a hidden column that is selected under its name, as in {@code rowid AS rowid}. */
    private static boolean isOwnLabel(Reference name, Select select) {
        return select.items().stream()
                .anyMatch(item -> item.value() instanceof Reference column
                        && column.name().is(name.name().text()));
    }

    private static void refuseRepeated(List<Name> columns) throws SQLException {
        Set<String> seen = new HashSet<>();
        for (Name column : columns) {
            if (!seen.add(column.key())) {
                throw Invalid.statement(
                        Invalid.SYNTAX, "The column " + column.text() + " is given two values. Remove one of them.");
            }
        }
    }

    /** SQLite returns only the columns of the table that is changed. */
    private static void refuseStar(Optional<From> others, List<Item> returning) throws Refusal {
        if (others.isPresent()
                && returning.stream()
                        .anyMatch(item -> item.value() instanceof Star star
                                && star.table().isEmpty())) {
            throw new Refusal("RETURNING * with FROM or USING", "Name the changed table, as in RETURNING t.*.");
        }
    }
}
