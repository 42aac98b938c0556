package io.lightraft.node.storage.segment;

import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.HardState;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Recognizes a frame that is whole but for one bit. It was hardly torn, so it may have been acknowledged, even if a
 * power cut took its receipt.
 *
 * <p>Its entries are not used: other damage to a large frame can have the checksum of a flipped bit.
 */
public final class FlippedFrame {
    private static final int CRC32C_POLYNOMIAL = 0x82F63B78;

    private FlippedFrame() {}

    /** Returns the receipt of the frame at {@code offset}, if it is such a frame and follows {@code previous}. */
    public static Optional<Receipt> receiptOf(Segment segment, long offset, Receipt previous) throws IOException {
        long room = segment.header().fileBytes() - offset - FrameHeader.BYTES;
        if (room <= 0) {
            return Optional.empty();
        }
        ByteBuffer head = read(segment, offset, FrameHeader.BYTES);
        FrameHeader header = FrameHeader.decode(head, 0, segment.header().salt());
        for (int bit = 0; header == null && bit < FrameHeader.BYTES * Byte.SIZE; bit++) {
            flip(head.array(), bit);
            header = FrameHeader.decode(head, 0, segment.header().salt());
            flip(head.array(), bit);
        }
        if (header == null || header.batch() != previous.batch() + 1 || header.length() > room) {
            return Optional.empty();
        }
        ByteBuffer body = read(segment, offset + FrameHeader.BYTES, header.length());
        if (!correct(body.array(), header.bodyChecksum())) {
            return Optional.empty();
        }
        Summary summary = new Summary(previous.after());
        try {
            FrameItems.read(body, summary);
        } catch (IllegalArgumentException | BufferUnderflowException torn) {
            return Optional.empty();
        }
        return Optional.of(new Receipt(header.batch(), summary.state));
    }

    /** Flips at most one bit, and returns whether the body then has the checksum. */
    private static boolean correct(byte[] body, int checksum) {
        CRC32C crc = new CRC32C();
        crc.update(body);
        int difference = (int) crc.getValue() ^ checksum;
        if (difference == 0) {
            return true;
        }
        // A CRC is linear: how a bit changes it depends only on the bit's distance from the end.
        int effect = 1;
        for (long bit = (long) body.length * Byte.SIZE - 1; bit >= 0; bit--) {
            effect = (effect >>> 1) ^ (-(effect & 1) & CRC32C_POLYNOMIAL);
            if (effect == difference) {
                flip(body, bit);
                return true;
            }
        }
        return false;
    }

    private static void flip(byte[] bytes, long bit) {
        bytes[(int) (bit / Byte.SIZE)] ^= (byte) (1 << (int) (bit % Byte.SIZE));
    }

    private static ByteBuffer read(Segment segment, long offset, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        segment.file().read(bytes, offset);
        return bytes.flip();
    }

    private static final class Summary implements FrameItems.Reader {
        private DurableState state;

        Summary(DurableState before) {
            state = before;
        }

        @Override
        public void hardState(HardState hardState) {
            state = new DurableState(hardState, state.compacted(), state.last());
        }

        @Override
        public void entry(Entry entry) {
            state = new DurableState(state.hardState(), state.compacted(), new LogPoint(entry.index(), entry.term()));
        }

        @Override
        public void restart(LogPoint point) {
            state = new DurableState(state.hardState(), point, point);
        }

        @Override
        public void compaction(LogPoint point) {
            state = new DurableState(state.hardState(), point, state.last());
        }
    }
}
