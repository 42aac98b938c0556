package io.lightraft.node.storage.segment;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Reads the frames of one segment through a sliding window. Not thread-safe. */
public final class SegmentReader {

    private final Segment segment;
    private final int windowBytes;

    /** Holds the file's bytes from {@code windowStart} on, up to its limit. */
    private ByteBuffer window = ByteBuffer.allocate(0);

    private long windowStart;

    public SegmentReader(Segment segment, int windowBytes) {
        this.segment = segment;
        this.windowBytes = windowBytes;
    }

    /**
     * Returns the frame header at {@code offset}, or null if there is none or its body would pass the end of the file.
     */
    @Nullable
    public FrameHeader header(long offset) throws IOException {
        if (offset + FrameHeader.BYTES > fileBytes()) {
            return null;
        }
        int position = load(offset, FrameHeader.BYTES);
        FrameHeader header =
                FrameHeader.decode(window, position, segment.header().salt());
        return header == null || offset + FrameHeader.BYTES + header.length() > fileBytes() ? null : header;
    }

    /** Returns the body of the frame at {@code offset}, or null if it is damaged. Valid until the next call. */
    @Nullable
    public ByteBuffer body(FrameHeader header, long offset) throws IOException {
        int position = load(offset + FrameHeader.BYTES, header.length());
        if (!header.hasBody(window.array(), position)) {
            return null;
        }
        return window.slice(position, header.length());
    }

    /** Whether a header of batch {@code least} or later begins anywhere from {@code from} to {@code to}. */
    public boolean hasHeaderOfBatch(long least, long from, long to) throws IOException {
        for (long offset = from; offset <= to && offset + FrameHeader.BYTES <= fileBytes(); offset++) {
            int position = load(offset, FrameHeader.BYTES);
            long batch = FrameHeader.peekBatch(window, position);
            // A segment can't hold more batches than bytes; this test avoids most checksums.
            if (batch >= least
                    && batch < least + fileBytes()
                    && FrameHeader.decode(window, position, segment.header().salt()) != null) {
                return true;
            }
        }
        return false;
    }

    /** The offset of the last byte that isn't zero, at or after {@code from}; -1 when there is none. */
    public long lastByteSet(long from) throws IOException {
        long last = -1;
        byte[] zeros = new byte[windowBytes];
        for (long offset = from; offset < fileBytes(); offset += windowBytes) {
            int count = (int) Math.min(windowBytes, fileBytes() - offset);
            int start = load(offset, count);
            // Compare in bulk: the rest of the file is usually all zeros, and startup should be fast.
            if (!Arrays.equals(window.array(), start, start + count, zeros, 0, count)) {
                int set = start + count - 1;
                while (window.get(set) == 0) {
                    set--;
                }
                last = offset + set - start;
            }
        }
        return last;
    }

    private long fileBytes() {
        return segment.header().fileBytes();
    }

    /** Makes the window hold {@code count} bytes from {@code offset} on, and returns their position in the window. */
    private int load(long offset, int count) throws IOException {
        if (offset < windowStart || offset + count > windowStart + window.limit()) {
            int bytes = (int) Math.min(Math.max(count, windowBytes), fileBytes() - offset);
            if (window.capacity() < bytes) {
                window = ByteBuffer.allocate(bytes);
            }
            window.clear().limit(bytes);
            segment.file().read(window, offset);
            windowStart = offset;
        }
        return (int) (offset - windowStart);
    }
}
