package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.OffsetSql.Reading;
import io.lightraft.jdbc.postgres.Zone.Form;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.value.DateTimes;
import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.Optional;

/**
 * Converts between stored instants and local times. An instant is stored as a local time of the URL's zone, with its
 * offset behind it if that time occurs for the second time. Whatever is no time, such as 'infinity', stays as it is.
 *
 * @param isSessionInStorage whether the connection's own zone is the URL's, so that undeclared columns need no conversion
 */
record Zones(Zone.Named storage, Zone session, Place place, boolean isSessionInStorage) {

    /** Where the SQL stands. */
    enum Place {
        STATEMENT,
        VIEW,
        /** A default or a trigger, which only writes evaluate. */
        DEFAULT,
        /** An index, a check or a generated column, which may depend only on the row. */
        ROW
    }

    /** The two current times. Where a node's date functions give each is in docs/driver-protocol.md. */
    enum Clock {
        TRANSACTION,
        STATEMENT
    }

    private static final int MAX_COPIED_CHARS = 60;
    private static final String HAS_OFFSET = "$1 GLOB '*:*[+-]*'";
    private static final String WITHOUT_OFFSET = "iif(" + HAS_OFFSET + ", substr($1, 1, length($1) - 6), $1)";

    interface Body {
        String sql(Fragment time) throws SQLException;
    }

    static Zones ofStatement(DateTimes zones) {
        return new Zones(
                new Zone.Named(zones.zone()), new Zone.Named(zones.session()), Place.STATEMENT, zones.hasOneZone());
    }

    /**
     * Returns the zones for a definition, which other sessions will use. Where it can't follow their zones, it is accepted
     * only from a session in the URL's zone, and keeps that one.
     */
    Zones in(Place definition, boolean nodesKnowZones) {
        Zone zone = storage;
        if (definition != Place.ROW && nodesKnowZones) {
            zone = new Zone.OfEachSession();
        } else if (!isSessionInStorage) {
            zone = definition == Place.ROW
                    ? new Zone.Unavailable(
                            "an index, a check or a generated column",
                            "Name a zone, as in (at AT TIME ZONE 'Europe/Berlin')::date, or add hours in place of days.")
                    : new Zone.Unavailable(
                            "a view or a default",
                            "Finish the cluster's upgrade first, or name a zone, as in at AT TIME ZONE 'Europe/Berlin'.");
        }
        return new Zones(
                storage, definition == Place.DEFAULT ? new Zone.OfWriter(zone) : zone, definition, isSessionInStorage);
    }

    boolean storesUtc() {
        return storage.is(ZoneOffset.UTC);
    }

    /** Whether stored instants are the local times of a zone, letter for letter. */
    boolean storesLocalTimesOf(Zone zone) {
        return zone.is(storage.id()) && storage.isFixed();
    }

    /** Returns the current instant, in its stored form. */
    Fragment now(Clock clock) throws SQLException {
        return storage.isFixed() ? now(clock, storage, DataType.TIMESTAMP) : fromUtc(utc(clock), storage.nowadays());
    }

    /** Returns the current date, time or timestamp in a zone. */
    Fragment now(Clock clock, Zone zone, DataType type) throws SQLException {
        String format = Times.format(type);
        if (zone instanceof Zone.OfWriter) { // this form needs no function that older nodes lack
            return fragment("strftime(" + format + ", " + word(clock) + ", 'utc', 'localtime')");
        } else if (zone.is(ZoneOffset.UTC)) {
            return utc(clock, format);
        }
        String time = isImplied(clock) ? utc(clock).sql() : word(clock);
        return fragment("strftime(" + format + ", " + time + ", "
                + zone.nowadays().offset(utc(clock), Reading.UTC, Form.TO_LOCAL) + ")");
    }

    private Fragment utc(Clock clock) {
        return utc(clock, Times.FORMAT);
    }

    private Fragment utc(Clock clock, String format) {
        return fragment("strftime(" + format + (isImplied(clock) ? "" : ", " + word(clock)) + ")");
    }

    private boolean isImplied(Clock clock) {
        return clock == Clock.TRANSACTION && (place == Place.STATEMENT || place == Place.VIEW);
    }

    private static String word(Clock clock) {
        return clock == Clock.TRANSACTION ? "'now'" : "'subsec'";
    }

    private Fragment fragment(String sql) {
        return new Fragment(sql, Fragment.Traits.PINNED); // so short that it may as well be repeated anywhere
    }

    /** Returns the clock that an instant is, if it is nothing else. */
    Optional<Clock> clockOf(Fragment instant) throws SQLException {
        for (Clock clock : Clock.values()) {
            if (isOnly(now(clock), instant)) {
                return Optional.of(clock);
            }
        }
        return Optional.empty();
    }

    /** A stored default has no other record of being a clock than its SQL. */
    private static boolean isOnly(Fragment clock, Fragment value) {
        return value.sql().replace(clock.sql(), "").matches("[()]*");
    }

