package io.lightraft.node.storage;

import io.lightraft.node.storage.segment.DurableState;
import io.lightraft.node.storage.segment.FrameHeader;
import io.lightraft.node.storage.segment.FrameItems;
import io.lightraft.node.storage.segment.LogFiles;
import io.lightraft.node.storage.segment.LogIdentity;
import io.lightraft.node.storage.segment.LogPoint;
import io.lightraft.node.storage.segment.Segment;
import io.lightraft.node.storage.segment.SegmentHeader;
import io.lightraft.node.storage.segment.SegmentReader;
import io.lightraft.node.storage.segment.SegmentStore;
import io.lightraft.node.storage.segment.SegmentWriter;
import io.lightraft.node.storage.segment.StorageException;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.HardState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the whole log when it is opened, and decides what damage in it means.
 *
 * <p>Batch n + 1 is written only after the fsync of batch n has returned. So if a later batch or segment follows, batch n
 * was acknowledged and damaged later: the log is refused. Any other damage is the end of a batch that was never
 * acknowledged: it is cut off.
 */
final class LogRecovery {

    private static final Logger log = LoggerFactory.getLogger(LogRecovery.class);
    private static final int WINDOW_BYTES = 1 << 20;

    private final SegmentStore store;
    private final LogFiles files;
    private final LogIdentity identity;
    private final DurableLogOptions options;
    private long lastBatch;
    private int chain;

    /** The log as it was found; {@code writer} continues at its end. */
    record Result(LogMemory memory, DurableState state, SegmentWriter writer) {}

    LogRecovery(SegmentStore store, LogIdentity identity, DurableLogOptions options) {
        this.store = store;
        this.files = store.files();
        this.identity = identity;
        this.options = options;
    }

    Result run() throws IOException {
        openSegments();
        if (store.all().isEmpty()) {
            SegmentWriter writer = SegmentWriter.first(store, identity);
            return new Result(new LogMemory(options, DurableState.START), DurableState.START, writer);
        }
        List<Segment> segments = new ArrayList<>(store.all());
        SegmentHeader first = segments.get(0).header();
        Replay replay = new Replay(first);
        lastBatch = first.lastBatch();
        chain = first.chain();
        for (int i = 0; i + 1 < segments.size(); i++) {
            replayInner(segments.get(i), segments.get(i + 1), replay);
        }
        Segment tail = segments.get(segments.size() - 1);
        long end = replayTail(tail, replay);
        if (!replay.memory.isWhole()) {
            throw StorageException.Damaged.missing(
                    files.describe(Segment.nameOf(first.number() - 1)), "it held log entries that are still needed");
        }
        DurableState state = new DurableState(replay.hardState, replay.memory.compacted(), replay.memory.last());
        store.deleteBefore(Math.min(replay.memory.oldestNeededSegment(), tail.number()));
        return new Result(replay.memory, state, new SegmentWriter(store, identity, tail, end, lastBatch, chain));
    }

    private void openSegments() throws IOException {
        long previous = 0;
        for (String name : files.list()) {
            if (name.endsWith(Segment.UNFINISHED_SUFFIX)) {
                files.delete(name);
            } else if (Segment.isName(name)) {
                long number = Segment.numberIn(name);
                if (previous != 0 && number != previous + 1) {
                    throw StorageException.Damaged.missing(
                            files.describe(Segment.nameOf(previous + 1)), "there is a gap in the log's segment files");
                }
                store.add(openSegment(name, number));
                previous = number;
            }
        }
        // The node relies on these files from now on, so their directory entries must survive a crash.
        files.syncDirectory();
    }

