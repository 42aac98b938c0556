package io.lightraft.sql.connection;

import io.lightraft.common.Disks;
import io.lightraft.sql.command.SqlErrors;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;

/**
 * Keeps the write-ahead log short. A checkpoint lets SQLite reset it only when there are no readers, which never happens
 * under steady load. SQLite's automatic checkpoints would then sync the disk within every COMMIT, so they are off. A long
 * log gets a checkpoint that waits for the readers of older snapshots, but only briefly, as writes must continue. For the
 * same reason the file shrinks piece by piece, and not by SQLite's {@code journal_size_limit}.
 * If that fails, the log becomes {@linkplain #isOverdue overdue}. Confined to the holder of the {@link WriteGate}.
 */
public final class WriteAheadLog {

    public static final long LONG_BYTES = 32L << 20;

    /** A log that has grown to this size has missed a reset, and readers must make way for the next. */
    public static final long OVERDUE_BYTES = 48L << 20;

    /** Less than this is not worth giving back: the log needs that space again soon. */
    private static final long MIN_DISCARDED_BYTES = 16L << 20;

    /** How much of the file is given back at once. A disk may need a second for a gigabyte, and syncs nothing meanwhile. */
    static final long PIECE_BYTES = 32L << 20;

    /** Half of a long log. Each checkpoint stops all writes for two syncs, and copies the busiest pages once more. */
    public static final int FRAMES_PER_CHECKPOINT = 4_000;

    /** From here on a checkpoint takes too long for writes to wait; see {@link BackgroundCheckpoint}. */
    static final int FRAMES_OF_LARGE_WRITE = 4 * FRAMES_PER_CHECKPOINT;

    private static final int HEADER_BYTES = 32;
    private static final int FRAME_HEADER_BYTES = 24;

    private static final int BATCHES_PER_CHECK = 32;
    private static final int TIMEOUT_MILLIS = 50;

    // The columns of PRAGMA wal_checkpoint, counted from 0.
    private static final int BUSY = 0;
    private static final int COMMITTED = 1;
    private static final int CHECKPOINTED = 2;

    /** How many frames the log has, and how many of them are in the database file too. */
    record Frames(long committed, long checkpointed) {
        /** What SQLite itself reports if it can't count them. */
        static final Frames UNKNOWN = new Frames(-1, -1);

        boolean areKnown() {
            return committed >= 0;
        }
    }

    private final File log;
    /** The end of the frames from which on the log is reset. */
    private long resetAtBytes = LONG_BYTES;

    private int batches;

    /** The end of the frames after the last batch, and the most that one batch has added since the last reset. */
    private long lastEnd;

    private long largestBatchBytes;

    private volatile boolean overdue;

    public WriteAheadLog(Path database) {
        log = new File(database + "-wal");
    }

