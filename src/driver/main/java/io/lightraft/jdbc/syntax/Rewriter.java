package io.lightraft.jdbc.syntax;

import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import io.lightraft.jdbc.syntax.Fragment.Traits;
import io.lightraft.jdbc.syntax.Syntax.Item;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Writes a tree's text with some parts replaced. Replace a node after those within it: its SQL then includes theirs, and
 * they have none of their own any more. Parameters are written with their numbers, so they may be repeated or moved.
 */
public final class Rewriter {

    /** @param constant see {@link Fragment} */
    private record Replacement(int end, String sql, Optional<Expression> constant) {}

    private static final Set<String> VOLATILE = Set.of(
            "RANDOM RANDOMBLOB UUID4 UUID7 UUID UUIDV4 UUIDV7 GEN_RANDOM_UUID UUID_GENERATE_V4 RANDOM_UUID".split(" "));

    private static final Set<String> AGGREGATES =
            Set.of(("COUNT SUM TOTAL AVG GROUP_CONCAT STRING_AGG JSON_GROUP_ARRAY JSON_GROUP_OBJECT JSONB_GROUP_ARRAY"
                            + " JSONB_GROUP_OBJECT MEDIAN PERCENTILE PERCENTILE_CONT PERCENTILE_DISC MODE STDEV VARIANCE"
                            + " LOWER_QUARTILE UPPER_QUARTILE BM25 HIGHLIGHT SNIPPET BOOL_AND BOOL_OR EVERY ARRAY_AGG"
                            + " JSON_AGG JSONB_AGG")
                    .split(" "));

    /** Each level that is replaced copies all within it. This bounds the work for a text that is nested to the limit. */
    private static final int MAX_COPIES = 200;

    private static final int FREE_CHARS = 20_000_000;

    private final SyntaxTree tree;
    private final Names names;
    private final NavigableMap<Integer, Replacement> replacements = new TreeMap<>();
    private final IdentityHashMap<Syntax, Traits> traits = new IdentityHashMap<>();
    private final Set<Span> labeled = new HashSet<>();
    private long copiedChars;
    private boolean isChanged;

    public Rewriter(SyntaxTree tree, Names names) {
        this.tree = tree;
        this.names = names;
        for (Parameter parameter : tree.parameters()) {
            replacements.put(
                    parameter.span().start(),
                    new Replacement(parameter.span().end(), "?" + parameter.number(), Optional.of(parameter)));
        }
    }

    /** Whether a node has a call such as {@code random()} within it. */
    public static boolean isVolatile(Syntax node) {
        return node.all(Call.class).stream().anyMatch(call -> VOLATILE.contains(call.function()));
    }

    /** Returns the whole text, which is the original one if nothing was replaced. */
    public String sql() throws SQLException {
        return isChanged ? sql(new Span(0, tree.sql().length())) : tree.sql();
    }

    public String sql(Syntax node) throws SQLException {
        return sql(node.span());
    }

    public String sql(Span span) throws SQLException {
        StringBuilder sql = new StringBuilder();
        int copied = span.start();
        for (Map.Entry<Integer, Replacement> part :
                replacements.subMap(span.start(), span.end()).entrySet()) {
            append(sql, tree.sql().substring(copied, part.getKey()));
            append(sql, part.getValue().sql);
            copied = Math.min(part.getValue().end, span.end());
        }
        append(sql, tree.sql().substring(copied, span.end()));
        copiedChars += sql.length();
        if (copiedChars > FREE_CHARS + (long) MAX_COPIES * tree.sql().length()) {
            throw new SQLException(
                    "The statement is nested too deeply for its length. Compute its inner parts first.",
                    SyntaxTree.TOO_COMPLEX);
        }
        return sql.toString();
    }

    /** Adds a space where two tokens could run into each other. */
    private static void append(StringBuilder sql, String more) {
        if (!sql.isEmpty()
                && !more.isEmpty()
                && !separates(sql.charAt(sql.length() - 1))
                && !separates(more.charAt(0))) {
            sql.append(' ');
        }
        sql.append(more);
    }

    private static boolean separates(char c) {
        return Character.isWhitespace(c) || "(),.=".indexOf(c) >= 0;
    }

    public void replace(Syntax node, String sql) throws SQLException {
        replace(node.span(), sql);
    }

