package io.lightraft.sql.transaction.statement;

import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Long LIKE patterns make a connection replace LIKE by a version that can't use an index. When a read in a transaction does
 * that, all nodes must plan the following statements the same way.
 */
public final class LongPatterns {

    /** A LIKE pattern up to this length is never too long for {@link LongTexts}. */
    private static final int FEW_CHARACTERS = 100;
    /** A LIKE pattern above this length is always too long for {@link LongTexts}. */
    private static final int MANY_CHARACTERS = 1_000;

    private LongPatterns() {}

    /** Returns a statement for the log that has no rows, and uses the long patterns of a read. */
    public static Statement usedBy(Statement read) {
        List<Object> patterns = longTexts(read);
        if (patterns.isEmpty()) { // they came from a table, so any pattern that is too long has to do
            return Statement.of("SELECT 1 WHERE '' LIKE '" + "%x".repeat(MANY_CHARACTERS) + "'");
        }
        String sql = "SELECT 1 WHERE '' LIKE ?" + " OR '' LIKE ?".repeat(patterns.size() - 1);
        return new Statement(sql, patterns, Map.of());
    }

    /** Returns the parameter values and string literals of a statement that may be too long as patterns. */
    private static List<Object> longTexts(Statement read) {
        List<@Nullable Object> values = new ArrayList<>(read.positional());
        values.addAll(read.named().values());
        for (Token token : SqlLexer.tokens(read.sql())) {
            if (token.kind() == Token.Kind.STRING && token.end() - token.start() > FEW_CHARACTERS) {
                values.add(token.text());
            }
        }
        List<Object> texts = new ArrayList<>();
        for (Object value : values) {
            if (value instanceof String text && text.length() > FEW_CHARACTERS) {
                texts.add(text);
            }
        }
        return texts;
    }
}