    private Segment openSegment(String name, long number) throws IOException {
        String path = files.describe(name);
        LogFiles.OpenFile file = files.open(name);
        try {
            if (file.size() < SegmentHeader.BYTES) {
                throw StorageException.Damaged.at(path, file.size(), "the file is truncated");
            }
            ByteBuffer block = ByteBuffer.allocate(SegmentHeader.BYTES);
            file.read(block, 0);
            SegmentHeader header = SegmentHeader.decode(block, path);
            if (!header.identity().equals(identity)) {
                throw new StorageException.Foreign("data in " + files.describe("") + " belongs to "
                        + header.identity().describe() + ", but this is " + identity.describe());
            }
            if (header.number() != number) {
                throw StorageException.Damaged.at(
                        path, 0, "its header has a different segment number, " + header.number());
            }
            // A crash can't shorten the file: its length was durable before it got its name.
            if (file.size() != header.fileBytes()) {
                throw StorageException.Damaged.at(
                        path, file.size(), "the file is truncated; expected " + header.fileBytes() + " bytes");
            }
            return new Segment(header, name, file);
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    private void replayInner(Segment segment, Segment next, Replay replay) throws IOException {
        SegmentReader reader = new SegmentReader(segment, WINDOW_BYTES);
        long offset = SegmentHeader.BYTES;
        while (lastBatch < next.header().lastBatch()) {
            FrameHeader frame = replayFrame(segment, reader, offset, replay);
            if (frame == null) {
                throw store.damaged(segment, offset, "the next segment shows that data is missing here");
            }
            offset += FrameHeader.BYTES + frame.length();
        }
        if (lastBatch != next.header().lastBatch() || chain != next.header().chain()) {
            throw store.damaged(next, 0, "it does not continue the segment before it");
        }
    }

    /** Replays the last segment, cuts off a torn batch, and returns the offset at which the log ends. */
    private long replayTail(Segment tail, Replay replay) throws IOException {
        SegmentReader reader = new SegmentReader(tail, WINDOW_BYTES);
        long offset = SegmentHeader.BYTES;
        long lastFrame = offset;
        FrameHeader frame;
        while ((frame = replayFrame(tail, reader, offset, replay)) != null) {
            lastFrame = offset;
            offset += FrameHeader.BYTES + frame.length();
        }
        if (replay.sealed) {
            throw StorageException.Damaged.missing(
                    files.describe(Segment.nameOf(tail.number() + 1)), "the previous log segment refers to it");
        }
        long lastByteSet = reader.lastByteSet(offset);
        if (reader.hasHeaderOfBatch(lastBatch + 2, offset, lastByteSet)) {
            throw store.damaged(
                    tail, offset, "valid batches follow, so this is not a torn write at the end of the log");
        }
        if (lastByteSet >= 0) {
            log.warn(
                    "truncated an incomplete, unacknowledged write at the end of the log: bytes {} to {} of {}",
                    offset,
                    lastByteSet,
                    store.describe(tail));
            SegmentStore.fillWithZeros(tail.file(), offset, lastByteSet + 1);
        }
        makeDurable(tail, lastFrame, offset);
        return offset;
    }

    /**
     * Rewrites and syncs the last batch. It may be in the page cache only: the process was killed before its fsync, or
     * the fsync failed and the kernel marked the pages clean. Writing the bytes again makes this fsync really flush
     * them.
     */
    private static void makeDurable(Segment tail, long from, long to) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(Math.toIntExact(to - from));
        tail.file().read(frame, from);
        tail.file().write(frame.flip(), from);
        tail.file().sync();
    }

    /**
     * Replays the frame at {@code offset} and returns its header, or null if no intact frame of the next batch is
     * there.
     */
    private @Nullable FrameHeader replayFrame(Segment segment, SegmentReader reader, long offset, Replay replay)
            throws IOException {
        FrameHeader header = reader.header(offset);
        if (header == null || header.batch() != lastBatch + 1 || header.previous() != chain) {
            return null;
        }
        ByteBuffer body = reader.body(header, offset);
        if (body == null) {
            return null;
        }
        try {
            replay.frame(body, segment.location(offset));
        } catch (RuntimeException e) {
            throw store.damaged(
                    segment, offset, "the batch has a valid checksum but invalid content: " + e.getMessage());
        }
        lastBatch = header.batch();
        chain = header.checksum();
        return header;
    }

    /** Applies the content of frames to the log's state in memory. */
    private final class Replay implements FrameItems.Reader {

        private final LogMemory memory;
        private HardState hardState;
        private boolean sealed;
        private long firstInFrame;

        Replay(SegmentHeader first) {
            memory = new LogMemory(options, first.before());
            hardState = first.before().hardState();
        }

        void frame(ByteBuffer body, long location) {
            firstInFrame = 0;
            FrameItems.read(body, this);
            if (firstInFrame != 0) {
                memory.written(firstInFrame, memory.lastIndex(), location);
            }
        }

        @Override
        public void hardState(HardState state) {
            hardState = state;
        }

        @Override
        public void entry(Entry entry) {
            memory.requireFits(List.of(entry));
            memory.append(entry);
            firstInFrame = firstInFrame == 0 ? entry.index() : Math.min(firstInFrame, entry.index());
        }

        @Override
        public void restart(LogPoint point) {
            memory.restart(point);
            firstInFrame = 0;
        }

        @Override
        public void compaction(LogPoint point) {
            memory.compact(point);
        }

        @Override
        public void seal() {
            sealed = true;
        }
    }
}
