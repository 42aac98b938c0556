package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Unary;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Definition;
import io.lightraft.jdbc.syntax.SyntaxTree;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Tells whether an expression is part of an index. SQLite uses a partial index, or one on an expression, only for a
 * statement that repeats it, so such an expression must not be rewritten.
 */
public final class IndexedExpressions {

    private record Shape(String word, List<Integer> parts) {}

    private final TableColumn.Catalog catalog;
    private final Terms terms;

    /** The shapes of all expressions within the indexes, by table. */
    private final Map<String, Set<Integer>> indexes = new HashMap<>();

    /** Each distinct shape has a number, so that of a node is found from its children's. */
    private final Map<Shape, Integer> numbers = new HashMap<>();

    private final IdentityHashMap<Syntax, Integer> known = new IdentityHashMap<>();

    /** @param terms those of the statement's expressions */
    public IndexedExpressions(TableColumn.Catalog catalog, Terms terms) {
        this.catalog = catalog;
        this.terms = terms;
    }

    /** Whether an index of a table has the expression. */
    public boolean contains(String table, Syntax expression) throws SQLException {
        return hasAny(table) && shapesOf(table).contains(shape(expression));
    }

    /** Like {@link #contains}, for an expression that has been printed. */
    public boolean containsPrinted(String table, String sql) throws SQLException {
        Optional<SyntaxTree> tree = hasAny(table) ? SyntaxTree.parseDefinition(sql, Dialect.SQLITE) : Optional.empty();
        return tree.isPresent() && contains(table, tree.get().root());
    }

    private boolean hasAny(String table) throws SQLException {
        return !table.isEmpty() && !shapesOf(table).isEmpty();
    }

    private Set<Integer> shapesOf(String table) throws SQLException {
        Set<Integer> shapes = indexes.get(table);
        if (shapes == null) {
            shapes = new HashSet<>();
            for (String definition : catalog.definitions(table)) {
                if (isIndex(definition)) {
                    SyntaxTree.parse(definition, Dialect.SQLITE).stream()
                            .flatMap(index -> index.all(Expression.class).stream())
                            .filter(part -> !(part instanceof Reference))
                            .map(this::shape)
                            .forEach(shapes::add);
                }
            }
            indexes.put(table, shapes);
        }
        return shapes;
    }

    static boolean isIndex(String definition) {
        return definition.startsWith("CREATE INDEX") || definition.startsWith("CREATE UNIQUE INDEX");
    }

    /** Leaves out what doesn't matter to SQLite: spaces, parentheses, qualifiers, and the quotes and case of names. */
    private int shape(Syntax expression) {
        for (Syntax node : expression.insideOut(inner -> !known.containsKey(inner))) {
            Syntax sent = node instanceof Expression value
                    ? Terms.expression(terms.bare(value)).orElse(value.bare())
                    : node;
            List<Integer> parts = sent.children().stream().map(known::get).toList();
            boolean isOnePart = sent instanceof Definition && parts.size() == 1;
            known.put(
                    node,
                    isOnePart
                            ? parts.get(0)
                            : numbers.computeIfAbsent(new Shape(word(sent), parts), unused -> numbers.size()));
        }
        return Objects.requireNonNull(known.get(expression));
    }

    private static String word(Syntax node) {
        if (node instanceof Reference reference) {
            return reference.name().key();
        } else if (node instanceof Literal literal) {
            return literal.kind() + literal.value();
        } else if (node instanceof Call call) {
            return call.function();
        } else if (node instanceof Binary binary) {
            return binary.operator();
        } else if (node instanceof Unary unary) {
            return unary.operator();
        }
        return node.getClass().getSimpleName() + Comparison.of(node).map(Comparison::isNegated);
    }
}
