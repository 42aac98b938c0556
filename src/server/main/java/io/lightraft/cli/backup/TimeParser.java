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
            return time.atZone(ZoneId.of(zone.contains("/") ? parts.group(3) : zone))
                    .toInstant();
        } catch (DateTimeException e) {
            throw new StartupException("\"" + text + "\" is not a valid time: " + e.getMessage());
        }
    }

    private static String ofHere(LocalDateTime time, ZoneId here) {
        ZoneOffset offset = here.getRules().getOffset(time);
        return offset.equals(ZoneOffset.UTC) ? "" : ", or " + time + offset + " for this machine's time zone";
    }
}
