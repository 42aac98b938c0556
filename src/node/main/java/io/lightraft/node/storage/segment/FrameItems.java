package io.lightraft.node.storage.segment;

import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.EntryType;
import io.lightraft.raft.api.HardState;
import java.nio.ByteBuffer;

/**
 * Reads the items in a frame's body: hard state, entries, restarts, compactions. {@link LogBatch} writes them. Numbers are
 * big-endian.
 */
public final class FrameItems {

    static final byte HARD_STATE = 1;
    static final byte ENTRY = 2;
    static final byte RESTART = 3;
    static final byte COMPACTION = 4;
    static final byte SEAL = 5;

    public static final int HARD_STATE_BYTES = 1 + 3 * Long.BYTES;
    static final int POINT_BYTES = 1 + 2 * Long.BYTES;
    static final int SEAL_BYTES = 1;
    public static final int ENTRY_HEAD_BYTES = 1 + 1 + 2 * Long.BYTES + Integer.BYTES;

    /** Receives the items of a body, in the order in which they were written. */
    public interface Reader {

        default void hardState(HardState hardState) {}

        /** Receives an entry, which replaces any earlier entries at or after its index. */
        void entry(Entry entry);

        /** Receives a restart: the log is emptied, and continues after {@code point}. */
        default void restart(LogPoint point) {}

        default void compaction(LogPoint point) {}

        /** The segment ends here and the next one exists. */
        default void seal() {}
    }

    private FrameItems() {}

    /**
     * Passes each item of a body to a reader.
     *
     * @throws RuntimeException of any kind if the body is malformed although its checksum is right
     */
    public static void read(ByteBuffer body, Reader reader) {
        while (body.hasRemaining()) {
            byte kind = body.get();
            switch (kind) {
                case HARD_STATE -> reader.hardState(new HardState(body.getLong(), body.getLong(), body.getLong()));
                case ENTRY -> reader.entry(getEntry(body));
                case RESTART -> reader.restart(new LogPoint(body.getLong(), body.getLong()));
                case COMPACTION -> reader.compaction(new LogPoint(body.getLong(), body.getLong()));
                case SEAL -> reader.seal();
                default -> throw new IllegalArgumentException("unknown log record type " + kind);
            }
        }
    }

    private static Entry getEntry(ByteBuffer body) {
        EntryType type = EntryType.of(body.get());
        long term = body.getLong();
        long index = body.getLong();
        int length = body.getInt();
        if (length < 0 || length > body.remaining()) {
            throw new IllegalArgumentException("entry " + index + " has an invalid length of " + length + " bytes");
        }
        byte[] data = new byte[length];
        body.get(data);
        return new Entry(term, index, type, data);
    }
}
