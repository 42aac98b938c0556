package io.lightraft.load.imports;

import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Timestamps with an offset. SQLite compares them as text, so they must all be in one zone. */
final class OffsetTimestamps {

    private static final Pattern WRITTEN =
            Pattern.compile("(?<date>\\d{4}-\\d\\d-\\d\\d)[ T](?<time>\\d\\d:\\d\\d(:\\d\\d(\\.\\d{1,9})?)?)"
                    + " ?(?<offset>Z|[-+]\\d\\d(:?\\d\\d){0,2})");

    /** The form in which the JDBC driver writes an instant. */
    private static final DateTimeFormatter STORED = new DateTimeFormatterBuilder()
            .appendPattern("uuuu-MM-dd HH:mm:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 3, 9, /* decimalPoint= */ true)
            .toFormatter(Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private OffsetTimestamps() {}

    /** Returns the time in UTC, if the text is a timestamp with an offset or a Z. */
    static Optional<String> inUtc(String text) {
        Matcher parts = WRITTEN.matcher(text.strip());
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            LocalDateTime local = LocalDateTime.parse(parts.group("date") + "T" + parts.group("time"));
            String stored = STORED.format(local.toInstant(ZoneOffset.of(parts.group("offset"))));
            // A year without four digits gets a sign, and would sort first.
            return Character.isDigit(stored.charAt(0)) ? Optional.of(stored) : Optional.empty();
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }
}
