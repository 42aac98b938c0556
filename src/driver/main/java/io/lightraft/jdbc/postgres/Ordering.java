package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Star;
import io.lightraft.jdbc.syntax.Finder;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.syntax.Name;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Item;
import io.lightraft.jdbc.syntax.Syntax.Query;
import io.lightraft.jdbc.syntax.Syntax.Select;
import io.lightraft.jdbc.syntax.Syntax.SortTerm;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Translates what puts the rows of a query in order. */
final class Ordering {
    /**
     * A term of ORDER BY.
     *
     * @param sql its value, without the aliases and positions of its query
     * @param direction what follows the value
     */
    private record Key(Item term, String sql, String direction) {}

    private final SyntaxTree tree;
    private final Names names;
    private final Rewriter out;
    private final boolean needsValues;

    /** The SQL of the result columns, as it was before they got their labels. */
    private final IdentityHashMap<Item, String> values = new IdentityHashMap<>();

    private final IdentityHashMap<Select, List<String>> rows = new IdentityHashMap<>();
    private final IdentityHashMap<Query, List<Key>> orders = new IdentityHashMap<>();
    private final Binding binding;
    private final EnumOrder enums;
    private final NotNull notNull;

    /** The terms that must sort as in PostgreSQL, by their values. */
    private final Map<Span, SortTerm> terms;

    /** The UNIONs that are sorted by more than a column, which SQLite allows only outside them. */
    private final Set<Span> sortedOutside = new HashSet<>();

    Ordering(Binding binding, Rewriter out) {
        this.binding = binding;
        this.out = out;
        tree = binding.tree();
        names = binding.names();
        enums = new EnumOrder(binding, out);
        notNull = new NotNull(binding);
        terms = tree.sortTerms();
        needsValues = !terms.isEmpty()
                || tree.all(Select.class).stream()
                        .anyMatch(select -> select.distinctOn().isPresent());
    }

    /** Translates the ORDER BY of an aggregate, a window or a write. Call it before a call is replaced as a whole. */
    void translateWithin(Syntax node) throws SQLException {
        for (Syntax child : terms.isEmpty() || node instanceof Item ? List.<Syntax>of() : node.children()) {
            SortTerm term = child instanceof Expression ? terms.get(child.span()) : null;
            if (term != null) {
                Expression value = term.item().value();
                out.replace(
                        term.item(),
                        sortKey(value)
                                + direction(term.item(), notNull.holdsFor(value))
                                + tieBreaker(out.sql(value), binding.types().of(value), value));
            }
        }
    }

    /** Returns the SQL by which a value is sorted. */
    String sortKey(Expression value) throws SQLException {
        return sortKey(out.sql(value), binding.types().of(value), enums.labelsOf(List.of(value)))
                .orElse(out.sql(value));
    }

    /** Returns empty if the value sorts as it is stored. */
    private static Optional<String> sortKey(String sql, DataType type, List<String> labels) {
        if (!labels.isEmpty()) {
            return Optional.of(EnumOrder.position(sql, labels));
        } else if (DictionaryOrder.holdsFor(type)) {
            return Optional.of(DictionaryOrder.sortKey(sql));
        } else if (TimeTypes.hasOffset(type)) {
            return Optional.of(OffsetTimeOrder.sortKey(sql));
        }
        return type.is(DataType.Kind.JSON) ? Optional.of(JsonOrder.sortKey(sql)) : Optional.empty();
    }

    /** Call it for each node, from the inside out. */
    void translate(Syntax node) throws SQLException {
        if (node instanceof Item item && needsValues) {
            values.put(item, out.sql(item.value()));
        } else if (node instanceof Query query && needsValues) {
            List<Key> keys = new ArrayList<>();
            for (Item term : query.order()) {
                keys.add(translate(term, query));
            }
            orders.put(query, keys);
            for (Syntax arm : query.arms()) {
                if (arm instanceof Select select && select.distinctOn().isPresent()) {
                    keepFirstRows(select, query.arms().size() == 1 ? keys : List.of());
                }
            }
        }
    }

