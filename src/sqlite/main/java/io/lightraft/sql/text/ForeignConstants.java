package io.lightraft.sql.text;

import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Empties the constants and comments that SQLite's lexer would take for names, so that a {@link StatementShape} doesn't
 * show them. What an application wrote may be PostgreSQL's SQL, or no valid SQL at all.
 */
final class ForeignConstants {

    private static final Pattern DOLLAR_QUOTE = Pattern.compile("\\$(?:[\\p{L}_][\\p{L}\\d_]*+)?\\$");

    private static final int NONE = -1;

    private final String sql;
    private final Predicate<String> isInSchema;
    private final StringBuilder output = new StringBuilder();
    private int at;
    private boolean followsArray;

    /** False after a comment that PostgreSQL would never close. */
    private boolean nestsComments = true;

    /** Where the first text in single quotes begins in the output. */
    private int firstText = NONE;

    private boolean hasUnclosedText;

    private ForeignConstants(String sql, Predicate<String> isInSchema) {
        this.sql = sql;
        this.isInSchema = isInSchema;
    }

    /** @param isCut whether the statement goes on behind this text */
    static String emptied(String sql, boolean isCut, Predicate<String> isInSchema) {
        ForeignConstants text = new ForeignConstants(sql, isInSchema);
        while (text.at < sql.length()) {
            text.readNext();
        }
        // With a stray quote, as in 'O'Hara', nobody can tell which parts were meant as values.
        boolean hasStrayQuote = text.hasUnclosedText && !isCut;
        return hasStrayQuote ? text.output.substring(0, text.firstText) + "''" : text.output.toString();
    }

    private void readNext() {
        int start = at;
        char first = sql.charAt(at);
        if ((first == '-' && sql.startsWith("--", at)) || (first == '/' && sql.startsWith("/*", at))) {
            at = first == '-' ? after("\n", at) : endOfComment();
            output.append(' ');
            return;
        }
        if (first == '\'') {
            firstText = firstText == NONE ? output.length() : firstText;
            hasUnclosedText = sql.indexOf('\'', at + 1) < 0;
        }
        if (first == '[') {
            readBrackets();
        } else if (skipForeignText()) {
            output.append("''");
        } else {
            skipOther();
            output.append(sql, start, at);
        }
        if (!Character.isWhitespace(first)) {
            followsArray = at - start == "ARRAY".length() && sql.regionMatches(true, start, "ARRAY", 0, at - start);
        }
    }

    private int endOfComment() {
        int depth = 1;
        int end = at + 2;
        while (nestsComments && depth > 0 && end < sql.length()) {
            int change = sql.startsWith("/*", end) ? 1 : sql.startsWith("*/", end) ? -1 : 0;
            depth += change;
            end += change == 0 ? 1 : 2;
        }
        nestsComments = depth == 0;
        return nestsComments ? end : after("*/", at + 2);
    }

    /** Brackets hold a name in SQLite, and an array's values or a subscript in PostgreSQL. */
    private void readBrackets() {
        int end = after("]", at);
        String content = sql.substring(at + 1, Math.max(at + 1, end - 1));
        boolean isSubscript = at > 0 && (isInName(sql.charAt(at - 1)) || ")]\"".indexOf(sql.charAt(at - 1)) >= 0);
        boolean holdsValues = followsArray || (!isInSchema.test(content) && (isSubscript || content.contains("'")));
        if (content.isEmpty() || !holdsValues) {
            output.append(sql, at, end);
            at = end;
            return;
        }
        int depth = 0;
        do {
            depth += sql.charAt(at) == '[' ? 1 : sql.charAt(at) == ']' ? -1 : 0;
            if (sql.startsWith("--", at) || sql.startsWith("/*", at)) {
                at = sql.charAt(at) == '-' ? after("\n", at) : endOfComment();
            } else if (!skipForeignText()) {
                skipOther();
            }
        } while (depth > 0 && at < sql.length());
        output.append("[?]");
    }

    /** Skips a text in dollar quotes or {@code E'…'}, if one begins here. */
    private boolean skipForeignText() {
        char first = sql.charAt(at);
        if ((first == 'E' || first == 'e') && sql.startsWith("'", at + 1)) {
            at += 2;
            while (at < sql.length() && (sql.charAt(at) != '\'' || sql.startsWith("''", at))) {
                at += sql.charAt(at) == '\\' || sql.charAt(at) == '\'' ? 2 : 1;
            }
            at = Math.min(at + 1, sql.length());
            return true;
        } else if (first != '$') {
            return false;
        }
        Matcher quote = DOLLAR_QUOTE.matcher(sql).region(at, sql.length());
        if (!quote.lookingAt()) {
            return false;
        }
        at = after(quote.group(), quote.end());
        return true;
    }

    private void skipOther() {
        char first = sql.charAt(at++);
        if (first == '\'' || first == '"' || first == '`') {
            at = after(String.valueOf(first), at);
        }
        while (isInName(first) && at < sql.length() && isInName(sql.charAt(at))) {
            at++;
        }
    }

    private static boolean isInName(char c) {
        return c >= 0x80 || Character.isLetterOrDigit(c) || c == '_' || c == '$';
    }

    private int after(String closing, int from) {
        int found = sql.indexOf(closing, from);
        return found < 0 ? sql.length() : found + closing.length();
    }
}
