package io.lightraft.node.storage;

import io.lightraft.raft.api.Entry;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Older entries that were read back from disk, for followers that lag and for the apply worker after a start. The ranges
 * loaded first are dropped first. Not thread-safe.
 */
final class LoadedRanges {

    /** Entries without gaps, at least one. */
    private record Range(List<Entry> entries, long bytes) {

        long last() {
            return entries.get(entries.size() - 1).index();
        }
    }

    private final long maxBytes;
    private final Deque<Range> ranges = new ArrayDeque<>();

    LoadedRanges(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    @Nullable
    Entry get(long index) {
        for (Range range : ranges) {
            long at = index - range.entries.get(0).index();
            if (at >= 0 && at < range.entries.size()) {
                return range.entries.get((int) at);
            }
        }
        return null;
    }

    /** The newest range stays until the next one comes, however large it is. */
    void add(List<Entry> entries) {
        ranges.addLast(new Range(
                entries, entries.stream().mapToLong(EntryCache::sizeOf).sum()));
        while (ranges.size() > 1 && ranges.stream().mapToLong(Range::bytes).sum() > maxBytes) {
            ranges.removeFirst();
        }
    }

    /** Forgets every range that holds an index from {@code index} on. */
    void truncateFrom(long index) {
        ranges.removeIf(range -> range.last() >= index);
    }

    void dropThrough(long index) {
        ranges.removeIf(range -> range.last() <= index);
    }

    void clear() {
        ranges.clear();
    }
}