    /**
     * Returns the translated ORDER BY of one SELECT for a window, which knows neither aliases nor positions.
     *
     * @param early finds what PostgreSQL computes before it sorts. The window has no order if a term has that
     */
    String forWindow(Query query, Finder early) throws SQLException {
        StringJoiner order = new StringJoiner(", ", "ORDER BY ", "").setEmptyValue("");
        for (Key key : orders.getOrDefault(query, List.of())) {
            OptionalInt position = names.positionOf(key.term.value(), query);
            List<Names.Origin> values = position.isPresent()
                    ? names.columns(query).get(position.getAsInt()).origins()
                    : List.of(new Names.Selected(key.term.value()));
            if (values.stream()
                    .anyMatch(value -> value instanceof Names.Selected selected && early.findsIn(selected.value()))) {
                return "";
            }
            order.add(key.sql + key.direction);
        }
        return order.toString();
    }

    /** Call it for each query, when its arms have their SQL. */
    void finish(Query query) throws SQLException {
        if (sortedOutside.contains(query.span())) {
            Span arms = query.arms()
                    .get(0)
                    .span()
                    .through(query.arms().get(query.arms().size() - 1).span());
            List<Names.Column> row = names.columns(query);
            out.replace(
                    arms,
                    "SELECT %s FROM (WITH sorted_rows_(%s) AS (%s) SELECT * FROM sorted_rows_)"
                            .formatted(
                                    labeled(row, query.arms().get(0)),
                                    String.join(", ", numbered(row)),
                                    out.sql(arms)));
        }
    }

    private Key translate(Item term, Query query) throws SQLException {
        Expression value = term.value();
        OptionalInt position = names.positionOf(value, query);
        Optional<Names.Column> column =
                position.isPresent() ? Optional.of(names.columns(query).get(position.getAsInt())) : Optional.empty();
        Optional<Select> only = query.arms().size() == 1 && query.arms().get(0) instanceof Select select
                ? Optional.of(select)
                : Optional.empty();
        String sql = only.isPresent() ? valueOf(value, only.get()) : numbered(position.orElse(0));
        if (!tree.isSortedBy(value)) {
            return new Key(term, sql, direction(term, /* isNeverNull= */ true));
        }
        List<String> labels = column.isPresent()
                ? EnumOrder.labelsOf(binding.bases().of(column.get()))
                : enums.labelsOf(List.of(value));
        DataType type = column.isPresent()
                ? binding.types().typed(column.get()).type()
                : binding.types().of(value);
        Optional<String> computed =
                only.isPresent() || column.isPresent() ? sortKey(sql, type, labels) : Optional.empty();
        String direction = direction(
                term,
                column.isPresent() ? notNull.holdsFor(column.get()) : only.isPresent() && notNull.holdsFor(value));
        // SQLite looks for a name in the tables, unless it is an alias. PostgreSQL looks among the results first.
        boolean needsPosition = column.isPresent()
                && value instanceof Reference name
                && names.isAmbiguous(name)
                && namesOneValue(name, query);
        out.replace(
                term,
                computed.orElse(needsPosition ? String.valueOf(position.getAsInt() + 1) : out.sql(value))
                        + direction
                        + (computed.isPresent() ? tieBreaker(sql, type, value) : ""));
        if (computed.isPresent() && only.isEmpty()) {
            sortedOutside.add(query.span());
        }
        return new Key(term, computed.orElse(sql), direction);
    }

    private String tieBreaker(String sql, DataType type, Expression term) {
        return DictionaryOrder.holdsFor(type)
                ? DictionaryOrder.tieBreaker(
                        sql, Objects.requireNonNull(terms.get(term.span())).isDescending())
                : "";
    }

    private boolean namesOneValue(Reference name, Query query) throws SQLException {
        return names.columns(query).stream()
                        .filter(column -> name.name().is(column.name()))
                        .count()
                == 1;
    }

    /** To PostgreSQL, NULL is above all values. */
    private String direction(Item item, boolean isNeverNull) {
        String written =
                tree.source(new Span(item.value().span().end(), item.span().end()));
        SortTerm term = terms.get(item.value().span());
        if (term == null || term.placesNulls() || isNeverNull) {
            return written;
        }
        return written + (term.isDescending() ? " NULLS FIRST" : " NULLS LAST");
    }

