package io.lightraft.jdbc.value;

import java.math.BigDecimal;
import java.math.MathContext;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.Locale;

/** Converts values as PostgreSQL's driver does: each getter reads the text that PostgreSQL shows, or throws. */
public final class PostgresValues {

    /** The decimal exponents of the floating-point numbers that PostgreSQL writes out. */
    private static final int MIN_PLAIN_EXPONENT = -4;

    private static final int MAX_PLAIN_EXPONENT = 14;

    private PostgresValues() {}

    /** Returns the text of one of SQLite's values. */
    public static String text(Object value, DeclaredType type) throws SQLException {
        if (value instanceof byte[] bytes) {
            return type.isUuid()
                    ? Values.uuid(bytes).toString()
                    : "\\x" + HexFormat.of().formatHex(bytes);
        } else if (isBoolean(value, type)) {
            return value.equals(1L) ? "t" : "f";
        } else if (value instanceof Double real && !Double.isFinite(real)) {
            return real.toString();
        } else if (value instanceof Number && type.hasScale()) {
            return type.decimal(value).toPlainString();
        } else if (value instanceof Double real) {
            return type.isDecimal() ? Decimals.shortest(real).toPlainString() : floatText(real);
        }
        return value.toString();
    }

    /** Whether a value is one of the two that SQLite has for a boolean. */
    public static boolean mayBeBoolean(Object value) {
        return value instanceof Long number && (number == 0 || number == 1);
    }

    private static boolean isBoolean(Object value, DeclaredType type) {
        return type.isBoolean() && mayBeBoolean(value);
    }

    /** PostgreSQL shows no number that lies exactly between two doubles, although 8e23 reads back as one of them. */
    private static BigDecimal digitsOf(double real) {
        BigDecimal exact = new BigDecimal(real);
        BigDecimal gap = new BigDecimal(Math.ulp(real));
        for (int digits = Decimals.DIGITS; ; digits++) {
            BigDecimal rounded = exact.round(new MathContext(digits));
            BigDecimal error = rounded.subtract(exact).abs();
            if (rounded.doubleValue() == real && error.add(error).compareTo(gap) < 0) {
                return rounded.stripTrailingZeros();
            }
        }
    }

    private static String floatText(double real) {
        BigDecimal number = digitsOf(real);
        int exponent = number.precision() - number.scale() - 1;
        if (exponent >= MIN_PLAIN_EXPONENT && exponent <= MAX_PLAIN_EXPONENT) {
            return number.toPlainString();
        }
        return String.format(
                Locale.ROOT, "%se%+03d", number.scaleByPowerOfTen(-exponent).toPlainString(), exponent);
    }

    public static boolean truth(String text) throws SQLException {
        return switch (text.trim().toLowerCase(Locale.ROOT)) {
            case "1", "t", "true", "y", "yes", "on" -> true;
            case "0", "f", "false", "n", "no", "off" -> false;
            default ->
                throw new SQLDataException(
                        "Cannot read '" + text + "' as a boolean. Compare it in SQL, or read it as a String.", "42846");
        };
    }

    /** Drops any fraction. */
    public static long integer(String text, long min, long max) throws SQLException {
        if (!Values.isNumber(text)) {
            throw noNumber(text);
        }
        return Values.integer(text, min, max);
    }

    public static double real(String text) throws SQLException {
        try {
            return Double.parseDouble(text);
        } catch (NumberFormatException e) {
            throw noNumber(text);
        }
    }

    public static float single(String text) throws SQLException {
        try {
            return Float.parseFloat(text);
        } catch (NumberFormatException e) {
            throw noNumber(text);
        }
    }

    public static BigDecimal decimal(String text) throws SQLException {
        try {
            return new BigDecimal(text.trim());
        } catch (NumberFormatException e) {
            throw noNumber(text);
        }
    }

    private static SQLException noNumber(String text) {
        return new SQLDataException("Cannot read '" + text + "' as this type of number. Read it as a String.", "22003");
    }
}
