package io.lightraft.sql.text;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds uses of the current time or the local time zone in an index, a CHECK or a generated column, which may depend
 * only on the row. It finds only those that are written out: 'now', or no time argument at all. SQLite's own date
 * functions notice this when they run, but Lightraft's replacements can't.
 */
final class CurrentTimeInSchema {

    private static final Pattern STORES_ROWS =
            Pattern.compile("(?is)create (unique )?index .*|(create|alter) table (?!.* as (select|with|values) ).*");

    private static final Pattern CALL =
            Pattern.compile("(?i)\\b(date|time|datetime|julianday|unixepoch|timediff|strftime)"
                    + " \\( (\\)|[^()]*'(now|localtime|utc)'|(?<=strftime \\( )'[^']*' \\))"
                    + "|\\bsession_offset(_of_local)?[\"`\\]]? \\(");

    private CurrentTimeInSchema() {}

    /**
     * Returns why a definition is refused, or null if it is fine.
     *
     * @param tokens of a CREATE or ALTER statement
     */
    static @Nullable String complaint(List<Token> tokens) {
        String text = withoutDefaults(tokens);
        return STORES_ROWS.matcher(text).matches() && CALL.matcher(text).find()
                ? "the current time and the zones 'localtime' and 'utc' can't be used in an index, a"
                        + " CHECK or a generated column, because they are not deterministic; store the time in"
                        + " a column with a DEFAULT instead"
                : null;
    }

    /** Returns the text without its DEFAULT clauses, which are allowed to use the current time. */
    private static String withoutDefaults(List<Token> tokens) {
        StringBuilder text = new StringBuilder();
        int depth = 0;
        for (int i = 0; i < tokens.size(); i++) {
            Token token = tokens.get(i);
            if (depth > 0 || i > 0 && tokens.get(i - 1).isWord("DEFAULT")) {
                depth = Math.max(0, depth + (token.isOther('(') ? 1 : token.isOther(')') ? -1 : 0));
            } else {
                text.append(token.source(), token.start(), token.end()).append(' ');
            }
        }
        return text.toString();
    }
}
