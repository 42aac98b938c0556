package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Star;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Item;
import io.lightraft.jdbc.syntax.Syntax.Query;
import io.lightraft.jdbc.syntax.Syntax.Select;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.StringJoiner;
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

    Ordering(Binding binding, Rewriter out) {
        this.out = out;
        tree = binding.tree();
        names = binding.names();
        needsValues = tree.all(Select.class).stream()
                .anyMatch(select -> select.distinctOn().isPresent());
    }

    /** Call it for each node, from the inside out. */
    void translate(Syntax node) throws SQLException {
        if (node instanceof Item item && needsValues) {
            values.put(item, out.sql(item.value()));
        } else if (node instanceof Query query) {
            for (Syntax arm : query.arms()) {
                if (arm instanceof Select select && select.distinctOn().isPresent()) {
                    keepFirstRows(select, query.arms().size() == 1 ? keys(query, select) : List.of());
                }
            }
        }
    }

    private List<Key> keys(Query query, Select select) throws SQLException {
        List<Key> keys = new ArrayList<>();
        for (Item term : query.order()) {
            keys.add(new Key(
                    term,
                    valueOf(term.value(), select),
                    tree.source(new Span(term.value().span().end(), term.span().end()))));
        }
        return keys;
    }

    /** Returns the position of the column that a term names by its position or label, from 0. */
    private OptionalInt positionOf(Expression term, Syntax rows) throws SQLException {
        List<Names.Column> columns = names.columns(rows);
        return IntStream.range(0, columns.size())
                .filter(i -> term instanceof Reference name
                        ? name.name().qualifier().isEmpty()
                                && name.name().is(columns.get(i).name())
                        : term instanceof Literal number
                                && number.kind() == Literal.Kind.INTEGER
                                && number.value().equals(String.valueOf(i + 1)))
                .findFirst();
    }

    private String valueOf(Expression term, Select select) throws SQLException {
        OptionalInt position = positionOf(term, select);
        if (position.isEmpty()) {
            return out.sql(term);
        }
        int first = 0;
        for (Item item : select.items()) {
            first += item.value() instanceof Star star ? names.expand(star).size() : 1;
            if (first > position.getAsInt() && item.value() instanceof Star star) {
                String table = star.table().isEmpty() ? "" : SqlNames.quote(star.table()) + ".";
                return table
                        + SqlNames.quote(
                                names.columns(select).get(position.getAsInt()).name());
            } else if (first > position.getAsInt()) {
                return Objects.requireNonNull(values.get(item));
            }
        }
        throw new IllegalStateException("no item has the column " + position);
    }

    /** Translates DISTINCT ON: numbers the rows of each key, and keeps the first. */
    private void keepFirstRows(Select select, List<Key> order) throws SQLException {
        Syntax.DistinctOn distinct = select.distinctOn().orElseThrow();
        StringJoiner keys = new StringJoiner(", ", "PARTITION BY ", "");
        for (Expression key : distinct.keys()) {
            keys.add(valueOf(key, select));
        }
        List<String> columns = new ArrayList<>();
        StringJoiner labeled = new StringJoiner(", ");
        for (Names.Column column : names.columns(select)) {
            columns.add("column_" + (columns.size() + 1));
            labeled.add("column_" + columns.size() + " AS "
                    + SqlNames.quote(column.name().isEmpty() ? "?column?" : column.name()));
        }
        if (columns.isEmpty()) {
            return;
        } // the node names the missing table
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
                                labeled,
                                String.join(", ", columns),
                                out.sql(new Span(distinct.span().end(), endOfItems)),
                                added,
                                keys,
                                sorted,
                                out.sql(new Span(endOfItems, select.span().end()))));
    }
}
