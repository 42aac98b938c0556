package io.lightraft.jdbc.hrana;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/** Buffered input that also reads the lines of HTTP, straight from its buffer. */
final class LineInput extends BufferedInputStream {

    private static final int MAX_LINE_CHARS = 64 << 10;

    LineInput(InputStream in, int bufferBytes) {
        super(in, bufferBytes);
    }

    /** Reads a line, and returns it without the whitespace around it. */
    String line() throws IOException {
        String line = "";
        while (line.length() <= MAX_LINE_CHARS && read() >= 0) { // reading refills an empty buffer
            int from = --pos;
            while (pos < count && buf[pos] != '\n') {
                pos++;
            }
            line = line.concat(new String(buf, from, pos - from, ISO_8859_1));
            if (pos < count) {
                pos++;
                return line.trim();
            }
        }
        throw new EOFException("the node closed the connection");
    }
}
