package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Collate;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Star;
import io.lightraft.jdbc.syntax.Expression.Unary;
import io.lightraft.jdbc.syntax.Name;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Derived;
import io.lightraft.jdbc.syntax.Syntax.From;
import io.lightraft.jdbc.syntax.Syntax.Item;
import io.lightraft.jdbc.syntax.Syntax.Join;
import io.lightraft.jdbc.syntax.Syntax.Query;
import io.lightraft.jdbc.syntax.Syntax.Select;
import io.lightraft.jdbc.syntax.Syntax.Table;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** Refuses a column that has several values in a group. SQLite would give that of any row. */
final class GroupingChecks {

    /** A column of one of the query's tables. */
    private record Column(Span table, String key) {}

    private final Binding binding;
    private final Names names;
    private final Select select;
    private final Map<Span, Syntax> sources = new HashMap<>();
    private final Aggregates aggregates;

    /** The names that USING or NATURAL may have given to two columns. */
    private final Set<String> joinedNames = new HashSet<>();

    /** The expressions in GROUP BY, by their {@link #hash}. */
    private final Map<Integer, List<Expression>> terms = new HashMap<>();

    private final IdentityHashMap<Syntax, Integer> hashes = new IdentityHashMap<>();
    private final Set<Column> grouped = new HashSet<>();

    private GroupingChecks(Binding binding, Select select) {
        this.binding = binding;
        this.select = select;
        names = binding.names();
        select.from().ifPresent(this::addSources);
        aggregates = new Aggregates(names, sources.keySet());
    }

    /** Call it for each node. */
    static void check(Binding binding, Syntax node) throws SQLException {
        if (node instanceof Query query) {
            List<Item> order = query.arms().size() == 1 ? query.order() : List.of();
            for (Syntax arm : query.arms()) {
                if (arm instanceof Select select) {
                    new GroupingChecks(binding, select).check(order);
                    if (select.isDistinct() && !order.isEmpty()) {
                        new GroupingChecks(binding, select).checkDistinct(order);
                    }
                }
            }
        }
    }

    private void addSources(From from) {
        for (Join join : from.joins()) {
            if (join.source() instanceof From inner) {
                addSources(inner);
            } else {
                sources.put(join.source().span(), join.source());
            }
        }
    }

    private void check(List<Item> order) throws SQLException {
        List<Syntax> results = new ArrayList<>(select.items());
        select.having().ifPresent(results::add);
        results.addAll(select.windows());
        for (Item term : order) {
            if (resultNamed(term.value()).isEmpty()) {
                results.add(term);
            }
        }
        boolean hasSets = select.groupBy().stream() // the node refuses them, and Untranslated explains that
                .anyMatch(term -> term instanceof Call call && call.function().matches("ROLLUP|CUBE"));
        if (hasSets || (select.groups() == Select.Groups.NONE && !aggregates.occurIn(results))) {
            return;
        }
        for (Expression term : select.groupBy()) {
            addTerm(term.bare(), /* mayNameResult= */ true);
        }
        for (Syntax result : results) {
            Optional<String> column = ungrouped(result);
            if (column.isPresent()) {
                throw Invalid.statement(
                        Invalid.GROUPING,
                        "The column " + column.get()
                                + " must appear in GROUP BY or be used in an aggregate function. Group by"
                                + " it or by its table's primary key, or write min(" + column.get() + ").");
            }
        }
    }

    /** Rows that DISTINCT has merged may differ in what is not selected. */
    private void checkDistinct(List<Item> order) throws SQLException {
        if (select.groups() != Select.Groups.NONE
                || select.items().stream().anyMatch(item -> item.value() instanceof Star)) {
            return;
        }
        for (Item item : select.items()) {
            addTerm(item.value().bare(), /* mayNameResult= */ false);
        }
        for (Item term : order) {
            Optional<String> column = resultNamed(term.value()).isPresent() ? Optional.empty() : ungrouped(term);
            if (column.isPresent()) {
                throw Invalid.statement(
                        Invalid.COLUMN_REFERENCE,
                        "With SELECT DISTINCT, ORDER BY can use only what is selected. Select " + column.get()
                                + " too, or write GROUP BY.");
            }
        }
    }

    private Optional<Column> ownColumn(Reference name) throws SQLException {
        return names.sourceOf(name)
                .filter(source -> sources.containsKey(source.span()))
                .map(source -> new Column(source.span(), name.name().key()));
    }

    /** Returns the result that a term names by its position or label. */
    private Optional<Names.Column> resultNamed(Expression term) throws SQLException {
        OptionalInt position = names.positionOf(term, select);
        return position.isPresent() ? Optional.of(names.columns(select).get(position.getAsInt())) : Optional.empty();
    }

