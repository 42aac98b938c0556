package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.postgres.Zones.Place;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.value.TimeKind;
import java.sql.SQLException;
import java.util.List;

/** Converts computed values between dates, times, wall times and instants, in the session's zone. */
record TimeCasts(Zones zones, Indexes indexes) {

    /** The indexes of a statement's tables. */
    interface Indexes {
        boolean have(String sql) throws SQLException;
    }

    /** How 24:00 is stored. */
    static final String END_OF_DAY = "'23:59:59.999999999'";

    /** Whether a text is a time, and not one of the infinities. The bounds are no numbers, which a column would make of them. */
    static final String IS_FINITE = "$1 BETWEEN '0-' AND ':'";

    private static final int PLACES_OF_CLOCK = 3;

    /**
     * Whether SQL must do without the cases for infinity, 24:00 and microseconds. Definitions have never had them, and an
     * index serves only a statement that repeats its expression.
     */
    boolean staysPlain(String sql) throws SQLException {
        return zones.place() == Place.ROW || zones.place() == Place.DEFAULT || indexes.have(sql);
    }

    private Fragment midnight(Fragment day) throws SQLException {
        Fragment plain = day.map(sql -> "((" + sql + ") || '" + Casts.MIDNIGHT + "')");
        return staysPlain(plain.sql())
                        || (day.traits().isVolatile() && day.traits().isPinned())
                ? plain
                : day.in("($1 || iif($1 GLOB '*y', '', '" + Casts.MIDNIGHT + "'))");
    }

    /** An infinity has no time of day. */
    private Fragment timeOfDay(Fragment moment) throws SQLException {
        Fragment plain = moment.in("substr($1, 12)");
        return staysPlain(plain.sql()) ? plain : plain.in("nullif($1, '')");
    }

    /** Returns a time with 24 as its hour if it is the end of the day, and without its offset. */
    static Fragment shown(Value time) throws SQLException {
        return time.fragment()
                .in("iif(substr($1, 1, 18) = " + END_OF_DAY + ", '24:00:00', "
                        + (TimeTypes.hasOffset(time.type()) ? "regexp_replace($1, '[Z+-].*', ''))" : "$1)"));
    }

    /** Returns PostgreSQL's text of a {@code time} or {@code timetz}. */
    String textOfTime(Value time) throws SQLException {
        String plain = withoutZeros(time.sql());
        if (staysPlain(plain)) {
            return plain;
        }
        String offset = " || regexp_replace(replace(ltrim($2, '0123456789:.'), 'Z', '+00'), ':00\\z', '')";
        return Fragment.fill(
                        "(" + withoutZeros("$1") + (TimeTypes.hasOffset(time.type()) ? offset : "") + ")",
                        List.of(shown(time), time.fragment()))
                .sql();
    }

    /** Whether a value's text depends on the session's zone when it gets another type. */
    boolean crossesZones(DataType from, DataType to) {
        return from.isInstant() != to.isInstant()
                && !from.isUndeclared()
                && !to.isUndeclared()
                && (zones.session() instanceof Zone.OfWriter || !zones.storesLocalTimesOf(zones.session()));
    }

    /** Whether {@link #conversion} takes a value. The driver converts a literal itself, unless other sessions will use it. */
    boolean computes(Operand value, DataType to) {
        DataType from = value.type();
        boolean isConvertible = from.is(Kind.TIMESTAMP)
                ? to.isTemporal()
                : (from.is(Kind.DATE) && to.is(Kind.TIMESTAMP)) || (from.is(Kind.TIME) && to.is(Kind.TIME));
        boolean isLiteral = value.text().isPresent()
                && !(to.is(Kind.TIME) && !from.isInstant())
                && (zones.session() instanceof Zone.Named || !crossesZones(from, to));
        return isConvertible && !isLiteral && !value.isNull();
    }

    Coercion conversion(Operand value, DataType to) throws SQLException {
        DataType from = value.type();
        boolean keepsEarlierConversion =
                to.isUndeclared() && (value.constant().isPresent() || zones.place() == Place.DEFAULT);
        if (from.isUndeclared() != to.isUndeclared() && !keepsEarlierConversion) {
            requireOneZone();
        }
        if (from.isInstant() && TimeTypes.hasOffset(to)) {
            return new Coercion.Computed(this::timeWithOffset);
        } else if (from.is(Kind.TIME) && TimeTypes.hasOffset(from) != TimeTypes.hasOffset(to)) {
            return new Coercion.Computed(time -> ofOtherKind(time, to));
        }
        Coercion converted = crossesZones(from, to) ? acrossZones(from, to) : withinZone(from, to);
        int places = to.time().precision().orElse(TimeKind.MICROSECONDS);
        boolean losesPlaces =
                !from.is(Kind.DATE) && places < from.time().precision().orElse(TimeKind.MICROSECONDS);
        if (from.isInstant() && to.is(Kind.TIME) && to.time().holds() == TimeKind.Holds.INSTANT) {
            return new Coercion.Computed(instant -> withOffset(instant, to));
        }
        return losesPlaces ? converted.then(time -> rounded(time, to, places)) : converted;
    }

    /** Returns the {@code timetz} of an instant. */
    private Fragment withOffset(Fragment instant, DataType to) throws SQLException {
        Zone session = zones.session();
        int places = to.time().precision().orElseThrow();
        return Zones.let(instant, time -> {
            Fragment local = zones.toLocal(time, session);
            return "substr(" + (places < TimeKind.MICROSECONDS ? rounded(local, places) : local).sql() + ", 12) || "
                    + zones.offset(time, session, Zone.Form.ISO).sql();
        });
    }

