package io.lightraft.node.storage;

import io.lightraft.node.storage.segment.FrameHeader;
import io.lightraft.node.storage.segment.FrameItems;
import io.lightraft.node.storage.segment.Segment;
import io.lightraft.node.storage.segment.SegmentReader;
import io.lightraft.node.storage.segment.SegmentStore;
import io.lightraft.node.storage.segment.StorageException;
import io.lightraft.raft.api.Entry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads entries back from disk that are no longer in memory. */
final class EntryLoader {

    private static final int WINDOW_BYTES = 256 << 10;

    private final LogMemory memory;
    private final SegmentStore store;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final Logger log = LoggerFactory.getLogger(EntryLoader.class);

    private final long loadBytes;
    private final Executor maintenance;

    /** The index of the last entry that failed to load for lack of memory, so that it is logged only once. */
    private volatile long shortAt;

    /** First indexes of the loads that are under way. */
    private final Set<Long> requested = ConcurrentHashMap.newKeySet();

    EntryLoader(LogMemory memory, SegmentStore store, long loadBytes, Executor maintenance) {
        this.memory = memory;
        this.store = store;
        this.loadBytes = loadBytes;
        this.maintenance = maintenance;
    }

    /**
     * Starts loading the entries from {@code index} on back into memory. Thread-safe.
     *
     * @param listener is notified when it is worth asking for those entries again
     */
    void request(long index, LogListener listener) {
        if (requested.add(index)) {
            maintenance.execute(() -> run(index, listener));
        }
    }

    private void run(long index, LogListener listener) {
        try {
            load(index);
        } catch (StorageException e) {
            listener.failed(e);
            return;
        } catch (OutOfMemoryError e) {
            if (shortAt != index) {
                shortAt = index;
                log.warn("not enough heap memory to read log entry {}; retrying. Consider raising -Xmx", index);
            }
            LockSupport.parkNanos(PAUSE_NANOS); // others may free memory soon; the caller will ask again
        } catch (IOException | RuntimeException | Error e) {
            // Without these entries a follower or the apply worker could never go on.
            listener.failed(StorageException.Failed.of(
                    "can't read entry " + index + " of the log in "
                            + store.files().describe(""),
                    e));
            return;
        } finally {
            requested.remove(index);
        }
        listener.entriesLoaded();
    }

    private void load(long from) throws IOException {
        LogMemory.FrameLocation place = memory.locate(from);
        if (place != null) {
            memory.loaded(read(from, place, Long.MAX_VALUE, loadBytes), place.epoch());
        }
    }

    /**
     * Reads consecutive entries from disk. May be called on any thread that is never interrupted.
     *
     * @param first the location of the first entry
     * @param high the exclusive end
     * @param maxBytes roughly how many bytes to read; at least one entry is read
     */
    List<Entry> read(long from, LogMemory.FrameLocation first, long high, long maxBytes) throws IOException {
        LogMemory.FrameLocation place = first;
        long epoch = place.epoch();
        // Stop where the cache begins right now: the reader may not see frames that are written from now on.
        long limit = Math.min(high, place.cachedFrom());
        Collector collector = new Collector(from, maxBytes);
        SegmentReader reader = null;
        Segment segment = null;
        while (place != null && place.epoch() == epoch && collector.wantsMore(limit)) {
            if (reader == null || segment == null || segment.number() != Segment.numberOf(place.location())) {
                segment = store.get(Segment.numberOf(place.location()));
                reader = new SegmentReader(segment, WINDOW_BYTES);
            }
            collector.end = Math.min(high, place.end());
            readFrame(segment, reader, Segment.offsetOf(place.location()), collector);
            place = memory.locate(collector.next());
        }
        return List.copyOf(collector.entries);
    }

    private void readFrame(Segment segment, SegmentReader reader, long offset, Collector collector) throws IOException {
        FrameHeader header = reader.header(offset);
        ByteBuffer body = header == null ? null : reader.body(header, offset);
        if (body == null) {
            throw store.damaged(segment, offset, "a batch that was valid earlier now fails its checksum");
        }
        long before = collector.next();
        try {
            FrameItems.read(body, collector);
        } catch (RuntimeException e) {
            throw store.damaged(
                    segment, offset, "the batch has a valid checksum but invalid content: " + e.getMessage());
        }
        if (collector.next() == before) {
            throw store.damaged(segment, offset, "entry " + before + " is missing from the segment");
        }
    }

    /** Collects the wanted entries of a frame. A later entry replaces those at and after its index. */
    private static final class Collector implements FrameItems.Reader {

        private final long first;
        private final long maxBytes;
        private final List<Entry> entries = new ArrayList<>();
        private long bytes;
        private long end;

        Collector(long first, long maxBytes) {
            this.first = first;
            this.maxBytes = maxBytes;
        }

        boolean wantsMore(long limit) {
            return bytes < maxBytes && next() < limit;
        }

        long next() {
            return first + entries.size();
        }

        @Override
        public void entry(Entry entry) {
            while (next() > entry.index() && !entries.isEmpty()) {
                bytes -= EntryCache.sizeOf(entries.remove(entries.size() - 1));
            }
            boolean wanted = entry.index() == next() && entry.index() < end;
            if (wanted && (entries.isEmpty() || bytes < maxBytes)) {
                entries.add(entry);
                bytes += EntryCache.sizeOf(entry);
            }
        }
    }
}
