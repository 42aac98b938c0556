package io.lightraft.sql.transaction;

import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Long LIKE patterns make a connection replace LIKE by a version that can't use an index. When a read in a transaction does
 * that, all nodes must plan the following statements the same way.
 */
final class LongPatterns {

    /** A LIKE pattern up to this length is never too long for {@link LongTexts}. */
    private static final int FEW_CHARACTERS = 100;
    /** A LIKE pattern above this length is always too long for {@link LongTexts}. */
    private static final int MANY_CHARACTERS = 1_000;

    private LongPatterns() {}

    /** Returns a statement for the log that has no rows, and uses the long patterns of a read. */
    static Statement usedBy(Statement read) {
        List<Object> patterns = Stream.concat(
                        Stream.concat(read.positional().stream(), read.named().values().stream()),
                        SqlLexer.tokens(read.sql()).stream()
                                .filter(token -> token.kind() == Token.Kind.STRING)
                                .map(Token::text))
                .filter(value -> value instanceof String text && text.length() > FEW_CHARACTERS)
                .map(Object.class::cast)
                .toList();
        return patterns.isEmpty()
                ? Statement.of(
                        "SELECT 1 WHERE '' LIKE '" + "%x".repeat(MANY_CHARACTERS) + "'") // they came from a table
                : new Statement(
                        "SELECT 1 WHERE '' LIKE ?" + " OR '' LIKE ?".repeat(patterns.size() - 1), patterns, Map.of());
    }
}