    private void addTerm(Expression term, boolean mayNameResult) throws SQLException {
        Optional<Column> column = term instanceof Reference name ? ownColumn(name) : Optional.empty();
        Optional<Names.Column> result = column.isPresent() || !mayNameResult ? Optional.empty() : resultNamed(term);
        if (column.isPresent()) {
            grouped.add(column.get());
            if (names.isAmbiguous((Reference) term)) {
                joinedNames.add(column.get().key);
            }
        } else if (result.isEmpty()) {
            if (term instanceof Collate collated && collated.value().isPresent()) {
                addTerm(collated.value().get().bare(), mayNameResult);
            } else {
                terms.computeIfAbsent(hash(term), unused -> new ArrayList<>()).add(term);
            }
        } else if (result.get().origins().size() == 1
                && result.get().origins().get(0) instanceof Names.Selected selected
                && select.items().stream()
                        .anyMatch(item ->
                                item.value().span().equals(selected.value().span()))) {

            addTerm(selected.value().bare(), /* mayNameResult= */ false);
        } else { // a column of a star
            joinedNames.add(Name.key(result.get().name()));
        }
    }

    /** Returns a column in a result that may have several values in a group. */
    private Optional<String> ungrouped(Syntax result) throws SQLException {
        if (result instanceof Item item && item.value() instanceof Star star) {
            return ungroupedOf(star);
        }
        Deque<Syntax> waiting = new ArrayDeque<>(List.of(result));
        while (!waiting.isEmpty()) {
            Syntax node = waiting.pop();
            Optional<Column> column = node instanceof Reference name ? ownColumn(name) : Optional.empty();
            if (column.isPresent() && !hasOneValue(column.get())) {
                return Optional.of(binding.tree().source(node));
            } else if (!(node instanceof Expression value && isTerm(value))
                    && (!Aggregates.isAggregate(node) || aggregates.isOfSubquery(node, result))) {
                waiting.addAll(node.children());
            }
        }
        return Optional.empty();
    }

    private Optional<String> ungroupedOf(Star star) throws SQLException {
        for (Syntax source : sources.values()) {
            Optional<Name> alias = source instanceof Table table
                    ? table.alias().or(() -> Optional.of(table.name()))
                    : ((Derived) source).alias();
            if (star.table().isEmpty()
                    || alias.filter(name -> name.is(star.table())).isPresent()) {
                for (Names.Column column : names.columns(source)) {
                    if (!hasOneValue(new Column(source.span(), Name.key(column.name())))) {
                        return Optional.of(column.name());
                    }
                }
            }
        }
        return Optional.empty();
    }

    private boolean hasOneValue(Column column) throws SQLException {
        return isGrouped(column) || hasGroupedKey(column.table);
    }

    private boolean isGrouped(Column column) {
        return grouped.contains(column) || joinedNames.contains(column.key);
    }

    private boolean hasGroupedKey(Span table) throws SQLException {
        boolean hasKey = false;
        for (Names.Column column :
                sources.get(table) instanceof Table own ? names.columns(own) : List.<Names.Column>of()) {
            if (column.origins().size() == 1
                    && column.origins().get(0) instanceof Names.Stored stored
                    && stored.table().span().equals(table)
                    && binding.columns().column(stored).declaration().isKey()) {
                hasKey = true;
                if (!isGrouped(new Column(table, Name.key(column.name())))) {
                    return false;
                }
            }
        }
        return hasKey;
    }

    private boolean isTerm(Expression value) throws SQLException {
        for (Expression term : terms.isEmpty() ? List.<Expression>of() : terms.getOrDefault(hash(value), List.of())) {
            if (isSame(term, value)) {
                return true;
            }
        }
        return false;
    }

    /** Is equal for expressions that are {@link #isSame}. */
    private int hash(Expression value) throws SQLException {
        for (Syntax node : value.insideOut(inner -> !hashes.containsKey(inner))) {
            int hash = word(node).hashCode();
            for (Syntax child : node.children()) {
                hash = 31 * hash + hashes.getOrDefault(bare(child), 0);
            }
            hashes.put(node, hash);
        }
        return hashes.getOrDefault(value.bare(), 0);
    }

    /** Any two parameters count as the same, because Hibernate repeats an expression with new ones. */
    private boolean isSame(Syntax one, Syntax other) throws SQLException {
        Deque<Syntax> left = new ArrayDeque<>(List.of(one));
        Deque<Syntax> right = new ArrayDeque<>(List.of(other));
        while (!left.isEmpty()) {
            Syntax first = bare(left.pop());
            Syntax second = bare(right.pop());
            if (first.getClass() != second.getClass()
                    || first.children().size() != second.children().size()
                    || !word(first).equals(word(second))) {
                return false;
            }
            left.addAll(first.children());
            right.addAll(second.children());
        }
        return true;
    }

    private static Syntax bare(Syntax node) {
        return node instanceof Expression value ? value.bare() : node;
    }

    private String word(Syntax node) throws SQLException {
        if (node instanceof Reference name) {
            return ownColumn(name).map(Column::toString).orElse(name.name().key());
        } else if (node instanceof Literal literal) {
            return literal.value();
        } else if (node instanceof Call call) {
            return call.function();
        } else if (node instanceof Binary operation) {
            return operation.operator();
        }
        return node instanceof Unary unary ? unary.operator() : "";
    }
}
