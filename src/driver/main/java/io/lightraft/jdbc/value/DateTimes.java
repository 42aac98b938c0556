package io.lightraft.jdbc.value;

import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.Calendar;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes dates and times, for which SQLite has no type. They are written as text that SQLite's functions
 * understand and that sorts chronologically: {@code 2026-12-22 10:11:12.345}.
 *
 * <p>An instant ({@link Timestamp}, {@link Instant}) is written in one fixed time zone, whatever the JVM's zone is. A
 * value without a zone (LocalDateTime, LocalDate, {@link java.sql.Date}) is written as it is. Reading also accepts what
 * other programs write: other text formats, milliseconds since 1970, and Julian day numbers.
 *
 * <p>All that goes by the Java class. Where the column decides, {@link TimeParameters} and {@link TimeResults} convert.
 *
 * @param zone that of the stored instants
 * @param session that in which SQL sees instants with {@code compatibility=postgresql-15}
 */
public record DateTimes(ZoneId zone, boolean asMillis, ZoneId session) {

    private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder()
            .appendPattern("HH:mm:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 3, 9, true)
            .toFormatter();

    private static final DateTimeFormatter DATE_TIME = new DateTimeFormatterBuilder()
            .append(DateTimeFormatter.ISO_LOCAL_DATE)
            .appendLiteral(' ')
            .append(TIME)
            .toFormatter();

    /** A month, day, hour, minute or second that lacks its leading zero. */
    private static final Pattern SINGLE_DIGIT = Pattern.compile("(?<![\\d.])\\d(?!\\d)");

    private static final Pattern UTC_BY_NAME = Pattern.compile("(UTC|GMT)$");

    /** MySQL's TIME also holds durations, and PostgreSQL's 24:00:00. */
    private static final Pattern DURATION = Pattern.compile("-?\\d{2,3}(:[0-5]\\d){2}(\\.\\d+)?");

    /** What PostgreSQL and MySQL have for the times before and after all others. As texts, they sort that way too. */
    private static final Pattern UNBOUNDED = Pattern.compile("-?infinity|0000-00-00[ 0:.]*");

    private static final double JULIAN_DAY_OF_1970 = 2440587.5;
    private static final double MILLIS_OF_DAY = 86_400_000;

    public DateTimes(ZoneId zone, boolean asMillis) {
        this(zone, asMillis, zone);
    }

    public DateTimes inSession(ZoneId other) {
        return other.equals(session) ? this : new DateTimes(zone, asMillis, other);
    }

    /** Whether the session sees instants as they are stored, so that one is written as its wall time is. */
    public boolean hasOneZone() {
        return zone.normalized().getRules().equals(session.normalized().getRules());
    }

    /** Returns the instant of a wall time. As in PostgreSQL, it is the later one in the hour that repeats. */
    public Instant sessionInstant(LocalDateTime local) {
        return local.atZone(session).withLaterOffsetAtOverlap().toInstant();
    }

    public static boolean isDateOrTime(@Nullable Object value) {
        return value instanceof java.util.Date
                || value instanceof Calendar
                || value instanceof CalendarTime
                || value instanceof TimeByColumn
                || value instanceof TemporalAccessor;
    }

    /** Converts a date or time to the value that SQLite stores. Returns null if the value is not a date or time. */
    public @Nullable Object write(Object value, @Nullable Calendar calendar) {
        ZoneId of = calendar == null ? null : calendar.getTimeZone().toZoneId();
        if (value instanceof CalendarTime time) {
            return write(time.value(), time.calendar());
        } else if (value instanceof java.util.Date date && asMillis) {
            return date.getTime();
        } else if (value instanceof Timestamp moment) {
            return moment(moment.toInstant(), of);
        } else if (value.equals(OffsetDateTime.MAX) || value.equals(OffsetDateTime.MIN)) {
            return DATE_TIME.format((OffsetDateTime) value); // no zone can show them
        } else if (value instanceof java.sql.Date date && date.getTime() < Long.MIN_VALUE / 2) {
            return LocalDate.MIN.toString(); // its own fields lack the era
        } else if (value instanceof java.sql.Date date) {
            // Before 1900, Java's legacy date classes use other zone offsets than java.time.
            return (of == null ? date.toLocalDate() : local(date, of).toLocalDate()).toString();
        } else if (value instanceof Time time) {
            return TIME.format(local(time, of));
        } else if (value instanceof java.util.Date date) {
            return moment(date.toInstant(), of);
        } else if (value instanceof Calendar date) {
            return write(date.getTime(), calendar);
        } else if (value instanceof LocalDateTime local) {
            return DATE_TIME.format(local);
        } else if (value instanceof LocalDate date) {
            return date.toString();
        } else if (value instanceof LocalTime time) {
            return TIME.format(time);
        } else if (value instanceof OffsetTime time) {
            return TIME.format(time) + time.getOffset(); // in another zone it could fall on another day
        }
        Instant instant = value instanceof Instant moment
                ? moment
                : value instanceof OffsetDateTime moment
                        ? moment.toInstant()
                        : value instanceof ZonedDateTime moment ? moment.toInstant() : null;
        return instant == null ? null : asMillis ? (Object) instant.toEpochMilli() : moment(instant, of);
    }

    private String moment(Instant instant, @Nullable ZoneId otherZone) {
        ZonedDateTime local = instant.atZone(otherZone == null ? zone : otherZone);
        // In the hour that repeats when summer time ends, a text without an offset is read as the earlier instant.
        boolean isRepeated = local.getZone().equals(zone) && !local.equals(local.withEarlierOffsetAtOverlap());
        return DATE_TIME.format(local) + (isRepeated ? local.getOffset() : "");
    }

    /** Places a {@code java.sql.Date} or {@code Time} in the given time zone, or in the JVM's if that is null. */
    private static ZonedDateTime local(java.util.Date value, @Nullable ZoneId otherZone) {
        return Instant.ofEpochMilli(value.getTime()).atZone(otherZone == null ? ZoneId.systemDefault() : otherZone);
    }

    /** Reads a column's value as an instant. Returns null for NULL and for empty text. */
    public @Nullable Instant instant(@Nullable Object value, @Nullable Calendar calendar) throws SQLException {
        if (value == null || value.equals("")) {
            return null;
        } else if (value instanceof Long millis) {
            return Instant.ofEpochMilli(millis);
        } else if (value instanceof Double days) {
            return ofJulianDay(days);
        }
        DateTimeText text = parse(value);
        ZoneOffset offset = text.offset();
        return text.local().atZone(offset == null ? zoneOf(calendar) : offset).toInstant();
    }

    /** Reads a column's value as a date and time without a zone. Returns null for NULL and for empty text. */
    public @Nullable LocalDateTime dateTime(@Nullable Object value) throws SQLException {
        return dateTime(value, null);
    }

    private @Nullable LocalDateTime dateTime(@Nullable Object value, @Nullable Calendar calendar) throws SQLException {
        if (value == null || value.equals("")) {
            return null;
        } else if (value instanceof Long millis) {
            return Instant.ofEpochMilli(millis).atZone(ZoneId.systemDefault()).toLocalDateTime();
        } else if (value instanceof Double days) {
            return LocalDateTime.ofInstant(ofJulianDay(days), ZoneOffset.UTC); // as SQLite's datetime() shows it
        }
        DateTimeText text = parse(value);
        ZoneOffset offset = text.offset();
        return offset == null
                ? text.local()
                : LocalDateTime.ofInstant(text.local().toInstant(offset), zoneOf(calendar));
    }

    /** Reads a column's value as a time with the offset that it has, or else with that of {@link #zone}. */
    @Nullable
    OffsetTime offsetTime(Object value) throws SQLException {
        Instant instant = instant(value, null);
        if (instant == null) {
            return null;
        }
        ZoneOffset offset = value instanceof Number ? null : parse(value).offset();
        return OffsetTime.ofInstant(instant, offset == null ? zone : offset);
    }

    private ZoneId zoneOf(@Nullable Calendar calendar) {
        return calendar == null ? zone : calendar.getTimeZone().toZoneId();
    }

    private static Instant ofJulianDay(double days) {
        return Instant.ofEpochMilli(Math.round((days - JULIAN_DAY_OF_1970) * MILLIS_OF_DAY));
    }

    /** Returns what is written for the timestamp that a text spells. A date is its midnight. */
    public Optional<Object> timestampForm(String text) {
        if (UNBOUNDED.matcher(text).matches()) {
            return Optional.of(text);
        }
        return parseLeniently(text).filter(DateTimeText::hasDate).map(parsed -> {
            ZoneOffset offset = parsed.offset();
            return write(offset == null ? parsed.local() : parsed.local().toInstant(offset), null);
        });
    }

    /** Returns what is written for the date with which a text begins. */
    public static Optional<Object> dateForm(String text) {
        if (UNBOUNDED.matcher(text).matches()) {
            return Optional.of(text);
        }
        return parseLeniently(text)
                .filter(DateTimeText::hasDate)
                .map(parsed -> parsed.local().toLocalDate().toString());
    }

    /** Returns what {@code dates=millis} writes for the {@link Timestamp} that a text spells. */
    public static Optional<Object> millisForm(String text) {
        return parseLeniently(text).filter(DateTimeText::hasDate).map(parsed -> {
            ZoneOffset offset = parsed.offset();
            return parsed.local()
                    .atZone(offset == null ? ZoneId.systemDefault() : offset)
                    .toInstant()
                    .toEpochMilli();
        });
    }

    /** Returns what a column of milliseconds holds for a date, a time, or the text of one. It is read back the same. */
    public static Optional<Object> millis(Object value) {
        ZoneId jvm = ZoneId.systemDefault();
        if (value instanceof String text) {
            return millisForm(text);
        } else if (value instanceof CalendarTime time) {
            return millis(time.value());
        } else if (value instanceof TimeByColumn both) {
            return millis(both.earlier());
        } else if (value instanceof LocalDateTime local) {
            return millis(local.atZone(jvm));
        } else if (value instanceof LocalDate day) {
            return millis(day.atStartOfDay());
        } else if (value instanceof LocalTime time) {
            return millis(time.atDate(LocalDate.EPOCH));
        }
        return Optional.ofNullable(new DateTimes(jvm, true).write(value, null)).filter(Long.class::isInstance);
    }

    /** Returns what is written for the time that a text spells. */
    public Optional<Object> timeForm(String text) {
        Optional<Object> timeOfDay = parseLeniently(text).map(parsed -> {
            LocalTime time = parsed.local().toLocalTime();
            ZoneOffset offset = parsed.offset();
            return write(offset == null ? time : time.atOffset(offset), null);
        });
        return timeOfDay.isEmpty() && DURATION.matcher(text).matches() ? Optional.of(text) : timeOfDay;
    }

    static Optional<DateTimeText> parseLeniently(String text) {
        String padded = SINGLE_DIGIT.matcher(text.toUpperCase(Locale.ROOT)).replaceAll("0$0");
        try {
            return Optional.of(parse(UTC_BY_NAME.matcher(padded).replaceFirst("Z")));
        } catch (SQLException e) {
            return Optional.empty();
        }
    }

    /** What a text says. The offset is null if it has none. */
    record DateTimeText(LocalDateTime local, @Nullable ZoneOffset offset, boolean hasDate) {}

    static DateTimeText parse(Object value) throws SQLException {
        String text = Values.text(value).strip();
        try {
            return new DateTimeScanner(text).read();
        } catch (DateTimeException e) {
            throw new SQLDataException("'" + text + "' is not a valid date or time.", "22007");
        }
    }

    public @Nullable Timestamp timestamp(@Nullable Object value, @Nullable Calendar calendar) throws SQLException {
        if ("infinity".equals(value) || "-infinity".equals(value)) {
            return new Timestamp("infinity".equals(value) ? Long.MAX_VALUE : Long.MIN_VALUE);
        }
        Instant instant = instant(value, calendar);
        return instant == null ? null : Timestamp.from(instant);
    }

    public java.sql.@Nullable Date date(@Nullable Object value, @Nullable Calendar calendar) throws SQLException {
        if (value instanceof Long millis) {
            return new java.sql.Date(millis);
        }
        LocalDateTime local = dateTime(value, calendar);
        if (local == null) {
            return null;
        }
        LocalDate date = local.toLocalDate();
        return calendar == null
                ? java.sql.Date.valueOf(date)
                : new java.sql.Date(millis(date.atStartOfDay(), calendar));
    }

    public @Nullable Time time(@Nullable Object value, @Nullable Calendar calendar) throws SQLException {
        if (value instanceof Long millis) {
            return new Time(millis);
        }
        LocalDateTime local = dateTime(value, calendar);
        return local == null ? null : new Time(millis(local.toLocalTime().atDate(LocalDate.EPOCH), calendar));
    }

    private static long millis(LocalDateTime local, @Nullable Calendar calendar) {
        ZoneId of = calendar == null
                ? ZoneId.systemDefault()
                : calendar.getTimeZone().toZoneId();
        return local.atZone(of).toInstant().toEpochMilli();
    }
}
