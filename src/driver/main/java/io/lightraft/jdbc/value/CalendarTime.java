package io.lightraft.jdbc.value;

import java.sql.Timestamp;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.Locale;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Date} of any subclass, with the Calendar that a program has set it with. These classes count in the Julian
 * calendar before 1582, and have other offsets than {@code java.time} before 1900, so they are converted by their fields.
 */
@SuppressWarnings("JavaUtilDate")
public record CalendarTime(Date value, Calendar calendar) {

    private static final int NANOS_OF_MILLI = 1_000_000;

    /** Whether its calendar shows the same local time as a zone. */
    public boolean showsTimeOf(ZoneId zone) {
        long millis = value.getTime();
        return calendar.getTimeZone().getOffset(millis)
                == TimeZone.getTimeZone(zone).getOffset(millis);
    }

    /** Returns the date, time and offset that a value shows in a zone. */
    static OffsetDateTime shown(Date value, TimeZone zone) {
        Calendar fields = new GregorianCalendar(zone, Locale.ROOT);
        fields.setTimeInMillis(value.getTime());
        int year = fields.get(Calendar.YEAR);
        return LocalDateTime.of(
                        fields.get(Calendar.ERA) == GregorianCalendar.BC ? 1 - year : year,
                        fields.get(Calendar.MONTH) + 1,
                        1,
                        fields.get(Calendar.HOUR_OF_DAY),
                        fields.get(Calendar.MINUTE),
                        fields.get(Calendar.SECOND),
                        value instanceof Timestamp exact
                                ? exact.getNanos()
                                : fields.get(Calendar.MILLISECOND) * NANOS_OF_MILLI)
                .plusDays(fields.get(Calendar.DAY_OF_MONTH) - 1L) // the Julian calendar has more leap days
                .atOffset(ZoneOffset.ofTotalSeconds(zone.getOffset(value.getTime()) / 1000));
    }

    /** Returns the Timestamp that shows a date and time in a zone. In a repeated hour it is the later one. */
    static Timestamp showing(LocalDateTime local, TimeZone zone) {
        Calendar fields = new GregorianCalendar(zone, Locale.ROOT);
        fields.clear();
        fields.set(
                local.getYear(),
                local.getMonthValue() - 1,
                local.getDayOfMonth(),
                local.getHour(),
                local.getMinute(),
                local.getSecond());
        Timestamp timestamp = new Timestamp(fields.getTimeInMillis());
        timestamp.setNanos(local.getNano());
        return timestamp;
    }

    /** Returns the JVM's zone if there is no calendar. */
    static TimeZone zoneOf(@Nullable Calendar calendar) {
        return calendar == null ? TimeZone.getDefault() : calendar.getTimeZone();
    }

    /** Returns a program's value without its calendar. Of a {@link TimeByColumn}, it is the one that meets no column. */
    public static @Nullable Object unwrap(@Nullable Object given) {
        if (given instanceof TimeByColumn both) {
            return unwrap(both.earlier());
        }
        return given instanceof CalendarTime time ? time.value : given;
    }
}
