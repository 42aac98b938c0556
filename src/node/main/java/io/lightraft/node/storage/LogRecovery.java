package io.lightraft.node.storage;

import io.lightraft.node.storage.segment.DurableState;
import io.lightraft.node.storage.segment.FlippedFrame;
import io.lightraft.node.storage.segment.FrameHeader;
import io.lightraft.node.storage.segment.FrameItems;
import io.lightraft.node.storage.segment.LogBatch;
import io.lightraft.node.storage.segment.LogFiles;
import io.lightraft.node.storage.segment.LogIdentity;
import io.lightraft.node.storage.segment.LogPoint;
import io.lightraft.node.storage.segment.Receipt;
import io.lightraft.node.storage.segment.Receipts;
import io.lightraft.node.storage.segment.Segment;
import io.lightraft.node.storage.segment.SegmentHeader;
import io.lightraft.node.storage.segment.SegmentReader;
import io.lightraft.node.storage.segment.SegmentStore;
import io.lightraft.node.storage.segment.SegmentWriter;
import io.lightraft.node.storage.segment.StorageException;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.HardState;
import io.lightraft.raft.log.LogEnd;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the whole log when it is opened, and decides what damage in it means.
 *
 * <p>Batch n + 1 is written only after the fsync of batch n has returned. So if a later batch or segment follows, batch n
 * was acknowledged and damaged later: the log is refused. A bad batch at the end is cut off. It was torn by a crash and
 * never acknowledged, unless it has a {@link Receipt} or is a {@link FlippedFrame}. Then the node keeps what it promised
 * with it: the term and the vote are restored, and {@link DurableLog#endBeforeDamage} stands in for the entries.
 */
final class LogRecovery {

    private static final Logger log = LoggerFactory.getLogger(LogRecovery.class);
    private static final int WINDOW_BYTES = 1 << 20;

    private final SegmentStore store;
    private final LogFiles files;
    private final Receipts receipts;
    private final LogIdentity identity;
    private final DurableLogOptions options;
    private long lastBatch;
    private int chain;

    /** The log as it was found; {@code writer} continues at its end. */
    record Result(LogMemory memory, DurableState state, SegmentWriter writer, Optional<LogEnd> endBeforeDamage) {}

    LogRecovery(SegmentStore store, LogIdentity identity, DurableLogOptions options) {
        this.store = store;
        this.files = store.files();
        this.receipts = store.receipts();
        this.identity = identity;
        this.options = options;
    }

    Result run() throws IOException {
        openSegments();
        if (store.all().isEmpty()) {
            receipts.deleteLost();
            receipts.writeDurably(new Receipt(0, DurableState.START));
            SegmentWriter writer = SegmentWriter.first(store, identity);
            return new Result(new LogMemory(options, DurableState.START), DurableState.START, writer, Optional.empty());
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
        SegmentWriter writer = new SegmentWriter(store, identity, tail, end, lastBatch, chain);
        Optional<Receipt> damaged = receiptOfMissingBatch();
        if (damaged.isPresent()) {
            replace(damaged.get(), replay, writer);
        }
        if (!replay.memory.isWhole()) {
            throw StorageException.Damaged.missing(
                    files.describe(Segment.nameOf(first.number() - 1)), "it held log entries that are still needed");
        }
        DurableState state = replay.state();
        receipts.writeDurably(new Receipt(writer.lastBatch(), state));
        store.deleteBefore(Math.min(replay.memory.oldestNeededSegment(), tail.number()));
        return new Result(replay.memory, state, writer, endBeforeDamage(state.last()));
    }

    private Optional<Receipt> receiptOfMissingBatch() throws IOException {
        return receipts.latest().filter(receipt -> receipt.batch() > lastBatch);
    }

    /** Writes a batch in place of a damaged one, with all that it held but its entries. May be repeated after a crash. */
    private void replace(Receipt damaged, Replay replay, SegmentWriter writer) throws IOException {
        DurableState before = replay.state();
        LogBatch batch = new LogBatch();
        // The segments that the batch made unnecessary may be gone.
        LogPoint compacted = damaged.after().compacted();
        if (replay.memory.mayHave(compacted)) {
            batch.compaction(compacted);
            replay.compaction(compacted);
        } else {
            batch.restart(compacted);
            replay.restart(compacted);
        }
        HardState promised = damaged.after().hardState();
        long commit = before.hardState().commit();
        if (replay.memory.has(damaged.after().last())) {
            replay.hardState(new HardState(promised.term(), promised.vote(), commit));
        } else {
            saveLost(damaged);
            replay.hardState(new HardState(promised.term() + 1, 0, commit));
        }
        batch.hardState(replay.hardState);
        writer.write(batch, before);
        log.warn("the last write to the log in {} was damaged after it was stored; check the disk", files.describe(""));
    }

    private void saveLost(Receipt damaged) throws IOException {
        DurableState state = damaged.after();
        LogPoint last = receipts.lost()
                .map(earlier -> earlier.after().last())
                .filter(earlier -> earlier.asEnd().isAtLeast(state.last().asEnd()))
                .orElse(state.last());
        receipts.saveLost(new Receipt(damaged.batch(), new DurableState(state.hardState(), state.compacted(), last)));
    }

    private Optional<LogEnd> endBeforeDamage(LogPoint last) throws IOException {
        Optional<DurableState> lost = receipts.lost().map(Receipt::after);
        if (lost.isEmpty()) {
            return Optional.empty();
        }
        // Whatever was committed comes before the entries of a later leader.
        if (last.term() > lost.get().hardState().term()) {
            receipts.deleteLost();
            return Optional.empty();
        }
        log.warn(
                "the log has lost entries up to {} that may have been acknowledged. This node votes only for a leader"
                        + " that has them, unless all other voters are running and none has",
                lost.get().last().index());
        return Optional.of(lost.get().last().asEnd());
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

    /** Replays the last segment, cuts off a bad last batch, and returns the offset at which the log ends. */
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
            Optional<Receipt> damaged = receiptOfMissingBatch();
            if (damaged.isEmpty()) {
                damaged = FlippedFrame.receiptOf(tail, offset, new Receipt(lastBatch, replay.state()));
            }
            if (damaged.isPresent()) {
                receipts.writeDurably(damaged.get()); // before the other evidence is erased
            }
            log.warn(
                    "truncated {} write at the end of the log: bytes {} to {} of {}",
                    damaged.isPresent() ? "a damaged" : "an incomplete, unacknowledged",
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

        DurableState state() {
            return new DurableState(hardState, memory.compacted(), memory.last());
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
