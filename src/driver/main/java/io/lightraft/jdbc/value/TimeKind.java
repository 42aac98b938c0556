package io.lightraft.jdbc.value;

import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.temporal.ChronoField;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the texts in a timestamp or time column mean under {@code compatibility=postgresql-15}. The name of the column's
 * limit records it, as in "at fits TIMESTAMPTZ(6)".
 *
 * @param precision the places of a second. Empty for a column of an earlier release, whose values are not rounded
 */
public record TimeKind(Holds holds, OptionalInt precision) {

    public enum Holds {
        /** A {@code timestamptz}, written in the URL's zone, or a {@code timetz}, written with its offset. */
        INSTANT,
        /** What a clock shows, in no particular zone. */
        WALL_TIME,
        /** Either of them: each value is converted by its Java class. */
        UNDECLARED
    }

    public static final int MICROSECONDS = 6;

    /** The first version of the cluster's rules under which a new column is declared. */
    public static final int FIRST_RULES = 11;

    public static final TimeKind UNDECLARED = new TimeKind(Holds.UNDECLARED, OptionalInt.empty());
    public static final TimeKind INSTANT = new TimeKind(Holds.INSTANT, OptionalInt.of(MICROSECONDS));
    public static final TimeKind WALL_TIME = new TimeKind(Holds.WALL_TIME, OptionalInt.of(MICROSECONDS));

    /**
     * A {@code timestamptz} of an earlier release. That release has stored a LocalDateTime, and the local time of a
     * Calendar, as they were. So these keep their conversion, or they would read back shifted.
     */
    public static final TimeKind EARLIER_INSTANT = new TimeKind(Holds.INSTANT, OptionalInt.empty());

    private static final Pattern LIMIT = Pattern.compile("TIME(?:STAMP)?(TZ)?\\(([0-6])\\)");
    private static final LocalDateTime EPOCH_OF_POSTGRESQL = LocalDateTime.of(2000, 1, 1, 0, 0);
    private static final int LAST_YEAR = 9999;
    private static final int NANOSECONDS = 9;

    /** Returns the kind that the name of a column's limit gives. Without a limit, that name is empty. */
    public static TimeKind ofLimit(String limit) {
        Matcher parts = LIMIT.matcher(limit);
        if (parts.matches()) {
            return (parts.group(1) == null ? WALL_TIME : INSTANT).rounded(Integer.parseInt(parts.group(2)));
        }
        return limit.equals("TIMESTAMPTZ") ? EARLIER_INSTANT : UNDECLARED;
    }

    /** Returns the name of the limit for a TIMESTAMP or TIME column. An undeclared one has no limit. */
    public String limitOf(String type) {
        return type + (holds == Holds.INSTANT ? "TZ" : "") + (isDeclared() ? "(" + precision.getAsInt() + ")" : "");
    }

    /** Whether all values are converted as by PostgreSQL's driver. */
    public boolean isDeclared() {
        return precision.isPresent();
    }

    public TimeKind rounded(int places) {
        return new TimeKind(holds, OptionalInt.of(Math.min(places, MICROSECONDS)));
    }

    /** Returns the kind of a value that is only compared with such a column. */
    public TimeKind unrounded() {
        return isDeclared() ? rounded(MICROSECONDS) : this;
    }

    /** PostgreSQL's driver rounds to microseconds, and the server then rounds half away from the year 2000. */
    LocalDateTime round(LocalDateTime time) {
        if (!isDeclared()) {
            return time;
        }
        LocalDateTime micros = toMicroseconds(time);
        return round(micros, precision.getAsInt(), !micros.isBefore(EPOCH_OF_POSTGRESQL));
    }

    /** PostgreSQL's 24:00:00 is {@link LocalTime#MAX}. */
    LocalTime round(LocalTime time) {
        LocalDateTime rounded = round(EPOCH_OF_POSTGRESQL.with(time));
        return rounded.getDayOfMonth() == 1 ? rounded.toLocalTime() : LocalTime.MAX;
    }

    static LocalDateTime toMicroseconds(LocalDateTime time) {
        return round(time, MICROSECONDS, /* halfUp= */ true);
    }

    private static LocalDateTime round(LocalDateTime time, int places, boolean halfUp) {
        int unit = (int) Math.pow(10, NANOSECONDS - places);
        int rest = time.get(ChronoField.NANO_OF_SECOND) % unit;
        LocalDateTime down = time.minusNanos(rest);
        LocalDateTime up = down.plusNanos(unit);
        boolean goesUp = 2L * rest > unit || (2L * rest == unit && halfUp);
        // The end of the year 9999 often stands for "never", and a later year can't be stored.
        return goesUp && up.getYear() <= LAST_YEAR ? up : down;
    }
}