    public void replace(Expression value, Fragment sql) throws SQLException {
        replace(value.span(), sql.sql(), sql.constant());
    }

    /** Replaces a part of the text that is not empty. */
    public void replace(Span span, String sql) throws SQLException {
        replace(span, sql, Optional.empty());
    }

    private void replace(Span span, String sql, Optional<Expression> constant) throws SQLException {
        if (!sql.equals(sql(span))) {
            replacements.subMap(span.start(), span.end()).clear();
            replacements.put(span.start(), new Replacement(span.end(), sql, constant));
            isChanged = true;
        }
    }

    /** Whether a node has been replaced as a whole, so that those within it can't be changed any more. */
    public boolean hasLostChildren(Syntax node) {
        Replacement replacement = replacements.get(node.span().start());
        return replacement != null
                && replacement.end == node.span().end()
                && !node.children().isEmpty();
    }

    /** Whether a node has no SQL of its own any more, because more than it has been replaced. */
    public boolean isLost(Syntax node) {
        Map.Entry<Integer, Replacement> before =
                replacements.floorEntry(node.span().start());
        Span replaced = before == null ? Span.NOWHERE : new Span(before.getKey(), before.getValue().end);
        return replaced.contains(node.span()) && !replaced.equals(node.span());
    }

    public void wrap(Syntax node, String before, String after) throws SQLException {
        replace(node, before + sql(node) + after);
    }

    /** Gives a result column an alias, unless it has one. */
    public void label(Item item, String alias) throws SQLException {
        if (item.alias().isEmpty() && labeled.add(item.span())) {
            wrap(item, "", " AS " + alias);
        }
    }

    public void convert(Expression value, Conversion conversion) throws SQLException {
        if (conversion != Conversion.NONE) {
            replace(value, conversion.of(fragment(value)));
        }
    }

    public Fragment fragment(Expression value) throws SQLException {
        return new Fragment(sql(value), traits(value), constant(value));
    }

    private Optional<Expression> constant(Expression value) {
        Replacement replacement = replacements.get(value.span().start());
        if (replacement == null) {
            return Optional.of(value).filter(Literal.class::isInstance);
        }
        return replacement.end == value.span().end() ? replacement.constant : Optional.empty();
    }

    public Traits traits(Expression value) throws SQLException {
        for (Syntax node : value.insideOut(inner -> !traits.containsKey(inner))) {
            Traits all = ownTraits(node);
            for (Syntax child : node.children()) {
                Traits inner = traits.getOrDefault(child, Traits.PLAIN);
                all = inner.equals(Traits.PLAIN) ? all : all.and(inner);
            }
            // What is inside a subquery belongs to that query's rows.
            traits.put(node, node instanceof Subquery ? new Traits(all.isVolatile(), true, false, "") : all);
        }
        Traits found = traits.getOrDefault(value, Traits.PLAIN);
        return tree.root() instanceof Syntax.Definition ? found.and(Traits.PINNED) : found;
    }

    private Traits ownTraits(Syntax node) throws SQLException {
        if (node instanceof Call call && VOLATILE.contains(call.function())) {
            Optional<String> anchor = names.anyColumnAt(call);
            return new Traits(true, false, anchor.isEmpty(), anchor.orElse(""));
        }
        if (node instanceof Reference reference) {
            return names.isAlias(reference) ? Traits.PINNED : Traits.PLAIN;
        }
        // The driver replaces nextval by a number, or by a window function.
        return node instanceof Call call
                        && (call.isWindow()
                                || (isAggregate(call) && !namesColumn(call))
                                || call.function().equals("NEXTVAL"))
                ? Traits.PINNED
                : Traits.PLAIN;
    }

    /** An aggregate belongs to the query whose columns it names, also from within a subquery. */
    private boolean namesColumn(Call aggregate) throws SQLException {
        for (Syntax node : aggregate.insideOut(inner -> !(inner instanceof Subquery))) {
            if (node instanceof Reference column && names.resolve(column).isPresent()) {
                return true;
            }
        }
        return false;
    }

    public static boolean isAggregate(Call call) {
        boolean isExtreme = call.function().equals("MIN") || call.function().equals("MAX");
        return isExtreme ? call.arguments().size() == 1 : AGGREGATES.contains(call.function());
    }
}
