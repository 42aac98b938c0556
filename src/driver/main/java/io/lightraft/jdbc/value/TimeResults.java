package io.lightraft.jdbc.value;

import io.lightraft.jdbc.value.TimeKind.Holds;
import java.sql.Date;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.Calendar;
import java.util.Locale;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;

/**
 * Reads the dates and times of one column of a result. If its type says what it holds, each getter converts as that of
 * PostgreSQL's driver does. Otherwise {@link DateTimes} converts by the Java class.
 */
@SuppressWarnings("JavaUtilDate")
public record TimeResults(DateTimes dateTimes, DeclaredType type) {

    private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder()
            .appendPattern("HH:mm:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
            .toFormatter(Locale.ROOT);

    private static final DateTimeFormatter OFFSET =
            new DateTimeFormatterBuilder().appendOffset("+HH:mm:ss", "+00").toFormatter(Locale.ROOT);

    private static final TimeZone UTC = TimeZone.getTimeZone("UTC");
    private static final LocalDateTime END_OF_DAY = LocalDate.EPOCH.plusDays(1).atStartOfDay();
    private static final int DATE_LENGTH = 10;

    /** From this year on, a {@link Calendar} counts days as {@code java.time} does. */
    private static final int FIRST_GREGORIAN_YEAR = 1583;

    /** For a value whose column is not known. */
    public static TimeResults byClass(DateTimes dateTimes) {
        return new TimeResults(dateTimes, DeclaredType.of("TEXT"));
    }

    /** Whether a text has the colon of a time or timestamp. The others need no look at their column's type. */
    public static boolean mayBeTime(String text) {
        return text.startsWith(":", "10".length()) || text.startsWith(":", "2026-12-22 10".length());
    }

    /** Whether a value is no number, infinity or empty text. */
    private static boolean isSpelled(@Nullable Object value) {
        return value instanceof String text && !text.isEmpty() && Character.isDigit(text.charAt(0));
    }

    private boolean holds(Holds kind, @Nullable Object value) {
        return type.timeKind().holds() == kind && isSpelled(value);
    }

    /** SQLite declares no type for what it computes, such as {@code max(born)}. */
    private boolean isDate(@Nullable Object value) {
        return (type.isDate() || type.mayBeComputed())
                && value instanceof String text
                && text.length() == DATE_LENGTH
                && text.charAt(4) == '-';
    }

    /** See {@link TimeKind#EARLIER_INSTANT}. */
    private boolean isDeclaredInstant(@Nullable Object value) {
        return holds(Holds.INSTANT, value) && type.timeKind().isDeclared();
    }

    /** Whether it is the time 24:00, which is stored as the last nanosecond of the day. */
    private boolean isEndOfDay(Object value) throws SQLException {
        return (holds(Holds.WALL_TIME, value) || isDeclaredInstant(value))
                && type.isTime()
                && LocalTime.MAX.equals(localTime(value));
    }

    /** Returns 24:00 at the value's own offset, or else in the calendar's zone. */
    private Timestamp endOfDay(Object value, @Nullable Calendar calendar) throws SQLException {
        return isDeclaredInstant(value)
                ? legacy(END_OF_DAY.atOffset(shown(value).getOffset()))
                : CalendarTime.showing(END_OF_DAY, CalendarTime.zoneOf(calendar));
    }

    /** Returns an instant as the session sees it, or a time with its own offset. */
    private OffsetDateTime shown(Object value) throws SQLException {
        DateTimes.DateTimeText text = DateTimes.parse(value);
        ZoneOffset offset = text.offset();
        if (!text.hasDate()) { // current_time has no offset
            return text.local()
                    .atOffset(offset == null ? dateTimes.session().getRules().getOffset(Instant.now()) : offset);
        }
        return OffsetDateTime.ofInstant(
                text.local().atZone(offset == null ? dateTimes.zone() : offset).toInstant(), dateTimes.session());
    }

    static boolean isInfinite(@Nullable Object value) {
        return "infinity".equals(value) || "-infinity".equals(value);
    }

    /** Returns the milliseconds that PostgreSQL's driver has for an infinity. */
    private static long infinity(@Nullable Object value) {
        return "infinity".equals(value) ? 9_223_372_036_825_200_000L : -9_223_372_036_832_400_000L;
    }

    private static Timestamp legacy(OffsetDateTime time) {
        if (time.getYear() >= FIRST_GREGORIAN_YEAR) {
            return Timestamp.from(time.toInstant());
        }
        return CalendarTime.showing(time.withOffsetSameInstant(ZoneOffset.UTC).toLocalDateTime(), UTC);
    }

    public @Nullable Timestamp timestamp(@Nullable Object value, @Nullable Calendar calendar) throws SQLException {
        if (isInfinite(value) && type.timeKind().isDeclared()) {
            return new Timestamp(infinity(value));
        } else if (value != null && isEndOfDay(value)) {
            return endOfDay(value, calendar);
        } else if (value != null && isDeclaredInstant(value)) {
            return legacy(shown(value));
        } else if (value != null && (holds(Holds.WALL_TIME, value) || isDate(value))) {
            return CalendarTime.showing(DateTimes.parse(value).local(), CalendarTime.zoneOf(calendar));
        }
        return dateTimes.timestamp(value, calendar);
    }

    public @Nullable Date date(@Nullable Object value, @Nullable Calendar calendar) throws SQLException {
        TimeZone zone = CalendarTime.zoneOf(calendar);
        LocalDate day;
        if (isInfinite(value)) {
            return new Date(infinity(value));
        } else if (value != null && readsInstant(value, calendar)) {
            day = CalendarTime.shown(legacy(shown(value)), zone).toLocalDate();
        } else if (value != null && (holds(Holds.WALL_TIME, value) || isDate(value))) {
            day = DateTimes.parse(value).local().toLocalDate();
        } else {
            return dateTimes.date(value, calendar);
        }
        return new Date(CalendarTime.showing(day.atStartOfDay(), zone).getTime());
    }

    public @Nullable Time time(@Nullable Object value, @Nullable Calendar calendar) throws SQLException {
        if (value != null && isEndOfDay(value)) {
            return new Time(endOfDay(value, calendar).getTime());
        } else if (value != null && ((holds(Holds.WALL_TIME, value) && !type.isTime()) || isDate(value))) {
            return timeOfDay(DateTimes.parse(value).local(), CalendarTime.zoneOf(calendar));
        } else if (value == null || !readsInstant(value, calendar)) {
            return dateTimes.time(value, calendar);
        }
        return new Time(shown(value).with(LocalDate.EPOCH).toInstant().toEpochMilli());
    }

    /** The timestamp is placed in the zone first, so a time that the clocks skip moves forward, as in getTimestamp. */
    private static Time timeOfDay(LocalDateTime local, TimeZone zone) {
        LocalTime shown =
                CalendarTime.shown(CalendarTime.showing(local, zone), zone).toLocalTime();
        return new Time(
                CalendarTime.showing(shown.atDate(LocalDate.EPOCH), zone).getTime());
    }

    private boolean readsInstant(Object value, @Nullable Calendar calendar) {
        return calendar == null ? holds(Holds.INSTANT, value) : isDeclaredInstant(value);
    }

    /** A wall time is in the session's zone, as it is when an Instant is stored in it. */
    @Nullable
    Instant instant(Object value) throws SQLException {
        if (holds(Holds.WALL_TIME, value)) {
            return dateTimes.sessionInstant(DateTimes.parse(value).local());
        }
        return dateTimes.instant(value, null);
    }

    /** PostgreSQL's driver gives all timestamps the offset of UTC, and reads a wall time as one of UTC. */
    @Nullable
    OffsetDateTime offsetDateTime(Object value) throws SQLException {
        if (isInfinite(value)) {
            return value.equals("infinity") ? OffsetDateTime.MAX : OffsetDateTime.MIN;
        } else if (holds(Holds.WALL_TIME, value)) {
            return DateTimes.parse(value).local().atOffset(ZoneOffset.UTC);
        } else if (isDeclaredInstant(value)) {
            return type.isTime() ? shown(value) : shown(value).withOffsetSameInstant(ZoneOffset.UTC);
        }
        Instant instant = dateTimes.instant(value, null);
        return instant == null ? null : OffsetDateTime.ofInstant(instant, dateTimes.zone());
    }

    /** {@code types=declared} stores the last and the first date as PostgreSQL's driver does. */
    @Nullable
    LocalDateTime localDateTime(Object value) throws SQLException {
        if (isInfinite(value)) {
            return value.equals("infinity") ? LocalDateTime.MAX : LocalDateTime.MIN;
        }
        return isDeclaredInstant(value) ? shown(value).toLocalDateTime() : dateTimes.dateTime(value);
    }

    @Nullable
    LocalDate localDate(Object value) throws SQLException {
        LocalDateTime local = holds(Holds.INSTANT, value) ? shown(value).toLocalDateTime() : localDateTime(value);
        return local == null ? null : local.toLocalDate();
    }

    @Nullable
    LocalTime localTime(Object value) throws SQLException {
        LocalDateTime local = isDeclaredInstant(value) ? shown(value).toLocalDateTime() : dateTimes.dateTime(value);
        return local == null ? null : local.toLocalTime();
    }

    @Nullable
    OffsetTime offsetTime(Object value) throws SQLException {
        return isDeclaredInstant(value) ? shown(value).toOffsetTime() : dateTimes.offsetTime(value);
    }

    /** Returns the text that PostgreSQL shows, or else the stored one. */
    public String text(String value) {
        boolean showsOffset = isDeclaredInstant(value) || (holds(Holds.INSTANT, value) && !dateTimes.hasOneZone());
        try {
            if (showsOffset) {
                OffsetDateTime shown = shown(value);
                return text(shown.toLocalDateTime()) + OFFSET.format(shown);
            }
            return holds(Holds.WALL_TIME, value) ? text(DateTimes.parse(value).local()) : value;
        } catch (SQLException e) {
            return value; // SQLite allows any value in any column
        }
    }

    private String text(LocalDateTime local) {
        if (type.isTime()) {
            return local.toLocalTime().equals(LocalTime.MAX) ? "24:00:00" : TIME.format(local);
        }
        return local.toLocalDate() + " " + TIME.format(local);
    }
}
