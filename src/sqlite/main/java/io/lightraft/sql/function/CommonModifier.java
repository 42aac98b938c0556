package io.lightraft.sql.function;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A modifier of a date function, such as {@code '+1 day'} or {@code 'start of month'}.
 *
 * @param text the modifier as it was given, to recognize it in the next row
 * @param amount milliseconds, months, or a day of the week with 0 for Sunday
 */
record CommonModifier(byte[] text, Kind kind, long amount) {

    enum Kind {
        /** The time is a number of seconds since 1970. Valid only as the first modifier. */
        OF_SECONDS,
        /** A time zone modifier. It does nothing, because the cluster's zone is UTC. */
        NONE,
        PLUS_MILLIS,
        PLUS_MONTHS,
        TO_WEEKDAY,
        START_OF_DAY,
        START_OF_MONTH,
        START_OF_YEAR,
        /** Any other modifier, which is left to SQLite. */
        UNKNOWN
    }

    private static final int MAX_CHARS = 30;

    private static final CommonModifier TOO_LONG = new CommonModifier(new byte[0], Kind.UNKNOWN, 0);

    /** Matches an amount of time. With six digits, every unit but months and years stays within SQLite's limits. */
    private static final Pattern AMOUNT = Pattern.compile("([+-]?\\d{1,6}) (second|minute|hour|day|month|year)s?");

    private static final int MAX_MONTHS = 12 * 10_000;

    /** 1 January 1970 was a Thursday. */
    private static final int FIRST_WEEKDAY = 4;

    boolean is(byte @Nullable [] other) {
        return Arrays.equals(text, other);
    }

    static CommonModifier parse(byte[] text) {
        if (text.length > MAX_CHARS) {
            return TOO_LONG; // don't keep the text: it may be megabytes long
        }
        String word = new String(text, StandardCharsets.ISO_8859_1);
        return switch (word) {
            case "unixepoch" -> new CommonModifier(text, Kind.OF_SECONDS, 0);
            case "localtime", "utc" -> new CommonModifier(text, Kind.NONE, 0);
            case "start of day" -> new CommonModifier(text, Kind.START_OF_DAY, 0);
            case "start of month" -> new CommonModifier(text, Kind.START_OF_MONTH, 0);
            case "start of year" -> new CommonModifier(text, Kind.START_OF_YEAR, 0);
            case "weekday 0", "weekday 1", "weekday 2", "weekday 3", "weekday 4", "weekday 5", "weekday 6" ->
                new CommonModifier(text, Kind.TO_WEEKDAY, text[text.length - 1] - '0');
            default -> ofAmount(text, AMOUNT.matcher(word));
        };
    }

    private static CommonModifier ofAmount(byte[] text, Matcher given) {
        if (!given.matches()) {
            return new CommonModifier(text, Kind.UNKNOWN, 0);
        }
        long amount = Long.parseLong(given.group(1));
        return switch (given.group(2)) {
            case "second" -> new CommonModifier(text, Kind.PLUS_MILLIS, amount * 1_000);
            case "minute" -> new CommonModifier(text, Kind.PLUS_MILLIS, amount * 60_000);
            case "hour" -> new CommonModifier(text, Kind.PLUS_MILLIS, amount * 3_600_000);
            case "day" -> new CommonModifier(text, Kind.PLUS_MILLIS, amount * CommonTime.DAY);
            case "month" -> ofMonths(text, amount);
            default -> ofMonths(text, amount * 12);
        };
    }

    private static CommonModifier ofMonths(byte[] text, long months) {
        return new CommonModifier(text, Math.abs(months) > MAX_MONTHS ? Kind.UNKNOWN : Kind.PLUS_MONTHS, months);
    }

    /** Returns the modified time, or {@link CommonTime#UNKNOWN} if SQLite has to compute it. */
    long apply(long time) {
        long startOfDay = Math.floorDiv(time, CommonTime.DAY) * CommonTime.DAY;
        return switch (kind) {
            case NONE -> time;
            case PLUS_MILLIS -> time + amount;
            case START_OF_DAY -> startOfDay;
            case TO_WEEKDAY -> {
                int days = (int) (startOfDay / CommonTime.DAY);
                yield time + Math.floorMod(amount - days - FIRST_WEEKDAY, 7) * CommonTime.DAY;
            }
            default -> applyToDate(CivilDate.date((int) (startOfDay / CommonTime.DAY)), time - startOfDay);
        };
    }

    private long applyToDate(int date, long timeOfDay) {
        int year = date / 10_000;
        int month = date / 100 % 100;
        return switch (kind) {
            case START_OF_MONTH -> CivilDate.days(year, month, 1) * CommonTime.DAY;
            case START_OF_YEAR -> CivilDate.days(year, 1, 1) * CommonTime.DAY;
            case PLUS_MONTHS -> {
                int months = year * 12 + month - 1 + (int) amount;
                yield months < 0
                        ? CommonTime.UNKNOWN
                        : CivilDate.days(months / 12, months % 12 + 1, date % 100) * CommonTime.DAY + timeOfDay;
            }
            default -> CommonTime.UNKNOWN;
        };
    }
}
