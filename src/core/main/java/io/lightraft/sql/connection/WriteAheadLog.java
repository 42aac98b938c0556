package io.lightraft.sql.connection;

import io.lightraft.sql.command.SqlErrors;
import java.io.File;
import java.nio.file.Path;
import java.sql.SQLException;

/**
 * Keeps the write-ahead log short. SQLite's automatic checkpoints reset it only when there are no readers, which never
 * happens under steady load. So this class runs a checkpoint that waits for the readers of older snapshots. It waits
 * only briefly, as writes must continue. Confined to the apply worker.
 */
public final class WriteAheadLog {

    public static final long LONG_BYTES = 32L << 20;

    private static final int BATCHES_PER_CHECK = 32;
    private static final int TIMEOUT_MILLIS = 50;

    private final File log;
    private long nextBytes = LONG_BYTES;
    private int batches;

    public WriteAheadLog(Path database) {
        log = new File(database + "-wal");
    }

    /**
     * Writes all commits into the database file and to disk.
     *
     * @return false if a reader prevented that. The "busy" column alone doesn't show it: it is 0 with a reader of an
     *     old snapshot
     */
    public static boolean checkpoint(WriteConnection writer) {
        return Boolean.TRUE.equals(writer.jdbc()
                .queryForObject(
                        "PRAGMA wal_checkpoint(PASSIVE)",
                        (row, number) -> row.getInt(1) == 0 && row.getInt(2) == row.getInt(3)));
    }

    /**
     * Checkpoints the log and truncates it. That needs some disk space first. A full disk is ignored, since this only
     * saves space and the commits stay in the log.
     */
    public static void truncate(WriteConnection writer) throws SQLException {
        try {
            writer.number("PRAGMA wal_checkpoint(TRUNCATE)");
        } catch (SQLException e) {
            if (!SqlErrors.isDiskFull(e)) {
                throw e;
            }
        }
    }

    /** Called after each batch, outside of transactions. */
    public void afterBatch(WriteConnection writer) throws SQLException {
        if (++batches % BATCHES_PER_CHECK != 0 || log.length() < nextBytes) {
            return;
        }
        writer.connection().setBusyTimeout(TIMEOUT_MILLIS);
        try {
            truncate(writer);
        } finally {
            writer.connection().setBusyTimeout(SqliteConnections.BUSY_TIMEOUT_MILLIS);
        }
        nextBytes = log.length() + LONG_BYTES; // if truncating failed, don't try again at once
    }
}
