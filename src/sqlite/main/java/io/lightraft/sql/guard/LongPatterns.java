package io.lightraft.sql.guard;

import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.util.List;
import java.util.stream.Stream;

/** Judges the LIKE and GLOB patterns of a statement for {@link LongTexts}. */
final class LongPatterns {

    /** The lowered limit on the length of a pattern. */
    static final int SHORT_BYTES = 500;

    /** SQLite counts a pattern in bytes, of which a character takes up to four. */
    private static final int SHORT_CHARS = SHORT_BYTES / 4;

    private LongPatterns() {}

    /** Counts the words LIKE and GLOB in a statement. */
    static long count(String sql) {
        return SqlLexer.tokens(sql).stream()
                .filter(token -> token.isWord("LIKE") || token.isWord("GLOB"))
                .count();
    }

    /** Whether a statement has long texts, all of which are short from their first wildcard on. */
    static boolean hasOnlyLongPrefixes(Statement statement) {
        List<String> longTexts =
                texts(statement).filter(text -> text.length() > SHORT_CHARS).toList();
        return !longTexts.isEmpty() && longTexts.stream().allMatch(text -> lengthFromWildcard(text) <= SHORT_CHARS);
    }

    private static int lengthFromWildcard(String text) {
        int wildcard = 0;
        while (wildcard < text.length() && "%*".indexOf(text.charAt(wildcard)) < 0) {
            wildcard++;
        }
        return text.length() - wildcard;
    }

    private static Stream<String> texts(Statement statement) {
        return Stream.concat(
                Stream.concat(statement.positional().stream(), statement.named().values().stream())
                        .filter(String.class::isInstance)
                        .map(String.class::cast),
                SqlLexer.tokens(statement.sql()).stream()
                        .filter(token -> token.kind() == Token.Kind.STRING)
                        .map(Token::text));
    }
}
