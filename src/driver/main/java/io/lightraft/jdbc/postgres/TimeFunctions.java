package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.postgres.Types.Typed;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.text.Term;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;

/** Translates the functions that take a date or timestamp apart. An instant has the parts of its local time. */
final class TimeFunctions {
    private static final Map<String, String> FIELDS = Map.of(
            "year", "%Y", "month", "%m", "day", "%d", "hour", "%H", "minute", "%M", "dow", "%w", "isodow", "%u", "doy",
            "%j", "week", "%V", "isoyear", "%G");

    static final String QUARTER = "((substr($1, 6, 2) + 2) / 3)";

    /** By field, what takes it from the seconds between two timestamps. Other intervals don't carry hours over to days. */
    private static final Map<String, String> OF_DIFFERENCE =
            Map.of("day", " / 86400", "hour", " % 86400 / 3600", "minute", " % 3600 / 60");

    /** By field, what takes it from an offset in seconds. */
    private static final Map<String, String> OF_OFFSET =
            Map.of("timezone", "", "timezone_hour", " / 3600", "timezone_minute", " % 3600 / 60");

    private static final String INFINITE =
            Failures.raise("22008", "An infinite time has no fields. Leave out such rows.");

    private TimeFunctions() {}

    /** Only the seconds have a fraction. */
    static Typed typeOfExtract(Types types, Call call) {
        boolean isWhole = !call.arguments().isEmpty()
                && call.arguments().get(0) instanceof Literal field
                && !field.value().matches("(?i)epoch|.*seconds?");
        return new Typed(DataType.NUMERIC, isWhole ? OptionalInt.of(0) : OptionalInt.empty(), /* isComputed= */ false);
    }

    /** The epoch of a timestamp is a float. */
    static Term extract(Invocation call) throws SQLException {
        boolean isFloat =
                isEpoch(call) && !call.expressions().types.of(call.argument(1)).is(Kind.INTERVAL);
        return call.computed(isFloat ? Term.UNTYPED : Term.DECIMAL, extract -> extract.replace(finiteField(extract)));
    }

    private static boolean isEpoch(Invocation call) throws SQLException {
        return call.argument(0) instanceof Literal field && field.value().equalsIgnoreCase("epoch");
    }

    static void datePart(Invocation call) throws SQLException {
        call.replace("CAST(" + finiteField(call) + " AS REAL)");
    }

    /** Fails for an infinity, of which SQLite would give NULL or 0. An index must keep its SQL. */
    private static String finiteField(Invocation call) throws SQLException {
        String field = field(call);
        Expressions expressions = call.expressions();
        Expression moment = call.argument(1);
        if (!expressions.types.of(moment).is(Kind.DATE, Kind.TIMESTAMP)
                || (moment.all(Reference.class).isEmpty()
                        && moment.all(Parameter.class).isEmpty())
                || expressions.isDefinition
                || call.mayBeIndexed()
                || expressions.context.isIndexedAs(field)) {
            return field;
        }
        String check = "CASE WHEN " + call.value(1).operand() + " GLOB '*y' THEN " + INFINITE;
        // Most fields of an infinity are NULL, so a computed time need not be computed twice for each row.
        boolean checksFirst = moment.bare() instanceof Reference
                || (call.argument(0) instanceof Literal name && name.value().matches("(?i)second|quarter|timezone.*"));
        String checked = checksFirst ? check + " ELSE " + field + " END" : "coalesce(" + field + ", " + check + " END)";
        return isEpoch(call) ? checked : "CAST(" + checked + " AS NUMERIC)"; // which keeps its affinity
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
        call.expressions().context.dependsOnType(call.argument(1));
        Value moment = call.value(1);
        TimeCasts casts = call.casts().times;
        boolean isOfDay = !name.matches("hour|minute|second");
        if (moment.text().filter(text -> text.endsWith("infinity")).isPresent()) {
            throw call.refusal("Compare the value with 'infinity'.");
        } else if (moment.type().is(isOfDay ? Kind.TIME : Kind.DATE)) {
            throw call.refusal("A " + moment.type().name() + " has no such field. Cast it, or take another field.");
        } else if (name.equals("epoch") && moment.isMoment()) {
            return epoch(call, moment);
        } else if (OF_OFFSET.containsKey(name) && moment.type().isInstant()) {
            Fragment offset =
                    casts.zones().offset(moment.fragment(), casts.zones().session(), Zone.Form.SECONDS);
            return Fragment.fill(
                            "CAST(iif($2 IS NULL, NULL, $1" + OF_OFFSET.get(name) + ") AS NUMERIC)",
                            List.of(offset, moment.fragment()))
                    .sql();
        } else if (!isOfDay && moment.type().is(Kind.TIME)) {
            return fieldOfTime(name, moment, casts);
        } else if (name.equals("second") && moment.type().is(Kind.TIMESTAMP)) { // strftime has 3 places
            int start = "yyyy-mm-dd hh:mm:s".length();
            Fragment time = moment.type().isInstant() ? casts.local(moment) : moment.fragment();
            return time.in("CAST(substr($1, " + start + ") AS NUMERIC)").sql();
        } else if (name.equals("quarter") && moment.isMoment()) {
            return casts.localDate(moment)
                    .in("CAST(" + QUARTER + " AS NUMERIC)")
                    .sql();
        } else if (FIELDS.containsKey(name)
                && (moment.isMoment() || moment.type().isTemporal())) {
            Fragment time = isOfDay ? casts.localDate(moment) : casts.local(moment);
            return "CAST(strftime('" + FIELDS.get(name) + "', (" + time.sql() + ")) AS NUMERIC)";
        }
        throw call.refusal(
                "Take year, quarter, month, week, day, dow, isodow, doy, isoyear, hour, minute, second or epoch.");
    }

