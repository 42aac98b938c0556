package io.lightraft.jdbc.value;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.NClob;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Converts a value to the Java type that a program asks for. */
public final class Conversions {

    private interface Conversion {
        @Nullable
        Object of(Object value, TimeResults moments) throws SQLException;
    }

    private static final Map<Class<?>, Conversion> TYPES = new LinkedHashMap<>();

    static {
        TYPES.put(String.class, (value, moments) -> Values.text(value));
        TYPES.put(Boolean.class, (value, moments) -> Values.truth(value));
        TYPES.put(Byte.class, (value, moments) -> (byte) Values.integer(value, Byte.MIN_VALUE, Byte.MAX_VALUE));
        TYPES.put(Short.class, (value, moments) -> (short) Values.integer(value, Short.MIN_VALUE, Short.MAX_VALUE));
        TYPES.put(Integer.class, (value, moments) -> (int) Values.integer(value, Integer.MIN_VALUE, Integer.MAX_VALUE));
        TYPES.put(Long.class, (value, moments) -> Values.integer(value, Long.MIN_VALUE, Long.MAX_VALUE));
        TYPES.put(Float.class, (value, moments) -> (float) Values.real(value));
        TYPES.put(Double.class, (value, moments) -> Values.real(value));
        TYPES.put(BigDecimal.class, (value, moments) -> Values.decimal(value));
        TYPES.put(BigInteger.class, (value, moments) -> Values.decimal(value).toBigInteger());
        TYPES.put(byte[].class, (value, moments) -> Values.bytes(value));
        TYPES.put(UUID.class, (value, moments) -> Values.uuid(value));
        TYPES.put(Blob.class, (value, moments) -> new MemoryBlob(Values.bytes(value)));
        TYPES.put(Clob.class, (value, moments) -> new MemoryClob(Values.text(value)));
        TYPES.put(NClob.class, (value, moments) -> new MemoryClob(Values.text(value)));
        TYPES.put(java.sql.Date.class, (value, moments) -> moments.date(value, null));
        TYPES.put(Time.class, (value, moments) -> moments.time(value, null));
        TYPES.put(Timestamp.class, (value, moments) -> moments.timestamp(value, null));
        TYPES.put(java.util.Date.class, (value, moments) -> moments.timestamp(value, null));
        TYPES.put(Instant.class, (value, moments) -> moments.instant(value));
        TYPES.put(LocalDateTime.class, (value, moments) -> moments.localDateTime(value));
        TYPES.put(LocalDate.class, (value, moments) -> moments.localDate(value));
        TYPES.put(LocalTime.class, (value, moments) -> moments.localTime(value));
        TYPES.put(ZonedDateTime.class, Conversions::zoned);
        TYPES.put(OffsetDateTime.class, (value, moments) -> moments.offsetDateTime(value));
        TYPES.put(OffsetTime.class, (value, moments) -> moments.offsetTime(value));
        TYPES.put(Calendar.class, (value, moments) -> {
            Timestamp time = moments.timestamp(value, null);
            ZoneId zone = moments.type().timeKind().isDeclared()
                    ? ZoneId.systemDefault()
                    : moments.dateTimes().zone();
            return time == null ? null : GregorianCalendar.from(time.toInstant().atZone(zone));
        });
        TYPES.put(TimeKind.class, (value, moments) -> moments.type().timeKind());
        putParsed(Duration.class, Duration::parse);
        putParsed(Period.class, Period::parse);
        putParsed(Year.class, text -> Year.of(Integer.parseInt(text)));
        putParsed(YearMonth.class, YearMonth::parse);
        putParsed(MonthDay.class, MonthDay::parse);
        putParsed(ZoneId.class, ZoneId::of);
        putParsed(ZoneOffset.class, ZoneOffset::of);
        putParsed(URI.class, URI::create);
        putParsed(Character.class, text -> text.length() == 1 ? text.charAt(0) : null);
    }

    /** Adds a type that is written as its {@code toString()}. */
    private static void putParsed(Class<?> type, Function<String, @Nullable Object> parser) {
        TYPES.put(type, (value, moments) -> parse(type, Values.text(value), parser));
    }

    private static Object parse(Class<?> type, String text, Function<String, @Nullable Object> parser)
            throws SQLException {
        try {
            Object parsed = parser.apply(text);
            if (parsed != null) {
                return parsed;
            }
        } catch (DateTimeException | IllegalArgumentException e) {
            // reported below
        }
        throw new SQLDataException("'" + text + "' is not a valid " + type.getSimpleName() + ".", "22018");
    }

    private static @Nullable Object constant(Class<?> type, String name) {
        return Arrays.stream(type.getEnumConstants())
                .filter(constant -> ((Enum<?>) constant).name().equals(name))
                .findFirst()
                .orElse(null);
    }

    private Conversions() {}

    public static boolean isKnown(Class<?> type) {
        return type == Object.class || type.isEnum() || TYPES.containsKey(type);
    }

    /**
     * Converts a SQLite value to a Java type. Null stays null.
     *
     * @param type a type for which {@link #isKnown} is true
     */
    public static @Nullable Object to(Class<?> type, @Nullable Object value, DateTimes dateTimes) throws SQLException {
        return to(type, value, TimeResults.byClass(dateTimes));
    }

    /** Like the other {@code to}, for a value of a column whose type may decide what its times mean. */
    public static @Nullable Object to(Class<?> type, @Nullable Object value, TimeResults moments) throws SQLException {
        if (value != null && type.isEnum()) {
            return parse(type, Values.text(value), name -> constant(type, name));
        }
        Conversion conversion = TYPES.get(type);
        return value == null || conversion == null ? null : conversion.of(value, moments);
    }

    /**
     * Converts a value for a program that names no Java type. The column's declared type decides, if the value fits it.
     *
     * @param value a Long, Double, String, byte[] or null
     */
    public static @Nullable Object byType(DeclaredType type, @Nullable Object value, DateTimes dateTimes) {
        if (value == null) {
            return null;
        }
        TimeResults moments = new TimeResults(dateTimes, type);
        try {
            switch (type.jdbcType(value)) {
                case Types.DATE:
                    return orSame(moments.date(value, null), value);
                case Types.TIME:
                    return orSame(moments.time(value, null), value);
                case Types.TIMESTAMP:
                    return TimeResults.isInfinite(value) && !type.timeKind().isDeclared()
                            ? value
                            : orSame(moments.timestamp(value, null), value);
                case Types.DECIMAL, Types.NUMERIC:
                    return type.decimal(value);
                case Types.BOOLEAN:
                    return value instanceof Long number && (number == 0 || number == 1)
                            ? (Object) (number == 1)
                            : value;
                case Types.REAL:
                    return type.equals(DeclaredType.SINGLE) && value instanceof Number real
                            ? (Object) real.floatValue()
                            : value;
                case Types.BIGINT:
                    return value;
                case Types.OTHER:
                    return Values.uuid(value);
                default:
            }
        } catch (SQLException e) {
            return value; // SQLite allows any value in any column
        }
        return value instanceof Long number && number == number.intValue() ? (Object) number.intValue() : value;
    }

    private static @Nullable ZonedDateTime zoned(Object value, TimeResults moments) throws SQLException {
        Instant instant = moments.instant(value);
        return instant == null ? null : instant.atZone(moments.dateTimes().zone());
    }

    private static Object orSame(@Nullable Object converted, Object value) {
        return converted == null ? value : converted;
    }
}
