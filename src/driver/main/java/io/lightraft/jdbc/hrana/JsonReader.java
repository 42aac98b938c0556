package io.lightraft.jdbc.hrana;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads JSON piece by piece as it arrives, so that a row can be used before the next one is there. */
public final class JsonReader {

    private static final int MAX_DEPTH = 64;

    /** Small, because every reply gets its own buffer and most replies are short. */
    private static final int BUFFER_BYTES = 1024;

    /** The longest literal that is certain to fit a long. */
    private static final int MAX_INTEGER_CHARS = 18;

    private final InputStream in;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int at;
    private int end;
    private int depth;

    JsonReader(InputStream in) {
        this.in = in;
    }

    /** Returns the value of a whole text, as {@link #value} does. */
    public static @Nullable Object parse(byte[] json) throws IOException {
        return new JsonReader(new ByteArrayInputStream(json)).value();
    }

    /** Whether another value follows before the end of the input. */
    boolean hasMore() throws IOException {
        return peek() >= 0;
    }

    /** Skips whitespace, commas and colons, and returns the next character without consuming it, or -1 at the end. */
    private int peek() throws IOException {
        while (true) {
            if (at == end && !fill()) {
                return -1;
            }
            int next = buffer[at] & 0xFF;
            if (next != ' ' && next != '\n' && next != '\r' && next != '\t' && next != ',' && next != ':') {
                return next;
            }
            at++;
        }
    }

    private boolean fill() throws IOException {
        end = in.read(buffer, 0, buffer.length);
        at = 0;
        if (end <= 0) {
            end = 0;
            return false;
        }
        return true;
    }

    private char next() throws IOException {
        if (at == end && !fill()) {
            throw new EOFException("unexpected end of the response");
        }
        return (char) (buffer[at++] & 0xFF);
    }

    private void expect(char wanted) throws IOException {
        if (peek() != wanted) {
            throw wrong("'" + wanted + "'");
        }
        at++;
    }

    private IOException wrong(String wanted) throws IOException {
        int found = peek();
        return found < 0
                ? new EOFException("unexpected end of the response")
                : new IOException(
                        "invalid JSON in the response: expected " + wanted + " but found '" + (char) found + "'");
    }

    void beginObject() throws IOException {
        expect('{');
    }

    /** Returns the name of the next field, or null at the end of the object. */
    @Nullable
    String nextName() throws IOException {
        if (peek() == '}') {
            at++;
            return null;
        }
        return string();
    }

    void beginArray() throws IOException {
        expect('[');
    }

    /** Whether the array has another value. If not, consumes the closing bracket. */
    boolean hasNext() throws IOException {
        if (peek() == ']') {
            at++;
            return false;
        }
        return true;
    }

    String string() throws IOException {
        expect('"');
        int from = at;
        skipPlainText();
        if (at < end && buffer[at] == '"') {
            return new String(buffer, from, at++ - from, UTF_8);
        }
        return longString(from);
    }

    private void skipPlainText() {
        while (at < end && buffer[at] != '"' && buffer[at] != '\\') {
            at++;
        }
    }

    /** Reads the rest of a string that has escapes, or continues past the buffer. */
    private String longString(int start) throws IOException {
        StringBuilder text = new StringBuilder();
        // Decoded only at an escape or the end, since the buffer may end within a character.
        ByteArrayOutputStream plain = new ByteArrayOutputStream();
        plain.write(buffer, start, at - start);
        for (char next = next(); next != '"'; next = next()) {
            if (next == '\\') {
                text.append(plain.toString(UTF_8)).append(escaped());
                plain.reset();
            } else {
                int from = at - 1;
                skipPlainText();
                plain.write(buffer, from, at - from);
            }
        }
        return text.isEmpty()
                ? plain.toString(UTF_8)
                : text.append(plain.toString(UTF_8)).toString();
    }

    private char escaped() throws IOException {
        char next = next();
        return switch (next) {
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'u' -> {
                int code = 0;
                for (int i = 0; i < 4; i++) {
                    code = code << 4 | Character.digit(next(), 16);
                }
                yield (char) code;
            }
            default -> next;
        };
    }

    /** Reads the next value as a Map, List, String, Long, Double, Boolean or null. */
    @Nullable
    Object value() throws IOException {
        return switch (peek()) {
            case '"' -> string();
            case '{' -> object();
            case '[' -> array();
            default -> literal();
        };
    }

    private Map<String, @Nullable Object> object() throws IOException {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        enter();
        beginObject();
        for (String name = nextName(); name != null; name = nextName()) {
            fields.put(name, value());
        }
        depth--;
        return fields;
    }

    private List<@Nullable Object> array() throws IOException {
        List<@Nullable Object> values = new ArrayList<>();
        enter();
        beginArray();
        while (hasNext()) {
            values.add(value());
        }
        depth--;
        return values;
    }

    private void enter() throws IOException {
        if (++depth > MAX_DEPTH) {
            throw new IOException("invalid JSON in the response: nested too deeply");
        }
    }

    private @Nullable Object literal() throws IOException {
        StringBuilder text = new StringBuilder();
        boolean integer = true;
        for (int next = peek(); isOfLiteral(next); next = at == end && !fill() ? -1 : buffer[at]) {
            integer &= next == '-' || next >= '0' && next <= '9';
            text.append((char) next);
            at++;
        }
        String literal = text.toString();
        switch (literal) {
            case "null":
                return null;
            case "true":
                return true;
            case "false":
                return false;
            default:
        }
        try {
            return integer && fitsLong(literal) ? (Object) Long.valueOf(literal) : Double.valueOf(literal);
        } catch (NumberFormatException e) {
            throw wrong("a value");
        }
    }

    private static boolean fitsLong(String integer) {
        return integer.length() <= MAX_INTEGER_CHARS || new BigInteger(integer).bitLength() < Long.SIZE;
    }

    private static boolean isOfLiteral(int next) {
        return Character.isLetterOrDigit(next) || next == '-' || next == '+' || next == '.';
    }
}
