package io.lightraft.jdbc.hrana;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/** The body of an HTTP response. It ends after its length, after its last chunk, or else when the node hangs up. */
final class ResponseBody extends InputStream {

    static final long UNKNOWN_LENGTH = -1;

    private static final int DECIMAL = 10;
    private static final int HEXADECIMAL = 16;

    private final LineInput in;
    private final NodeSocket socket;
    private final boolean chunked;
    private final boolean endsWithSocket;
    private final boolean closesSocket;

    /** The unread bytes of the body, or of the current chunk. */
    private long left;

    private boolean done;

    /**
     * @param length {@link #UNKNOWN_LENGTH} if the response names none
     * @param closesSocket whether the node has announced that it closes the connection after this body
     */
    ResponseBody(LineInput in, NodeSocket socket, boolean chunked, long length, boolean closesSocket) {
        this.in = in;
        this.socket = socket;
        this.chunked = chunked;
        this.endsWithSocket = !chunked && length == UNKNOWN_LENGTH;
        this.closesSocket = closesSocket || endsWithSocket;
        left = endsWithSocket ? Long.MAX_VALUE : Math.max(0, length);
        if (length == 0) {
            markDone();
        }
    }

    static long contentLength(String header) throws IOException {
        return parseLength(header, DECIMAL);
    }

    private static long parseLength(String text, int radix) throws IOException {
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
        if (line.isEmpty()) { // the line break that ends the previous chunk
            line = in.line();
        }
        int extensions = line.indexOf(';');
        String size = extensions < 0 ? line : line.substring(0, extensions);
        left = parseLength(size.strip(), HEXADECIMAL);
        if (left == 0) {
            while (!in.line().isEmpty()) {
                // Trailers are ignored.
            }
            markDone();
        }
    }

    private void markDone() {
        done = true;
        socket.markAnswered();
        if (closesSocket) {
            socket.close();
        }
    }

    void abandon() {
        if (!done) {
            socket.close();
        }
    }
}
