package io.lightraft.jdbc.syntax;

import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Collate;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Row;
import io.lightraft.jdbc.syntax.Expression.Star;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import io.lightraft.jdbc.syntax.Syntax.Create;
import io.lightraft.jdbc.syntax.Syntax.Delete;
import io.lightraft.jdbc.syntax.Syntax.Derived;
import io.lightraft.jdbc.syntax.Syntax.From;
import io.lightraft.jdbc.syntax.Syntax.Insert;
import io.lightraft.jdbc.syntax.Syntax.Item;
import io.lightraft.jdbc.syntax.Syntax.Join;
import io.lightraft.jdbc.syntax.Syntax.NamedQuery;
import io.lightraft.jdbc.syntax.Syntax.Query;
import io.lightraft.jdbc.syntax.Syntax.Select;
import io.lightraft.jdbc.syntax.Syntax.Table;
import io.lightraft.jdbc.syntax.Syntax.Update;
import io.lightraft.jdbc.syntax.Syntax.Values;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Tells what the names in one tree mean. As in SQLite, a name is looked for in the tables of its own query, then among
 * that query's aliases, and then further out. A view counts as a table: to look into it, parse its definition, and ask
 * for the {@link #columns} of that.
 *
 * <p>With {@link Dialect#POSTGRESQL}, a name means what PostgreSQL finds. SQLite finds that too once the statement spells
 * it out; see {@link #qualifierOf}, {@link #isHiddenByQuery} and {@link #reordered}. Where PostgreSQL finds nothing,
 * SQLite's rule stays, as H2 has it too.
 */
public final class Names {

    /** Looks up the schema. */
    public interface Tables {
        /** Returns the names of a table's or view's columns in order, or none if there is no such table. */
        List<String> columns(String table) throws SQLException;
    }

    /** A column of a table or of a query's result. A UNION or VALUES gives it several origins. */
    public record Column(String name, List<Origin> origins) {}

    /**
     * A column of a star, as a list would name it.
     *
     * @param table "" if its name stands alone
     */
    public record Listed(String table, Column column) {
        String key() {
            return Name.key(column.name);
        }

        public String sql() {
            return (table.isEmpty() ? "" : quote(table) + ".") + quote(column.name);
        }
    }

    /** Where a column's values come from. */
    public sealed interface Origin {}

    /**
     * A column of a table or view.
     *
     * @param table its mention in this tree. A table that is joined with itself has two
     * @param index the column's position, from 0
     */
    public record Stored(Table table, String column, int index) implements Origin {}

    /** An expression of a subquery or a WITH clause, or one that has an alias. */
    public record Selected(Expression value) implements Origin {}

    /** @param join how it is joined to those before it; null for the table that is written */
    private record Relation(
            String alias, Syntax source, @Nullable Join join) {}

    private static final class Scope {
        final @Nullable Scope outer;
        final List<Relation> relations = new ArrayList<>();
        final Map<String, NamedQuery> queries = new HashMap<>();
        final Map<String, Item> aliases = new HashMap<>();
        final Set<Span> grouping = new HashSet<>();
        Optional<From> from = Optional.empty();

        Scope(@Nullable Scope outer) {
            this.outer = outer;
        }
    }

    private record Visit(Syntax node, Scope scope) {}

    private static final String EXCLUDED = "EXCLUDED";
    private static final Pattern POSITION = Pattern.compile("[1-9]\\d{0,8}");

    /** No build of SQLite takes more. Stars that double at each level would otherwise fill the heap. */
    private static final int MAX_COLUMNS = 32_767;

    private final Syntax root;
    private final Dialect dialect;
    private final Nesting nesting = new Nesting();
    private final Tables catalog;
    private final Deque<Visit> waiting = new ArrayDeque<>();
    private final IdentityHashMap<Syntax, Scope> scopes = new IdentityHashMap<>();
    private final IdentityHashMap<Table, NamedQuery> namedQueries = new IdentityHashMap<>();
    private final List<Table> tables = new ArrayList<>();
    private final Set<String> queryKeys = new HashSet<>();
    private final Set<String> aliasKeys = new HashSet<>();

    /** The terms of ORDER BY that are only a name. For them an alias comes before a column. */
    private final IdentityHashMap<Reference, Item> orderedBy = new IdentityHashMap<>();

    private final IdentityHashMap<Syntax, List<Column>> columns = new IdentityHashMap<>();
    private final IdentityHashMap<Syntax, Map<String, Integer>> positions = new IdentityHashMap<>();

    public Names(SyntaxTree tree, Tables catalog) {
        this(tree, catalog, Dialect.SQLITE);
    }

    public Names(SyntaxTree tree, Tables catalog, Dialect dialect) {
        this(tree, catalog, dialect, Optional.empty());
    }

    /** @param owner the table whose columns a {@link Syntax.Definition} may use */
    public Names(SyntaxTree tree, Tables catalog, Optional<String> owner) {
        this(tree, catalog, Dialect.SQLITE, owner);
    }

    private Names(SyntaxTree tree, Tables catalog, Dialect dialect, Optional<String> owner) {
        this.catalog = catalog;
        this.dialect = dialect;
        root = tree.root();
        Scope outermost = new Scope(null);
        owner.ifPresent(name -> {
            Name table = new Name(name, "", Span.NOWHERE, Span.NOWHERE);
            addTarget(new Table(Span.NOWHERE, table, Optional.empty()), outermost);
        });
        waiting.add(new Visit(root, outermost));
        while (!waiting.isEmpty()) {
            Visit next = waiting.remove();
            enter(next.node, next.scope);
        }
    }

    private void visit(List<? extends Syntax> nodes, Scope scope) {
        nodes.forEach(node -> waiting.add(new Visit(node, scope)));
    }

    private void enter(Syntax node, Scope scope) {
        if (node instanceof Reference || node instanceof Star || node instanceof Call) {
            scopes.put(node, scope);
            visit(node.children(), scope);
        } else if (node instanceof Query query) {
            enterQuery(query, with(query.with(), scope));
        } else if (node instanceof Insert insert) {
            Scope named = with(insert.with(), scope);
            visit(Children.of(insert.rows()), named);
            Scope row = addTarget(insert.table(), new Scope(named));
            visit(insert.returning(), row);
            Scope conflict = new Scope(row);
            conflict.relations.add(new Relation(EXCLUDED, insert.table(), null));
            visit(insert.upserts(), conflict);
        } else if (node instanceof Update update) {
            Scope row = enterWrite(update.table(), update.from(), with(update.with(), scope), update.returning());
            visit(Children.of(update.assignments(), update.where(), update.limit()), row);
        } else if (node instanceof Delete delete) {
            Scope row = enterWrite(delete.table(), delete.using(), with(delete.with(), scope), delete.returning());
            visit(Children.of(delete.where(), delete.limit()), row);
        } else if (node instanceof Create create) {
            enterDefinition(create, scope);
        } else if (node instanceof Table table) {
            addTable(table, scope);
        } else {
            visit(node.children(), scope);
        }
    }

    private Scope with(List<NamedQuery> with, Scope outer) {
        if (with.isEmpty()) {
            return outer;
        }
        Scope scope = new Scope(outer);
        with.forEach(query -> scope.queries.put(query.name().key(), query));
        queryKeys.addAll(scope.queries.keySet());
        visit(with, scope);
        return scope;
    }

    private void enterQuery(Query query, Scope outer) {
        List<Scope> arms = new ArrayList<>();
        for (Syntax arm : query.arms()) {
            Scope scope = new Scope(outer);
            arms.add(scope);
            if (arm instanceof Select select) {
                select.from().ifPresent(from -> addSources(from, scope, outer));
                for (Item item : select.items()) {
                    item.alias().ifPresent(alias -> scope.aliases.putIfAbsent(alias.key(), item));
                }
                aliasKeys.addAll(scope.aliases.keySet());
                select.grouping().forEach(term -> scope.grouping.add(term.span()));
                Scope withoutAliases = new Scope(outer);
                withoutAliases.relations.addAll(scope.relations);
                withoutAliases.from = select.from();
                visit(select.items(), withoutAliases);
                visit(Children.of(select.distinctKeys(), select.where(), select.grouping()), scope);
                select.distinctKeys().forEach(key -> preferAlias(key, scope));
            } else {
                visit(arm.children(), outer);
            }
        }
        Scope first = arms.get(0);
        query.order().forEach(term -> preferAlias(term.value(), first));
        visit(query.order(), first);
        visit(query.limit(), outer);
    }

    private void preferAlias(Expression term, Scope scope) {
        if (term instanceof Reference reference && reference.name().qualifier().isEmpty()) {
            Optional.ofNullable(scope.aliases.get(reference.name().key()))
                    .ifPresent(item -> orderedBy.put(reference, item));
        }
    }

    private Scope enterWrite(Table table, Optional<From> from, Scope outer, List<Item> returning) {
        Scope scope = addTarget(table, new Scope(outer));
        Scope written = new Scope(outer);
        written.relations.addAll(scope.relations);
        visit(returning, written);
        from.ifPresent(sources -> addSources(sources, scope, outer));
        return scope;
    }

    private void enterDefinition(Create create, Scope scope) {
        if (create.kind() == Create.Kind.INDEX) {
            addTarget(create.table(), scope);
        } else if (create.kind() == Create.Kind.TRIGGER) {
            tables.add(create.table());
            scope.relations.add(new Relation("NEW", create.table(), null));
            scope.relations.add(new Relation("OLD", create.table(), null));
        }
        visit(create.parts(), scope);
    }

    private Scope addTarget(Table table, Scope scope) {
        tables.add(table);
        scope.relations.add(new Relation(table.alias().orElse(table.name()).key(), table, null));
        return scope;
    }

    /** A subquery in FROM doesn't see the tables beside it. The arguments of a function do. */
    private void addSources(From from, Scope scope, Scope outer) {
        for (Join join : from.joins()) {
            visit(Children.of(join.on()), scope);
            if (join.source() instanceof Table table) {
                addTable(table, outer);
                scope.relations.add(
                        new Relation(table.alias().orElse(table.name()).key(), table, join));
            } else if (join.source() instanceof Derived derived) {
                visit(derived.children(), derived.rows() instanceof Call ? scope : outer);
                scope.relations.add(new Relation(derived.alias().map(Name::key).orElse(""), derived, join));
            } else {
                addSources((From) join.source(), scope, outer);
            }
        }
    }

    private void addTable(Table table, Scope innermost) {
        String key = table.name().key();
        for (Scope scope = innermost; scope != null && table.name().qualifier().isEmpty(); scope = scope.outer) {
            NamedQuery query = scope.queries.get(key);
            if (query != null) {
                namedQueries.put(table, query);
                break;
            }
        }
        if (!namedQueries.containsKey(table) || isAheadOfItsQuery(table)) {
            tables.add(table);
        }
    }

    /** Returns each mention of a table or view that is read or written. The names that WITH defines are none. */
    public List<Table> tables() {
        return tables;
    }

    /** Returns the column that a name means. Empty for a rowid, a function's column, and a mistake. */
    public Optional<Column> resolve(Reference reference) throws SQLException {
        String key = reference.name().key();
        String table = Name.key(qualifierOf(reference));
        Item alias = orderedBy.get(reference);
        for (Scope scope = scopes.get(reference); alias == null && scope != null; scope = scope.outer) {
            for (Relation relation : scope.relations) {
                Column column = table.isEmpty() || table.equals(relation.alias) ? find(relation.source, key) : null;
                if (column != null) {
                    return Optional.of(column).filter(found -> !found.origins.isEmpty());
                }
            }
            alias = table.isEmpty() ? scope.aliases.get(key) : null;
        }
        return Optional.ofNullable(alias).map(item -> new Column(key, List.of(new Selected(item.value()))));
    }

    /** Returns the {@link Table} or {@link Derived} whose column a name means. Empty also for an alias. */
    public Optional<Syntax> sourceOf(Reference reference) throws SQLException {
        return orderedBy.containsKey(reference)
                ? Optional.empty()
                : sourcesOf(reference).stream().findFirst();
    }

    /** Whether several tables of one query have a column of this name. */
    public boolean isAmbiguous(Reference reference) throws SQLException {
        return !orderedBy.containsKey(reference) && sourcesOf(reference).size() > 1;
    }

    private List<Syntax> sourcesOf(Reference reference) throws SQLException {
        String key = reference.name().key();
        String table = Name.key(qualifierOf(reference));
        List<Syntax> sources = new ArrayList<>();
        for (Scope scope = scopes.get(reference); scope != null; scope = scope.outer) {
            for (Relation relation : scope.relations) {
                if ((table.isEmpty() || table.equals(relation.alias)) && find(relation.source, key) != null) {
                    sources.add(relation.source);
                }
            }
            if (!sources.isEmpty() || (table.isEmpty() && scope.aliases.containsKey(key))) {
                break;
            }
        }
        return sources;
    }

    /** Whether the columns of all tables that a name can see are known. Those of most functions in FROM are not. */
    public boolean knowsColumnsAt(Reference reference) throws SQLException {
        for (Scope scope = scopes.get(reference); scope != null; scope = scope.outer) {
            for (Relation relation : scope.relations) {
                if (columns(relation.source).isEmpty()) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Returns the columns of the table that a name means, as in {@code json_agg(t)}; none if it means a column. */
    public List<Column> row(Reference reference) throws SQLException {
        boolean mayBeTable =
                reference.name().qualifier().isEmpty() && resolve(reference).isEmpty();
        for (Scope scope = scopes.get(reference); mayBeTable && scope != null; scope = scope.outer) {
            for (Relation relation : scope.relations) {
                if (relation.alias.equals(reference.name().key())) {
                    return columns(relation.source);
                }
            }
        }
        return List.of();
    }

    /** Whether a name stands for an expression that its own query selects. */
    public boolean isAlias(Reference reference) throws SQLException {
        Scope scope = scopes.get(reference);
        Item item = scope == null ? null : scope.aliases.get(reference.name().key());
        return item != null
                && resolve(reference).stream()
                        .flatMap(column -> column.origins.stream())
                        .anyMatch(origin -> origin instanceof Selected selected
                                && selected.value.span().equals(item.value().span()));
    }

    /** Whether a name means a table, although SQLite would take it for a query of WITH unless it is in {@code main}. */
    public boolean isHiddenByQuery(Table table) throws SQLException {
        Name name = table.name();
        boolean mayBeHidden = name.qualifier().isEmpty()
                ? isAheadOfItsQuery(table)
                : queryKeys.contains(name.key()) && !name.qualifier().matches("(?i)temp|pg_temp");
        return mayBeHidden && !catalog.columns(name.text()).isEmpty();
    }

    /** Whether a name means a query of WITH. */
    public boolean isQuery(Table table) throws SQLException {
        return namedQueries.containsKey(table) && !isHiddenByQuery(table);
    }

    /** Without RECURSIVE, PostgreSQL lets a query of WITH see neither itself nor the later ones. */
    private boolean isAheadOfItsQuery(Table table) {
        NamedQuery query = namedQueries.get(table);
        return dialect == Dialect.POSTGRESQL
                && query != null
                && !query.isRecursive()
                && table.span().start() < query.span().end();
    }

    /**
     * Returns the table that is written before a name, or else the outer one whose column an alias hides, or "".
     * PostgreSQL takes that column, unless the name is a whole term of GROUP BY or ORDER BY.
     */
    public String qualifierOf(Reference reference) throws SQLException {
        String written = reference.name().qualifier();
        String key = reference.name().key();
        if (dialect == Dialect.SQLITE
                || !written.isEmpty()
                || !aliasKeys.contains(key)
                || orderedBy.containsKey(reference)) {
            return written;
        }
        boolean isHidden = false;
        for (Scope scope = scopes.get(reference); scope != null; scope = scope.outer) {
            for (Relation relation : scope.relations) {
                if (!relation.alias.equals(EXCLUDED) && find(relation.source, key) != null) {
                    return isHidden ? relation.alias : "";
                }
            }
            isHidden |= scope.aliases.containsKey(key) && !scope.grouping.contains(reference.span());
        }
        return "";
    }

    private @Nullable Column find(Syntax source, String key) throws SQLException {
        Integer position = positionsIn(source).get(key);
        return position == null ? null : columns(source).get(position);
    }

    /** Returns the position of the first column with each name. */
    private Map<String, Integer> positionsIn(Syntax rows) throws SQLException {
        Map<String, Integer> byName = positions.get(rows);
        if (byName == null) {
            byName = new HashMap<>();
            List<Column> row = columns(rows);
            for (int i = 0; i < row.size(); i++) {
                byName.putIfAbsent(Name.key(row.get(i).name), i);
            }
            positions.put(rows, byName);
        }
        return byName;
    }

    /** Returns the position, from 0, of the result that a term of ORDER BY or GROUP BY names by its number or label. */
    public OptionalInt positionOf(Expression term, Syntax rows) throws SQLException {
        int position = -1;
        if (term instanceof Reference name && name.name().qualifier().isEmpty()) {
            position = positionsIn(rows).getOrDefault(name.name().key(), -1);
        } else if (term instanceof Literal number
                && number.kind() == Literal.Kind.INTEGER
                && POSITION.matcher(number.value()).matches()) {
            position = Integer.parseInt(number.value()) - 1;
        }
        return position >= 0 && position < columns(rows).size() ? OptionalInt.of(position) : OptionalInt.empty();
    }

    /** Returns the columns of a star if SQLite would give them in another order, and otherwise none. */
    public List<Listed> reordered(Star star) throws SQLException {
        Scope scope = scopes.get(star);
        return dialect == Dialect.POSTGRESQL && star.table().isEmpty() && scope != null && scope.from.isPresent()
                ? JoinedColumns.reordered(scope.from.get(), this)
                : List.of();
    }

    /** Returns the columns that a star stands for. */
    public List<Column> expand(Star star) throws SQLException {
        List<Listed> reordered = reordered(star);
        if (!reordered.isEmpty()) {
            return reordered.stream().map(Listed::column).toList();
        }
        Scope scope = scopes.get(star);
        List<Column> all = new ArrayList<>();
        for (Relation relation : scope == null ? List.<Relation>of() : scope.relations) {
            if (star.table().isEmpty()) {
                Set<String> shared = joinedBy(relation, all);
                columns(relation.source).stream()
                        .filter(column -> !shared.contains(Name.key(column.name)))
                        .forEach(all::add);
            } else if (relation.alias.equals(Name.key(star.table()))) {
                all.addAll(columns(relation.source));
            }
        }
        return all;
    }

    private static List<String> keys(List<Column> columns) {
        return columns.stream().map(column -> Name.key(column.name)).toList();
    }

    private static Set<String> joinedBy(Relation relation, List<Column> earlier) {
        Set<String> keys = new LinkedHashSet<>();
        if (relation.join != null && relation.join.isNatural()) {
            earlier.forEach(column -> keys.add(Name.key(column.name)));
        } else if (relation.join != null) {
            relation.join.using().forEach(name -> keys.add(name.key()));
        }
        return keys;
    }

    /** Returns the columns of a table, a query, a view's definition, or the RETURNING clause of a write. */
    public List<Column> columns(Syntax rows) throws SQLException {
        List<Column> known = columns.get(rows);
        if (known != null) {
            return known;
        }
        List<Column> found = new ArrayList<>();
        columns.put(rows, found); // now, so that a recursive query sees the columns of its first arm
        if (rows instanceof Table table) {
            addColumns(table, found);
        } else if (rows instanceof Query query) {
            nesting.descend(1);
            for (Syntax arm : query.arms()) {
                merge(columns(arm), found);
            }
            nesting.descend(-1);
        } else if (rows instanceof Values values) {
            for (Row row : values.rows()) {
                merge(columns(row), found);
            }
        } else if (rows instanceof Row row) {
            row.items().forEach(value -> found.add(selected("column" + (found.size() + 1), value)));
        } else if (rows instanceof Derived derived
                && derived.rows() instanceof Call series
                && series.function().equals("GENERATE_SERIES")) {
            Column values = selected(derived.alias().map(Name::text).orElse(label(series)), series);
            found.addAll(renamed(List.of(values), derived.columns()));
        } else if (rows instanceof Derived derived) {
            found.addAll(renamed(columns(derived.rows()), derived.columns()));
        } else if (rows instanceof Create create) {
            found.addAll(renamed(columns(create.parts().get(0)), create.columns()));
        } else if (rows instanceof Subquery subquery) {
            found.addAll(columns(subquery.query()));
        } else if (rows instanceof Call call && call.function().startsWith("JSON")) {
            // They must hide the columns of outer tables that have these names.
            for (String name : List.of("key", "value", "type", "atom", "id", "parent", "fullkey", "path")) {
                found.add(new Column(name, List.of()));
            }
        } else {
            for (Syntax child : rows.children()) {
                if (child instanceof Item item) {
                    found.addAll(item.value() instanceof Star star ? expand(star) : List.of(selected(item)));
                }
                if (found.size() > MAX_COLUMNS) {
                    throw new SQLException(
                            "The query has too many columns. List those that you need in place of *.",
                            SyntaxTree.TOO_COMPLEX);
                }
            }
        }
        return found;
    }

    private void addColumns(Table table, List<Column> found) throws SQLException {
        NamedQuery named = namedQueries.get(table);
        if (named != null && !isHiddenByQuery(table)) {
            found.addAll(renamed(columns(named.query()), named.columns()));
            return;
        }
        for (String name : catalog.columns(table.name().text())) {
            found.add(new Column(name, List.of(new Stored(table, name, found.size()))));
        }
    }

    private static Column selected(Item item) {
        return selected(item.alias().map(Name::text).orElseGet(() -> label(item.value())), item.value());
    }

    private static Column selected(String name, Expression value) {
        return new Column(name, List.of(new Selected(value)));
    }

    /** Returns the name that PostgreSQL gives to a column without an alias, or "" if it isn't a column's or function's. */
    public static String label(Expression value) {
        Expression inner = value.bare();
        if (inner instanceof Reference reference) {
            return reference.name().text();
        } else if (inner instanceof Call call) {
            return call.function().toLowerCase(Locale.ROOT);
        } else if (inner instanceof Expression.Cast cast && !(cast.value() instanceof Expression.Cast)) {
            return label(cast.value());
        }
        return inner instanceof Collate collate && collate.value().orElse(inner) instanceof Reference reference
                ? reference.name().text()
                : "";
    }

    private static void merge(List<Column> row, List<Column> merged) {
        for (int i = 0; i < row.size(); i++) {
            if (i == merged.size()) {
                merged.add(new Column(row.get(i).name, new ArrayList<>()));
            }
            merged.get(i).origins.addAll(List.copyOf(row.get(i).origins));
        }
    }

    private static List<Column> renamed(List<Column> columns, List<Name> names) {
        List<Column> renamed = new ArrayList<>(columns);
        for (int i = 0; i < Math.min(names.size(), columns.size()); i++) {
            renamed.set(i, new Column(names.get(i).text(), columns.get(i).origins));
        }
        return renamed;
    }

    /** Returns the columns of tables and views that the tree reads: by name, by a star, or in USING or NATURAL. */
    public Set<Stored> readColumns() throws SQLException {
        List<Column> read = new ArrayList<>();
        for (Syntax node : root.insideOut(any -> true)) {
            if (node instanceof Reference reference) {
                resolve(reference).ifPresent(read::add);
            } else if (node instanceof Item item && item.value() instanceof Star star) {
                read.addAll(expand(star));
            } else if (node instanceof From from) {
                addJoinColumns(from, read);
            }
        }
        Set<Stored> stored = new LinkedHashSet<>();
        for (Column column : read) {
            for (Origin origin : column.origins) {
                if (origin instanceof Stored one) {
                    stored.add(one);
                }
            }
        }
        return stored;
    }

    private void addJoinColumns(From from, List<Column> read) throws SQLException {
        List<Column> earlier = new ArrayList<>();
        for (Join join : from.joins()) {
            List<Column> own = columns(join.source());
            Set<String> shared = joinedBy(new Relation("", join.source(), join), earlier);
            shared.retainAll(keys(own));
            earlier.addAll(own);
            earlier.stream()
                    .filter(column -> shared.contains(Name.key(column.name)))
                    .forEach(read::add);
        }
    }

    /**
     * Returns the SQL for any column of the rows for which a call is evaluated: "" if it is evaluated only once, and
     * empty if no column of them has a name.
     */
    Optional<String> anyColumnAt(Call call) throws SQLException {
        for (Scope scope = scopes.get(call); scope != null; scope = scope.outer) {
            for (Relation relation : scope.relations) {
                // RETURNING doesn't know the alias of its table.
                boolean isPlain = relation.alias.isEmpty() || scope.relations.size() == 1;
                for (Column column : columns(relation.source)) {
                    if (hasOwnName(column)) {
                        return Optional.of((isPlain ? "" : quote(relation.alias) + ".") + quote(column.name));
                    }
                }
            }
            if (!scope.relations.isEmpty()) {
                return Optional.empty();
            }
        }
        return Optional.of("");
    }

    /** SQLite doesn't name a computed column as {@link #label} does. */
    private static boolean hasOwnName(Column column) {
        return column.origins.isEmpty()
                || !(column.origins.get(0) instanceof Selected first)
                || first.value instanceof Reference
                || !column.name.equals(label(first.value));
    }

    private static String quote(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
