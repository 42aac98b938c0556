package io.lightraft.sql.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Finds where statements end, in text that arrives one character at a time. A semicolon outside quotes and comments
 * ends a statement. Within CREATE TRIGGER, only the last semicolon of {@code ; END ;} does. This is the rule of
 * SQLite's own sqlite3_complete(), with EXPLAIN QUERY PLAN added. It works on UTF-8 bytes as well as on characters.
 */
public final class StatementScanner implements StatementEnd {

    private enum Place {
        CODE,
        DASH,
        SLASH,
        LINE_COMMENT,
        BLOCK_COMMENT,
        STAR_IN_COMMENT,
        QUOTES,
        PARAMETER,
        COLON_IN_PARAMETER,
        /** In the index of a Tcl array parameter, {@code $a(b)}, where quotes and semicolons mean nothing. */
        SUFFIX,
        ESCAPE,
        ESCAPE_SEQUENCE
    }

    /** The kind of statement that the words so far can still become. */
    private enum Form {
        START,
        EXPLAIN,
        CREATE,
        PLAIN,
        TRIGGER,
        TRIGGER_SEMICOLON,
        TRIGGER_END
    }

    private static final Map<String, Form> LEADS_ON = Map.of(
            "START EXPLAIN", Form.EXPLAIN,
            "START CREATE", Form.CREATE,
            "EXPLAIN QUERY", Form.EXPLAIN,
            "EXPLAIN PLAN", Form.EXPLAIN,
            "EXPLAIN CREATE", Form.CREATE,
            "CREATE TEMP", Form.CREATE,
            "CREATE TEMPORARY", Form.CREATE,
            "CREATE TRIGGER", Form.TRIGGER,
            "TRIGGER_SEMICOLON END", Form.TRIGGER_END);

    private Place place = Place.CODE;
    private Form form = Form.START;
    private final StringBuilder word = new StringBuilder();
    private int closingQuote;
    private boolean inWord;
    /** Whether the current parameter has a name yet. */
    private boolean named;

    private boolean begun;
    private boolean ended;

    /** Splits a text into statements, without their final semicolons. Drops those that are empty or only a comment. */
    public static List<String> split(String text) {
        List<String> statements = new ArrayList<>();
        StatementScanner scanner = new StatementScanner();
        int start = 0;
        int lastSemicolon = text.lastIndexOf(';');
        for (int i = 0; i < text.length(); i++) {
            boolean ends = scanner.endsAt(text.charAt(i));
            if (i > lastSemicolon && scanner.begun) {
                break; // the rest is one statement
            }
            if (ends && scanner.hasBegun()) {
                statements.add(text.substring(start, i).strip());
            }
            if (ends || !scanner.hasBegun()) {
                start = i + 1;
            }
        }
        if (start < text.length()) {
            statements.add(text.substring(start).strip());
        }
        return statements;
    }

    /** Counts the statements that {@link #split} would return, without creating them. A text counts as at least one. */
    public static int count(String text) {
        if (text.indexOf(';') < 0) {
            return 1;
        }
        StatementScanner scanner = new StatementScanner();
        int count = 0;
        for (int i = 0; i < text.length(); i++) {
            boolean ends = scanner.endsAt(text.charAt(i)) || i == text.length() - 1;
            count += ends && scanner.hasBegun() ? 1 : 0;
        }
        return Math.max(1, count);
    }

    /** Appends a semicolon to a statement. It goes on a new line if the statement ends in a line comment. */
    public static String terminated(String sql) {
        StatementScanner scanner = new StatementScanner();
        sql.chars().forEach(scanner::endsAt);
        return sql + (scanner.place == Place.LINE_COMMENT ? "\n;" : ";");
    }

