package io.lightraft.node.storage;

import io.lightraft.node.storage.segment.DurableState;
import io.lightraft.node.storage.segment.LogPoint;
import io.lightraft.node.storage.segment.Segment;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.Snapshot;
import io.lightraft.raft.log.EntrySizes;
import io.lightraft.raft.log.LogStorage.CompactedException;
import io.lightraft.raft.log.LogStorage.TemporarilyUnavailableException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The part of the log that is in memory: its bounds, the term of every entry, the newest entries, and where on disk each
 * entry is. Thread-safe; no method does I/O.
 */
final class LogMemory {

    private final long cacheBytes;

    /** The terms of the entries, keyed by the first index of each run of entries with the same term. */
    private final NavigableMap<Long, Long> terms = new TreeMap<>();

    /** The locations of the frames (see {@link Segment#location}), keyed by the first index that each frame holds. */
    private final NavigableMap<Long, Long> frames = new TreeMap<>();

    private final EntryCache cache = new EntryCache();
    private final LoadedRanges loaded;
    private LogPoint compacted;
    private long lastIndex;
    private @Nullable Snapshot snapshot;

    /** Increases whenever entries are replaced. A load from disk that overlaps such a change is discarded. */
    private long epoch;

    /**
     * Starts from the state {@code before}. Its entries are unknown until they are appended again or compacted away;
     * see {@link #isWhole}.
     */
    LogMemory(DurableLogOptions options, DurableState before) {
        this.cacheBytes = options.cacheBytes();
        this.loaded = new LoadedRanges(options.cacheBytes());
        this.compacted = before.compacted();
        this.lastIndex = before.last().index();
        if (lastIndex > compacted.index()) {
            terms.put(compacted.index() + 1, 0L);
        }
    }

    /** Whether every entry between the compaction point and the end is known. Unknown ones have term 0. */
    synchronized boolean isWhole() {
        return lastIndex == compacted.index() || term(compacted.index() + 1) != 0;
    }

    /**
     * Checks that entries can be appended.
     *
     * @throws IllegalArgumentException if they leave a gap or overwrite compacted entries
     */
    synchronized void requireFits(List<Entry> entries) {
        if (entries.isEmpty()) {
            return;
        }
        long first = entries.get(0).index();
        if (first <= compacted.index() || first > lastIndex + 1) {
            throw new IllegalArgumentException("entry " + first + " can't be appended to a log that ranges from "
                    + compacted + " to " + lastIndex);
        }
        for (int i = 0; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            if (entry.index() != first + i || entry.term() < 1) {
                throw new IllegalArgumentException("expected log entry " + (first + i) + ", but got " + entry);
            }
        }
    }

    /** Appends an entry that has passed {@link #requireFits}, replacing any entries at or after its index. */
    synchronized void append(Entry entry) {
        long index = entry.index();
        if (index <= lastIndex) {
            terms.tailMap(index, true).clear();
            frames.tailMap(index, true).clear();
            cache.truncateFrom(index);
            loaded.truncateFrom(index);
            epoch++;
        }
        if (terms.isEmpty() || terms.lastEntry().getValue() != entry.term()) {
            terms.put(index, entry.term());
        }
        cache.add(entry);
        lastIndex = index;
    }

    /** Records that the entries from {@code first} to {@code last} are on disk, in the frame at {@code location}. */
    synchronized void written(long first, long last, long location) {
        frames.put(first, location);
        cache.evict(cacheBytes, last);
    }

    /** Empties the log, which then continues after {@code point}. */
    synchronized void restart(LogPoint point) {
        terms.clear();
        frames.clear();
        cache.clear();
        loaded.clear();
        epoch++;
        compacted = point;
        lastIndex = point.index();
    }

    /** Discards the entries up to {@code point}. Does nothing if they are already compacted. */
    synchronized void compact(LogPoint point) {
        if (point.index() <= compacted.index()) {
            return;
        }
        compacted = point;
        dropThrough(terms, point.index());
        dropThrough(frames, point.index());
        cache.dropThrough(point.index());
        loaded.dropThrough(point.index());
        if (point.index() == lastIndex) {
            terms.clear();
            frames.clear();
        }
    }

