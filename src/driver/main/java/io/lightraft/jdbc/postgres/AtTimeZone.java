package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.text.Term;
import java.sql.SQLException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Translates {@code AT TIME ZONE} and {@code timezone()}, which make a wall time of an instant, and the other way round. */
final class AtTimeZone {

    /** Here PostgreSQL looks for an abbreviation first, so these have no summer time, unlike the zones with such names. */
    private static final Map<String, Integer> HOURS_OF_ABBREVIATIONS = Map.ofEntries(
            Map.entry("Z", 0),
            Map.entry("WET", 0),
            Map.entry("CET", 1),
            Map.entry("MET", 1),
            Map.entry("CEST", 2),
            Map.entry("EET", 2),
            Map.entry("EDT", -4),
            Map.entry("EST", -5),
            Map.entry("CDT", -5),
            Map.entry("CST", -6),
            Map.entry("MDT", -6),
            Map.entry("MST", -7),
            Map.entry("PDT", -7),
            Map.entry("PST", -8));

    private AtTimeZone() {}

    static DataType typeOf(DataType moment) {
        if (moment.isUndeclared()) {
            return moment;
        }
        return moment.isWallTime() ? DataType.INSTANT : DataType.WALL_TIME;
    }

    static Types.Typed typeOf(Types types, Expression.Call timezone) throws SQLException {
        boolean hasMoment = timezone.arguments().size() > 1;
        return Types.Typed.of(typeOf(hasMoment ? types.of(timezone.arguments().get(1)) : DataType.UNKNOWN));
    }

    static Term timezone(Invocation call) throws SQLException {
        return translate(call.expressions(), call.node(), call.argument(1), call.argument(0));
    }

    static Term translate(Expressions expressions, Expression whole, Expression moment, Expression name)
            throws SQLException {
        expressions.context.dependsOnType(moment);
        Zone zone = zoneOf(expressions, name);
        Zones zones = expressions.casts.times.zones();
        Operand value = expressions.operand(moment);
        DataType from = value.type();
        Coercion coercion = Coercion.UNCHANGED;
        if (from.isUndeclared()) {
            if (!zones.isSessionInStorage() || !zones.storesLocalTimesOf(zone)) {
                throw new UndeclaredTimeException();
            }
        } else if (!from.isWallTime()) {
            coercion = expressions.casts.conversion(value, DataType.INSTANT);
            if (value.isParameter() && from.is(Kind.UNKNOWN) && !zones.storesLocalTimesOf(zones.session())) {
                coercion = new Coercion.Computed(expressions.casts::readInSession);
            }
        }
        if (!zones.storesLocalTimesOf(zone)) {
            coercion =
                    coercion.then(time -> from.isWallTime() ? zones.toInstant(time, zone) : zones.toLocal(time, zone));
        } else if (!zones.isSessionInStorage()) {
            // Its text stays, but a parameter beside it must not be converted for the operand's column.
            coercion = coercion.then(time -> time.map(sql -> "(" + sql + ")"));
        }
        if (coercion.equals(Coercion.UNCHANGED) && !zones.storesLocalTimesOf(zones.session())) {
            // The text stays, but a parameter beside it must not be converted for the column.
            coercion = new Coercion.Computed(time -> time.map(sql -> "(" + sql + ")"));
        }
        if (expressions.operand(name).isParameter()) { // the statement must keep it
            Coercion converted = coercion;
            return new Term.Computed(
                    Term.UNTYPED,
                    () -> expressions.out.replace(
                            whole,
                            keeping(
                                    expressions.value(name),
                                    converted
                                            .of(expressions.out.fragment(moment))
                                            .sql())));
        }
        return expressions.coerced(whole, moment, typeOf(from), coercion);
    }

    /** Returns SQL that is NULL if the name of its zone is. */
    static String keeping(Value name, String sql) {
        return name.isParameter() ? "iif(" + name.sql() + " IS NULL, NULL, " + sql + ")" : sql;
    }

    /** Returns the zone that a text or a parameter names. */
    static Zone zoneOf(Expressions expressions, Expression name) throws SQLException {
        Operand given = expressions.operand(name);
        Optional<String> text = given.text();
        if (given.constant().orElse(name) instanceof Parameter parameter) {
            text = Optional.of(expressions.context.textOf(parameter).orElse("UTC"));
        } else if (name.bare() instanceof Cast && given.type().is(Kind.INTERVAL)) {
            throw expressions.refusal(name, "Write a zone's name, or an offset such as 'UTC-2' for two hours east.");
        }
        String written = text.orElseThrow(() -> expressions.refusal(
                name, "A time zone can't differ between rows. Write its name, or pass it as a parameter."));
        Integer hours = HOURS_OF_ABBREVIATIONS.get(written.toUpperCase(Locale.ROOT));
        Optional<ZoneId> zone = hours == null ? ZoneNames.find(written) : Optional.of(ZoneOffset.ofHours(hours));
        return new Zone.Named(zone.orElseThrow(() ->
                Invalid.value("22023", "Unknown time zone: " + written + ". Write a name such as 'Europe/Berlin'.")));
    }
}
