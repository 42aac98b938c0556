package io.lightraft.load.imports;

import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The forms in which the JDBC driver stores dates, times and UUIDs. SQLite compares them as text, so it finds only
 * values that are spelled alike. Each method returns empty for a text that is no such value.
 */
final class DriverForms {

    private static final String TIME = "(?<time>\\d\\d:\\d\\d(:\\d\\d(\\.\\d{1,9})?)?)";
    private static final Pattern TIME_OF_DAY = Pattern.compile(TIME);
    private static final Pattern TIMESTAMP = Pattern.compile(
            "(?<date>\\d{4}-\\d\\d-\\d\\d)([ T]" + TIME + " ?(?<offset>Z|[-+]\\d\\d(:?\\d\\d){0,2})?)?");
    private static final Pattern MIDNIGHT = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)[ T]00:00(:00(\\.0+)?)?Z?");
    private static final Pattern UUID = Pattern.compile(
            "\\{?(\\p{XDigit}{8})-?(\\p{XDigit}{4})-?(\\p{XDigit}{4})-?(\\p{XDigit}{4})-?(\\p{XDigit}{12})}?");

    /** What SQLite's own functions write. The driver finds these too. */
    private static final Pattern OF_SQLITE =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\d|(\\d{4}-\\d\\d-\\d\\d )?\\d\\d:\\d\\d:\\d\\d");

    private static final DateTimeFormatter STORED_TIME = new DateTimeFormatterBuilder()
            .appendPattern("HH:mm:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 3, 9, /* decimalPoint= */ true)
            .toFormatter(Locale.ROOT);

    private DriverForms() {}

    /** Whether the driver would not find a value as it is written. */
    static boolean differs(String written, String stored) {
        return !written.equals(stored) && !OF_SQLITE.matcher(written).matches();
    }

    /** A timestamp with an offset moves to UTC. */
    static Optional<String> timestamp(String text) {
        Matcher parts = TIMESTAMP.matcher(text.strip());
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            LocalDateTime utc = LocalDateTime.parse(
                            parts.group("date") + "T" + Objects.toString(parts.group("time"), "00:00"))
                    .atOffset(ZoneOffset.of(Objects.toString(parts.group("offset"), "Z")))
                    .withOffsetSameInstant(ZoneOffset.UTC)
                    .toLocalDateTime();
            String stored = utc.toLocalDate() + " " + STORED_TIME.format(utc);
            // A year without four digits gets a sign, and would sort first.
            return Character.isDigit(stored.charAt(0)) ? Optional.of(stored) : Optional.empty();
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Only midnight is a date, so that no time is lost. */
    static Optional<String> date(String text) {
        Matcher parts = MIDNIGHT.matcher(text.strip());
        return parts.matches() ? Optional.of(parts.group(1)) : Optional.empty();
    }

    static Optional<String> time(String text) {
        try {
            return TIME_OF_DAY.matcher(text.strip()).matches()
                    ? Optional.of(STORED_TIME.format(LocalTime.parse(text.strip())))
                    : Optional.empty();
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    static Optional<String> uuid(String text) {
        Matcher parts = UUID.matcher(text.strip());
        return parts.matches()
                ? Optional.of(parts.replaceFirst("$1-$2-$3-$4-$5").toLowerCase(Locale.ROOT))
                : Optional.empty();
    }
}
