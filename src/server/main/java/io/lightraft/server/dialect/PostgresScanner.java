package io.lightraft.server.dialect;

import io.lightraft.sql.text.StatementEnd;
import java.util.Locale;
import java.util.Map;

/**
 * Finds the end of one statement in PostgreSQL's SQL, as psql does: at a semicolon outside quotes, comments, parentheses and
 * the body of a trigger or function. The rows after {@code COPY … FROM stdin} are part of it, so they never run as SQL.
 */
public final class PostgresScanner implements StatementEnd {

    private enum Place {
        CODE,
        DASH,
        SLASH,
        LINE_COMMENT,
        BLOCK_COMMENT,
        QUOTES,
        /** After a quote, which may be the first of two. */
        AFTER_QUOTES,
        BACKSLASH,
        DOLLAR_TAG,
        DOLLAR_QUOTES,
        COPY_ROWS
    }

    /** The kind of statement that the tokens so far can still become. */
    private enum Form {
        START,
        PLAIN,
        CREATE,
        ROUTINE,
        BODY,
        /** Where a statement of the body may begin. */
        BODY_GAP,
        BODY_END,
        COPY,
        COPY_FROM,
        COPY_STDIN
    }

    private static final Map<String, Form> LEADS_ON = Map.ofEntries(
            Map.entry("START CREATE", Form.CREATE),
            Map.entry("CREATE OR", Form.CREATE),
            Map.entry("CREATE REPLACE", Form.CREATE),
            Map.entry("CREATE TEMP", Form.CREATE),
            Map.entry("CREATE TEMPORARY", Form.CREATE),
            Map.entry("CREATE TRIGGER", Form.ROUTINE),
            Map.entry("CREATE FUNCTION", Form.ROUTINE),
            Map.entry("CREATE PROCEDURE", Form.ROUTINE),
            Map.entry("ROUTINE BEGIN", Form.BODY_GAP),
            Map.entry("BODY_GAP ATOMIC", Form.BODY_GAP),
            Map.entry("BODY_GAP END", Form.BODY_END),
            Map.entry("START COPY", Form.COPY),
            Map.entry("COPY FROM", Form.COPY_FROM),
            Map.entry("COPY_FROM STDIN", Form.COPY_STDIN));

    private static final String END_OF_ROWS = "\n\\.";
    private static final int LONGEST_KEYWORD = "TEMPORARY".length();
    private static final int FIRST_NON_ASCII = 0x80;

    private Place place = Place.CODE;
    private Form form = Form.START;
    private boolean begun;
    private int parentheses;
    private int commentDepth;

    /** The last character within a comment, unless it was part of a delimiter. */
    private int previous;

    /** The first characters of the current word. */
    private final StringBuilder word = new StringBuilder();

    private int quote;
    private boolean hasEscapes;

    /** What ends a dollar quote or the rows of a COPY, and how much of that has arrived. */
    private final StringBuilder closing = new StringBuilder();

    private int matched;

    @Override
    public boolean endsAt(int c) {
        switch (place) {
            case CODE -> {
                return code(c);
            }
            case DASH, SLASH -> {
                return afterDashOrSlash(c);
            }
            case AFTER_QUOTES -> {
                place = c == quote ? Place.QUOTES : Place.CODE;
                return place == Place.CODE && code(c);
            }
            case DOLLAR_TAG -> {
                return dollarTag(c);
            }
            case COPY_ROWS -> {
                return closes(c);
            }
            case LINE_COMMENT -> place = c == '\n' ? Place.CODE : place;
            case BLOCK_COMMENT -> blockComment(c);
            case QUOTES -> quotes(c);
            case BACKSLASH -> place = Place.QUOTES;
            case DOLLAR_QUOTES -> place = closes(c) ? Place.CODE : place;
        }
        return false;
    }

