package io.lightraft.jdbc.syntax;

import io.lightraft.jdbc.syntax.Expression.Parameter;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A text and its tree. Immutable.
 *
 * @param nodes all of them, each after its children
 * @param parameters in the order of the text
 * @param sharedNumbers the numbers that several parameters have
 * @param reservedNames the names that SQLite takes for keywords unless they are quoted
 * @param sortTerms by the places of their values
 * @param rangeKeys the sort keys of the windows whose RANGE has an offset
 */
public record SyntaxTree(
        String sql,
        Syntax root,
        List<Syntax> nodes,
        List<Parameter> parameters,
        Set<Integer> sharedNumbers,
        List<Span> reservedNames,
        Map<Span, Syntax.SortTerm> sortTerms,
        List<Expression> rangeKeys) {

    /** How deeply parentheses, calls and CASE may be nested. A chain such as {@code a OR b OR c} is one level. */
    public static final int MAX_DEPTH = 1_000;

    /** The parser needs that much more of the stack for a subquery. */
    static final int LEVELS_OF_QUERY = 10;

    static final String TOO_COMPLEX = "54001";

    /**
     * Parses one statement. Returns empty if the grammar doesn't have it.
     *
     * @throws SQLException if it is nested too deeply
     */
    public static Optional<SyntaxTree> parse(String sql, Dialect dialect) throws SQLException {
        return parse(sql, dialect, false);
    }

    /** Like {@link #parse}, for an expression or a constraint. The root is a {@link Syntax.Definition}. */
    public static Optional<SyntaxTree> parseDefinition(String sql, Dialect dialect) throws SQLException {
        return parse(sql, dialect, true);
    }

    private static Optional<SyntaxTree> parse(String sql, Dialect dialect, boolean isDefinition) throws SQLException {
        TokenReader in = new TokenReader(sql, dialect);
        StatementParser parser = new StatementParser(sql, in, dialect);
        try {
            Syntax root = isDefinition ? parser.definition() : parser.statement();
            return Optional.of(new SyntaxTree(
                            sql,
                            root,
                            root.insideOut(any -> true),
                            parser.expressions.parameters,
                            sharedNumbers(parser.expressions.parameters),
                            in.reservedNames,
                            parser.expressions.sortTerms,
                            parser.expressions.rangeKeys))
                    .filter(tree -> in.isAtEnd());
        } catch (TokenReader.Mismatch e) {
            return Optional.empty();
        } catch (StackOverflowError e) { // the parser has changed nothing but its own state
            throw new SQLException(
                    "The statement is nested too deeply for this thread's stack. Remove parentheses, or raise -Xss.",
                    TOO_COMPLEX,
                    e);
        }
    }

    private static Set<Integer> sharedNumbers(List<Parameter> parameters) {
        Set<Integer> seen = new HashSet<>();
        Set<Integer> shared = new HashSet<>();
        for (Parameter parameter : parameters) {
            if (!seen.add(parameter.number())) {
                shared.add(parameter.number());
            }
        }
        return shared;
    }

    /** Returns the place of the token at which the grammar of statements ends. It is empty at the end of the text. */
    public static Span endOfGrammar(String sql, Dialect dialect) throws SQLException {
        TokenReader in = new TokenReader(sql, dialect);
        try {
            new StatementParser(sql, in, dialect).statement();
        } catch (TokenReader.Mismatch e) {
            // The reader has stopped at that token.
        }
        return in.peek(0).span();
    }

    /** Like {@link Syntax#all} of the root, without another walk. */
    public <T extends Syntax> List<T> all(Class<T> kind) {
        return nodes.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** Whether no other parameter has the same value, so that it can be converted for this place. */
    public boolean isOnlyUse(Parameter parameter) {
        return !sharedNumbers.contains(parameter.number());
    }

    /** Whether a value is a whole term of an ORDER BY. */
    public boolean isSortedBy(Expression value) {
        return sortTerms.containsKey(value.span());
    }

    /** Whether a node is in the target of an upsert. */
    public boolean namesIndex(Syntax node) {
        return root instanceof Syntax.Insert insert
                && insert.upserts().stream()
                        .flatMap(upsert -> upsert.target().stream())
                        .anyMatch(term -> term.span().contains(node.span()));
    }

    /** Returns a part of the text as it was written. */
    public String source(Span span) {
        return sql.substring(span.start(), span.end());
    }

    public String source(Syntax node) {
        return source(node.span());
    }
}