    /** Returns how many frames have been committed since the last checkpoint. */
    public static long pendingFrames(WriteConnection writer) {
        try {
            Frames frames = frames(writer);
            return frames.committed - frames.checkpointed;
        } catch (SQLException e) {
            return 0; // the next batch reports what is wrong with the file
        }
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
                        (row, number) -> row.getInt("busy") == 0 && row.getInt("log") == row.getInt("checkpointed")));
    }

    /** Checkpoints the log, and returns whether readers have let it copy at least half of that many frames. */
    static boolean checkpointsMostOf(WriteConnection connection, long pendingFrames) throws SQLException {
        long before = frames(connection).checkpointed;
        connection.number("PRAGMA wal_checkpoint(PASSIVE)");
        Frames after = frames(connection);
        boolean wasReset = after.checkpointed < before || after.committed < pendingFrames;
        return wasReset || after.checkpointed - before >= pendingFrames / 2;
    }

    /**
     * Checkpoints the log and truncates it. That needs some disk space first. A full disk is ignored, since this only
     * saves space and the commits stay in the log.
     */
    public static void truncate(WriteConnection writer) throws SQLException {
        checkpointUnlessFull(writer, "TRUNCATE");
    }

    private static void checkpointUnlessFull(WriteConnection writer, String mode) throws SQLException {
        try {
            writer.number("PRAGMA wal_checkpoint(" + mode + ")");
        } catch (SQLException e) {
            if (!SqlErrors.isDiskFull(e)) {
                throw e;
            }
        }
    }

    /**
     * Frees the disk space that a large rolled back transaction took, or a first piece of it. SQLite would do so only
     * after a complete checkpoint, which needs free space itself, and waits for readers. Call it outside of a transaction.
     *
     * @return how many bytes were freed; 0 if there were few, or the file is in use
     */
    public static long discardRolledBack(WriteConnection writer) throws SQLException {
        File log = new File(writer.file() + "-wal");
        long length = log.length();
        return length < MIN_DISCARDED_BYTES ? 0 : shrink(writer, log, keptBytes(writer, length), MIN_DISCARDED_BYTES);
    }

    /**
     * Frees further pieces for a while. A trial's write is usually applied next, and to overwrite the trial's frames the
     * system would have to read each one that has left its cache.
     */
    public static void discardRolledBack(WriteConnection writer, Duration time) throws SQLException {
        long endNanos = System.nanoTime() + time.toNanos();
        long freed;
        do {
            freed = discardRolledBack(writer);
        } while (freed > 0 && System.nanoTime() - endNanos < 0);
    }

    /** Returns how much of a file of this length stays for now: all but one piece, unless the disk is getting full. */
    private static long keptBytes(WriteConnection writer, long length) {
        return Disks.freeBytesBeside(writer.file()) < length ? 0 : Math.max(0, length - PIECE_BYTES);
    }

    /** Cuts off what follows both the committed frames and the kept bytes, unless that is too little. Returns how much. */
    private static long shrink(WriteConnection writer, File log, long keptBytes, long minFreedBytes)
            throws SQLException {
        try {
            long version = writer.number("PRAGMA data_version");
            Frames frames = frames(writer);
            long end = Math.max(keptBytes, endOf(frames, writer));
            if (!frames.areKnown() || log.length() - end < minFreedBytes) {
                return 0;
            }
            writer.begin();
            // With the write lock and no commit since the count, nothing after those frames can ever be read.
            return writer.number("PRAGMA data_version") == version ? cut(log, end) : 0;
        } catch (SQLException | IOException e) {
            return 0; // this only saves space
        } finally {
            writer.rollback();
        }
    }

    private static long endOf(Frames frames, WriteConnection writer) throws SQLException {
        return HEADER_BYTES + frames.committed * (writer.number("PRAGMA page_size") + FRAME_HEADER_BYTES);
    }

    private static Frames frames(WriteConnection writer) throws SQLException {
        return framesAfter("NOOP", writer);
    }

    /** Makes a checkpoint in one of SQLite's modes. The frames are unknown if it was busy. */
    static Frames framesAfter(String mode, WriteConnection writer) throws SQLException {
        Frames counted = writer.cache().firstRow("PRAGMA wal_checkpoint(" + mode + ")", (database, row) -> {
            boolean isBusy = database.column_int(row, BUSY) != 0;
            return isBusy
                    ? Frames.UNKNOWN
                    : new Frames(database.column_long(row, COMMITTED), database.column_long(row, CHECKPOINTED));
        });
        return Objects.requireNonNullElse(counted, Frames.UNKNOWN);
    }

    /** SQLite keeps no locks on this file, so closing it releases none. */
    private static long cut(File log, long end) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(log, "rw")) {
            long freed = Math.max(0, file.length() - end);
            file.setLength(file.length() - freed);
            return freed;
        }
    }

    /**
     * Whether the log keeps growing without a reset. One large write doesn't count, as {@link BackgroundCheckpoint}
     * deals with that. Thread-safe.
     */
    public boolean isOverdue() {
        return overdue;
    }

    /** Returns the size of the file. Thread-safe. */
    public long fileBytes() {
        return log.length();
    }

    /** Notes that the next write restarts the log. */
    void startsOver() {
        lastEnd = 0;
        largestBatchBytes = 0;
        overdue = false;
    }

    private void grewTo(long end) {
        if (end < lastEnd) {
            startsOver();
        }
        largestBatchBytes = Math.max(largestBatchBytes, end - lastEnd);
        lastEnd = end;
        overdue = end - largestBatchBytes >= OVERDUE_BYTES;
    }

    /** Called after each batch, outside of transactions. */
    public void afterBatch(WriteConnection writer) throws SQLException {
        long length = log.length();
        if (length <= LONG_BYTES) {
            resetAtBytes = LONG_BYTES;
            startsOver();
            lastEnd = length;
            return;
        }
        long keptBytes = keptBytes(writer, length);
        Frames frames = frames(writer);
        long end = endOf(frames, writer);
        if (frames.areKnown()) {
            grewTo(end);
        }
        resetAtBytes = Math.min(resetAtBytes, end + LONG_BYTES);
        if (end < length) {
            shrink(writer, log, Math.max(keptBytes, LONG_BYTES), /* minFreedBytes= */ 1);
        }
        if (++batches % BATCHES_PER_CHECK == 0
                && end >= resetAtBytes
                && pendingFrames(writer) < FRAMES_OF_LARGE_WRITE) {
            reset(writer, keptBytes == 0 ? "TRUNCATE" : "RESTART");
            resetAtBytes = end + LONG_BYTES; // if that has failed, don't try again at once
        }
    }

    private static void reset(WriteConnection writer, String mode) throws SQLException {
        writer.connection().setBusyTimeout(TIMEOUT_MILLIS);
        try {
            checkpointUnlessFull(writer, mode);
        } finally {
            writer.connection().setBusyTimeout(SqliteConnections.BUSY_TIMEOUT_MILLIS);
        }
    }
}
