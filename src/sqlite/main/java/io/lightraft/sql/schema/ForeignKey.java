package io.lightraft.sql.schema;

import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A foreign key as declared.
 *
 * @param parentColumns empty if it refers to the parent's primary key
 */
public record ForeignKey(List<String> columns, String parent, List<String> parentColumns) {

    /** Whether a definition has a key that is only checked at COMMIT. SQLite doesn't say which one that is. */
    public static boolean anyIsDeferredIn(String definition) {
        if (!AsciiCase.contains(definition, "deferred")) {
            return false;
        }
        List<Token> tokens = SqlLexer.tokens(definition);
        return IntStream.range(1, tokens.size())
                .anyMatch(i ->
                        tokens.get(i - 1).isWord("INITIALLY") && tokens.get(i).isWord("DEFERRED"));
    }
}
