package io.lightraft.sql.guard;

import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A group of functions that are slow on long texts. It finds their calls in a text by name, without parsing it. */
final class SlowCalls {

    /** The length limit of a text without slow calls. */
    static final int NO_LIMIT = Integer.MAX_VALUE;

    /** Functions that have a replacement for long texts. */
    static final SlowCalls REPLACEABLE = new SlowCalls(Map.of(
            "trim", 4_000,
            "ltrim", 4_000,
            "rtrim", 4_000,
            "charindex", 4_000,
            "strfilter", 4_000,
            "unhex", 20_000,
            "instr", 200_000,
            "replace", 200_000));

    /** Functions with quadratic time that have no replacement. A write that exceeds their limit is heavy. */
    static final SlowCalls PATCHES = new SlowCalls(Map.of("json_patch", 100_000, "jsonb_patch", 100_000));

    /** The letters in which the names of all those functions end. They rule out most other calls quickly. */
    private static final String LAST_LETTERS = "mxrehMXREH";

    /** By function name, the text length up to which a call takes at most a few tenths of a second. */
    private final Map<String, Integer> functions;

    private SlowCalls(Map<String, Integer> functions) {
        this.functions = functions;
    }

    /** Returns the lowest length limit of the calls in a statement, or {@link #NO_LIMIT} if it has no slow call. */
    int limitOf(String text) {
        String sql = withoutComments(text);
        int callLimit = NO_LIMIT;
        for (int open = sql.indexOf('('); open >= 0; open = sql.indexOf('(', open + 1)) {
            String name = nameBefore(sql, open);
            Integer known = name == null ? null : functions.get(name);
            if (known != null && hasSeveralArguments(sql, open + 1)) {
                callLimit = Math.min(callLimit, known);
            }
        }
        return callLimit;
    }

    /** Returns the name before a parenthesis in lower case, or null if it can't be that of a slow function. */
    private static @Nullable String nameBefore(String sql, int open) {
        int end = open;
        while (end > 0 && isSpaceOrClosingQuote(sql.charAt(end - 1))) {
            end--;
        }
        if (end == 0 || LAST_LETTERS.indexOf(sql.charAt(end - 1)) < 0) {
            return null;
        }
        int start = end;
        while (start > 0 && isPartOfName(sql.charAt(start - 1))) {
            start--;
        }
        return sql.substring(start, end).toLowerCase(Locale.ROOT);
    }

    private static boolean isSpaceOrClosingQuote(char c) {
        return c <= ' ' || "\"`]".indexOf(c) >= 0;
    }

    private static boolean isPartOfName(char c) {
        return Character.isLetterOrDigit(c) || c == '_';
    }

    private static String withoutComments(String sql) {
        if (!sql.contains("/*") && !sql.contains("--")) {
            return sql;
        }
        StringBuilder rest = new StringBuilder(sql.length());
        SqlLexer lexer = new SqlLexer(sql);
        for (Token token = lexer.next(); token != null; token = lexer.next()) {
            rest.append(sql, token.start(), token.end()).append(' ');
        }
        return rest.toString();
    }

    /**
     * Whether a call may have several arguments. It is false only if a quick scan proves otherwise, as for trim(x),
     * which is harmless and by far the most common.
     */
    private static boolean hasSeveralArguments(String sql, int at) {
        int i = at;
        while (i < sql.length() && "(),'\"".indexOf(sql.charAt(i)) < 0) {
            i++;
        }
        return i == sql.length() || sql.charAt(i) != ')';
    }
}
