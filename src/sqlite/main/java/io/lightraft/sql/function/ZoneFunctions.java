package io.lightraft.sql.function;

import java.sql.SQLException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;

/**
 * The functions by which a view follows the time zone of the session that reads it. Each gives an offset from UTC in
 * seconds: {@code session_offset(x)} at a time in UTC, {@code session_offset_of_local(x)} at a local time, and {@code
 * session_offset()} if it never changes. For anything else they give NULL.
 */
final class ZoneFunctions {

    private static final int SECONDS_END = "YYYY-MM-DD HH:MM:SS".length();

    /** Gives the zone of the statement that is running. */
    interface Source {
        SessionZone zone() throws SQLException;
    }

    private interface Lookup {
        int offset(long seconds) throws SQLException;
    }

    private ZoneFunctions() {}

    static void define(SQLiteConnection connection, Source session) throws SQLException {
        int flags = OverridingFunction.DETERMINISTIC; // within a statement, like 'now'
        OverridingFunction.define(connection, "session_offset", 0, flags, none -> fixedOffset(session.zone()));
        OverridingFunction.define(
                connection, "session_offset", 1, flags, time -> offset(time.text(0), session.zone()::offsetAt));
        OverridingFunction.define(
                connection,
                "session_offset_of_local",
                1,
                flags,
                time -> offset(time.text(0), session.zone()::offsetOfLocal));
    }

    private static @Nullable Integer fixedOffset(SessionZone zone) throws SQLException {
        return zone.isFixed() ? zone.offsetAt(0) : null;
    }

    private static @Nullable Integer offset(byte @Nullable [] text, Lookup lookup) throws SQLException {
        long millis = text == null
                ? CommonTime.UNKNOWN
                : CommonTime.parse(Arrays.copyOf(text, Math.min(text.length, SECONDS_END)));
        return millis == CommonTime.UNKNOWN ? null : lookup.offset(Math.floorDiv(millis, 1000));
    }
}
