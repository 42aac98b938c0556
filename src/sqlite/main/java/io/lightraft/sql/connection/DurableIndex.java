package io.lightraft.sql.connection;

import io.lightraft.sql.connection.WriteAheadLog.Frames;
import java.sql.SQLException;

/**
 * Knows up to which entry the database file is on disk, beside readers that let no checkpoint complete on demand. SQLite
 * starts its write-ahead log over only after a complete one, so what was applied before that is safe. Confined to the apply
 * worker.
 */
public final class DurableIndex implements FileUser {

    /** The frames of the log when they were last counted, and the last entry among them. */
    private long seenFrames;

    private long seenIndex;

    private long index;

    /** Call it after each batch. Returns how many frames have been committed since the last checkpoint. */
    public long observe(WriteConnection writer, long appliedIndex) {
        Frames frames;
        try {
            frames = WriteAheadLog.framesAfter("NOOP", writer);
        } catch (SQLException e) {
            return 0; // the next batch reports what is wrong with the file
        }
        if (frames.areKnown()) {
            if (frames.committed() < seenFrames) {
                index = seenIndex;
            }
            seenFrames = frames.committed();
            seenIndex = appliedIndex;
        }
        return frames.committed() - frames.checkpointed();
    }

    /** Returns an index that is surely on disk; 0 if none is known. */
    public long get() {
        return index;
    }

    @Override
    public void suspend() {
        seenFrames = 0;
        seenIndex = 0;
        index = 0; // the next file may be older
    }

    @Override
    public void resume() {
        // It has no connection.
    }
}
