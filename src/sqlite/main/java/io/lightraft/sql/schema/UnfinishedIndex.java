package io.lightraft.sql.schema;

import io.lightraft.sql.text.SchemaText;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The state of a CREATE INDEX CONCURRENTLY, all of which is in the definition of its index. That is a partial index with
 * a condition such as {@code +rowid < 5000}, so SQLite keeps it right for the rows that it has so far. No query repeats
 * that condition, so no plan uses the index. Whatever copies, renames or drops the index does the same to its build.
 *
 * @param finished the definition that the index gets in the end
 * @param rowid a name of the table's rowid, as it is written in SQL
 * @param next the lowest rowid that the index does not cover yet
 * @param rows how many of the table's rows the build has read
 * @param percent how far {@code next} is on its way from the lowest rowid to the highest
 */
public record UnfinishedIndex(String finished, String rowid, long next, long rows, int percent) {

    private static final String WHERE = "WHERE";

    private static final Pattern CONDITION = Pattern.compile(
            Pattern.quote(SchemaText.UNFINISHED) + "(?<rows>\\d{1,18}) rows, (?<percent>\\d{1,3})% \\*/"
                    + " \\+(?<rowid>(?:\"[^\"]*+\")++|[^\\s\"]++) < (?<next>-?\\d{1,19})(?: AND \\((?<own>.*)\\))?",
            Pattern.DOTALL);

    /** Returns the state of an index that has no rows yet. */
    public static UnfinishedIndex empty(String finished, String rowid) {
        return new UnfinishedIndex(finished, rowid, Long.MIN_VALUE, 0, 0);
    }

    /** Returns empty for anything but an unfinished index. */
    public static Optional<UnfinishedIndex> of(@Nullable SchemaObject object) {
        if (object == null
                || object.type() != SchemaObject.Type.INDEX
                || !object.sql().contains(SchemaText.UNFINISHED)) {
            return Optional.empty();
        }
        String condition = SchemaText.index(object.sql()).condition();
        if (condition == null || !object.sql().endsWith(condition)) {
            return Optional.empty();
        }
        Matcher parts = CONDITION.matcher(condition);
        return parts.matches() ? parse(withoutEnd(object.sql(), condition.length()), parts) : Optional.empty();
    }

    /** @param start the definition up to and including WHERE */
    private static Optional<UnfinishedIndex> parse(String start, Matcher parts) {
        String own = parts.group("own");
        if (own != null && !staysInParentheses(own)) {
            return Optional.empty();
        }
        try {
            return Optional.of(new UnfinishedIndex(
                    own == null ? withoutEnd(start, WHERE.length()).stripTrailing() : start + own,
                    parts.group("rowid"),
                    Long.parseLong(parts.group("next")),
                    Long.parseLong(parts.group("rows")),
                    Integer.parseInt(parts.group("percent"))));
        } catch (NumberFormatException e) {
            return Optional.empty(); // a user wrote it: no rowid is that large
        }
    }

    /** A user may write such a definition too, and in {@code AND (a) OR (b)} the rowid limits nothing. */
    private static boolean staysInParentheses(String condition) {
        int depth = 0;
        for (Token token : SqlLexer.tokens(condition)) {
            if (token.isOther('(')) {
                depth++;
            } else if (token.isOther(')') && --depth < 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns the condition that the finished index has; null if it covers all rows. */
    public @Nullable String ownCondition() {
        return SchemaText.index(finished).condition();
    }

    /** Returns the definition that stands for this state. */
    public String sql() {
        String limit = SchemaText.UNFINISHED + rows + " rows, " + percent + "% */ +" + rowid + " < " + next;
        String own = ownCondition();
        return own == null
                ? finished + " " + WHERE + limit
                : withoutEnd(finished, own.length()) + limit + " AND (" + own + ")";
    }

    private static String withoutEnd(String text, int length) {
        return text.substring(0, text.length() - length);
    }
}