    private String valueOf(Expression term, Select select) throws SQLException {
        OptionalInt position = names.positionOf(term, select);
        if (position.isEmpty()) {
            return out.sql(term);
        }
        return valuesOf(select).get(position.getAsInt());
    }

    /** Returns the SQL of each result column. */
    private List<String> valuesOf(Select select) throws SQLException {
        List<String> row = rows.get(select);
        if (row == null) {
            row = new ArrayList<>();
            for (Item item : select.items()) {
                row.addAll(
                        item.value() instanceof Star star
                                ? valuesOf(star)
                                : List.of(Objects.requireNonNull(values.get(item))));
            }
            rows.put(select, row);
        }
        return row;
    }

    private List<String> valuesOf(Star star) throws SQLException {
        List<Names.Listed> columns = names.reordered(star);
        if (columns.isEmpty()) {
            columns = names.expand(star).stream()
                    .map(column -> new Names.Listed(star.table(), column))
                    .toList();
        }
        return columns.stream().map(Names.Listed::sql).toList();
    }

    /** A result's own labels may be missing or repeated, so a query around it goes by these names. */
    private static String numbered(int position) {
        return "column_" + (position + 1);
    }

    private static List<String> numbered(List<Names.Column> row) {
        return IntStream.range(0, row.size()).mapToObj(Ordering::numbered).toList();
    }

    /** Returns the items that give the numbered columns their labels again. */
    private String labeled(List<Names.Column> row, Syntax source) {
        return IntStream.range(0, row.size())
                .mapToObj(i -> numbered(i) + " AS " + SqlNames.quote(labelOf(row.get(i), source)))
                .collect(Collectors.joining(", "));
    }

    private String labelOf(Names.Column column, Syntax source) {
        for (Item item : source instanceof Select select ? select.items() : List.<Item>of()) {
            Optional<Name> written = item.alias()
                    .or(() -> item.value() instanceof Reference name ? Optional.of(name.name()) : Optional.empty());
            if (written.filter(name -> name.text().equals(column.name())).isPresent()) {
                return Labels.of(written.get(), tree);
            }
        }
        return column.name().isEmpty() ? "?column?" : column.name();
    }

    /** Translates DISTINCT ON: numbers the rows of each key, and keeps the first. */
    private void keepFirstRows(Select select, List<Key> order) throws SQLException {
        Syntax.DistinctOn distinct = select.distinctOn().orElseThrow();
        StringJoiner keys = new StringJoiner(", ", "PARTITION BY ", "");
        for (Expression key : distinct.keys()) {
            Fragment value = new Fragment(valueOf(key, select), out.traits(key));
            boolean isJsonb = binding.types().of(key).equals(DataType.JSONB);
            keys.add((isJsonb ? JsonSql.converted(JsonSql.CANONICAL, value) : value).sql());
        }
        List<String> columns = new ArrayList<>(numbered(names.columns(select)));
        if (columns.isEmpty()) {
            return; // the node names the missing table
        }
        StringBuilder added = new StringBuilder();
        StringJoiner sorted = new StringJoiner(", ", " ORDER BY ", "").setEmptyValue("");
        for (Key key : order) {
            columns.add("order_" + columns.size());
            added.append(", ").append(key.sql);
            sorted.add(key.sql + key.direction);
            out.replace(key.term, columns.get(columns.size() - 1) + key.direction);
        }
        int endOfItems = select.items().get(select.items().size() - 1).span().end();
        out.replace(
                select,
                ("SELECT %s FROM (WITH distinct_rows_(%s, row_) AS (SELECT %s%s, row_number() OVER (%s%s) %s)"
                                + " SELECT * FROM distinct_rows_) WHERE row_ = 1")
                        .formatted(
                                labeled(names.columns(select), select),
                                String.join(", ", columns),
                                out.sql(new Span(distinct.span().end(), endOfItems)),
                                added,
                                keys,
                                sorted,
                                out.sql(new Span(endOfItems, select.span().end()))));
    }
}
