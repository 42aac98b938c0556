package io.lightraft.jdbc.value;

import java.math.BigDecimal;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.util.Date;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Converts a parameter to the SQL type that the program named, if that keeps its value. Otherwise it stays as it is or
 * is refused. The type is often a framework's guess: SQLite counts INTERVAL and POINT as integer types.
 */
public final class TargetTypes {

    private TargetTypes() {}

    /** Returns the value to send for a constant from {@link Types}. */
    public static @Nullable Object convert(@Nullable Object value, int type) throws SQLException {
        if (value == null) {
            return null;
        }
        return switch (type) {
            case Types.BIT, Types.BOOLEAN -> value instanceof String text ? truth(text) : value;
            case Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT -> integer(value);
            case Types.REAL, Types.FLOAT, Types.DOUBLE -> real(value);
            case Types.DECIMAL, Types.NUMERIC -> decimal(value);
            case Types.CHAR, Types.VARCHAR, Types.LONGVARCHAR, Types.NCHAR, Types.NVARCHAR, Types.LONGNVARCHAR ->
                text(value);
            default -> value;
        };
    }

    /** Gives a {@link Date} of any subclass that of the named type, as PostgreSQL's driver does. */
    @SuppressWarnings("JavaUtilDate")
    public static @Nullable Object convertDate(@Nullable Object value, int type) {
        if (!(value instanceof Date date)) {
            return value;
        }
        return switch (type) {
            case Types.DATE -> new java.sql.Date(date.getTime());
            case Types.TIME -> new Time(date.getTime());
            case Types.TIMESTAMP -> date instanceof Timestamp ? date : new Timestamp(date.getTime());
            default -> date;
        };
    }

    private static Object truth(String text) throws SQLException {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "1", "true", "t", "yes", "y", "on" -> true;
            case "0", "false", "f", "no", "n", "off" -> false;
            default -> throw new SQLDataException("'" + text + "' is not a boolean. Pass true or false.", "22018");
        };
    }

    private static Object text(Object value) {
        boolean converts = value instanceof Number || value instanceof Boolean || value instanceof UUID;
        return converts ? value.toString() : value;
    }

    /** Converts only a text that its number would be written as again, so not "007". */
    private static Object decimal(Object value) {
        BigDecimal number = value instanceof String ? number(value) : null;
        return number != null && number.toString().equals(value) ? number : value;
    }

    /** Converts a whole number, and refuses any number beyond the range of a long. */
    private static Object integer(Object value) throws SQLException {
        BigDecimal number = number(value);
        // A text may be a number although its exponent is too large for BigDecimal.
        if (number == null && !Values.isNumber(value.toString())) {
            return value;
        }
        boolean isFloatingPoint = value instanceof Double || value instanceof Float;
        Object sqliteValue = isFloatingPoint ? (Object) ((Number) value).doubleValue() : value.toString();
        long whole = Values.integer(sqliteValue, Long.MIN_VALUE, Long.MAX_VALUE);
        boolean exact = number != null && number.compareTo(BigDecimal.valueOf(whole)) == 0;
        return exact ? (Object) whole : value;
    }

    /** Converts a number that keeps its digits as a double, and refuses a text that is no number. */
    private static Object real(Object value) throws SQLException {
        BigDecimal number = value instanceof String text ? Values.decimal(text.strip()) : number(value);
        if (number == null || value instanceof Double) {
            return value;
        }
        double real = number.doubleValue();
        boolean exact = Double.isFinite(real) && BigDecimal.valueOf(real).compareTo(number) == 0;
        return exact ? (Object) real : value;
    }

    /** Returns null unless the value is a finite number, or the text of one. */
    private static @Nullable BigDecimal number(Object value) {
        try {
            return value instanceof Number || value instanceof String
                    ? new BigDecimal(value.toString().strip())
                    : null;
        } catch (NumberFormatException e) {
            return null;
        }
    }
}
