package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.OffsetSql.Reading;
import io.lightraft.jdbc.syntax.Fragment;
import java.sql.SQLException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.IntSummaryStatistics;
import java.util.Locale;
import java.util.function.Function;

/** A time zone, as far as SQL can know it where it stands. */
sealed interface Zone {

    /** How an offset is written. */
    enum Form {
        SECONDS(offset -> String.valueOf(offset.getTotalSeconds()), "$1"),
        /** The modifier of a date function that makes a local time of one in UTC. */
        TO_LOCAL(offset -> "'" + offset.getTotalSeconds() + " seconds'", "$1 || ' seconds'"),
        TO_UTC(offset -> "'" + -offset.getTotalSeconds() + " seconds'", "-$1 || ' seconds'"),
        /** As behind PostgreSQL's text of a timestamp: +02, or +05:30. */
        TEXT(offset -> "'" + iso(offset).replaceFirst(":00$", "") + "'", written("iif($1 % 3600 = 0, '', MINUTES)")),
        /** As in JSON: +02:00. */
        ISO(offset -> "'" + iso(offset) + "'", written("MINUTES"));

        private final Function<ZoneOffset, String> ofConstant;
        private final String ofSeconds;

        Form(Function<ZoneOffset, String> ofConstant, String ofSeconds) {
            this.ofConstant = ofConstant;
            this.ofSeconds = ofSeconds;
        }

        private static String iso(ZoneOffset offset) {
            return offset.getId().replace("Z", "+00:00");
        }

        private static String written(String minutes) {
            return "iif($1 < 0, '-', '+') || format('%02d', abs($1) / 3600) || "
                    + minutes.replace("MINUTES", "format(':%02d', abs($1) % 3600 / 60)")
                    + " || iif($1 % 60 = 0, '', format(':%02d', abs($1) % 60))";
        }
    }

    /**
     * Returns the SQL for its offset at a time.
     *
     * @param time is repeated
     */
    String offset(Fragment time, Reading reading, Form form) throws SQLException;

    /** Returns the zone for a time that is about now, which needs less SQL. */
    default Zone nowadays() {
        return this;
    }

    /** Whether it is known to be that zone. */
    default boolean is(ZoneId other) {
        return false;
    }

    /** Whether it is known to have only one offset. */
    default boolean isFixed() {
        return false;
    }

    /** A zone whose offsets the driver writes into the SQL. */
    record Named(ZoneId id, ZoneHistory history) implements Zone {
        Named(ZoneId id) {
            this(id, ZoneHistory.of(id));
        }

        @Override
        public String offset(Fragment time, Reading reading, Form form) {
            return new OffsetSql(history, reading, form.ofConstant).at(time.sql());
        }

        /** Returns a condition on two digits: the hours of UTC in which the zone has always had UTC's date. */
        String hoursWithDateOfUtc() {
            IntSummaryStatistics offsets = history.changes().stream()
                    .mapToInt(change -> change.getOffsetAfter().getTotalSeconds())
                    .summaryStatistics();
            offsets.accept(history.first().getTotalSeconds());
            offsets.accept(0);
            history.yearly().forEach(change -> offsets.accept(change.after().getTotalSeconds()));
            int hour = 3600;
            return String.format(
                    Locale.ROOT,
                    "BETWEEN '%02d' AND '%02d'",
                    -Math.floorDiv(offsets.getMin(), hour),
                    Math.max(0, 23 + Math.floorDiv(-offsets.getMax(), hour)));
        }

        @Override
        public Zone nowadays() {
            return new Named(id, history.recent());
        }

        @Override
        public boolean is(ZoneId other) {
            return id.getRules().equals(other.getRules()) || id.normalized().equals(other.normalized());
        }

        @Override
        public boolean isFixed() {
            return history.changes().isEmpty();
        }
    }

    /** That of whichever session uses a view or a default. The node learns it from the statement's comment. */
    record OfEachSession() implements Zone {
        @Override
        public String offset(Fragment time, Reading reading, Form form) {
            String function = reading == Reading.UTC ? "session_offset" : "session_offset_of_local";
            // The first call is made once for all rows.
            String seconds = "coalesce(session_offset(), " + function + "(" + time.sql() + "))";
            return "(" + form.ofSeconds.replace("$1", seconds) + ")";
        }
    }

    /**
     * That of the session whose write runs a default or a trigger. Any node can tell its current time.
     *
     * @param otherwise is used for other times
     */
    record OfWriter(Zone otherwise) implements Zone {
        @Override
        public String offset(Fragment time, Reading reading, Form form) throws SQLException {
            return otherwise.offset(time, reading, form);
        }

        @Override
        public boolean is(ZoneId other) {
            return otherwise.is(other);
        }

        @Override
        public boolean isFixed() {
            return otherwise.isFixed();
        }
    }

    /** The session's zone, in a definition that can't follow it. */
    record Unavailable(String place, String advice) implements Zone {
        @Override
        public String offset(Fragment time, Reading reading, Form form) throws Refusal {
            throw new Refusal("Using the session's time zone in " + place, advice);
        }
    }
}
