package io.lightraft.jdbc.text;

import java.util.ArrayList;
import java.util.List;

/** Splits SQL into tokens, skipping whitespace and comments. */
public final class SqlScanner {

    private static final char BYTE_ORDER_MARK = '\uFEFF';
    private static final char LAST_ASCII = 0x7F;

    private final String sql;
    private int start;
    private int end;

    public SqlScanner(String sql) {
        this(sql, 0);
    }

    /** Creates a scanner that begins at a position between two tokens. */
    SqlScanner(String sql, int from) {
        this.sql = sql;
        end = from;
    }

    /** Moves to the next token, and returns whether there is one. */
    public boolean next() {
        start = end;
        while (start < sql.length()) {
            if (sql.startsWith("--", start)) {
                start = indexAfter("\n", start);
            } else if (sql.startsWith("/*", start)) {
                start = indexAfter("*/", start + 2);
            } else if (Character.isWhitespace(sql.charAt(start)) || sql.charAt(start) == BYTE_ORDER_MARK) {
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
        while (scanner.next()) {
            if (!scanner.isSemicolon()) {
                int from = scanner.start;
                scanner.skipStatement();
                statements.add(sql.substring(from, scanner.start));
            }
        }
        return statements;
    }

    /** Moves from a statement's first token to its semicolon, or to the end of the text. */
    private void skipStatement() {
        if (skipCreateTrigger()) {
            skipTriggerBody();
        } else {
            skipToSemicolon();
        }
    }

    private boolean skipCreateTrigger() {
        if (!skipKeyword("CREATE")) {
            return false;
        }
        if (!skipKeyword("TEMP")) {
            skipKeyword("TEMPORARY");
        }
        return skipKeyword("TRIGGER");
    }

    /** A trigger ends with {@code ; END ;}. Any other END belongs to a CASE. */
    private void skipTriggerBody() {
        while (hasToken()) {
            skipToSemicolon();
            next();
            if (skipKeyword("END") && isSemicolon()) {
                return;
            }
        }
    }

    private void skipToSemicolon() {
        while (hasToken() && !isSemicolon()) {
            next();
        }
    }

    /** Moves on if the token is that keyword, and returns whether it was. */
    private boolean skipKeyword(String keyword) {
        boolean matches = word().equals(keyword);
        if (matches) {
            next();
        }
        return matches;
    }

    private boolean hasToken() {
        return start < sql.length();
    }

    private boolean isSemicolon() {
        return hasToken() && first() == ';';
    }

    private int endOfToken() {
        return switch (first()) {
            case '\'', '"', '`' -> endOfQuoted();
            case '[' -> indexAfter("]", start);
            case '?' -> endOfDigits();
            case ':' -> isCast() ? start + 2 : endOfName();
            default -> isParameter() || isNameChar(first()) ? endOfName() : start + 1;
        };
    }

    private int endOfQuoted() {
        char quote = first();
        int at = start;
        while (at < sql.length() && sql.charAt(at) == quote) { // a doubled quote continues the text
            at = indexAfter(String.valueOf(quote), at + 1);
        }
        return at;
    }

    private int endOfDigits() {
        int at = start + 1;
        while (at < sql.length() && Character.isDigit(sql.charAt(at))) {
            at++;
        }
        return at;
    }

    private int endOfName() {
        int at = start + 1;
        while (at < sql.length() && (isNameChar(sql.charAt(at)) || sql.charAt(at) == '$')) {
            at++;
        }
        return at;
    }

    private int indexAfter(String closing, int from) {
        int at = sql.indexOf(closing, from);
        return at < 0 ? sql.length() : at + closing.length();
    }

    private static boolean isNameChar(char c) {
        return Character.isLetterOrDigit(c) || c == '_' || c > LAST_ASCII;
    }

    /** Whether the token is a parameter, to which a value can be bound. */
    public boolean isParameter() {
        char first = first();
        return first == '?' || (first == ':' && !isCast()) || first == '@' || first == '$';
    }

    /** PostgreSQL's {@code ::}, which SQLite refuses. */
    private boolean isCast() {
        return sql.startsWith("::", start);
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
        return SqlNames.upper(text());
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
