package io.lightraft.server.shell;

import io.lightraft.sql.memory.HeapBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits the arguments of a dot command into words, as sqlite3 does. */
final class CommandWords {

    /** Matches a word or a quoted string. Backslash escapes work only in double quotes. Without its {@code +}, the repeated group would take stack for each character. */
    private static final Pattern WORD = Pattern.compile("\"((?:\\\\.|[^\"])*+)\"?|'([^']*)'?|(\\S+)", Pattern.DOTALL);

    private static final Pattern ESCAPE = Pattern.compile("\\\\(.)", Pattern.DOTALL);
    private static final String ESCAPED = "abtnvfr";
    private static final String UNESCAPED = "\u0007\b\t\n\u000B\f\r";

    /** The heap that a word takes besides its letters, with room for a copy. */
    private static final int WORD_BYTES = 128;

    private CommandWords() {}

    static List<String> of(String text) {
        HeapBudget.OF_PROCESS.checkFits(
                WORD_BYTES * WORD.matcher(text).results().count());
        List<String> words = new ArrayList<>();
        Matcher word = WORD.matcher(text);
        while (word.find()) {
            words.add(
                    word.group(1) != null
                            ? ESCAPE.matcher(word.group(1)).replaceAll(CommandWords::unescaped)
                            : word.group(2) != null ? word.group(2) : word.group(3));
        }
        return words;
    }

    private static String unescaped(MatchResult escape) {
        int known = ESCAPED.indexOf(escape.group(1));
        return Matcher.quoteReplacement(known < 0 ? escape.group(1) : UNESCAPED.substring(known, known + 1));
    }
}
