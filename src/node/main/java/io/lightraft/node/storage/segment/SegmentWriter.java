package io.lightraft.node.storage.segment;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;

/**
 * Writes frames at the end of the log. Starts a new segment if a frame doesn't fit, so a frame never spans two
 * segments. Storage thread only. Unusable after any exception but {@link DiskFullException}.
 */
public final class SegmentWriter {

    private static final int SEAL_FRAME_BYTES = FrameHeader.BYTES + FrameItems.SEAL_BYTES;

    private final SegmentStore store;
    private final LogIdentity identity;
    private final SecureRandom salts = new SecureRandom();
    private Segment tail;
    private long position;
    private long lastBatch;
    private int chain;

    /**
     * Continues an existing log.
     *
     * @param position the offset in {@code tail} at which the next frame goes
     */
    public SegmentWriter(
            SegmentStore store, LogIdentity identity, Segment tail, long position, long lastBatch, int chain) {
        this.store = store;
        this.identity = identity;
        this.tail = tail;
        this.position = position;
        this.lastBatch = lastBatch;
        this.chain = chain;
    }

    /** Creates the first segment of an empty log, and returns its writer. */
    public static SegmentWriter first(SegmentStore store, LogIdentity identity) throws IOException {
        long salt = new SecureRandom().nextLong();
        Segment tail = store.create(
                bytes -> new SegmentHeader(1, bytes, identity, DurableState.START, 0, 0, salt), SegmentHeader.BYTES);
        return new SegmentWriter(store, identity, tail, SegmentHeader.BYTES, 0, 0);
    }

    /**
     * Makes a batch durable.
     *
     * @param before the state of the log before the batch
     * @return the location of the frame, see {@link Segment#location}
     */
    public long write(LogBatch batch, DurableState before) throws IOException {
        if (position + batch.frameBytes() + SEAL_FRAME_BYTES > tail.header().fileBytes()) {
            roll(batch.frameBytes(), before);
        }
        long location = tail.location(position);
        writeFrame(batch);
        lastBatch++;
        return location;
    }

    public long lastBatch() {
        return lastBatch;
    }

    public long tailNumber() {
        return tail.number();
    }

    public boolean isHalfFull() {
        return position > tail.header().fileBytes() / 2;
    }

    private void roll(long frameBytes, DurableState before) throws IOException {
        long salt = salts.nextLong();
        Segment next = store.create(
                bytes -> new SegmentHeader(tail.number() + 1, bytes, identity, before, lastBatch, chain, salt),
                SegmentHeader.BYTES + frameBytes + SEAL_FRAME_BYTES);
        // Seal the old segment, so that recovery notices if the next one is missing.
        int chainBeforeSeal = chain;
        LogBatch seal = new LogBatch();
        seal.seal();
        writeFrame(seal);
        chain = chainBeforeSeal;
        tail = next;
        position = SegmentHeader.BYTES;
    }

    private void writeFrame(LogBatch batch) throws IOException {
        ByteBuffer frame = batch.frame();
        int checksum = FrameHeader.seal(frame, tail.header().salt(), chain, lastBatch + 1);
        tail.file().write(frame, position);
        tail.file().sync();
        position += frame.limit();
        chain = checksum;
    }
}
