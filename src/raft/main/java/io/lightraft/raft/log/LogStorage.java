package io.lightraft.raft.log;

import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.HardState;
import io.lightraft.raft.api.Snapshot;
import java.util.List;
import java.util.Optional;

/**
 * The core's read view of the stored log. Called on the raft loop only, and answers from memory. A method that would
 * have to go to disk throws {@link TemporarilyUnavailableException}, and the loop is notified once the data is loaded.
 *
 * <p>What the storage thread has written is visible here by the time its acknowledgement reaches the core. That thread
 * also compacts the log, so an entry that was there a moment ago may be gone.
 */
public interface LogStorage {

    /** The hard state at startup. The core reads it once. */
    HardState initialHardState();

    /**
     * Where the log ended before it lost entries that this node may have acknowledged. The initial term is then above
     * every term in which it did so, which makes a leader that counts on those entries step down.
     */
    default Optional<LogEnd> endBeforeDamage() {
        return Optional.empty();
    }

    /** The index of the first entry that {@link #entries} can give; one past the compaction point. */
    long firstIndex();

    /** The index of the last entry, or the compaction point when there is none. */
    long lastIndex();

    /**
     * The term of an entry, for indexes from {@code firstIndex() - 1} (the compaction point) to {@code lastIndex()}.
     *
     * @throws CompactedException when the index lies before that range
     * @throws IllegalArgumentException when it lies after it
     */
    long term(long index);

    /**
     * Returns the entries from {@code low} (inclusive) to {@code high} (exclusive). It stops before their size, as
     * {@link EntrySizes#sizeOf} counts it, would exceed {@code maxBytes}, but returns at least one.
     *
     * @throws CompactedException when {@code low} lies before {@link #firstIndex()}
     * @throws IllegalArgumentException when {@code high} lies after {@code lastIndex() + 1}
     * @throws TemporarilyUnavailableException when the entries are not in memory right now
     */
    List<Entry> entries(long low, long high, long maxBytes);

    /**
     * Returns the newest snapshot, for a follower that needs entries before {@link #firstIndex()}.
     *
     * @throws TemporarilyUnavailableException when no snapshot is ready right now
     */
    Snapshot snapshot();

    /** The index was compacted away. */
    final class CompactedException extends RuntimeException {
        public CompactedException(String message) {
            super(message, null, false, false);
        }
    }

    /** The answer exists but is not in memory; ask again later. */
    final class TemporarilyUnavailableException extends RuntimeException {
        public TemporarilyUnavailableException(String message) {
            super(message, null, false, false);
        }
    }
}
