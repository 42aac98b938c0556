package io.lightraft.jdbc.value;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Converts SQLite's values (Long, Double, String, byte[]) to other types, by SQLite's rules where it has some. */
public final class Values {

    private static final Pattern INTEGER = Pattern.compile("\\s*([+-]?\\d+)");
    private static final Pattern REAL = Pattern.compile("\\s*([+-]?(?:\\d++\\.?+\\d*+|\\.\\d+)(?:[eE][+-]?\\d+)?)");

    /** How many significant digits SQLite shows of a real number. */
    private static final MathContext DIGITS = new MathContext(17);

    /** How many digits SQLite shows if the last two of the 17 add nothing. */
    private static final MathContext FEWER_DIGITS = new MathContext(15);

    private static final int UUID_BYTES = 16;

    private Values() {}

    public static String text(Object value) {
        return value instanceof byte[] bytes
                ? new String(bytes, StandardCharsets.UTF_8)
                : value instanceof Double number ? shown(number) : value.toString();
    }

    /**
     * Formats a real number as SQLite does. The 17th digit may differ, because SQLite doesn't always round it, but both
     * texts stand for the same number.
     */
    private static String shown(double number) {
        if (Double.isInfinite(number)) {
            return number > 0 ? "Inf" : "-Inf";
        } else if (number == 0) {
            return "0.0";
        }
        BigDecimal shown = new BigDecimal(number).round(DIGITS);
        String all = shown.unscaledValue().abs().toString();
        if (all.startsWith("00", FEWER_DIGITS.getPrecision() - 1)
                || all.startsWith("99", FEWER_DIGITS.getPrecision() - 1)) {
            BigDecimal shorter = shown.round(FEWER_DIGITS);
            shown = shorter.doubleValue() == number ? shorter : shown;
        }
        return formatted(shown.stripTrailingZeros());
    }

    /** Like {@link #text}, but without the digits that SQLite adds to a decimal: 9999999999999.99 has no 02 behind it. */
    public static String shortestText(Object value) {
        return value instanceof Double real && Double.isFinite(real) ? formatted(Decimals.shortest(real)) : text(value);
    }

    private static String formatted(BigDecimal shown) {
        int exponent = shown.precision() - shown.scale() - 1;
        if (exponent >= -4 && exponent < DIGITS.getPrecision()) {
            return shown.scale() <= 0 ? shown.toPlainString() + ".0" : shown.toPlainString();
        }
        String digits = shown.unscaledValue().abs().toString();
        return (shown.signum() < 0 ? "-" : "") + digits.charAt(0) + "."
                + (digits.length() == 1 ? "0" : digits.substring(1))
                + String.format("e%s%02d", exponent < 0 ? "-" : "+", Math.abs(exponent));
    }

    static boolean isNumber(String text) {
        return REAL.matcher(text.stripTrailing()).matches();
    }

    /** Converts a value to a double. Text gives the number that it begins with, or 0 if there is none. NULL gives 0. */
    public static double real(@Nullable Object value) {
        if (value instanceof Number number) {
            return number.doubleValue();
        }
        Matcher digits = REAL.matcher(value == null ? "" : text(value));
        return digits.lookingAt() ? Double.parseDouble(digits.group(1)) : 0;
    }

    /**
     * Converts a value to an integer, dropping any fraction. Text that is a number counts with its exponent, unlike in
     * SQLite, because a BigDecimal is written that way. Other text gives the integer that it begins with, or 0.
     */
    private static BigInteger whole(@Nullable Object value) {
        if (value instanceof Double real) {
            return new BigDecimal(real.isInfinite() ? Math.copySign(Double.MAX_VALUE, real) : real).toBigInteger();
        } else if (value instanceof Long integer) {
            return BigInteger.valueOf(integer);
        }
        String text = value == null ? "" : text(value);
        Matcher number = REAL.matcher(text.stripTrailing());
        if (number.matches()) {
            // With an extreme exponent, the exact value would take minutes to compute.
            double roughly = Double.parseDouble(number.group(1));
            return roughly == 0 || Double.isInfinite(roughly)
                    ? whole(roughly)
                    : new BigDecimal(number.group(1)).toBigInteger();
        }
        Matcher digits = INTEGER.matcher(text);
        return digits.lookingAt() ? new BigInteger(digits.group(1)) : BigInteger.ZERO;
    }

    /**
     * Converts a value to an integer, dropping any fraction.
     *
     * @throws SQLException if the integer is not between {@code min} and {@code max}
     */
    public static long integer(@Nullable Object value, long min, long max) throws SQLException {
        if (value instanceof Long number && number >= min && number <= max) {
            return number;
        }
        BigInteger whole = whole(value);
        if (whole.compareTo(BigInteger.valueOf(min)) < 0 || whole.compareTo(BigInteger.valueOf(max)) > 0) {
            throw new SQLDataException(
                    text(value == null ? "" : value) + " is out of range (" + min + " to " + max
                            + "). Read it as a larger type, such as long or BigDecimal.",
                    "22003");
        }
        return whole.longValue();
    }

    /** Whether the value, converted to an integer, is not 0. So 0.5 and the text 'true' are false. */
    public static boolean truth(@Nullable Object value) {
        return whole(value).signum() != 0;
    }

    /**
     * Converts a value to a BigDecimal.
     *
     * @throws SQLException if the value is text that is not exactly one number
     */
    public static BigDecimal decimal(Object value) throws SQLException {
        try {
            return value instanceof Long number ? BigDecimal.valueOf(number) : new BigDecimal(shortestText(value));
        } catch (NumberFormatException e) {
            throw new SQLDataException(
                    "Bad value for type BigDecimal: '" + text(value) + "' is not a number.", "22018", e);
        }
    }

    public static byte[] bytes(Object value) {
        return value instanceof byte[] bytes ? bytes : text(value).getBytes(StandardCharsets.UTF_8);
    }

    /** Converts a value to a UUID, either from text or from 16 bytes, as Hibernate writes it. */
    public static UUID uuid(Object value) throws SQLException {
        if (value instanceof byte[] bytes && bytes.length == UUID_BYTES) {
            java.nio.ByteBuffer parts = java.nio.ByteBuffer.wrap(bytes);
            return new UUID(parts.getLong(), parts.getLong());
        }
        try {
            return UUID.fromString(text(value));
        } catch (IllegalArgumentException e) {
            throw new SQLDataException("'" + text(value) + "' is not a valid UUID.", "22018", e);
        }
    }
}
