package io.lightraft.jdbc.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Splits SQL into tokens, skipping whitespace and comments. */
public final class SqlScanner {

    /** How many characters at the start of a statement are enough to recognize CREATE TRIGGER. */
    private static final Pattern TRIGGER = Pattern.compile("CREATE (TEMP |TEMPORARY )?TRIGGER ");

    private static final int MAX_TRIGGER_CHARS = "CREATE TEMPORARY TRIGGER x".length();

    private final String sql;
    private int start;
    private int end;

    public SqlScanner(String sql) {
        this.sql = sql;
    }

    /** Moves to the next token, and returns whether there is one. */
    public boolean next() {
        start = end;
        while (start < sql.length()) {
            if (sql.startsWith("--", start)) {
                start = indexAfter("\n", start);
            } else if (sql.startsWith("/*", start)) {
                start = indexAfter("*/", start + 2);
            } else if (Character.isWhitespace(sql.charAt(start)) || sql.charAt(start) == '\uFEFF') {
                start++;
            } else {
                end = endOfToken();
                return true;
            }
        }
        end = start;
        return false;
    }

    /** Splits SQL into statements, without their semicolons. The statements in a trigger's body stay in the trigger. */
    public static List<String> statements(String sql) {
        List<String> statements = new ArrayList<>();
        SqlScanner scanner = new SqlScanner(sql);
        int from = -1;
        String words = "";
        String before = "";
        while (scanner.next()) {
            boolean ends = scanner.first() == ';';
            if (ends && from >= 0 && (!TRIGGER.matcher(words).lookingAt() || before.equals("; END"))) {
                statements.add(sql.substring(from, scanner.start));
                from = -1;
                words = "";
            } else if (!ends || from >= 0) {
                from = from < 0 ? scanner.start : from;
                words = words.length() < MAX_TRIGGER_CHARS ? words + scanner.word() + " " : words;
            }
            before = before.substring(before.lastIndexOf(' ') + 1) + " " + scanner.word();
        }
        if (from >= 0) {
            statements.add(sql.substring(from));
        }
        return statements;
    }

    private int endOfToken() {
        char first = first();
        if (first == '\'' || first == '"' || first == '`') {
            int close = indexAfter(String.valueOf(first), start + 1);
            while (close < sql.length() && sql.charAt(close) == first) { // a doubled quote is an escaped quote
                close = indexAfter(String.valueOf(first), close + 1);
            }
            return close;
        } else if (first == '[') {
            return indexAfter("]", start);
        }
        int at = start + 1;
        if (first == '?') {
            while (at < sql.length() && Character.isDigit(sql.charAt(at))) {
                at++;
            }
        } else if (isParameter() || isOfName(first)) {
            while (at < sql.length() && (isOfName(sql.charAt(at)) || sql.charAt(at) == '$')) {
                at++;
            }
        }
        return at;
    }

    private int indexAfter(String closing, int from) {
        int at = sql.indexOf(closing, from);
        return at < 0 ? sql.length() : at + closing.length();
    }

    private static boolean isOfName(char c) {
        return Character.isLetterOrDigit(c) || c == '_' || c > 0x7F;
    }

    /** Whether the token is a parameter, to which a value can be bound. */
    public boolean isParameter() {
        char first = first();
        return first == '?' || first == ':' || first == '@' || first == '$';
    }

    /** Returns the position just after the token. */
    public int end() {
        return end;
    }

    public char first() {
        return sql.charAt(start);
    }

    /** Returns the token exactly as written. */
    public String text() {
        return sql.substring(start, end);
    }

    /**
     * Returns the token in upper case, to compare with keywords. A quoted name keeps its quotes, so it never matches.
     */
    public String word() {
        return text().toUpperCase(Locale.ROOT);
    }

    /** Returns the token as a name, without its quotes. */
    public String name() {
        String text = text();
        char first = first();
        if (text.length() < 2 || "'\"`[".indexOf(first) < 0) {
            return text;
        }
        String inner = text.substring(1, text.length() - 1);
        return first == '[' ? inner : inner.replace("" + first + first, String.valueOf(first));
    }
}
