package io.lightraft.sql.text;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Splits SQL text into tokens. It treats quotes, comments, names and parameters as SQLite's own tokenizer does. It
 * never fails: an unclosed quote or comment runs to the end of the text, and SQLite reports any error later.
 */
public final class SqlLexer {

    private final String text;
    private int at;

    public SqlLexer(String text) {
        this.text = text;
    }

    public static long countTokens(String text) {
        SqlLexer lexer = new SqlLexer(text);
        long count = 0;
        while (lexer.next() != null) {
            count++;
        }
        return count;
    }

    /** Returns all tokens, in a list that takes little memory however many they are. Don't copy or change it. */
    public static List<Token> tokens(String text) {
        List<Token> first = tokens(text, 0, TokenList.KEPT_TOKENS);
        return first.size() < TokenList.KEPT_TOKENS ? first : new TokenList(text);
    }

    static List<Token> tokens(String text, int offset, int maxCount) {
        SqlLexer lexer = new SqlLexer(text);
        lexer.at = offset;
        List<Token> tokens = new ArrayList<>();
        for (Token token = lexer.next(); token != null && tokens.size() < maxCount; token = lexer.next()) {
            tokens.add(token);
        }
        return tokens;
    }

    /** The next token, or null at the end of the text. */
    @Nullable
    public Token next() {
        skipSpaceAndComments();
        if (at >= text.length()) {
            return null;
        }
        int start = at;
        char c = text.charAt(at);
        if ((c == 'x' || c == 'X') && peek(1) == '\'') {
            at++;
            quoted('\'');
            return token(Token.Kind.OTHER, start);
        }
        if (isNameStart(c)) {
            while (at < text.length() && isNamePart(text.charAt(at))) {
                at++;
            }
            return token(Token.Kind.WORD, start);
        }
        if (isDigit(c)) {
            while (at < text.length() && (isNamePart(text.charAt(at)) || text.charAt(at) == '.')) {
                at++;
            }
            return token(Token.Kind.OTHER, start);
        }
        return switch (c) {
            case '\'', '"', '`' -> {
                quoted(c);
                yield token(c == '\'' ? Token.Kind.STRING : Token.Kind.QUOTED, start);
            }
            case '[' -> {
                int close = text.indexOf(']', at);
                at = close < 0 ? text.length() : close + 1;
                yield token(Token.Kind.QUOTED, start);
            }
            case '?', ':', '@', '$', '#' -> parameter(c, start);
            default -> {
                at++;
                yield token(c == ';' ? Token.Kind.SEMICOLON : Token.Kind.OTHER, start);
            }
        };
    }

    private void skipSpaceAndComments() {
        while (at < text.length()) {
            char c = text.charAt(at);
            if (isSpace(c)) {
                at++;
            } else if (c == '-' && peek(1) == '-') {
                int newline = text.indexOf('\n', at);
                at = newline < 0 ? text.length() : newline;
            } else if (c == '/' && peek(1) == '*') {
                int close = text.indexOf("*/", at + 2);
                at = close < 0 ? text.length() : close + 2;
            } else {
                return;
            }
        }
    }

    /** Moves from an opening quote to just after the closing one. A doubled quote is an escaped quote. */
    private void quoted(char quote) {
        at++;
        while (at < text.length()) {
            int close = text.indexOf(quote, at);
            at = close < 0 ? text.length() : close + 1;
            if (peek(0) != quote) {
                return;
            }
            at++;
        }
    }

    private Token parameter(char sigil, int start) {
        at++;
        int letters = 0;
        if (sigil == '?') {
            while (isDigit(peek(0))) {
                at++;
            }
            return token(Token.Kind.PARAMETER, start);
        }
        while (true) {
            if (isNamePart(peek(0))) {
                letters++;
                at++;
            } else if (peek(0) == ':' && peek(1) == ':') {
                at += 2;
            } else {
                break;
            }
        }
        if (letters > 0 && peek(0) == '(') {
            suffix();
        }
        return token(letters > 0 ? Token.Kind.PARAMETER : Token.Kind.OTHER, start);
    }

    /** Skips the index of a Tcl array parameter, {@code $a(b)}, up to the closing parenthesis or a space. */
    private void suffix() {
        do {
            at++;
        } while (at < text.length() && text.charAt(at) != ')' && !isSpace(text.charAt(at)));
        at += peek(0) == ')' ? 1 : 0;
    }

    private Token token(Token.Kind kind, int start) {
        return new Token(kind, text, start, at);
    }

    private char peek(int distance) {
        return at + distance < text.length() ? text.charAt(at + distance) : '\0';
    }

    private static boolean isSpace(char c) {
        return c == ' ' || c >= '\t' && c <= '\r' || c == '\uFEFF';
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    private static boolean isNameStart(char c) {
        return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c == '_' || c >= 0x80;
    }

    private static boolean isNamePart(char c) {
        return isNameStart(c) || isDigit(c) || c == '$';
    }
}