    /** Fails unless it makes no difference whether an undeclared column holds instants or wall times. */
    void requireOneZone() throws UndeclaredTimeException {
        if (!zones.isSessionInStorage()) {
            throw new UndeclaredTimeException();
        }
    }

    private Coercion acrossZones(DataType from, DataType to) {
        Zone session = zones.session();
        if (to.isInstant()) {
            return withinZone(from, to).then(local -> zones.toInstant(local, session));
        } else if (to.is(Kind.DATE)) {
            return new Coercion.Computed(instant -> zones.toDate(instant, session));
        }
        return new Coercion.Computed(instant -> zones.toLocal(instant, session)).then(withinZone(from, to));
    }

    /** A time gets the session's present offset, or loses its own. An undeclared one may have one. */
    private Fragment ofOtherKind(Fragment time, DataType to) throws SQLException {
        if (TimeTypes.hasOffset(to)) {
            String offset = offsetOfTime(zones.now(Zones.Clock.TRANSACTION));
            return time.in("iif($1 GLOB '*[Z+-]*', $1, $1 || " + offset + ")");
        }
        return to.time().isDeclared() ? time.in("regexp_replace($1, '[Z+-].*', '')") : time;
    }

    /** The driver writes the offset of UTC as Z. */
    private String offsetOfTime(Fragment instant) throws SQLException {
        return "coalesce(nullif("
                + zones.offset(instant, zones.session(), Zone.Form.ISO).sql() + ", '+00:00'), 'Z')";
    }

    private Fragment timeWithOffset(Fragment instant) throws SQLException {
        return Zones.let(
                instant,
                time -> "substr(" + zones.toLocal(time, zones.session()).sql() + ", 12) || " + offsetOfTime(time));
    }

    private Coercion withinZone(DataType from, DataType to) {
        if (from.kind() == to.kind()) {
            return Coercion.UNCHANGED;
        } else if (from.is(Kind.DATE)) {
            return new Coercion.Computed(this::midnight);
        }
        return new Coercion.Computed(moment -> to.is(Kind.DATE) ? moment.in("substr($1, 1, 10)") : timeOfDay(moment));
    }

    /** Returns what the session's clocks show at a moment. Other values stay as they are. */
    Fragment local(Value moment) throws SQLException {
        if (moment.type().isUndeclared()) {
            requireOneZone();
        }
        return moment.type().isInstant() ? zones.toLocal(moment.fragment(), zones.session()) : moment.fragment();
    }

    /** Returns what the session's clocks show when a day begins. They may skip its midnight. */
    Fragment localStart(Fragment day) throws SQLException {
        Zone session = zones.session();
        return zones.storesLocalTimesOf(session)
                ? day
                : zones.toLocal(zones.toInstant(midnight(day), session), session);
    }

    /** Like {@link #local}, if only the date is needed. The result may have a time too. */
    Fragment localDate(Value moment) throws SQLException {
        return moment.type().isInstant() && !zones.storesLocalTimesOf(zones.session())
                ? zones.toDate(moment.fragment(), zones.session())
                : local(moment);
    }

    /** Returns the text that the session shows for an instant, with its offset. */
    Fragment text(Fragment instant, Zone.Form offset) throws SQLException {
        Zone session = zones.session();
        return Zones.let(
                instant,
                time -> withoutZeros(zones.toLocal(time, session).sql()) + " || iif("
                        + time.in(IS_FINITE).sql() + ", "
                        + zones.offset(time, session, offset).sql() + ", '')");
    }

    static String withoutZeros(String time) {
        return "regexp_replace((" + time + "), '\\.0*\\z|(\\.\\d*[1-9])0+\\z', '\\1')";
    }

    Fragment rounded(Fragment time, DataType type, int places) throws SQLException {
        if (places >= PLACES_OF_CLOCK && zones.clockOf(time).isPresent()) {
            return time;
        } else if (type.is(Kind.TIME)) {
            Fragment moment = rounded(time.in("'2000-01-01 ' || $1"), places);
            Fragment plain = moment.in("substr($1, 12)");
            return staysPlain(plain.sql()) || !type.time().isDeclared()
                    ? plain
                    : moment.in("substr(replace($1, '2" + Casts.MIDNIGHT + "', '1 ' || " + END_OF_DAY + "), 12)");
        } else if (type.isInstant() && !zones.storage().isFixed()) {
            return zones.fromUtc(rounded(zones.toUtc(time), places));
        }
        return rounded(time, places);
    }

    /** PostgreSQL rounds half away from the year 2000. SQLite adds only milliseconds, so further digits are appended. */
    private static Fragment rounded(Fragment timestamp, int places) throws SQLException {
        int unit = (int) Math.pow(10, TimeKind.MICROSECONDS - places);
        String micros = "((substr(substr($1, 21) || '000000', 1, 6) + %s - ($1 < '2000-')) / %s * %2$s)"
                .formatted(unit / 2, unit);
        String further = places > PLACES_OF_CLOCK ? " || rtrim(format('%03d', " + micros + " % 1000), '0')" : "";
        return timestamp.in("coalesce(strftime(" + Times.FORMAT + ", substr($1, 1, 19), (" + micros
                + " / 1000 / 1e3) || ' seconds')" + further + ", $1)");
    }
}
