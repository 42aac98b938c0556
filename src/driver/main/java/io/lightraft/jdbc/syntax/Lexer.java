package io.lightraft.jdbc.syntax;

import java.util.ArrayList;
import java.util.List;

/** Splits SQL into the tokens of the grammar. */
final class Lexer {

    enum Kind {
        WORD,
        QUOTED,
        TEXT,
        BLOB,
        NUMBER,
        PARAMETER,
        SYMBOL,
        END
    }

    /**
     * @param word a word in upper case, or a symbol; otherwise ""
     * @param text without its quotes
     */
    record Token(Kind kind, String word, String text, Span span) {}

    /** The longer ones come first. */
    private static final List<String> LONG_SYMBOLS =
            List.of("->>", "!~*", "->", "<=", ">=", "<>", "!=", "==", "<<", ">>", "||", "::", "!~", "~*");

    private static final char BYTE_ORDER_MARK = '\uFEFF';
    private static final char LAST_ASCII = 0x7F;

    private final String sql;
    private final Dialect dialect;
    final List<Token> tokens = new ArrayList<>();

    private int at;

    Lexer(String sql, Dialect dialect) {
        this.sql = sql;
        this.dialect = dialect;
        while (at < sql.length()) {
            char first = sql.charAt(at);
            if (Character.isWhitespace(first) || first == BYTE_ORDER_MARK) {
                at++;
            } else if (sql.startsWith("--", at)) {
                at = after("\n", at);
            } else if (sql.startsWith("/*", at)) {
                at = after("*/", at + 2);
            } else {
                tokens.add(token(first));
            }
        }
        tokens.add(new Token(Kind.END, "", "", new Span(at, at)));
    }

    private int after(String closing, int from) {
        int found = sql.indexOf(closing, from);
        return found < 0 ? sql.length() : found + closing.length();
    }

    private char charAt(int index) {
        return index >= 0 && index < sql.length() ? sql.charAt(index) : ' ';
    }

    private Token token(char first) {
        int start = at;
        char second = charAt(at + 1);
        if (first == '\'') {
            return quoted(Kind.TEXT, start, first);
        } else if (first == '"' || first == '`') {
            return quoted(Kind.QUOTED, start, first);
        } else if (first == '[' && !opensArray()) {
            return quoted(Kind.QUOTED, start, ']');
        } else if ((first == 'x' || first == 'X') && second == '\'') {
            at++;
            return quoted(Kind.BLOB, start, second);
        } else if (isDigit(first) || (first == '.' && isDigit(second))) {
            return number();
        } else if (first == '?') {
            at++;
            skipDigits();
            return plain(Kind.PARAMETER, start);
        } else if (isInName(first) || ((first == ':' || first == '@') && isInName(second))) {
            at++;
            skipName();
            return plain(":@$".indexOf(first) < 0 ? Kind.WORD : Kind.PARAMETER, start);
        }
        at++;
        for (int i = 0; "<>=|:~*".indexOf(second) >= 0 && i < LONG_SYMBOLS.size(); i++) {
            if (sql.startsWith(LONG_SYMBOLS.get(i), start)) {
                at = start + LONG_SYMBOLS.get(i).length();
                break;
            }
        }
        return plain(Kind.SYMBOL, start);
    }

    /** SQLite quotes names with brackets. In PostgreSQL they follow ARRAY, a type or a value. */
    private boolean opensArray() {
        if (dialect == Dialect.SQLITE || tokens.isEmpty()) {
            return false;
        }
        char inside = charAt(at + 1);
        char before = charAt(at - 1);
        return tokens.get(tokens.size() - 1).word.equals("ARRAY")
                || isDigit(inside)
                || inside == ']'
                || isInName(before)
                || "\")]".indexOf(before) >= 0;
    }

    private Token plain(Kind kind, int start) {
        String text = sql.substring(start, at);
        return new Token(
                kind, kind == Kind.WORD || kind == Kind.SYMBOL ? Name.key(text) : "", text, new Span(start, at));
    }

    private Token quoted(Kind kind, int start, char quote) {
        int inside = at + 1;
        do {
            at = sql.indexOf(quote, at + 1) + 1;
            if (at == 0) { // no rule of the grammar takes this
                at = sql.length();
                return plain(Kind.SYMBOL, start);
            }
        } while (quote != ']' && charAt(at) == quote);
        String text = sql.substring(inside, at - 1);
        String single = String.valueOf(quote);
        return new Token(
                kind, "", text.indexOf(quote) < 0 ? text : text.replace(single + quote, single), new Span(start, at));
    }

    private Token number() {
        int start = at;
        skipDigits();
        if (charAt(at) == '.') {
            at++;
            skipDigits();
        }
        if ((charAt(at) == 'e' || charAt(at) == 'E') && (charAt(at + 1) == '+' || charAt(at + 1) == '-')) {
            at += 2;
        }
        skipName(); // an exponent, hexadecimal digits, or separators
        return plain(Kind.NUMBER, start);
    }

    private void skipDigits() {
        while (isDigit(charAt(at))) {
            at++;
        }
    }

    private void skipName() {
        while (isInName(charAt(at))) {
            at++;
        }
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    private static boolean isInName(char c) {
        return c > LAST_ASCII || Character.isLetterOrDigit(c) || c == '_' || c == '$';
    }
}
