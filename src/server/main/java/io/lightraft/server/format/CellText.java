package io.lightraft.server.format;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.io.NumberOutput;

/**
 * Writes the text of one cell of a table, line by line. Nothing in it can move the cursor or change the terminal:
 * control characters, bidirectional formatting characters and lone surrogates are shown as escapes. Never copies the
 * text, which may be large.
 */
public final class CellText {

    private static final HexFormat HEX = HexFormat.of().withUpperCase();
    // SQLite's own bounds for writing a REAL without an exponent.
    private static final double PLAIN_REAL_MIN = 1e-4;
    private static final double PLAIN_REAL_MAX = 1e17;

    private final String text;
    private final boolean keepsTabs;
    private int position;

    public CellText(String text) {
        this(text, false);
    }

    private CellText(String text, boolean keepsTabs) {
        this.text = text;
        this.keepsTabs = keepsTabs;
    }

    /** Wraps an SQL statement. Its tabs are not escaped, so that the output can be run again. */
    public static CellText ofSql(String sql) {
        return new CellText(sql, true);
    }

    /** Formats an SQLite value for people: NULL, numbers as SQLite writes them, and blobs as SQL literals. */
    public static String of(@Nullable Object value) {
        if (value == null) {
            return "NULL";
        }
        if (value instanceof byte[] blob) {
            return "X'" + HEX.formatHex(blob) + "'";
        }
        if (value instanceof BigDecimal number) {
            return number.toPlainString();
        }
        return value instanceof Double real ? ofReal(real) : value.toString();
    }

    static String of(@Nullable Object value, String nullValue) {
        return value == null ? nullValue : of(value);
    }

    /** Formats a REAL for SQL and JSON. They have no word for infinity, but read a number that is too large as it. */
    static String ofNumber(double real) {
        if (Double.isInfinite(real)) {
            return real > 0 ? "9e999" : "-9e999";
        }
        return ofReal(real);
    }

    /** Formats a REAL as SQLite does, with the fewest digits that parse back to the same number. */
    private static String ofReal(double real) {
        if (Double.isInfinite(real)) {
            return real > 0 ? "Inf" : "-Inf";
        }
        if (real == 0 || Double.isNaN(real)) {
            return real == 0 ? "0.0" : "NULL";
        }
        String shortest = NumberOutput.toString(real, true);
        if (shortest.indexOf('E') < 0) {
            return shortest; // SQLite writes an exponent only where Java does
        }
        BigDecimal decimal = new BigDecimal(shortest).stripTrailingZeros();
        double size = Math.abs(real);
        if (size >= PLAIN_REAL_MIN && size < PLAIN_REAL_MAX) {
            return decimal.setScale(Math.max(1, decimal.scale())).toPlainString();
        }
        return (real < 0 ? "-" : "") + withExponent(decimal.abs());
    }

    /** Formats a positive number like 1.0e-05: with a fraction, and at least two digits in the exponent. */
    private static String withExponent(BigDecimal decimal) {
        String digits = decimal.unscaledValue().toString();
        String fraction = digits.length() > 1 ? digits.substring(1) : "0";
        int exponent = digits.length() - 1 - decimal.scale();
        String sign = exponent < 0 ? "-" : "+";
        String padding = Math.abs(exponent) < 10 ? "0" : "";
        return digits.charAt(0) + "." + fraction + "e" + sign + padding + Math.abs(exponent);
    }

    /** The width of the widest line, in columns of a terminal. */
    static int width(String text) {
        CellText cell = new CellText(text);
        int width = 0;
        try {
            do {
                width = Math.max(width, cell.writeLine(Writer.nullWriter()));
            } while (cell.hasMore());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return width;
    }

    /** Escapes what could control a terminal, and replaces line breaks by spaces. */
    public static String onOneLine(String text) {
        StringWriter out = new StringWriter();
        try {
            new CellText(text.replaceAll("\\R", " ")).writeLine(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toString();
    }

    /** Escapes what could control a terminal, and keeps line breaks and tabs. */
    public static String harmless(String text) {
        StringBuilder shown = new StringBuilder(text.length());
        for (int at = 0; at < text.length(); ) {
            int codePoint = text.codePointAt(at);
            boolean isLayout = codePoint == '\n' || codePoint == '\t' || text.startsWith("\r\n", at);
            if (isUnsafe(codePoint) && !isLayout) {
                shown.append(escape(codePoint));
            } else {
                shown.appendCodePoint(codePoint);
            }
            at += Character.charCount(codePoint);
        }
        return shown.toString();
    }

    public boolean hasMore() {
        return position <= text.length();
    }

    /**
     * Writes the next line; nothing when there is none.
     *
     * @return its width in columns
     */
    public int writeLine(Writer out) throws IOException {
        int width = 0;
        int previous = 0;
        while (position < text.length()) {
            int plainEnd = endOfPlainRun(position);
            if (plainEnd > position) {
                out.write(text, position, plainEnd - position);
                width += plainEnd - position;
                previous = text.charAt(plainEnd - 1);
                position = plainEnd;
                continue;
            }
            int codePoint = text.codePointAt(position);
            int end = position + Character.charCount(codePoint);
            if (codePoint == '\n' || text.startsWith("\r\n", position)) {
                position = codePoint == '\n' ? end : end + 1;
                return width;
            }
            if (isUnsafe(codePoint) && !(codePoint == '\t' && keepsTabs)) {
                String escape = escape(codePoint);
                out.write(escape);
                width += escape.length();
                previous = 0;
            } else {
                out.write(text, position, end - position);
                width += DisplayWidth.of(previous, codePoint);
                previous = codePoint;
            }
            position = end;
        }
        // One past the end: a text that ends in a line break still has an empty line to come.
        position = text.length() + 1;
        return width;
    }

    private int endOfPlainRun(int from) {
        int end = from;
        while (end < text.length() && text.charAt(end) >= ' ' && text.charAt(end) <= '~') {
            end++;
        }
        return end;
    }

    private static boolean isUnsafe(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL, Character.SURROGATE, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR ->
                true;
            default ->
                switch (Character.getDirectionality(codePoint)) {
                    case Character.DIRECTIONALITY_LEFT_TO_RIGHT_EMBEDDING,
                            Character.DIRECTIONALITY_LEFT_TO_RIGHT_OVERRIDE,
                            Character.DIRECTIONALITY_RIGHT_TO_LEFT_EMBEDDING,
                            Character.DIRECTIONALITY_RIGHT_TO_LEFT_OVERRIDE,
                            Character.DIRECTIONALITY_POP_DIRECTIONAL_FORMAT,
                            Character.DIRECTIONALITY_LEFT_TO_RIGHT_ISOLATE,
                            Character.DIRECTIONALITY_RIGHT_TO_LEFT_ISOLATE,
                            Character.DIRECTIONALITY_FIRST_STRONG_ISOLATE,
                            Character.DIRECTIONALITY_POP_DIRECTIONAL_ISOLATE -> true;
                    default -> false;
                };
        };
    }

    private static String escape(int codePoint) {
        return switch (codePoint) {
            case '\t' -> "\\t";
            case '\r' -> "\\r";
            default -> String.format(codePoint < 0x100 ? "\\x%02x" : "\\u%04x", codePoint);
        };
    }
}