    private boolean code(int c) {
        if (isLetter(c) || isDigit(c) || (c == '$' && !word.isEmpty())) {
            begun = true;
            if (word.length() <= LONGEST_KEYWORD) {
                word.append((char) c);
            }
            return false;
        }
        String last = word.toString().toUpperCase(Locale.ROOT);
        word.setLength(0);
        if (!last.isEmpty()) {
            token(last);
        }
        switch (c) {
            case ' ', '\t', '\n', '\u000B', '\f', '\r' -> {}
            case '-' -> place = Place.DASH;
            case '/' -> place = Place.SLASH;
            case ';' -> {
                return semicolon();
            }
            default -> symbol(c, last);
        }
        return false;
    }

    private void symbol(int c, String wordBefore) {
        token("");
        switch (c) {
            case '\'', '"', '`' -> {
                place = Place.QUOTES;
                quote = c;
                hasEscapes = c == '\'' && wordBefore.equals("E");
            }
            case '$' -> {
                place = Place.DOLLAR_TAG;
                closeWith("$");
            }
            case '(' -> parentheses++;
            case ')' -> parentheses = Math.max(0, parentheses - 1);
            default -> {}
        }
    }

    /** @param text a word in upper case, or "" for any other token */
    private void token(String text) {
        begun = true;
        Form otherwise = switch (form) {
            case START, CREATE, PLAIN, COPY_FROM -> Form.PLAIN;
            case BODY, BODY_GAP, BODY_END -> Form.BODY;
            case ROUTINE, COPY, COPY_STDIN -> form;
        };
        boolean isDecided = form == Form.PLAIN || parentheses > 0;
        form = isDecided ? otherwise : LEADS_ON.getOrDefault(form + " " + text, otherwise);
    }

    private boolean semicolon() {
        if (parentheses > 0) {
            return false;
        } else if (form == Form.BODY || form == Form.BODY_GAP) {
            form = Form.BODY_GAP;
            return false;
        } else if (form == Form.COPY_STDIN) {
            place = Place.COPY_ROWS;
            closeWith(END_OF_ROWS);
            return false;
        }
        return true;
    }

    private boolean afterDashOrSlash(int c) {
        if (place == Place.DASH && c == '-') {
            place = Place.LINE_COMMENT;
        } else if (place == Place.SLASH && c == '*') {
            place = Place.BLOCK_COMMENT;
            commentDepth = 1;
            previous = 0;
        } else {
            place = Place.CODE;
            token("");
            return code(c);
        }
        return false;
    }

    private void blockComment(int c) {
        boolean opens = previous == '/' && c == '*';
        boolean ends = previous == '*' && c == '/';
        previous = opens || ends ? 0 : c;
        if (opens) {
            commentDepth++;
        } else if (ends && --commentDepth == 0) {
            place = Place.CODE;
        }
    }

    private void quotes(int c) {
        if (c == quote) {
            place = Place.AFTER_QUOTES;
        } else if (c == '\\' && hasEscapes) {
            place = Place.BACKSLASH;
        }
    }

    /** A tag doesn't begin with a digit, as {@code $1} is a parameter. */
    private boolean dollarTag(int c) {
        if (c == '$' || isLetter(c) || (isDigit(c) && closing.length() > 1)) {
            closing.append((char) c);
            place = c == '$' ? Place.DOLLAR_QUOTES : place;
            return false;
        }
        place = Place.CODE;
        return code(c);
    }

    private void closeWith(String text) {
        closing.replace(0, closing.length(), text);
        matched = 0;
    }

    /** After a mismatch only this character can begin another match, as the first one is not in the middle of the text. */
    private boolean closes(int c) {
        if (c != closing.charAt(matched)) {
            matched = 0;
        }
        if (c == closing.charAt(matched)) {
            matched++;
        }
        return matched == closing.length();
    }

    private static boolean isLetter(int c) {
        return c >= FIRST_NON_ASCII || Character.isLetter(c) || c == '_';
    }

    private static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }

    @Override
    public boolean hasBegun() {
        return begun || place == Place.DASH || place == Place.SLASH;
    }

    @Override
    public boolean isWithinQuotes() {
        return place == Place.QUOTES || place == Place.BACKSLASH || place == Place.DOLLAR_QUOTES;
    }

    @Override
    public boolean isWithinComment() {
        return place == Place.BLOCK_COMMENT;
    }

    @Override
    public boolean isWithinLineComment() {
        return place == Place.LINE_COMMENT;
    }
}
