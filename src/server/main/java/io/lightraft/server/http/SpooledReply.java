package io.lightraft.server.http;

import io.lightraft.common.Disks;
import io.lightraft.common.LargeFiles;
import jakarta.servlet.http.HttpServletResponse;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.exc.JacksonIOException;

/**
 * Collects a whole body before any of it is sent, so that it has a Content-Length. Without one, a proxy that speaks
 * HTTP/1.0 can't tell the end of a reply from the death of its node. A long body waits in a file.
 */
final class SpooledReply extends OutputStream {

    interface Body {
        void writeTo(OutputStream out) throws IOException;
    }

    private static final int MEMORY_BYTES = 64 << 10;

    private final Path directory;
    private final ByteArrayOutputStream memory = new ByteArrayOutputStream();
    private @Nullable Path file;

    /** Writes to {@link #memory}, and later to {@link #file}. */
    private OutputStream target = memory;

    private long length;

    private SpooledReply(Path directory) {
        this.directory = directory;
    }

    /**
     * Sends a body. If writing it fails, nothing has been sent.
     *
     * @param directory where a long body waits
     */
    static void send(HttpServletResponse response, Path directory, Body body) throws IOException {
        SpooledReply spool = new SpooledReply(directory);
        try {
            spool.fill(body);
            response.setContentLengthLong(spool.length);
            spool.copyTo(response.getOutputStream());
        } finally {
            spool.delete();
        }
    }

    private void fill(Body body) {
        try (OutputStream out = new BufferedOutputStream(this)) {
            body.writeTo(out);
        } catch (IOException | JacksonIOException e) {
            throw new HttpError(
                    HttpError.INSUFFICIENT_STORAGE,
                    "can't keep the result until it is complete: " + e.getMessage()
                            + ". Free some space on the node, or select fewer rows.");
        }
    }

    private void copyTo(OutputStream out) throws IOException {
        if (file == null) {
            memory.writeTo(out);
        } else {
            Files.copy(file, out);
        }
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
        length += count;
        if (length > MEMORY_BYTES) {
            // An endless query must leave room for the log.
            if (length > Disks.freeBytes(directory)) {
                throw new IOException("it needs more than half of the free disk space");
            }
            if (file == null) {
                file = Files.createTempFile(directory, "reply-", "");
                target = LargeFiles.syncing(Files.newOutputStream(file), file);
                memory.writeTo(target);
            }
        }
        target.write(bytes, offset, count);
    }

    @Override
    public void close() throws IOException {
        target.close();
    }

    private void delete() throws IOException {
        if (file != null) {
            LargeFiles.empty(file);
            Files.delete(file);
        }
    }
}
