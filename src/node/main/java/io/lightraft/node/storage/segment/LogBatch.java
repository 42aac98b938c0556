package io.lightraft.node.storage.segment;

import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.HardState;
import java.nio.ByteBuffer;
import java.util.List;

/** A batch for the log that is being filled; it becomes one frame on disk. Storage thread only. */
public final class LogBatch {

    private static final int KEEP_BYTES = 8 << 20;
    private static final int START_BYTES = 1 << 16;

    private ByteBuffer frame = ByteBuffer.allocate(START_BYTES).position(FrameHeader.BYTES);
    private long firstIndex;
    private long lastIndex;

    public boolean isEmpty() {
        return frame.position() == FrameHeader.BYTES;
    }

    public int frameBytes() {
        return frame.position();
    }

    /** Returns the size that the frame would have after adding a hard state and these entries. */
    public long frameBytesWith(List<Entry> entries) {
        long bytes = (long) frameBytes() + FrameItems.HARD_STATE_BYTES;
        for (Entry entry : entries) {
            bytes += (long) FrameItems.ENTRY_HEAD_BYTES + entry.data().length;
        }
        return bytes;
    }

    /**
     * Returns the index of the first entry in this batch that has not been replaced, or 0 if there is none. The entries
     * run to {@link #lastIndex}.
     */
    public long firstIndex() {
        return firstIndex;
    }

    public long lastIndex() {
        return lastIndex;
    }

    public void hardState(HardState state) {
        ensureCapacity(FrameItems.HARD_STATE_BYTES)
                .put(FrameItems.HARD_STATE)
                .putLong(state.term())
                .putLong(state.vote())
                .putLong(state.commit());
    }

    public void entry(Entry entry) {
        ensureCapacity(FrameItems.ENTRY_HEAD_BYTES + entry.data().length)
                .put(FrameItems.ENTRY)
                .put((byte) entry.type().number())
                .putLong(entry.term())
                .putLong(entry.index())
                .putInt(entry.data().length)
                .put(entry.data());
        firstIndex = firstIndex == 0 ? entry.index() : Math.min(firstIndex, entry.index());
        lastIndex = entry.index();
    }

    public void restart(LogPoint point) {
        point(FrameItems.RESTART, point);
        firstIndex = 0;
    }

    public void compaction(LogPoint point) {
        point(FrameItems.COMPACTION, point);
    }

    private void point(byte kind, LogPoint point) {
        ensureCapacity(FrameItems.POINT_BYTES).put(kind).putLong(point.index()).putLong(point.term());
    }

    public void seal() {
        ensureCapacity(FrameItems.SEAL_BYTES).put(FrameItems.SEAL);
    }

    /** Returns the frame with its header still blank, ready for {@link FrameHeader#seal}. */
    public ByteBuffer frame() {
        return frame.duplicate().flip();
    }

    public void clear() {
        frame = frame.capacity() > KEEP_BYTES ? ByteBuffer.allocate(START_BYTES) : frame;
        frame.clear().position(FrameHeader.BYTES);
        firstIndex = 0;
    }

    private ByteBuffer ensureCapacity(int bytes) {
        if (frame.remaining() < bytes) {
            long wanted = (long) frame.position() + bytes;
            long doubled = Math.min(2L * frame.capacity(), Integer.MAX_VALUE - 16L);
            frame = ByteBuffer.allocate(Math.toIntExact(Math.max(wanted, doubled)))
                    .put(frame.flip());
        }
        return frame;
    }
}
