package io.lightraft.sql.function;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.sqlite.SQLiteConnection;

/**
 * The time zone that SQLite gets from the C library: the one in the TZ variable, or else the machine's. Java's own
 * zone, set by {@code -Duser.timezone}, has no effect on it.
 */
final class ProcessZone {

    /**
     * Checks whether local time ever differs from UTC. No zone differs for less than a week, so it tests each week from
     * 1970 to 2037, the years that SQLite knows.
     */
    private static final String DIFFERS = """
            WITH RECURSIVE week(at) AS (VALUES(0) UNION ALL SELECT at + 604800 FROM week WHERE at < 2145916800)
            SELECT EXISTS(SELECT 1 FROM week WHERE unixepoch(at, 'unixepoch', 'localtime') <> at)
            """;

    private ProcessZone() {}

    private static final class Holder {
        static final boolean UTC = find();
    }

    static boolean isUtc() {
        return Holder.UTC;
    }

    private static boolean find() {
        try (SQLiteConnection plain = BuiltInFunctions.connect();
                PreparedStatement query = ((Connection) plain).prepareStatement(DIFFERS);
                ResultSet row = query.executeQuery()) {
            return !row.getBoolean(1);
        } catch (SQLException e) {
            return false; // then the date functions are replaced, which is slower but always right
        }
    }
}
