package io.lightraft.server;

import jakarta.servlet.http.HttpServletRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;

/** Reads the bodies of HTTP requests, limited by a maximum length and by the node's memory. Thread-safe. */
public final class BodyReader {

    /** Thrown when a request body is too long. The message names the limit. */
    public static final class BodyTooLongException extends RuntimeException {
        private BodyTooLongException(int maxBytes) {
            super(
                    "the request body is longer than requestBytes = " + maxBytes + "; send fewer statements at once",
                    null,
                    false,
                    false);
        }
    }

    private static final int CHUNK_BYTES = 64 << 10;

    private final int maxBytes;
    private final RequestMemory memory;

    public BodyReader(int maxBytes, RequestMemory memory) {
        this.maxBytes = maxBytes;
        this.memory = memory;
    }

    /** Returns a share of the node's memory for one body. Close it when the request is answered. */
    public RequestMemory.Share share(Duration timeout) {
        return memory.share(timeout);
    }

    /**
     * Claims the memory for a body whose length is announced, and returns that length.
     *
     * @throws BodyTooLongException if the body is longer than the limit
     */
    public int claim(long length, RequestMemory.Share share) {
        if (length > maxBytes) {
            throw new BodyTooLongException(maxBytes);
        }
        share.growTo(length);
        return (int) length;
    }

    /**
     * Reads the whole body, and claims the memory for it from the share.
     *
     * @throws BodyTooLongException if the body is longer than the limit, before all of it is in memory
     */
    public byte[] read(HttpServletRequest request, RequestMemory.Share share) throws IOException {
        long announced = request.getContentLengthLong();
        if (announced >= 0) {
            int length = claim(announced, share);
            return request.getInputStream().readNBytes(length);
        }
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        byte[] chunk;
        do {
            chunk = request.getInputStream().readNBytes(CHUNK_BYTES);
            if (body.size() + chunk.length > maxBytes) {
                throw new BodyTooLongException(maxBytes);
            }
            share.growTo(body.size() + chunk.length);
            body.writeBytes(chunk);
        } while (chunk.length == CHUNK_BYTES);
        return body.toByteArray();
    }
}
