package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Row;
import io.lightraft.jdbc.syntax.Expression.Unary;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Definition;
import io.lightraft.jdbc.syntax.SyntaxTree;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Tells whether an expression is part of an index. SQLite uses a partial index, or one on an expression, only for a
 * statement that repeats it, so such an expression must not be rewritten.
 */
public final class IndexedExpressions {

    private final TableColumn.Catalog catalog;
    private final Terms terms;

    /** The shapes of all expressions within the indexes, by table. */
    private final Map<String, Set<String>> indexes = new HashMap<>();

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

    private Set<String> shapesOf(String table) throws SQLException {
        Set<String> shapes = indexes.get(table);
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
    private String shape(Syntax expression) {
        StringBuilder shape = new StringBuilder();
        Deque<Syntax> waiting = new ArrayDeque<>(List.of(expression));
        while (!waiting.isEmpty()) {
            Syntax node = waiting.pop();
            if (node instanceof Expression value) {
                node = Terms.expression(terms.bare(value)).orElse(value.bare());
            }
            node.children().forEach(waiting::push);
            if (!(node instanceof Row || node instanceof Definition)) {
                shape.append(word(node))
                        .append(' ')
                        .append(node.children().size())
                        .append(' ');
            }
        }
        return shape.toString();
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
