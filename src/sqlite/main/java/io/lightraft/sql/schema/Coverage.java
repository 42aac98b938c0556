package io.lightraft.sql.schema;

import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The rows that an {@link UnfinishedIndex} or a {@link HelperIndex} has. It is stored as the condition of that index, so
 * SQLite keeps the index right whatever is written. No client's query repeats the condition, so no plan uses the index.
 *
 * @param keys how many keys the build has put there. Other writes don't count
 * @param rowid a name of the table's rowid, as it is written in SQL
 * @param own the condition that the finished index has; null if it covers all rows
 * @param limit the position in the {@link SortKey} before which the rows are; null if they may be anywhere
 */
public record Coverage(
        long keys,
        String rowid,
        long firstRowid,
        long lastRowid,
        @Nullable String own,
        @Nullable String limit) {

    /** No condition of a user's looks like this, as it begins right after the word WHERE. */
    private static final String ALWAYS = "1";

    private static final String UNLIMITED = ") THEN 1 END";
    private static final String BEFORE_LIMIT = ") < (";
    private static final String AFTER_LIMIT = ") END";

    private static final Pattern START =
            Pattern.compile(" /\\* (?<keys>\\d{1,18}) keys \\*/ \\+(?<rowid>(?:\"[^\"]*+\")++|\\w++)"
                    + " BETWEEN (?<first>-?\\d{1,19}) AND (?<last>-?\\d{1,19}) AND CASE WHEN \\(");

    /** Reads what {@link #sql} has written, except for the sort key. Empty for any other condition. */
    static Optional<Coverage> parse(String condition) {
        Matcher start = START.matcher(condition);
        if (!start.lookingAt()) {
            return Optional.empty();
        }
        String rest = condition.substring(start.end());
        OptionalInt ownEnd = closingParenthesis(rest);
        if (ownEnd.isEmpty()) {
            return Optional.empty();
        }
        String own = rest.substring(0, ownEnd.getAsInt());
        String then = rest.substring(own.length());
        Optional<String> limit = limitIn(then);
        if (limit.isEmpty() && !then.equals(UNLIMITED)) {
            return Optional.empty();
        }
        try {
            return Optional.of(new Coverage(
                    Long.parseLong(start.group("keys")),
                    start.group("rowid"),
                    Long.parseLong(start.group("first")),
                    Long.parseLong(start.group("last")),
                    own.equals(ALWAYS) ? null : own,
                    limit.orElse(null)));
        } catch (NumberFormatException e) {
            return Optional.empty(); // a user wrote it: no rowid is that large
        }
    }

    private static OptionalInt closingParenthesis(String text) {
        SqlLexer lexer = new SqlLexer(text);
        int depth = 0;
        for (Token token = lexer.next(); token != null; token = lexer.next()) {
            if (token.isOther('(')) {
                depth++;
            } else if (token.isOther(')') && --depth < 0) {
                return OptionalInt.of(token.start());
            }
        }
        return OptionalInt.empty();
    }

    private static Optional<String> limitIn(String text) {
        int before = text.lastIndexOf(BEFORE_LIMIT);
        if (before < 0 || !text.endsWith(AFTER_LIMIT)) {
            return Optional.empty();
        }
        return Optional.of(text.substring(before + BEFORE_LIMIT.length(), text.length() - AFTER_LIMIT.length()))
                .filter(SortKey::isPosition);
    }

    public Coverage with(long newKeys, @Nullable String newLimit) {
        return new Coverage(newKeys, rowid, firstRowid, lastRowid, own, newLimit);
    }

    /** Returns the condition. Its CASE spares the terms those rows that the index leaves out, on which they may fail. */
    public String sql(SortKey key) {
        String start = " /* " + keys + " keys */ +" + rowid + " BETWEEN " + firstRowid + " AND " + lastRowid
                + " AND CASE WHEN (" + (own == null ? ALWAYS : own);
        if (limit == null) {
            return start + UNLIMITED;
        }
        return start + ") THEN (" + String.join(", ", key.expressions()) + ", +" + rowid + BEFORE_LIMIT + limit
                + AFTER_LIMIT;
    }
}