    /** Forgets the runs that end at {@code index} or before it. */
    private static void dropThrough(NavigableMap<Long, Long> runs, long index) {
        Long next = runs.floorKey(index + 1);
        if (next != null) {
            runs.headMap(next).clear();
        }
    }

    /** Returns the number of the oldest segment that still holds an entry, or {@code Long.MAX_VALUE} if none does. */
    synchronized long oldestNeededSegment() {
        return frames.isEmpty()
                ? Long.MAX_VALUE
                : Segment.numberOf(frames.firstEntry().getValue());
    }

    synchronized LogPoint compacted() {
        return compacted;
    }

    synchronized long lastIndex() {
        return lastIndex;
    }

    synchronized LogPoint last() {
        return new LogPoint(lastIndex, term(lastIndex));
    }

    /** Like {@link #has}, but also true for an entry whose segment was deleted; see {@link #isWhole}. */
    synchronized boolean mayHave(LogPoint point) {
        return has(point) || has(new LogPoint(point.index(), 0));
    }

    /** Whether this is an entry of the log, or its compaction point. */
    synchronized boolean has(LogPoint point) {
        return point.index() >= compacted.index() && point.index() <= lastIndex && term(point.index()) == point.term();
    }

    synchronized long term(long index) {
        if (index < compacted.index()) {
            throw compactedAway(index);
        }
        if (index > lastIndex) {
            throw new IllegalArgumentException("entry " + index + " is beyond the last log index " + lastIndex);
        }
        return index == compacted.index()
                ? compacted.term()
                : terms.floorEntry(index).getValue();
    }

    /**
     * The entries that {@link #find} found in memory.
     *
     * @param missing the first requested index that is not in memory; 0 if nothing is missing
     */
    record Lookup(List<Entry> entries, long missing) {}

    /**
     * Like {@link io.lightraft.raft.log.LogStorage#entries}, but reports an entry that is not in memory instead of
     * throwing.
     */
    synchronized Lookup find(long low, long high, long maxBytes) {
        if (low <= compacted.index()) {
            throw compactedAway(low);
        }
        if (high > lastIndex + 1) {
            throw new IllegalArgumentException("entry " + (high - 1) + " is beyond the last log index " + lastIndex);
        }
        List<Entry> entries = new ArrayList<>();
        long bytes = 0;
        for (long index = low; index < high; index++) {
            Entry entry = cache.get(index);
            if (entry == null) {
                entry = loaded.get(index);
            }
            if (entry == null) {
                return new Lookup(entries, index);
            }
            bytes += EntrySizes.sizeOf(entry);
            if (bytes > maxBytes && !entries.isEmpty()) {
                break;
            }
            entries.add(entry);
        }
        return new Lookup(entries, 0);
    }

    /**
     * Where to load an entry from.
     *
     * @param end the frame at {@code location} holds the wanted entries up to this index (exclusive)
     * @param cachedFrom the cache holds the entries from this index on
     */
    record FrameLocation(long location, long end, long cachedFrom, long epoch) {}

    /** Returns where to load an entry from, or null if it is in the cache or compacted. */
    synchronized @Nullable FrameLocation locate(long index) {
        long cached = cache.firstOr(lastIndex + 1);
        if (index <= compacted.index() || index >= cached) {
            return null;
        }
        Long nextFrame = frames.higherKey(index);
        long end = nextFrame == null ? cached : Math.min(nextFrame, cached);
        return new FrameLocation(frames.floorEntry(index).getValue(), end, cached, epoch);
    }

    /** Adds entries that were loaded from disk, unless the log has changed since the load began. */
    synchronized void loaded(List<Entry> entries, long epochOfLoad) {
        if (epochOfLoad == epoch && !entries.isEmpty()) {
            loaded.add(entries);
        }
    }

    synchronized void setSnapshot(Snapshot newest) {
        snapshot = newest;
    }

    synchronized Snapshot snapshot() {
        if (snapshot == null || snapshot.metadata().index() < compacted.index()) {
            throw new TemporarilyUnavailableException("no snapshot that covers the compacted log is ready yet");
        }
        return snapshot;
    }

    private CompactedException compactedAway(long index) {
        return new CompactedException(
                "entry " + index + " is no longer available: the log was compacted up to " + compacted.index());
    }
}
