package io.lightraft.backup.store.api;

import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The stream that a {@link Place.Body} writes to. Closing it doesn't mean that the body is complete, because wrapping
 * streams also close it after a failure. It remembers a failure even if the body swallows it.
 */
public final class BodyStream extends OutputStream {

    private final OutputStream out;
    private long bytes;
    private boolean closed;
    private @Nullable IOException failure;

    private BodyStream(OutputStream out) {
        this.out = out;
    }

    /**
     * Writes the body to {@code out}, which is flushed and left open.
     *
     * @return the number of bytes written
     */
    public static long write(Place.Body body, OutputStream out) throws IOException {
        BodyStream stream = new BodyStream(out);
        body.writeTo(stream);
        if (stream.failure != null) {
            throw stream.failure;
        }
        out.flush();
        return stream.bytes;
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
        if (closed) {
            throw new IOException("closed");
        }
        run(() -> out.write(source, offset, length));
        bytes += length;
    }

    @Override
    public void flush() throws IOException {
        run(out::flush);
    }

    @Override
    public void close() {
        closed = true;
    }

    private void run(Step step) throws IOException {
        if (failure != null) {
            throw failure;
        }
        try {
            step.run();
        } catch (IOException e) {
            failure = e;
            throw e;
        }
    }

    private interface Step {
        void run() throws IOException;
    }
}
