package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The current time, intervals and date arithmetic, in the forms in which the driver writes dates and times. */
final class Times {

    static final String FORMAT = "'%Y-%m-%d %H:%M:%f'";

    private static final Pattern PART = Pattern.compile("\\G\\s*([+-]?\\d+)\\s*([a-z]+?)s?\\b\\s*");
    private static final long DAY = 86_400;
    private static final Map<String, String> FIELDS = Map.of(
            "year", "%Y", "month", "%m", "day", "%d", "hour", "%H", "minute", "%M", "dow", "%w", "isodow", "%u", "doy",
            "%j", "week", "%V");

    /** @param factor the SQL of an integer by which it is multiplied */
    record Interval(long months, long seconds, String factor) {

        /** Reads a text such as {@code 1 year 2 days}. */
        static Optional<Interval> parse(String text) {
            Matcher part = PART.matcher(text.toLowerCase(Locale.ROOT));
            long months = 0;
            long seconds = 0;
            while (part.find()) {
                long amount = Long.parseLong(part.group(1));
                switch (part.group(2)) {
                    case "year", "y" -> months += amount * 12;
                    case "month", "mon" -> months += amount;
                    case "week", "w" -> seconds += amount * 7 * DAY;
                    case "day", "d" -> seconds += amount * DAY;
                    case "hour", "h" -> seconds += amount * 3600;
                    case "minute", "min" -> seconds += amount * 60;
                    case "second", "sec", "s" -> seconds += amount;
                    default -> {
                        return Optional.empty();
                    }
                }
                if (part.end() == text.length()) {
                    return Optional.of(new Interval(months, seconds, "1"));
                }
            }
            return Optional.empty();
        }

        Interval times(String integer) {
            return new Interval(months, seconds, factor + " * (" + integer + ")");
        }
    }

    private Times() {}

    /** Returns the current date, time or timestamp. SQLite's own is in UTC, and has no milliseconds. */
    static Value now(DataType type, ZoneOffset offset) {
        String format = switch (type.kind()) {
            case DATE -> "'%Y-%m-%d'";
            case TIME -> "'%H:%M:%f'";
            default -> FORMAT;
        };
        String shift = offset.equals(ZoneOffset.UTC) ? "" : ", '" + offset.getTotalSeconds() + " seconds'";
        return new Value("strftime(" + format + ", 'now'" + shift + ")", type);
    }

    /** SQLite computes with milliseconds, so further digits are appended. {@code floor} keeps a day in its month. */
    static Optional<Value> plus(Value moment, Interval interval) {
        if (!moment.type().is(Kind.DATE, Kind.TIMESTAMP)) {
            return Optional.empty();
        }
        String shifts = "(%1$s * %2$d) || ' months', 'floor', (%1$s * %3$d) || ' seconds'"
                .formatted(interval.factor, interval.months, interval.seconds);
        String sql =
                moment.in("(strftime(" + FORMAT + ", substr($, 1, 23), ") + shifts + moment.in(") || substr($, 24))");
        return Optional.of(new Value(sql, DataType.TIMESTAMP));
    }

    /** Returns a field of a date, time or timestamp. */
    static Optional<Value> extract(String field, Value moment) {
        String name = field.toLowerCase(Locale.ROOT);
        if (name.equals("epoch") && moment.type().is(Kind.DATE, Kind.TIMESTAMP)) {
            return Optional.of(new Value(moment.in("unixepoch($, 'subsec')"), DataType.NUMERIC));
        }
        return Optional.ofNullable(FIELDS.get(name))
                .filter(format -> moment.type().isTemporal())
                .map(format ->
                        new Value(moment.in("CAST(strftime('" + format + "', $) AS NUMERIC)"), DataType.NUMERIC));
    }

    /** Computes a sum or difference whose operands are not typed as intervals. Returns empty if it has no meaning. */
    static Optional<Value> compute(Value left, String operator, Value right) {
        boolean isSum = operator.equals("+");
        if (isSum && left.type().is(Kind.INTEGER)) {
            return right.type().is(Kind.DATE) ? compute(right, operator, left) : Optional.empty();
        } else if (left.type().is(Kind.TIMESTAMP) && right.type().is(Kind.UNKNOWN)) {
            return right.text()
                    .flatMap(Interval::parse)
                    .flatMap(interval -> plus(left, interval.times(operator + "1")));
        } else if (!left.type().is(Kind.DATE)) {
            return Optional.empty();
        } else if (isSum && right.type().is(Kind.TIME)) {
            return Optional.of(new Value(left.in("($ || ' ' || ") + right.in("$)"), DataType.TIMESTAMP));
        } else if (right.type().is(Kind.INTEGER) || (isSum && right.isParameter())) {
            String sql = left.in("date($, ") + right.in("(0 " + operator + " $) || ' days')");
            return Optional.of(new Value(sql, DataType.DATE));
        } else if (!isSum && (right.type().is(Kind.DATE) || right.text().isPresent())) {
            String sql = left.in("CAST(julianday($) - ") + right.in("julianday($) AS INTEGER)");
            return Optional.of(new Value(sql, DataType.BIGINT));
        }
        return Optional.empty();
    }
}
