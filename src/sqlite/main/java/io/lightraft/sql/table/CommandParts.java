package io.lightraft.sql.table;

import io.lightraft.common.Pieces;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.connection.WriteConnection;
import java.io.InputStream;
import java.sql.SQLException;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Stores the parts of commands that are too long for one entry, until the command is run. A transaction of rules 8
 * may also read rows from here. A command's parts are dropped if no new part has arrived for an hour, by the
 * log's clock.
 */
public final class CommandParts {

    public static final String TABLE = "_lightraft_parts";

    private static final long LIFETIME_MILLIS = 60 * 60 * 1000L;
    private static final long POLL_MILLIS = LIFETIME_MILLIS / 6;

    /**
     * The first version of the rules that counts the hour from a command's last part. Before, each part expired on its
     * own.
     */
    private static final int RULES_OF_LAST_PART = 4;

    private static final String LIVING =
            " command IN (SELECT command FROM %s GROUP BY command HAVING max(clock_millis) >= ?)";

    private static final String CREATE = """
            CREATE TABLE _lightraft_parts(
              command TEXT NOT NULL,
              number INTEGER NOT NULL,
              clock_millis INTEGER NOT NULL,
              bytes BLOB NOT NULL,
              PRIMARY KEY (command, number)) STRICT, WITHOUT ROWID""";

    private CommandParts() {}

    static void create(WriteConnection writer) throws SQLException {
        writer.execute(CREATE);
    }

    public static void add(WriteConnection writer, Command.Part part, long logClockMillis) throws SQLException {
        if (part.number() == 0) {
            dropAbandoned(writer, logClockMillis);
        }
        writer.execute(
                "INSERT OR IGNORE INTO _lightraft_parts VALUES(?, ?, ?, ?)",
                part.command().toString(),
                part.number(),
                logClockMillis,
                part.bytes());
    }

    /** Drops abandoned parts, once every ten minutes of the log's clock. Must be called for each entry. */
    public static void passTime(WriteConnection writer, long clockMillisBefore, long logClockMillis)
            throws SQLException {
        if (logClockMillis / POLL_MILLIS != clockMillisBefore / POLL_MILLIS && countsFromLastPart(writer)) {
            dropAbandoned(writer, logClockMillis);
        }
    }

    private static void dropAbandoned(WriteConnection writer, long logClockMillis) throws SQLException {
        writer.execute(
                countsFromLastPart(writer)
                        ? "DELETE FROM _lightraft_parts WHERE NOT" + LIVING.formatted(TABLE)
                        : "DELETE FROM _lightraft_parts WHERE clock_millis < ?",
                logClockMillis - LIFETIME_MILLIS);
    }

    private static boolean countsFromLastPart(WriteConnection writer) throws SQLException {
        return writer.number("SELECT format_version FROM _lightraft_state") >= RULES_OF_LAST_PART;
    }

    /**
     * Copies the parts from another database into this one.
     *
     * @param schema the name under which the other database is attached
     * @param done a command whose parts are no longer needed; may be null
     */
    public static void copy(WriteConnection writer, String schema, @Nullable UUID done, long logClockMillis)
            throws SQLException {
        String parts = schema + "." + TABLE;
        writer.execute(
                "INSERT INTO main." + TABLE + " SELECT * FROM " + parts + " WHERE command IS NOT ? AND"
                        + LIVING.formatted(parts),
                done == null ? null : done.toString(),
                countsFromLastPart(writer) ? logClockMillis - LIFETIME_MILLIS : 0);
    }

    public static boolean areComplete(WriteConnection writer, Command.Assembled whole) throws SQLException {
        return writer.number(
                        "SELECT count(*) FROM _lightraft_parts WHERE command = ?",
                        whole.command().toString())
                == whole.parts();
    }

    /**
     * Supplies a stream of a command's parts in order, each time from the start. Only one part is in memory at once.
     *
     * @param jdbc is asked each time, since the writer may be reopened between two attempts to apply the command
     */
    public static Supplier<InputStream> read(Supplier<JdbcTemplate> jdbc, Command.Assembled whole) {
        return () -> Pieces.join(
                whole.parts(),
                number -> jdbc.get()
                        .queryForObject(
                                "SELECT bytes FROM _lightraft_parts WHERE command = ? AND number = ?",
                                byte[].class,
                                whole.command().toString(),
                                number));
    }

    public static void remove(WriteConnection writer, Command.Assembled whole) throws SQLException {
        writer.execute(
                "DELETE FROM _lightraft_parts WHERE command = ?",
                whole.command().toString());
    }

    /** Drops the parts of an incomplete command that its sender has abandoned. */
    public static void giveUp(WriteConnection writer, Command.Assembled whole) throws SQLException {
        if (countsFromLastPart(writer)) {
            remove(writer, whole);
        }
    }
}
