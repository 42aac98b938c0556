package io.lightraft.node.storage.segment;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The header of a frame. A frame is one batch: what one write and one fsync made durable. Its body is a list of {@link
 * FrameItems}.
 *
 * <p>The checksum covers the segment's salt and the rest of the header. Through {@code bodyChecksum} and {@code
 * previous} it also covers the body and all earlier frames. So a header can be told from random bytes at any offset,
 * and a header of batch n + 1 proves that the fsync of batch n had returned.
 *
 * @param checksum the checksum of this frame, which the next frame is chained to
 * @param previous the checksum of the previous frame
 * @param length the length of the body, at least 1
 * @param batch the number of the batch; batches are numbered without gaps
 */
public record FrameHeader(int checksum, int bodyChecksum, int previous, int length, long batch) {

    public static final int BYTES = 24;

    private static final int CRC_BYTES = 4;
    private static final int BATCH_OFFSET = 16;

    /**
     * Writes the header into {@code frame}, which already holds the body from {@link #BYTES} to its limit. Returns the
     * frame's checksum.
     */
    public static int seal(ByteBuffer frame, long salt, int previous, long batch) {
        int length = frame.limit() - BYTES;
        frame.putInt(4, checksum(frame.array(), BYTES, length));
        frame.putInt(8, previous);
        frame.putInt(12, length);
        frame.putLong(BATCH_OFFSET, batch);
        int checksum = headChecksum(frame, 0, salt);
        frame.putInt(0, checksum);
        return checksum;
    }

    /** Returns the header at {@code position} of an array-backed buffer, or null if there is no valid one. */
    public static @Nullable FrameHeader decode(ByteBuffer buffer, int position, long salt) {
        int checksum = buffer.getInt(position);
        int length = buffer.getInt(position + 12);
        if (length < 1 || checksum != headChecksum(buffer, position, salt)) {
            return null;
        }
        return new FrameHeader(
                checksum,
                buffer.getInt(position + 4),
                buffer.getInt(position + 8),
                length,
                buffer.getLong(position + BATCH_OFFSET));
    }

    /** Returns the batch number that a header at {@code position} would have. Cheap enough to try at every byte. */
    static long peekBatch(ByteBuffer buffer, int position) {
        return buffer.getLong(position + BATCH_OFFSET);
    }

    public boolean hasBody(byte[] bytes, int offset) {
        return bodyChecksum == checksum(bytes, offset, length);
    }

    private static int headChecksum(ByteBuffer buffer, int position, long salt) {
        CRC32C crc = new CRC32C();
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            crc.update((int) (salt >>> shift));
        }
        crc.update(buffer.array(), buffer.arrayOffset() + position + CRC_BYTES, BYTES - CRC_BYTES);
        return (int) crc.getValue();
    }

    private static int checksum(byte[] bytes, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset, length);
        return (int) crc.getValue();
    }
}
