package io.lightraft.backup.save;

import io.lightraft.backup.archive.Piece;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.log.LogStorage.CompactedException;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;

/** The applied part of this node's log, as the backup reads it. Thread-safe. */
public interface AppliedLog {

    /** The index of the oldest entry that is still there. */
    long firstIndex();

    long appliedIndex();

    /**
     * Returns the first entry from this index on whose effect differed from what the log says, or {@link
     * Long#MAX_VALUE} if there is none. A replay of the log can't get past such an entry.
     */
    long alteredFrom(long index);

    /** Returns a hash of an entry's results. Empty if it was applied too long ago, or before the node started. */
    OptionalInt outcomeOf(long index);

    /**
     * Reads entries from {@code low} on. Returns at least one, if there is one.
     *
     * @param high the end index, exclusive
     * @throws CompactedException if the first entry has been compacted away
     * @throws IOException if the entries can't be read from disk
     */
    List<Entry> read(long low, long high, long maxBytes) throws IOException;

    /**
     * Returns the timestamp of the last command up to an applied index, or 0 if the log doesn't have it, for example
     * right after a snapshot.
     */
    default long clockMillis(long index) {
        try {
            for (long at = index; at >= firstIndex(); ) {
                for (Entry entry : read(at, at + 1, 1)) {
                    if (Piece.clockMillis(entry) > 0) {
                        return Piece.clockMillis(entry);
                    }
                    at--;
                }
            }
        } catch (IOException | CompactedException e) {
            return 0;
        }
        return 0;
    }
}
