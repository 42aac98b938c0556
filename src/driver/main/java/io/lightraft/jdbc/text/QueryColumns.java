package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Conversion;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Star;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Create;
import io.lightraft.jdbc.syntax.Syntax.Derived;
import io.lightraft.jdbc.syntax.Syntax.Item;
import io.lightraft.jdbc.syntax.Syntax.NamedQuery;
import io.lightraft.jdbc.syntax.Syntax.Query;
import io.lightraft.jdbc.syntax.Syntax.Select;
import io.lightraft.jdbc.syntax.Syntax.Values;
import io.lightraft.jdbc.syntax.SyntaxTree;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Converts the columns of a query outside it, so that its conditions, order and DISTINCT see them as they were. */
public final class QueryColumns {

    /** Without WHERE, SQLite would take an upsert's ON for that of a join. */
    private static final String TAIL = " SELECT * FROM new_rows_) WHERE 1";

    private QueryColumns() {}

    /**
     * Makes the query of a view, WITH or FROM compute a random value once for each row. Unless it has an OFFSET, SQLite
     * merges it into the query around it, and computes a column again for each use of its name.
     */
    public static void fixRandomValues(Syntax node, Rewriter out) throws SQLException {
        Optional<Query> query = namedQuery(node);
        if (query.isPresent()) {
            fixRandomValuesOf(query.get(), out);
        }
    }

    /** Like {@link #fixRandomValues}, for a query that gets a name only when it is printed. */
    public static void fixRandomValuesOf(Query query, Rewriter out) throws SQLException {
        if (query.page().isPresent() || !selectsRandom(query)) {
            return;
        } else if (query.limit().isEmpty()) {
            out.wrap(query, "", " LIMIT -1 OFFSET 0");
        } else if (query.limit().size() == 1) {
            out.wrap(query.limit().get(0), "", " OFFSET 0");
        }
    }

    /**
     * SQLite labels a computed column with its text, so each that has been rewritten gets the program's text as its alias.
     * Call it for each node, when those within it have their SQL.
     */
    public static void keepLabels(Syntax node, SyntaxTree tree, Rewriter out) throws SQLException {
        Syntax root = tree.root();
        boolean hasResult = root instanceof Query || root instanceof Create;
        boolean givesRows = hasResult ? node instanceof Select : node.span().equals(root.span()); // by RETURNING
        for (Syntax child : givesRows ? node.children() : List.<Syntax>of()) {
            if (child instanceof Item item
                    && isComputed(item.value())
                    && !out.sql(item).equals(tree.source(item))) {
                out.label(item, SqlNames.quote(tree.source(item)));
            }
        }
    }

    /** A cast that changes nothing leaves the name of its column. */
    private static boolean isComputed(Expression value) {
        return value.bare() instanceof Cast cast
                ? isComputed(cast.value())
                : !(value.bare() instanceof Reference || value instanceof Star);
    }

    private static Optional<Query> namedQuery(Syntax node) {
        if (node instanceof Derived derived && derived.rows() instanceof Subquery rows) {
            return Optional.of(rows.query());
        } else if (node instanceof Create view && view.kind() == Create.Kind.VIEW) {
            return Optional.of((Query) view.parts().get(0));
        }
        return node instanceof NamedQuery named ? Optional.of(named.query()) : Optional.empty();
    }

    /** VALUES can't have a LIMIT, and is never merged. */
    private static boolean selectsRandom(Query query) {
        return !(query.arms().get(query.arms().size() - 1) instanceof Values)
                && query.arms().stream()
                        .flatMap(arm -> arm.children().stream())
                        .anyMatch(part -> part instanceof Item && Rewriter.isVolatile(part));
    }

    /** Leaves the query as it is if no conversion changes anything. */
    public static void convert(Query query, List<Conversion> conversions, Rewriter out) throws SQLException {
        Optional<String> head = head(
                conversions,
                () -> out.hasLostChildren(query)
                        || Rewriter.isVolatile(query)
                        || !query.all(Subquery.class).isEmpty());
        if (head.isPresent()) {
            out.wrap(query, head.get() + "(", ")" + TAIL);
        }
    }

    /** Like {@link #convert}, for a subquery that a dialect has printed in the place of an expression. */
    static Conversion ofRows(List<Conversion> conversions) {
        return rows -> head(
                        conversions,
                        () -> rows.traits().isVolatile() || rows.traits().hasQuery())
                .map(head -> rows.map(sql -> "(" + head + sql + TAIL + ")"))
                .orElse(rows);
    }

    /** @param runsOnce whether SQLite must not compute a column again for each use of its name */
    private static Optional<String> head(List<Conversion> conversions, BooleanSupplier runsOnce) throws SQLException {
        List<String> names = new ArrayList<>();
        List<String> values = new ArrayList<>();
        for (Conversion conversion : conversions) {
            String name = "c" + (names.size() + 1);
            names.add(name);
            values.add(conversion.of(Fragment.plain(name)).sql());
        }
        return values.equals(names)
                ? Optional.empty()
                : Optional.of("SELECT %s FROM (WITH new_rows_(%s) AS %s"
                        .formatted(
                                String.join(", ", values),
                                String.join(", ", names),
                                runsOnce.getAsBoolean() ? "MATERIALIZED " : ""));
    }
}
