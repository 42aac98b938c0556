package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Fragment;
import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The current time, intervals and date arithmetic, in the forms in which the driver writes dates and times. */
final class Times {

    static final String FORMAT = "'%Y-%m-%d %H:%M:%f'";

    private static final Pattern PART = Pattern.compile("\\G\\s*([+-]?\\d{1,12})\\s*([a-z]+?)s?\\b\\s*");
    private static final long DAY = 86_400;
    private static final Map<String, String> FIELDS = Map.of(
            "year", "%Y", "month", "%m", "day", "%d", "hour", "%H", "minute", "%M", "dow", "%w", "isodow", "%u", "doy",
            "%j", "week", "%V");

    /** @param factor an integer by which it is multiplied */
    record Interval(long months, long seconds, Fragment factor) {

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
                    return Optional.of(new Interval(months, seconds, Fragment.plain("1")));
                }
            }
            return Optional.empty();
        }

        Interval times(Fragment integer) {
            String product = factor.sql() + " * (" + integer.sql() + ")";
            return new Interval(
                    months, seconds, new Fragment(product, factor.traits().and(integer.traits())));
        }

        /** @param operator + or - */
        Interval signed(String operator) {
            return times(Fragment.plain(operator + "1"));
        }
    }

    private Times() {}

    /** Returns the current date, time or timestamp. SQLite's own is in UTC, and has no milliseconds. */
    static String now(DataType type, ZoneOffset offset) {
        String format = format(type);
        String shift = offset.equals(ZoneOffset.UTC) ? "" : ", '" + offset.getTotalSeconds() + " seconds'";
        return "strftime(" + format + ", 'now'" + shift + ")";
    }

    static String format(DataType type) {
        return switch (type.kind()) {
            case DATE -> "'%Y-%m-%d'";
            case TIME -> "'%H:%M:%f'";
            default -> FORMAT;
        };
    }

    /** SQLite computes with milliseconds, so further digits are appended. {@code floor} keeps a day in its month. */
    static Optional<String> plus(Value moment, Interval interval) throws SQLException {
        Fragment factor = interval.factor;
        String months = "(" + factor.sql() + " * " + interval.months + ") || ' months', 'floor'";
        String seconds = "(" + factor.sql() + " * " + interval.seconds + ") || ' seconds'";
        boolean hasBoth = interval.months != 0 && interval.seconds != 0;
        if (!moment.type().is(Kind.DATE, Kind.TIMESTAMP) || (hasBoth && !factor.isRepeatable())) {
            return Optional.empty();
        }
        String onlyShift = interval.months != 0 ? months : seconds;
        String shifts = factor.isRepeatable() ? months + ", " + seconds : onlyShift;
        Fragment time = moment.fragment();
        if (time.needsName()) { // the factor moves into the subquery too
            time = new Fragment(time.sql(), time.traits().and(factor.traits()));
        }
        return Optional.of(time.let(value -> "(strftime(" + FORMAT + ", substr(" + value + ", 1, 23), " + shifts
                        + ") || substr(" + value + ", 24))")
                .sql());
    }

    static void extract(Invocation call) throws SQLException {
        String field = call.argument(0) instanceof Literal name ? name.value() : "";
        call.replace(extract(field, call.value(1))
                .filter(known ->
                        !field.equalsIgnoreCase("epoch") || call.casts().storesUtc())
                .orElseThrow(() -> call.refusal("Write CAST(strftime(format, x) AS integer), or unixepoch(x).")));
    }

    /** Returns a field of a date, time or timestamp. */
    private static Optional<String> extract(String field, Value moment) {
        String name = field.toLowerCase(Locale.ROOT);
        if (name.equals("epoch") && moment.type().is(Kind.DATE, Kind.TIMESTAMP)) {
            return Optional.of("unixepoch(" + moment.operand() + ", 'subsec')");
        } else if (name.equals("second") && moment.type().is(Kind.TIME, Kind.TIMESTAMP)) { // strftime has 3 places
            int start = moment.type().is(Kind.TIME) ? "hh:mm:s".length() : "yyyy-mm-dd hh:mm:s".length();
            return Optional.of("CAST(substr(" + moment.operand() + ", " + start + ") AS NUMERIC)");
        }
        return Optional.ofNullable(FIELDS.get(name))
                .filter(format -> moment.type().isTemporal())
                .map(format -> "CAST(strftime('" + format + "', " + moment.operand() + ") AS NUMERIC)");
    }

    /** Computes a sum or difference whose operands are not typed as intervals. Returns empty if it has no meaning. */
    static Optional<String> compute(Value left, String operator, Value right) throws SQLException {
        boolean isSum = operator.equals("+");
        if (isSum && left.type().is(Kind.INTEGER)) {
            return right.type().is(Kind.DATE) ? compute(right, operator, left) : Optional.empty();
        } else if (left.type().is(Kind.TIMESTAMP) && right.type().is(Kind.UNKNOWN)) {
            Optional<Interval> interval = right.text().flatMap(Interval::parse);
            return interval.isPresent() ? plus(left, interval.get().signed(operator)) : Optional.empty();
        } else if (!left.type().is(Kind.DATE)) {
            return Optional.empty();
        } else if (isSum && right.type().is(Kind.TIME)) {
            return Optional.of("(" + left.operand() + " || ' ' || " + right.operand() + ")");
        } else if (right.type().is(Kind.INTEGER) || (isSum && right.isParameter())) {
            return Optional.of("date(" + left.operand() + ", (0 " + operator + " " + right.operand() + ") || ' days')");
        } else if (!isSum && (right.type().is(Kind.DATE) || right.text().isPresent())) {
            return Optional.of(
                    "CAST(julianday(" + left.operand() + ") - julianday(" + right.operand() + ") AS INTEGER)");
        }
        return Optional.empty();
    }
}