    /** SQLite would take the fields of a {@code timetz} in UTC. */
    private static String fieldOfTime(String name, Value time, TimeCasts casts) throws SQLException {
        String template = name.equals("second")
                ? "CAST(substr($1, " + "hh:mm:s".length() + ") AS NUMERIC)"
                : "CAST(strftime('" + FIELDS.get(name) + "', $1) AS NUMERIC)";
        String plain = time.fragment().in(template).sql();
        return casts.staysPlain(plain) || !time.type().time().isDeclared()
                ? plain
                : TimeCasts.shown(time)
                        .in(name.equals("hour") ? "CAST(substr($1, 1, 2) AS NUMERIC)" : template)
                        .sql();
    }

    /** A wall time counts as one in UTC. */
    private static String epoch(Invocation call, Value moment) throws SQLException {
        Zones zones = call.casts().times.zones();
        if (moment.type().isUndeclared() && !zones.storesUtc()) {
            throw new UndeclaredTimeException();
        }
        Fragment utc = moment.type().isInstant() ? zones.toUtc(moment.fragment()) : moment.fragment();
        String inMillis = "unixepoch((" + utc.sql() + "), 'subsec')"; // as indexes of earlier releases have it
        return call.expressions().context.isIndexedAs(inMillis) || call.mayBeIndexed()
                ? inMillis
                : utc.in("(unixepoch(substr($1, 1, 19)) + CAST('0' || substr($1, 20, 7) AS REAL))")
                        .sql();
    }

    /** Translates {@code date(x)}, which is a cast. With modifiers it is SQLite's. */
    static Term date(Invocation call) throws SQLException {
        if (call.count() == 1) {
            Expressions expressions = call.expressions();
            expressions.context.dependsOnType(call.argument(0));
            Operand value = expressions.operand(call.argument(0));
            TimeCasts casts = call.casts().times;
            if (value.type().isUndeclared()) {
                casts.requireOneZone();
            } else if (value.type().is(Kind.TIMESTAMP)
                    && (casts.crossesZones(value.type(), DataType.DATE) || mayChange(call))) {
                Coercion toDate = casts.conversion(value, DataType.DATE);
                return call.computed(
                        Term.DATE,
                        date -> date.replace(toDate.of(date.value(0).fragment()).sql()));
            }
        }
        return call.respelled(Invocation::keep);
    }

    /** SQLite's own function gives NULL for an infinity, but an index may have it. */
    private static boolean mayChange(Invocation date) throws SQLException {
        return !date.expressions().isDefinition && !date.mayBeIndexed();
    }

    private static boolean isDifference(Invocation call) throws SQLException {
        return call.argument(1).bare() instanceof Binary difference
                && call.expressions().types.of(difference.right()).isTemporal();
    }
}
