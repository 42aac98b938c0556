package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.postgres.Types.Typed;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.text.Term;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Translates the functions that take a date or timestamp apart. They cut its text first, as SQLite would round it. */
final class TimeFunctions {
    private static final Map<String, String> FIELDS = Map.of(
            "year", "%Y", "month", "%m", "day", "%d", "hour", "%H", "minute", "%M", "dow", "%w", "isodow", "%u", "doy",
            "%j", "week", "%V", "isoyear", "%G");

    /** By unit, the arguments from which {@code strftime} makes its beginning. */
    private static final Map<String, String> BEGINNINGS = new TreeMap<>(Map.of(
            "milliseconds", "substr($1, 1, 23)",
            "second", "substr($1, 1, 19)",
            "minute", "substr($1, 1, 16)",
            "hour", "substr($1 || ' 00', 1, 13) || ':00'",
            "day", "substr($1, 1, 10)",
            "week", "substr($1, 1, 10), '-6 days', 'weekday 1'",
            "month", "substr($1, 1, 10), 'start of month'",
            "quarter", "substr($1, 1, 10), 'start of month', ((1 - substr($1, 6, 2)) % 3) || ' months'",
            "year", "substr($1, 1, 10), 'start of year'"));

    static final String QUARTER = "((substr($1, 6, 2) + 2) / 3)";

    /** By field, what takes it from the seconds between two timestamps. Other intervals don't carry hours over to days. */
    private static final Map<String, String> OF_DIFFERENCE =
            Map.of("day", " / 86400", "hour", " % 86400 / 3600", "minute", " % 3600 / 60");

    private TimeFunctions() {}

    static void truncate(Invocation call) throws SQLException {
        Value unit = call.value(0);
        Value moment = call.value(1);
        String advice = "Give it a date or timestamp, and one of " + String.join(", ", BEGINNINGS.keySet());
        String name = unit.text().orElse("day").toLowerCase(Locale.ROOT);
        if (call.count() != 2 || !moment.isMoment() || !BEGINNINGS.containsKey(name)) {
            throw call.refusal(advice + ".");
        }
        String template = beginning(name);
        if (unit.text().isEmpty()) {
            template = BEGINNINGS.keySet().stream()
                    .map(each -> " WHEN '" + each + "' THEN " + beginning(each))
                    .collect(Collectors.joining(
                            "",
                            "CASE lower($2)",
                            " ELSE " + Failures.raise("22023", "Invalid unit for date_trunc. " + advice + ".")
                                    + " END"));
        }
        call.replace(Fragment.fill(template, List.of(moment.fragment(), unit.fragment()))
                .sql());
    }

    private static String beginning(String unit) {
        return "strftime(" + Times.FORMAT + ", " + BEGINNINGS.get(unit) + ")";
    }

    /** Only the seconds have a fraction. */
    static Typed typeOfExtract(Types types, Call call) {
        boolean isWhole = !call.arguments().isEmpty()
                && call.arguments().get(0) instanceof Literal field
                && !field.value().matches("(?i)epoch|.*seconds?");
        return new Typed(DataType.NUMERIC, isWhole ? OptionalInt.of(0) : OptionalInt.empty(), /* isComputed= */ false);
    }

    /** The epoch of a timestamp is a float. */
    static Term extract(Invocation call) throws SQLException {
        boolean isEpoch =
                call.argument(0) instanceof Literal field && field.value().equalsIgnoreCase("epoch");
        boolean isFloat =
                isEpoch && !call.expressions().types.of(call.argument(1)).is(Kind.INTERVAL);
        return call.computed(isFloat ? Term.UNTYPED : Term.DECIMAL, extract -> extract.replace(field(extract)));
    }

    static void datePart(Invocation call) throws SQLException {
        call.replace("CAST(" + field(call) + " AS REAL)");
    }

    private static String field(Invocation call) throws SQLException {
        String name = call.argument(0) instanceof Literal field ? field.value().toLowerCase(Locale.ROOT) : "";
        Intervals intervals = call.expressions().intervals;
        if (intervals.has(call.argument(1)) && name.equals("epoch")) {
            return "CAST(" + intervals.take(call.argument(1)).orElseThrow().epoch() + " AS NUMERIC)";
        } else if (intervals.has(call.argument(1)) && OF_DIFFERENCE.containsKey(name) && isDifference(call)) {
            Fragment seconds = intervals.take(call.argument(1)).orElseThrow().length();
            return seconds.in("CAST(CAST($1 AS INTEGER)" + OF_DIFFERENCE.get(name) + " AS NUMERIC)")
                    .sql();
        } else if (intervals.has(call.argument(1))) {
            throw call.refusal("Of an interval, extract the epoch, and divide those seconds.");
        }
        Value moment = call.value(1);
        if (name.equals("epoch") && moment.isMoment() && call.casts().storesUtc()) {
            return "unixepoch(" + moment.operand() + ", 'subsec')";
        } else if (name.equals("second") && moment.type().is(Kind.TIME, Kind.TIMESTAMP)) { // strftime has 3 places
            int start = moment.type().is(Kind.TIME) ? "hh:mm:s".length() : "yyyy-mm-dd hh:mm:s".length();
            return "CAST(substr(" + moment.operand() + ", " + start + ") AS NUMERIC)";
        } else if (name.equals("quarter") && moment.isMoment()) {
            return moment.fragment().in("CAST(" + QUARTER + " AS NUMERIC)").sql();
        } else if (FIELDS.containsKey(name)
                && (moment.isMoment() || moment.type().isTemporal())) {
            return "CAST(strftime('" + FIELDS.get(name) + "', " + moment.operand() + ") AS NUMERIC)";
        }
        throw call.refusal("Write CAST(strftime(format, x) AS integer), or unixepoch(x).");
    }

    private static boolean isDifference(Invocation call) throws SQLException {
        return call.argument(1).bare() instanceof Binary difference
                && call.expressions().types.of(difference.right()).isTemporal();
    }
}
