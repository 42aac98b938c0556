package io.lightraft.node.transport.stream;

import io.lightraft.node.transport.frame.ProtocolException;
import java.io.IOException;
import java.io.InputStream;
import okio.Buffer;
import okio.BufferedSource;
import okio.ForwardingSource;
import okio.Okio;
import org.jspecify.annotations.Nullable;

/** Splits a stream into lines, and never holds more than the longest line allowed. One thread only. */
public final class FrameLineReader {

    private final BufferedSource in;
    private final int maxLineBytes;

    /**
     * Creates a reader.
     *
     * @param onRead called whenever bytes arrive, even if they are only part of a line
     */
    public FrameLineReader(InputStream in, int maxLineBytes, Runnable onRead) {
        this.maxLineBytes = maxLineBytes;
        this.in = Okio.buffer(new ForwardingSource(Okio.source(in)) {
            @Override
            public long read(Buffer sink, long bytes) throws IOException {
                long count = super.read(sink, bytes);
                if (count > 0) {
                    onRead.run();
                }
                return count;
            }
        });
    }

    /**
     * Waits for the next line, given without its line feed.
     *
     * @return null at the stream's end; a last line without its line feed is dropped
     * @throws ProtocolException when the line is longer than allowed
     */
    public byte @Nullable [] next() throws IOException {
        long length = in.indexOf((byte) '\n', 0, maxLineBytes + 1L);
        if (length >= 0) {
            byte[] line = in.readByteArray(length);
            in.skip(1);
            return line;
        }
        if (in.getBuffer().size() > maxLineBytes) {
            throw new ProtocolException("a line in the peer stream is longer than " + maxLineBytes + " bytes");
        }
        return null;
    }
}
