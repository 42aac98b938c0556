package io.lightraft.jdbc.postgres;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads JSON as strictly as PostgreSQL, and writes it as {@code jsonb} does. {@link JsonSql} does that for computed values. */
public final class JsonText {

    /** SQLite's functions take no deeper JSON. */
    private static final int MAX_DEPTH = 1_000;

    /** Such a number is written in full. */
    private static final int MAX_EXPONENT = 1_000;

    private static final Pattern SCALAR =
            Pattern.compile("true|false|null|-?(?:0|[1-9]\\d*+)(?:\\.\\d++)?(?:[eE][+-]?\\d{1,9})?");
    private static final Pattern CODE = Pattern.compile("\\p{XDigit}{4}");
    private static final String ESCAPED = "\"\\\b\f\n\r\t/";
    private static final String ESCAPES = "\"\\bfnrt/";
    private static final Comparator<String> ORDER_OF_KEYS = Comparator.comparing(
            key -> key.getBytes(StandardCharsets.UTF_8),
            Comparator.<byte[]>comparingInt(bytes -> bytes.length).thenComparing(Arrays::compareUnsigned));

    private final String text;
    private int at;

    private JsonText(String text) {
        this.text = text;
    }

    /** Returns the one form of a value: with sorted keys, of which the last of two alike stays. */
    public static String canonical(String json) throws SQLException {
        JsonText reader = new JsonText(json);
        String value = reader.value(0);
        if (reader.next() >= 0) {
            throw reader.invalid();
        }
        return value;
    }

    private SQLException invalid() {
        return Invalid.value(
                Invalid.TEXT_REPRESENTATION, "Cannot cast a text to JSON. Correct it at character " + (at + 1) + ".");
    }

    /** Skips white space, and returns the character behind it, or -1. */
    private int next() {
        while (at < text.length() && " \t\n\r".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
        return at < text.length() ? text.charAt(at) : -1;
    }

    private boolean accept(char wanted) {
        boolean follows = next() == wanted;
        at += follows ? 1 : 0;
        return follows;
    }

    private void expect(char wanted) throws SQLException {
        if (!accept(wanted)) {
            throw invalid();
        }
    }

    private String value(int depth) throws SQLException {
        if (depth > MAX_DEPTH) {
            throw invalid();
        } else if (accept('{')) {
            return object(depth);
        } else if (accept('[')) {
            return array(depth);
        }
        return next() == '"' ? quoted(string()) : scalar();
    }

    private String object(int depth) throws SQLException {
        Map<String, String> members = new TreeMap<>(ORDER_OF_KEYS);
        if (!accept('}')) {
            do {
                String key = string();
                expect(':');
                members.put(key, value(depth + 1));
            } while (accept(','));
            expect('}');
        }
        StringJoiner object = new StringJoiner(", ", "{", "}");
        members.forEach((key, value) -> object.add(quoted(key) + ": " + value));
        return object.toString();
    }

    private String array(int depth) throws SQLException {
        StringJoiner array = new StringJoiner(", ", "[", "]");
        if (!accept(']')) {
            do {
                array.add(value(depth + 1));
            } while (accept(','));
            expect(']');
        }
        return array.toString();
    }

    private String scalar() throws SQLException {
        Matcher scalar = SCALAR.matcher(text).region(at, text.length());
        if (!scalar.lookingAt()) {
            throw invalid();
        }
        at = scalar.end();
        if (Character.isLetter(scalar.group().charAt(0))) {
            return scalar.group();
        }
        BigDecimal number = new BigDecimal(scalar.group());
        return Math.abs(number.scale()) > MAX_EXPONENT ? number.toString() : number.toPlainString();
    }

    private String string() throws SQLException {
        expect('"');
        StringBuilder string = new StringBuilder();
        while (at < text.length() && text.charAt(at) >= ' ') {
            char c = text.charAt(at++);
            if (c == '"') {
                return string.toString();
            }
            string.append(c == '\\' ? escaped() : c);
        }
        throw invalid();
    }

    private char escaped() throws SQLException {
        int known = at < text.length() ? ESCAPES.indexOf(text.charAt(at)) : -1;
        if (known >= 0) {
            at++;
            return ESCAPED.charAt(known);
        } else if (!text.startsWith("u", at)
                || !CODE.matcher(text).region(at + 1, text.length()).lookingAt()) {
            throw invalid();
        }
        at += "u0000".length();
        return (char) Integer.parseInt(text, at - "0000".length(), at, 16);
    }

    static String quoted(String string) {
        StringBuilder quoted = new StringBuilder("\"");
        string.codePoints().forEach(c -> {
            int known = c == '/' ? -1 : ESCAPED.indexOf(c);
            if (known >= 0) {
                quoted.append('\\').append(ESCAPES.charAt(known));
            } else if (c < ' ' || Character.getType(c) == Character.SURROGATE) {
                quoted.append("\\u%04x".formatted(c));
            } else {
                quoted.appendCodePoint(c);
            }
        });
        return quoted.append('"').toString();
    }
}
