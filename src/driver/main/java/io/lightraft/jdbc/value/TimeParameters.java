package io.lightraft.jdbc.value;

import io.lightraft.jdbc.value.TimeKind.Holds;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.Calendar;
import java.util.Date;
import java.util.Objects;
import java.util.Optional;
import java.util.TimeZone;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts a parameter or a text for the date, time or timestamp that it becomes, as PostgreSQL and its driver do. The
 * result is a value of {@code java.time}, which {@link DateTimes#write} writes in the stored form, and which a second
 * conversion leaves as it is.
 */
@SuppressWarnings("JavaUtilDate")
public record TimeParameters(DateTimes dateTimes) {

    private static final Pattern END_OF_DAY = Pattern.compile("24:00(:00(\\.0*)?)?");
    private static final Pattern END_OF_DATE = Pattern.compile("(\\S+[ T])" + END_OF_DAY + "(?<offset>\\s*[Z+-].*)?");
    private static final Instant FIRST = Instant.parse("-0001-12-30T00:00:00Z");
    private static final Instant LAST = Instant.parse("+10000-01-02T00:00:00Z");

    /**
     * What a value says.
     *
     * @param offset null for a wall time
     */
    private record Reading(LocalDateTime local, @Nullable ZoneOffset offset, boolean hasDate) {
        static Reading of(OffsetDateTime time, boolean hasDate) {
            return new Reading(time.toLocalDateTime(), time.getOffset(), hasDate);
        }
    }

    /** Returns empty if the value is to be sent as it is. */
    public Optional<Object> convert(@Nullable Object given, DeclaredType type, TimeKind kind) {
        if (given == null || !type.isDateOrTime()) {
            return Optional.empty();
        } else if (given instanceof TimeByColumn both) {
            return convert(kind.isDeclared() ? both.declared() : both.earlier(), type, kind);
        } else if (type.isTimestamp() && keepsEarlierConversion(given, kind)) {
            return Optional.empty();
        } else if (type.isTimestamp()
                && given instanceof String text
                && endOfDate(text).isPresent()) {
            return endOfDate(text).flatMap(midnight -> convert(midnight, type, kind));
        } else if (type.isTime()) {
            return kind.isDeclared() ? read(asSent(given)).map(value -> time(value, kind)) : Optional.empty();
        }
        return read(type.isDate() || kind.isDeclared() ? asSent(given) : given)
                .filter(Reading::hasDate)
                .map(value -> type.isDate() ? value.local.toLocalDate() : timestamp(value, kind));
    }

    /** Returns the next day's midnight for a text such as {@code 2026-03-01 24:00}. */
    public static Optional<String> endOfDate(String text) {
        Matcher parts = END_OF_DATE.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String offset = Objects.requireNonNullElse(parts.group("offset"), "");
        return DateTimes.parseLeniently(parts.group(1) + "00:00")
                .map(day -> day.local().plusDays(1) + offset);
    }

    /** PostgreSQL's driver rounds a timestamp to microseconds, which may begin the next day, or another offset. */
    private static Object asSent(Object given) {
        return switch (given) {
            case LocalDateTime local when !isEndless(local.toInstant(ZoneOffset.UTC)) -> TimeKind.toMicroseconds(local);
            case Instant instant when !isEndless(instant) -> toMicroseconds(instant);
            case OffsetDateTime time -> asSent(time.toInstant());
            case ZonedDateTime time -> asSent(time.toInstant());
            case Timestamp time when !isEndless(time) -> Timestamp.from(toMicroseconds(time.toInstant()));
            case CalendarTime time -> new CalendarTime((Date) asSent(time.value()), time.calendar());
            default -> given;
        };
    }

    private static Instant toMicroseconds(Instant instant) {
        return TimeKind.toMicroseconds(LocalDateTime.ofInstant(instant, ZoneOffset.UTC))
                .toInstant(ZoneOffset.UTC);
    }

    /** Returns a value that is compared with dates. Those of {@code java.time} keep their time of day. */
    public Optional<Object> besideDates(@Nullable Object given) {
        if (given instanceof TimeByColumn both) {
            return besideDates(both.earlier());
        }
        if (isInstant(given) || given instanceof LocalDateTime) {
            return convert(given, DeclaredType.of("TIMESTAMP"), TimeKind.WALL_TIME);
        }
        return CalendarTime.unwrap(given) instanceof Date
                ? convert(given, DeclaredType.of("DATE"), TimeKind.UNDECLARED)
                : Optional.empty();
    }

    /** PostgreSQL's driver sends only these as instants. A Timestamp takes the type of what it meets. */
    private static boolean isInstant(@Nullable Object given) {
        return given instanceof Instant || given instanceof OffsetDateTime || given instanceof ZonedDateTime;
    }

    /**
     * Returns an instant if wall times compare with it otherwise than with its local time. No wall time stands for an
     * instant of the hour that is about to repeat, and two stand for each of the hour after a skipped one.
     */
    public Optional<Object> atChangeOfClocks(@Nullable Object given) {
        return withOffset(given).filter(value -> value instanceof Instant instant && isAtChange(instant));
    }

    /** Returns an Instant or an OffsetTime if the class of a value makes it a {@code timestamptz} or {@code timetz}. */
    public Optional<Object> withOffset(@Nullable Object given) {
        if (given instanceof TimeByColumn both) {
            return withOffset(both.declared());
        } else if (given instanceof OffsetTime) {
            return read(given).map(value -> time(value, TimeKind.INSTANT));
        }
        return Optional.ofNullable(given)
                .filter(TimeParameters::isInstant)
                .flatMap(this::read)
                .map(value -> timestamp(value, TimeKind.INSTANT));
    }

    private boolean isAtChange(Instant instant) {
        ZoneOffsetTransition last = dateTimes.session().getRules().previousTransition(instant.plusNanos(1));
        ZonedDateTime local = instant.atZone(dateTimes.session());
        return !local.equals(local.withLaterOffsetAtOverlap())
                || (last != null && instant.isBefore(last.getInstant().plus(last.getDuration())));
    }

    /** Returns the day whose midnight a {@link Date} is. That is how {@code getTimestamp} gives a date. */
    public static Optional<LocalDate> dayBegunBy(@Nullable Object given) {
        if (!(CalendarTime.unwrap(given) instanceof Date value) || value instanceof Time || isEndless(value)) {
            return Optional.empty();
        }
        TimeZone zone = CalendarTime.zoneOf(given instanceof CalendarTime time ? time.calendar() : null);
        LocalDate day = CalendarTime.shown(value, zone).toLocalDate();
        return Optional.of(day)
                .filter(begun ->
                        CalendarTime.showing(begun.atStartOfDay(), zone).getTime() == value.getTime());
    }

    private static boolean keepsEarlierConversion(Object given, TimeKind kind) {
        return kind.holds() == Holds.UNDECLARED
                || (!kind.isDeclared()
                        && (given instanceof LocalDateTime
                                || given instanceof CalendarTime
                                || given instanceof Timestamp));
    }

    private Object timestamp(Reading value, TimeKind kind) {
        if (kind.holds() == Holds.WALL_TIME) {
            return kind.round(value.local);
        }
        Instant instant =
                value.offset == null ? dateTimes.sessionInstant(value.local) : value.local.toInstant(value.offset);
        return kind.round(LocalDateTime.ofInstant(instant, ZoneOffset.UTC)).toInstant(ZoneOffset.UTC);
    }

    private Object time(Reading value, TimeKind kind) {
        LocalTime time = kind.round(value.local.toLocalTime());
        if (kind.holds() == Holds.WALL_TIME) {
            return time;
        } else if (value.offset != null) {
            return time.atOffset(value.offset);
        }
        LocalDateTime local = value.hasDate ? value.local : time.atDate(LocalDate.now(dateTimes.session()));
        // A skipped time is read with the offset before the change, which its instant no longer has.
        Duration offset = Duration.between(dateTimes.sessionInstant(local), local.toInstant(ZoneOffset.UTC));
        return time.atOffset(ZoneOffset.ofTotalSeconds((int) offset.toSeconds()));
    }

    /** Returns empty for what is no date or time, and for the years that stand for infinity. */
    private Optional<Reading> read(Object given) {
        if (given instanceof String text && END_OF_DAY.matcher(text).matches()) {
            return read(LocalTime.MAX);
        } else if (given instanceof String text) {
            return DateTimes.parseLeniently(text)
                    .map(parsed -> new Reading(parsed.local(), parsed.offset(), parsed.hasDate()));
        } else if (given instanceof CalendarTime time) {
            return read(time.value(), time.calendar());
        } else if (given instanceof Date value) {
            return read(value, null);
        } else if (given instanceof LocalTime time) {
            return Optional.of(new Reading(time.atDate(LocalDate.EPOCH), null, /* hasDate= */ false));
        } else if (given instanceof OffsetTime time) {
            // PostgreSQL's driver rounds this class only to 24:00.
            boolean endsDay = TimeKind.INSTANT.round(time.toLocalTime()).equals(LocalTime.MAX);
            OffsetTime sent = endsDay ? time : time.truncatedTo(ChronoUnit.MICROS);
            return Optional.of(Reading.of(sent.atDate(LocalDate.EPOCH), /* hasDate= */ false));
        } else if (given instanceof LocalDate date) {
            return read(date.atStartOfDay());
        } else if (given instanceof LocalDateTime local) {
            return Optional.of(new Reading(local, null, /* hasDate= */ true))
                    .filter(value -> !isEndless(local.toInstant(ZoneOffset.UTC)));
        } else if (given instanceof OffsetDateTime time) {
            return read(time.toInstant());
        } else if (given instanceof ZonedDateTime time) {
            return read(time.toInstant());
        }
        return given instanceof Instant instant && !isEndless(instant)
                ? Optional.of(Reading.of(OffsetDateTime.ofInstant(instant, dateTimes.session()), /* hasDate= */ true))
                : Optional.empty();
    }

    /** PostgreSQL's driver sends these classes as texts with an offset, and without a type. */
    private static Optional<Reading> read(Date value, @Nullable Calendar calendar) {
        if (isEndless(value)) {
            return Optional.empty();
        }
        OffsetDateTime shown = CalendarTime.shown(value, CalendarTime.zoneOf(calendar));
        return Optional.of(Reading.of(
                value instanceof java.sql.Date ? shown.truncatedTo(ChronoUnit.DAYS) : shown, !(value instanceof Time)));
    }

    private static boolean isEndless(Date value) {
        return isEndless(Instant.ofEpochMilli(value.getTime()));
    }

    private static boolean isEndless(Instant instant) {
        return instant.isBefore(FIRST) || instant.isAfter(LAST);
    }
}