    /** Returns what the clocks of a zone show at a stored instant. */
    Fragment toLocal(Fragment instant, Zone zone) throws SQLException {
        Optional<Clock> clock = clockOf(instant);
        if (clock.isPresent()) {
            return new Fragment(now(clock.get(), zone, DataType.TIMESTAMP).sql(), instant.traits());
        } else if (zone.is(storage.id())) {
            return storage.isFixed() ? instant : instant.in(WITHOUT_OFFSET);
        }
        return shift(toUtc(instant), zone, Reading.UTC, Form.TO_LOCAL);
    }

    /**
     * Returns a bound below all local times that stand for a stored instant or a later one. It differs from {@link
     * #toLocal} only where the clocks change, or if only the nodes know the zone.
     */
    Fragment toEarliestLocal(Fragment instant, Zone zone) throws SQLException {
        return zone instanceof Zone.Named
                ? shift(toUtc(instant), zone, Reading.UTC_AT_EARLIEST, Form.TO_LOCAL)
                : toUtc(instant).in("coalesce(datetime(substr($1, 1, 19), '-1 day'), $1)");
    }

    /** Like {@link #toLocal}, for only the date. It is quicker. */
    Fragment toDate(Fragment instant, Zone zone) throws SQLException {
        if (clockOf(instant).isPresent()) {
            return toLocal(instant, zone).in("substr($1, 1, 10)");
        } else if (zone.is(storage.id())) {
            return instant.in("substr($1, 1, 10)");
        }
        return let(toUtc(instant), time -> {
            String date = "coalesce(date(substr(%1$s, 1, 19), %2$s), %1$s)"
                    .formatted(time.sql(), zone.offset(time, Reading.UTC, Form.TO_LOCAL));
            return zone instanceof Zone.Named named
                    ? "iif(substr(%1$s, 12, 2) %2$s, substr(%1$s, 1, 10), %3$s)"
                            .formatted(time.sql(), named.hoursWithDateOfUtc(), date)
                    : date;
        });
    }

    /** Returns the stored instant at which the clocks of a zone show a time. */
    Fragment toInstant(Fragment local, Zone zone) throws SQLException {
        for (Clock clock : Clock.values()) {
            if (zone instanceof Zone.OfWriter && isOnly(now(clock, zone, DataType.TIMESTAMP), local)) {
                return now(clock);
            }
        }
        return storesLocalTimesOf(zone) ? local : fromUtc(localToUtc(local, zone));
    }

    Fragment localToUtc(Fragment local, Zone zone) throws SQLException {
        return shift(local, zone, Reading.LOCAL, Form.TO_UTC);
    }

    /** Returns a zone's offset at a stored instant. */
    Fragment offset(Fragment instant, Zone zone, Form form) throws SQLException {
        Zone enough = clockOf(instant).isPresent() ? zone.nowadays() : zone;
        return let(toUtc(instant), time -> enough.offset(time, Reading.UTC, form));
    }

    Fragment toUtc(Fragment instant) throws SQLException {
        if (storage.isFixed()) {
            return shift(instant, storage, Reading.STORED, Form.TO_UTC);
        }
        return let(
                instant,
                time -> time.in("iif(" + HAS_OFFSET + ", strftime(" + Times.FORMAT
                                        + ", substr($1, 1, 23) || substr($1, -6)) || substr($1, 24, length($1) - 29), ")
                                .sql()
                        + shift(time, storage, Reading.STORED, Form.TO_UTC).sql() + ")");
    }

    Fragment fromUtc(Fragment utc) throws SQLException {
        return fromUtc(utc, storage);
    }

    private Fragment fromUtc(Fragment utc, Zone zone) throws SQLException {
        if (zone.isFixed()) {
            return shift(utc, zone, Reading.UTC, Form.TO_LOCAL);
        }
        return let(utc, time -> {
            String offset = zone.offset(time, Reading.UTC, Form.ISO);
            return shift(time, zone, Reading.UTC, Form.TO_LOCAL).sql() + " || coalesce(nullif(" + offset + ", "
                    + zone.offset(time, Reading.UTC_BEHIND_REPETITION, Form.ISO) + "), '')";
        });
    }

    /** The fraction is appended, since SQLite would round it, and prints it slowly. */
    private static Fragment shift(Fragment value, Zone zone, Reading reading, Form form) throws SQLException {
        if (zone.is(ZoneOffset.UTC)) {
            return value;
        }
        return let(
                value,
                time ->
                        "coalesce(datetime(substr(%1$s, 1, 19), %2$s) || coalesce(nullif(substr(%1$s, 20), ''), '.000'), %1$s)"
                                .formatted(time.sql(), zone.offset(time, reading, form)));
    }

    /** Like {@link Fragment#let}, for SQL that repeats the value so often that only a short one is copied. */
    static Fragment let(Fragment value, Body body) throws SQLException {
        if (value.traits().isPinned() || (!value.needsName() && value.sql().length() <= MAX_COPIED_CHARS)) {
            return new Fragment("(" + body.sql(value.let(copy -> copy)) + ")", value.traits());
        }
        return new Fragment(
                "(SELECT " + body.sql(Fragment.plain("value_")) + " FROM " + value.asTable() + ")", value.traits());
    }
}
