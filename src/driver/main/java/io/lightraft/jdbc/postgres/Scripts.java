package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.keys.RebuildScript.literal;

import java.sql.SQLException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Respells the texts and comments that SQLite would end elsewhere than PostgreSQL: dollar quotes, {@code E'…'} and nested
 * comments. This comes before a script is split, so that no other code has to know them.
 */
public final class Scripts {

    private static final Pattern DOLLAR_QUOTE = Pattern.compile("\\$([\\p{L}_][\\p{L}\\d_]*)?\\$");
    private static final Pattern UNICODE_ESCAPE = Pattern.compile("u(\\p{XDigit}{4})");
    private static final char LAST_ASCII = 0x7F;

    private final String sql;
    private final StringBuilder output = new StringBuilder();
    private int copied;
    private int at;

    /** False after a comment that PostgreSQL would never close. Such a script was written for SQLite. */
    private boolean nestsComments = true;

    private Scripts(String sql) {
        this.sql = sql;
    }

    public static String standardize(String sql) throws SQLException {
        Scripts script = new Scripts(sql);
        while (script.at < sql.length()) {
            script.readToken();
        }
        return script.copied == 0 ? sql : script.output + sql.substring(script.copied);
    }

    private void readToken() throws SQLException {
        char first = sql.charAt(at);
        if (first == '\'' || first == '"' || first == '`') {
            at = after(String.valueOf(first), at + 1);
        } else if (sql.startsWith("--", at)) {
            lineComment();
        } else if (sql.startsWith("/*", at)) {
            blockComment();
        } else if (first == '$') {
            dollarQuote();
        } else if ((first == 'E' || first == 'e') && sql.startsWith("'", at + 1)) {
            escapedText();
        } else {
            do {
                at++;
            } while (isInName(first) && at < sql.length() && isInName(sql.charAt(at)));
        }
    }

    private static boolean isInName(char c) {
        return c > LAST_ASCII || Character.isLetterOrDigit(c) || c == '_' || c == '$';
    }

    private int after(String closing, int from) {
        int found = sql.indexOf(closing, from);
        return found < 0 ? sql.length() : found + closing.length();
    }

    private void replaceUpTo(int end, String text) {
        output.append(sql, copied, at).append(text);
        copied = end;
        at = end;
    }

    private void lineComment() {
        while (at < sql.length() && sql.charAt(at) != '\n' && sql.charAt(at) != '\r') {
            at++;
        }
        if (sql.startsWith("\r", at) && !sql.startsWith("\r\n", at)) {
            replaceUpTo(at + 1, "\n");
        }
    }

    private void blockComment() {
        int plainEnd = after("*/", at + 2);
        int depth = 1;
        int end = at + 2;
        while (nestsComments && depth > 0 && end < sql.length()) {
            boolean opens = sql.startsWith("/*", end);
            if (opens || sql.startsWith("*/", end)) {
                depth += opens ? 1 : -1;
                end++;
            }
            end++;
        }
        nestsComments = depth == 0;
        if (nestsComments && end != plainEnd) {
            replaceUpTo(end, "/*" + sql.substring(at + 2, end - 2).replace('*', ' ') + " */");
        } else {
            at = plainEnd;
        }
    }

    private void dollarQuote() throws SQLException {
        Matcher quote = DOLLAR_QUOTE.matcher(sql).region(at, sql.length());
        if (!quote.lookingAt()) {
            at++;
            return;
        }
        int close = sql.indexOf(quote.group(), quote.end());
        if (close < 0) {
            throw unclosed(quote.group());
        }
        replaceUpTo(close + quote.group().length(), " " + literal(sql.substring(quote.end(), close)));
    }

    private SQLException unclosed(String opening) {
        return new Refusal(
                        sql.substring(at),
                        "The text that begins with " + opening
                                + " has no end. If a tool has split it at a semicolon, use single quotes.")
                .within(sql);
    }

    private void escapedText() throws SQLException {
        StringBuilder text = new StringBuilder();
        int next = at + 2;
        while (next < sql.length()) {
            char c = sql.charAt(next++);
            if (c == '\\' && next < sql.length()) {
                next = unescape(next, text);
            } else if (c != '\'') {
                text.append(c);
            } else if (sql.startsWith("'", next)) {
                text.append(sql.charAt(next++));
            } else {
                if (text.codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE)) {
                    throw Invalid.statement(
                            Invalid.SYNTAX,
                            "The text " + Refusal.shortened(sql.substring(at, next))
                                    + " has half of a surrogate pair. Write the character itself.");
                }
                replaceUpTo(next, literal(text.toString()));
                return;
            }
        }
        throw unclosed("E'");
    }

    /** Adds the character that follows a backslash, and returns the position after it. */
    private int unescape(int from, StringBuilder text) throws SQLException {
        Matcher unicode = UNICODE_ESCAPE.matcher(sql).region(from, sql.length());
        if (unicode.lookingAt()) {
            text.append((char) Integer.parseInt(unicode.group(1), 16));
            return unicode.end();
        }
        char c = sql.charAt(from);
        if ("01234567xuU".indexOf(c) >= 0) {
            throw new Refusal(sql.substring(at, from + 1), "Write the character itself.").within(sql);
        }
        int control = "bfnrt".indexOf(c);
        text.append(control < 0 ? c : "\b\f\n\r\t".charAt(control));
        return from + 1;
    }
}
