package io.lightraft.jdbc.hrana;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/** The body of an HTTP response. It ends after its length, after its last chunk, or else when the node hangs up. */
final class ResponseBody extends InputStream {

    private final LineInput in;
    private final NodeSocket socket;
    private final boolean chunked;
    private final boolean endsWithSocket;
    private final boolean last;

    /** The unread bytes of the body, or of the current chunk. */
    private long left;

    private boolean done;

    /**
     * @param length -1 if the response names none
     * @param last whether the node has announced that it closes the connection after this body
     */
    ResponseBody(LineInput in, NodeSocket socket, boolean chunked, long length, boolean last) {
        this.in = in;
        this.socket = socket;
        this.chunked = chunked;
        this.endsWithSocket = !chunked && length < 0;
        this.last = last || endsWithSocket;
        left = endsWithSocket ? Long.MAX_VALUE : Math.max(0, length);
        if (length == 0) {
            markDone();
        }
    }

    static long parseLength(String text, int radix) throws IOException {
        try {
            long length = Long.parseLong(text, radix);
            if (length >= 0) {
                return length;
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        throw new IOException("invalid length in the HTTP response");
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (!done && left == 0) {
            nextChunk();
        }
        if (done) {
            return -1;
        }
        int count = in.read(bytes, offset, (int) Math.min(length, left));
        if (count < 0 && endsWithSocket) {
            markDone();
            return -1;
        } else if (count < 0) {
            throw new EOFException("the node closed the connection before the end of its response");
        }
        left -= count;
        if (left == 0 && !chunked) {
            markDone();
        }
        return count;
    }

    @Override
    public int available() throws IOException {
        return done ? 0 : (int) Math.min(left, in.available());
    }

    private void nextChunk() throws IOException {
        String line = in.line();
        String size = line.isEmpty() ? in.line() : line;
        left = parseLength(size.split(";", 2)[0].strip(), 16);
        if (left == 0) {
            while (!in.line().isEmpty()) {
                // trailers
            }
            markDone();
        }
    }

    private void markDone() {
        done = true;
        socket.markAnswered();
        if (last) {
            socket.close();
        }
    }

    void abandon() {
        if (!done) {
            socket.close();
        }
    }
}
