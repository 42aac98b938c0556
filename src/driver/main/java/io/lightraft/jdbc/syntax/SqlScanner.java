package io.lightraft.jdbc.syntax;

import java.util.ArrayList;
import java.util.List;

/** Splits SQL into tokens, skipping whitespace and comments. */
public final class SqlScanner {

    public enum Kind {
        WORD,
        QUOTED,
        TEXT,
        BLOB,
        NUMBER,
        PARAMETER,
        /** Also a quote that is never closed, with the rest of the text. */
        SYMBOL,
        END
    }

    /** The longer ones come first. */
    private static final List<String> LONG_SYMBOLS =
            List.of("->>", "!~*", "->", "<=", ">=", "<>", "!=", "==", "<<", ">>", "||", "::", "!~", "~*");

    /** JDBC doubles a question mark that is no parameter. */
    private static final List<String> JSON_OPERATORS = List.of("#>>", "??|", "??&", "#>", "@>", "<@", "??");

    private static final char BYTE_ORDER_MARK = '\uFEFF';
    private static final char LAST_ASCII = 0x7F;

    private final String sql;
    private final Dialect dialect;
    private Kind kind = Kind.END;
    private int start;
    private int end;

    public SqlScanner(String sql) {
        this(sql, Dialect.SQLITE, 0);
    }

    /** Creates a scanner that begins at a position between two tokens. */
    public SqlScanner(String sql, Dialect dialect, int from) {
        this.sql = sql;
        this.dialect = dialect;
        start = from;
        end = from;
    }

    /** Moves to the next token, and returns whether there is one. */
    public boolean next() {
        boolean followsArray =
                dialect == Dialect.POSTGRESQL && end - start == "ARRAY".length() && word().equals("ARRAY");
        start = end;
        while (start < sql.length()) {
            char first = first();
            if (Character.isWhitespace(first) || first == BYTE_ORDER_MARK) {
                start++;
            } else if (first == '-' && charAt(start + 1) == '-') {
                start = indexAfter("\n", start);
            } else if (first == '/' && charAt(start + 1) == '*') {
                start = indexAfter("*/", start + 2);
            } else {
                end = start + 1;
                kind = first == '[' && !followsArray && !opensIndex() ? readQuoted(Kind.QUOTED, ']') : read(first);
                return true;
            }
        }
        end = start;
        kind = Kind.END;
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

    /** SQLite quotes names with brackets. In PostgreSQL they may follow a type or a value. */
    private boolean opensIndex() {
        char inside = charAt(start + 1);
        char before = charAt(start - 1);
        return dialect == Dialect.POSTGRESQL
                && (isDigit(inside) || inside == ']' || isInName(before) || "\")]".indexOf(before) >= 0);
    }

    /** Moves the end behind the token that begins with this character. */
    private Kind read(char first) {
        char second = charAt(end);
        if (first == '\'' || first == '"' || first == '`') {
            return readQuoted(first == '\'' ? Kind.TEXT : Kind.QUOTED, first);
        } else if ((first == 'x' || first == 'X') && second == '\'') {
            end++;
            return readQuoted(Kind.BLOB, second);
        } else if (isDigit(first) || (first == '.' && isDigit(second))) {
            return readNumber();
        } else if (dialect == Dialect.POSTGRESQL && "@<#?".indexOf(first) >= 0 && readJsonOperator()) {
            return Kind.SYMBOL;
        } else if (first == '?') {
            skipDigits();
            return Kind.PARAMETER;
        } else if (isInName(first) || ((first == ':' || first == '@') && isInName(second))) {
            skipName();
            return ":@$".indexOf(first) < 0 ? Kind.WORD : Kind.PARAMETER;
        }
        for (int i = 0; "<>=|:~*".indexOf(second) >= 0 && i < LONG_SYMBOLS.size(); i++) {
            if (sql.startsWith(LONG_SYMBOLS.get(i), start)) {
                end = start + LONG_SYMBOLS.get(i).length();
                break;
            }
        }
        return Kind.SYMBOL;
    }

    private boolean readJsonOperator() {
        for (String operator : JSON_OPERATORS) {
            if (sql.startsWith(operator, start)) {
                end = start + operator.length();
                return true;
            }
        }
        return false;
    }

    private Kind readQuoted(Kind closed, char quote) {
        for (int at = sql.indexOf(quote, end); at >= 0; at = sql.indexOf(quote, at + 2)) {
            if (quote == ']' || charAt(at + 1) != quote) { // a doubled quote continues the text
                end = at + 1;
                return closed;
            }
        }
        end = sql.length();
        return Kind.SYMBOL;
    }

    private Kind readNumber() {
        end = start;
        skipDigits();
        if (charAt(end) == '.') {
            end++;
            skipDigits();
        }
        if ((charAt(end) == 'e' || charAt(end) == 'E') && (charAt(end + 1) == '+' || charAt(end + 1) == '-')) {
            end += 2;
        }
        skipName(); // an exponent, hexadecimal digits, or separators
        return Kind.NUMBER;
    }

    private void skipDigits() {
        while (isDigit(charAt(end))) {
            end++;
        }
    }

    private void skipName() {
        while (isInName(charAt(end))) {
            end++;
        }
    }

    private char charAt(int index) {
        return index >= 0 && index < sql.length() ? sql.charAt(index) : ' ';
    }

    private int indexAfter(String closing, int from) {
        int at = sql.indexOf(closing, from);
        return at < 0 ? sql.length() : at + closing.length();
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    private static boolean isInName(char c) {
        return c > LAST_ASCII || Character.isLetterOrDigit(c) || c == '_' || c == '$';
    }

    public Kind kind() {
        return kind;
    }

    public int start() {
        return start;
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
        return Name.key(text());
    }

    /** Returns the token as a name, without its quotes. */
    public String name() {
        if (kind != Kind.TEXT && kind != Kind.QUOTED) {
            return text();
        }
        char first = first();
        String inner = sql.substring(start + 1, end - 1);
        return first == '[' || inner.indexOf(first) < 0
                ? inner
                : inner.replace("" + first + first, String.valueOf(first));
    }
}
