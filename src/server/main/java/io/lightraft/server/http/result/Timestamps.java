package io.lightraft.server.http.result;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;

/** Writes values in columns of type date, datetime or timestamp as RFC 3339 in UTC, which rqlite's clients expect. */
final class Timestamps {

    /** Numbers beyond this (the year 33658 in seconds) are read as milliseconds. */
    private static final long MAX_SECONDS = 1_000_000_000_000L;

    private static final int DATE_LENGTH = "2024-05-01".length();

    /** Parses a date, optionally with T and a time. The time may have seconds, and then a fraction and an offset. */
    private static final DateTimeFormatter PARSER = new DateTimeFormatterBuilder()
            .appendPattern("uuuu-MM-dd")
            .optionalStart()
            .appendPattern("'T'HH:mm")
            .optionalStart()
            .appendPattern(":ss")
            .optionalStart()
            .appendFraction(ChronoField.NANO_OF_SECOND, 1, 9, true)
            .optionalEnd()
            .appendPattern("[xxx]")
            .optionalEnd()
            .optionalEnd()
            .parseDefaulting(ChronoField.HOUR_OF_DAY, 0)
            .parseDefaulting(ChronoField.MINUTE_OF_HOUR, 0)
            .toFormatter()
            .withResolverStyle(ResolverStyle.STRICT);

    /** Writes a timestamp. {@code Instant.toString} would pad the fraction to 3, 6 or 9 digits. */
    private static final DateTimeFormatter FORMAT = new DateTimeFormatterBuilder()
            .appendPattern("uuuu-MM-dd'T'HH:mm:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
            .appendLiteral('Z')
            .toFormatter()
            .withZone(ZoneOffset.UTC);

    private Timestamps() {}

    /** Converts a date or a timestamp to RFC 3339. Any other text is returned unchanged. */
    static String ofText(String text) {
        String unzoned = text.endsWith("Z") ? text.substring(0, text.length() - 1) : text;
        boolean spaced = unzoned.length() > DATE_LENGTH && unzoned.charAt(DATE_LENGTH) == ' ';
        String joined = spaced ? unzoned.replaceFirst(" ", "T") : unzoned;
        try {
            TemporalAccessor parsed = PARSER.parseBest(joined, OffsetDateTime::from, LocalDateTime::from);
            Instant instant = parsed instanceof OffsetDateTime zoned
                    ? zoned.toInstant()
                    : LocalDateTime.from(parsed).toInstant(ZoneOffset.UTC);
            return FORMAT.format(instant);
        } catch (DateTimeException e) { // not a date, or one that Java can't format
            return text;
        }
    }

    static String ofNumber(long number) {
        boolean millis = number > MAX_SECONDS || number < -MAX_SECONDS;
        return FORMAT.format(millis ? Instant.ofEpochMilli(number) : Instant.ofEpochSecond(number));
    }
}
