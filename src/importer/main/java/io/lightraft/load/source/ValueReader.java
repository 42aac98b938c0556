package io.lightraft.load.source;

import io.lightraft.jdbc.value.Conversions;
import io.lightraft.jdbc.value.DateTimes;
import io.lightraft.jdbc.value.Values;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts the source's values to what the driver would write for them. Dates are read as text, because JDBC drivers
 * shift them by the JVM's zone, and turn those that Java lacks into others.
 */
final class ValueReader {

    private static final Pattern AFTER_YEAR_9999 = Pattern.compile("infinity|\\+?\\d{5,}-(?!.* BC).*|9999-12-31.*");
    private static final Pattern BEFORE_YEAR_1 = Pattern.compile("-.*|.* BC");
    private static final int MAX_LONG_DIGITS = 19;

    /** A value that SQLite can't store exactly, or that the driver couldn't read. */
    static final class InexactValue extends Exception {

        final String text;
        final @Nullable Object nearest;

        InexactValue(String text, @Nullable Object nearest) {
            super(null, null, false, false);
            this.text = text;
            this.nearest = nearest;
        }
    }

    private final DateTimes dates;

    ValueReader(ZoneId zone) {
        dates = new DateTimes(zone, false);
    }

    /** Returns a Long, Double, String, byte[] or null. */
    @Nullable
    Object read(ResultSet row, int column, ColumnType type) throws SQLException, InexactValue {
        Object value = switch (type.kind()) {
            case BYTES -> row.getBytes(column);
            case BOOLEAN -> row.getBoolean(column) ? 1L : 0L;
            case FLOAT -> real((float) row.getDouble(column));
            case DOUBLE -> real(row.getDouble(column));
            default -> {
                String text = row.getString(column);
                yield text == null ? null : parse(text, type);
            }
        };
        return row.wasNull() ? null : value;
    }

    private Object parse(String text, ColumnType type) throws SQLException, InexactValue {
        return switch (type.kind()) {
            case TEXT, LABEL, JSON -> unicode(text);
            case UUID -> text.toLowerCase(Locale.ROOT);
            case INTEGER, DECIMAL -> number(text);
            default -> dateOrTime(text, type);
        };
    }

    private static Double real(double value) throws InexactValue {
        if (Double.isNaN(value)) {
            throw new InexactValue("NaN", null);
        }
        return value;
    }

    /** H2 stores any Java string, but half a surrogate pair has no UTF-8. */
    private static String unicode(String text) throws InexactValue {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                String encoded = new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
                if (!encoded.equals(text)) {
                    throw new InexactValue("text that is not valid Unicode", encoded);
                }
                break;
            }
        }
        return text;
    }

    private static Object number(String text) throws SQLException, InexactValue {
        if (text.equals("NaN") || text.endsWith("Infinity")) {
            throw new InexactValue(text, null);
        }
        BigDecimal exact = Values.decimal(text);
        boolean mayBeLong = exact.precision() - exact.scale() <= MAX_LONG_DIGITS;
        if (mayBeLong && exact.compareTo(BigDecimal.valueOf(exact.longValue())) == 0) {
            return exact.longValue();
        }
        double nearest = exact.doubleValue();
        if (Double.isInfinite(nearest)) {
            throw new InexactValue(text, null);
        }
        // SQLite turns a whole double into an integer, which then shows all its digits.
        Object stored = nearest == (long) nearest ? (Object) (long) nearest : (Object) nearest;
        if (Values.decimal(stored).compareTo(exact) != 0) {
            throw new InexactValue(text, stored);
        }
        return stored;
    }

    private Object dateOrTime(String text, ColumnType type) throws SQLException, InexactValue {
        try {
            return write(text, type.kind());
        } catch (SQLDataException e) {
            if (type.isText()) {
                return text;
            }
            throw new InexactValue(text, nearestDate(text, type.kind()));
        }
    }

    /** Returns a date or time in the form that the driver writes. */
    String write(String text, ValueKind kind) throws SQLException {
        Class<?> javaType = switch (kind) {
            case DATE -> LocalDate.class;
            case TIME -> LocalTime.class;
            case OFFSET_TIME -> OffsetTime.class;
            case INSTANT -> Instant.class;
            default -> LocalDateTime.class;
        };
        Object value = Conversions.to(javaType, text, dates);
        String written = String.valueOf(dates.write(Objects.requireNonNull(value), null));
        if (!Character.isDigit(written.charAt(0))) {
            throw new SQLDataException("in this zone, the year doesn't have four digits");
        }
        return written;
    }

    private @Nullable String nearestDate(String text, ValueKind kind) throws SQLException {
        if (kind == ValueKind.TIME || kind == ValueKind.OFFSET_TIME) {
            return text.startsWith("24:00:00") ? write(text.replace("24:00:00", "23:59:59.999999"), kind) : null;
        } else if (AFTER_YEAR_9999.matcher(text).matches()) {
            return write("9999-12-31 23:59:59.999", kind);
        }
        return BEFORE_YEAR_1.matcher(text).matches() ? write("0001-01-01", kind) : null;
    }
}
