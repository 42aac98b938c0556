package io.lightraft.jdbc.hrana;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** Sends a request whose body is a stream. */
final class Upload {

    /** The socket has failed, as opposed to the content's source. */
    static final class WriteFailure extends IOException {

        WriteFailure(IOException cause) {
            super(cause.getMessage(), cause);
        }
    }

    private static final int CHUNK_BYTES = 64 << 10;

    /** Room for the size and the line breaks around a chunk. */
    private static final int FRAMING_BYTES = 16;

    private final OutputStream out;
    private final long length;

    /** @param length the length of the content, or -1 to send it in chunks */
    Upload(OutputStream out, long length) {

        this.out = new BufferedOutputStream(out, CHUNK_BYTES + FRAMING_BYTES);
        this.length = length;
    }

    /** Returns the header line that says where the body ends. */
    String header() {
        return length < 0 ? "Transfer-Encoding: chunked\r\n" : "Content-Length: " + length + "\r\n";
    }

    /** Sends the request. If this fails, the node has not got all of it. */
    void send(String head, InputStream content) throws IOException {

        writeText(head);
        if (length < 0) {
            sendInChunks(content);
        } else {
            sendDeclaredLength(content);
        }
    }

    private void sendInChunks(InputStream content) throws IOException {
        byte[] chunk = new byte[CHUNK_BYTES];
        for (int count = content.read(chunk); count >= 0; count = content.read(chunk)) {
            if (count > 0) { // an empty chunk would end the body
                write(Integer.toHexString(count) + "\r\n", chunk, count, "\r\n");
            }
        }
        writeText("0\r\n\r\n");
    }

    private void sendDeclaredLength(InputStream content) throws IOException {
        byte[] chunk = new byte[CHUNK_BYTES];
        long sent = 0;
        for (int count = content.read(chunk); count >= 0; count = content.read(chunk)) {
            sent += count;
            if (sent >= length) {
                // The node acts as soon as it has the last byte, so that waits until the content is known to end.
                checkLength(sent == length && content.read() < 0);
                write("", chunk, count, "");
                return;
            }
            write("", chunk, count, "");
        }
        checkLength(sent == length);
    }

    private static void checkLength(boolean isAsDeclared) throws IOException {
        if (!isAsDeclared) {
            throw new IOException("the file's size changed while it was being sent");
        }
    }

    private void writeText(String text) throws IOException {
        write(text, new byte[0], 0, "");
    }

    /** Sends the first bytes of an array between two texts. */
    private void write(String before, byte[] chunk, int count, String after) throws IOException {
        try {
            out.write(before.getBytes(ISO_8859_1));
            out.write(chunk, 0, count);
            out.write(after.getBytes(ISO_8859_1));
            out.flush();

        } catch (IOException e) {
            throw new WriteFailure(e);
        }
    }
}
