package io.lightraft.jdbc.text;

import io.lightraft.jdbc.text.Tokens.Range;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds the uses of a column in a constraint. A function or a sort order may be spelled the same. */
final class ColumnReferences {

    /** The punctuation after which an operand begins. */
    private static final Pattern BEFORE_OPERAND = Pattern.compile("[-+*/%<>=!|&~(,.]+");

    private ColumnReferences() {}

    static boolean inRange(Tokens tokens, Range range, String column) {
        return IntStream.rangeClosed(range.first(), range.last())
                .anyMatch(at -> SqlNames.same(tokens.name(at), column) && isColumn(tokens, at));
    }

    private static boolean isColumn(Tokens tokens, int at) {
        boolean isText = tokens.word(at).startsWith("'");
        boolean isFunctionOrTable = tokens.is(at + 1, "(", ".");
        boolean isCollationOrType = tokens.is(at - 1, "COLLATE", "AS");
        boolean delimitsCase = tokens.partner(at) >= 0;
        return !isText && !isFunctionOrTable && !isCollationOrType && !delimitsCase && !isSortOrder(tokens, at);
    }

    /** SQLite allows ASC and DESC as names without quotes. */
    private static boolean isSortOrder(Tokens tokens, int at) {
        return tokens.is(at, "ASC", "DESC")
                && tokens.is(at + 1, ",", ")", "AUTOINCREMENT")
                && !BEFORE_OPERAND.matcher(tokens.word(at - 1)).matches();
    }
}