    @Override
    public boolean endsAt(int c) {
        if (ended) {
            ended = false;
            begun = false;
            form = Form.START;
        }
        switch (place) {
            case ESCAPE -> place = c == '[' || c == 'O' ? Place.ESCAPE_SEQUENCE : Place.CODE;
            case ESCAPE_SEQUENCE -> place = c >= '@' && c <= '~' ? Place.CODE : place;
            case QUOTES -> place = c == closingQuote ? Place.CODE : place;
            case PARAMETER, COLON_IN_PARAMETER -> ended = parameter(c);
            case SUFFIX -> place = c == ')' || isSpace(c) ? Place.CODE : place;
            case LINE_COMMENT -> place = c == '\n' ? Place.CODE : place;
            case BLOCK_COMMENT, STAR_IN_COMMENT ->
                place = c == '*'
                        ? Place.STAR_IN_COMMENT
                        : c == '/' && place == Place.STAR_IN_COMMENT ? Place.CODE : Place.BLOCK_COMMENT;
            case DASH, SLASH -> {
                if (c == (place == Place.DASH ? '-' : '*')) {
                    place = place == Place.DASH ? Place.LINE_COMMENT : Place.BLOCK_COMMENT;
                } else {
                    place = Place.CODE;
                    significant();
                    ended = code(c);
                }
            }
            default -> ended = code(c);
        }
        return ended;
    }

    /** Whether the current statement, or the one that just ended, has more than whitespace and comments. */
    @Override
    public boolean hasBegun() {
        return begun || place == Place.DASH || place == Place.SLASH;
    }

    @Override
    public boolean isWithinQuotes() {
        return place == Place.QUOTES;
    }

    @Override
    public boolean isWithinComment() {
        return place == Place.BLOCK_COMMENT || place == Place.STAR_IN_COMMENT;
    }

    @Override
    public boolean isWithinLineComment() {
        return place == Place.LINE_COMMENT;
    }

    private boolean parameter(int c) {
        if (isNamePart(c)) {
            named = true;
            place = Place.PARAMETER;
        } else if (c == ':') {
            // A single colon begins another parameter.
            place = place == Place.PARAMETER ? Place.COLON_IN_PARAMETER : Place.PARAMETER;
        } else if (c == '(' && named && place == Place.PARAMETER) {
            place = Place.SUFFIX;
        } else {
            place = Place.CODE;
            return code(c);
        }
        return false;
    }

    private static boolean isNamePart(int c) {
        return c >= 'a' && c <= 'z'
                || c >= 'A' && c <= 'Z'
                || c >= '0' && c <= '9'
                || c == '_'
                || c == '$'
                || c >= 0x80;
    }

    private static boolean isSpace(int c) {
        return c == ' ' || c >= '\t' && c <= '\r';
    }

    private boolean code(int c) {
        boolean goesOn = inWord;
        inWord = isNamePart(c);
        if (inWord && c < 0x80 && (c != '$' || goesOn)) {
            begun = true;
            if (form != Form.PLAIN && form != Form.TRIGGER) {
                word.append((char) c);
            }
            return false;
        }
        if (!word.isEmpty()) {
            form = after(word.toString().toUpperCase(Locale.ROOT));
            word.setLength(0);
        }
        switch (c) {
            case ' ', '\t', '\n', '\u000B', '\f', '\r', '\uFEFF' -> {}
            case '\u001B' -> place = Place.ESCAPE; // otherwise an arrow key's [A would open a quoted name
            case '-', '/' -> place = c == '-' ? Place.DASH : Place.SLASH;
            case '$', ':', '@', '#' -> {
                significant();
                place = Place.PARAMETER;
                named = false;
                inWord = false;
            }
            case '\'', '"', '`', '[' -> {
                significant();
                place = Place.QUOTES;
                closingQuote = c == '[' ? ']' : c;
            }
            case ';' -> {
                if (form != Form.TRIGGER && form != Form.TRIGGER_SEMICOLON) {
                    return true;
                }
                form = Form.TRIGGER_SEMICOLON;
            }
            default -> significant();
        }
        return false;
    }

    private void significant() {
        begun = true;
        form = after("");
    }

    private Form after(String token) {
        return switch (form) {
            case PLAIN, TRIGGER -> form;
            case TRIGGER_SEMICOLON, TRIGGER_END -> LEADS_ON.getOrDefault(form + " " + token, Form.TRIGGER);
            default -> LEADS_ON.getOrDefault(form + " " + token, Form.PLAIN);
        };
    }
}
