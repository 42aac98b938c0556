package io.lightraft.cli.backup;

import io.lightraft.app.config.StartupException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses a time as people type it. A time without a zone is ambiguous, so it is refused with advice: a restore has to
 * hit the right moment.
 */
final class TimeParser {

    private static final Pattern FORMAT = Pattern.compile(
            "(\\d{4}-\\d{2}-\\d{2})(?:[Tt\\s]+(\\d{2}:\\d{2}(?::\\d{2}(?:[.,]\\d{1,9})?)?))?\\s*(\\S*)");

    private static final Pattern TIME_OF_DAY = Pattern.compile("(\\d{1,2}:\\d{2})(.*)");

    private TimeParser() {}

    /** Parses a time typed on this machine, and returns it in epoch milliseconds. */
    static long millis(String text) {
        return parse(text, Instant.now(), ZoneId.systemDefault()).toEpochMilli();
    }

    /**
     * Parses a time.
     *
     * @param here the user's time zone, used only for advice
     * @throws StartupException if the time is invalid or ambiguous; the message says what to type
     */
    static Instant parse(String text, Instant now, ZoneId here) {
        Matcher parts = FORMAT.matcher(text.strip());
        if (!parts.matches()) {
            throw new StartupException("\"" + text + "\" is not a valid time; expected a format like "
                    + now.truncatedTo(ChronoUnit.SECONDS) + " (UTC)");
        }
        try {
            LocalDate day = LocalDate.parse(parts.group(1));
            if (parts.group(2) == null) {
                throw new StartupException("\"" + text + "\" has no time of day; add one, as in " + day + "T18:29:00Z");
            }
            LocalDateTime time = day.atTime(LocalTime.parse(parts.group(2).replace(',', '.')));
            String zone = parts.group(3).toUpperCase(Locale.ROOT);
            if (zone.isEmpty()) {
                throw new StartupException(
                        "\"" + text + "\" has no time zone; use " + time + "Z for UTC" + ofHere(time, here));
            }
            return time.atZone(ZoneId.of(ZoneId.getAvailableZoneIds().contains(parts.group(3)) ? parts.group(3) : zone))
                    .toInstant();
        } catch (DateTimeException e) {
            throw new StartupException("\"" + text + "\" is not a valid time: " + e.getMessage());
        }
    }

    /**
     * Parses a time for a search, where a wrong guess does no harm. Without a zone it is local time, and without a day it
     * is the last time that the clock showed it.
     */
    static Instant parseLocal(String text, Instant now, ZoneId here) {
        try {
            return complete(text, now, here);
        } catch (StartupException e) {
            throw new StartupException("\"" + text + "\" is not a valid time; expected a format like 14:03,"
                    + " '14:03 Europe/Berlin', 14:03+01:00 or " + now.truncatedTo(ChronoUnit.SECONDS));
        }
    }

    private static Instant complete(String text, Instant now, ZoneId here) {
        Matcher clock = TIME_OF_DAY.matcher(text.strip());
        if (clock.matches()) {
            String time = (clock.group(1).indexOf(':') == 1 ? "0" : "") + clock.group(1) + clock.group(2);
            // Allow for a clock that is a little behind the user's.
            Instant latest = now.plus(10, ChronoUnit.MINUTES);
            for (LocalDate day = LocalDate.ofInstant(now, here).plusDays(2); ; day = day.minusDays(1)) {
                Instant candidate = complete(day + " " + time, now, here);
                if (!candidate.isAfter(latest)) {
                    return candidate;
                }
            }
        }
        Matcher parts = FORMAT.matcher(text.strip());
        boolean lacksZone =
                parts.matches() && parts.group(2) != null && parts.group(3).isEmpty();
        return parse(lacksZone ? text + " " + here.getId() : text, now, here);
    }

    private static String ofHere(LocalDateTime time, ZoneId here) {
        ZoneOffset offset = here.getRules().getOffset(time);
        return offset.equals(ZoneOffset.UTC) ? "" : ", or " + time + offset + " for this machine's time zone";
    }
}
