package io.lightraft.node.storage;

import io.lightraft.raft.api.Entry;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The newest entries of the log in memory, without gaps up to the end. Not thread-safe. */
final class EntryCache {

    /** The memory that an entry takes besides its data: the record, the array header and the list slot. */
    private static final long OVERHEAD_BYTES = 64L;

    private final List<Entry> entries = new ArrayList<>();
    private long bytes;

    static long sizeOf(Entry entry) {
        return entry.data().length + OVERHEAD_BYTES;
    }

    /** Returns the entry at an index, or null if it is not cached. */
    @Nullable
    Entry get(long index) {
        long at = index - firstOr(Long.MAX_VALUE);
        return at >= 0 && at < entries.size() ? entries.get((int) at) : null;
    }

    /** Returns the index of the oldest cached entry, or {@code next} if the cache is empty. */
    long firstOr(long next) {
        return entries.isEmpty() ? next : entries.get(0).index();
    }

    /** Adds an entry, which must directly follow the newest one unless the cache is empty. */
    void add(Entry entry) {
        entries.add(entry);
        bytes += sizeOf(entry);
    }

    void truncateFrom(long index) {
        int keep = countBefore(index);
        remove(keep, entries.size());
    }

    void dropThrough(long index) {
        remove(0, countBefore(index + 1));
    }

    /**
     * If the cache exceeds {@code maxBytes}, evicts the oldest entries until a quarter of that is free. It evicts in
     * bulk, because each eviction moves all remaining entries. Entries after {@code lastToGo} always stay.
     */
    void evict(long maxBytes, long lastToGo) {
        if (bytes <= maxBytes) {
            return;
        }
        int count = 0;
        long left = bytes;
        int most = Math.min(countBefore(lastToGo + 1), entries.size() - 1);
        while (count < most && left > maxBytes / 4 * 3) {
            left -= sizeOf(entries.get(count));
            count++;
        }
        remove(0, count);
    }

    void clear() {
        entries.clear();
        bytes = 0;
    }

    private int countBefore(long index) {
        return (int) Math.max(0, Math.min(entries.size(), index - firstOr(index)));
    }

    private void remove(int from, int to) {
        List<Entry> gone = entries.subList(from, to);
        gone.forEach(entry -> bytes -= sizeOf(entry));
        gone.clear();
    }
}
