package io.lightraft.load.imports;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;

/** The lines of a file whose encoding is known. */
final class TextFile {

    private static final char BYTE_ORDER_MARK = '\uFEFF';
    private static final long ALL_LINES = Long.MAX_VALUE;

    private final Path path;
    private final Charset charset;
    private final long lines;

    TextFile(Path path, Charset charset) {
        this(path, charset, ALL_LINES);
    }

    private TextFile(Path path, Charset charset, long lines) {
        this.path = path;
        this.charset = charset;
        this.lines = lines;
    }

    Charset charset() {
        return charset;
    }

    /** Leaves out lines at the end. Blank ones after the last text don't count. */
    TextFile withoutLast(int count) throws IOException {
        return count == 0 ? this : new TextFile(path, charset, lastLineWithText() - count);
    }

    /** Reads the whole file, including lines that were left out. */
    long lastLineWithText() throws IOException {
        long line = 1;
        long last = 0;
        try (Reader in = open()) {
            int previous = 0;
            for (int c = in.read(); c >= 0; c = in.read()) {
                if (endsLine(previous, c)) {
                    line++;
                } else if (!Character.isWhitespace(c)) {
                    last = line;
                }
                previous = c;
            }
        }
        return last;
    }

    /** Whether a character is a line break, other than the second half of a CRLF. */
    static boolean endsLine(int previous, int c) {
        return c == '\r' || (c == '\n' && previous != '\r');
    }

    /** Opens the text after its byte order mark and some lines. */
    Reader reader(long skippedLines) throws IOException {
        BufferedReader in = open();
        try {
            skipIf(in, BYTE_ORDER_MARK);
            skipLines(in, skippedLines);
            return lines == ALL_LINES ? in : new FirstLines(in, lines - skippedLines);
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }

    private BufferedReader open() throws IOException {
        return new BufferedReader(new InputStreamReader(Files.newInputStream(path), charset));
    }

    private static void skipLines(BufferedReader in, long count) throws IOException {
        long skipped = 0;
        while (skipped < count) {
            int c = in.read();
            if (c < 0) {
                return;
            } else if (c == '\r') {
                skipIf(in, '\n');
                skipped++;
            } else if (c == '\n') {
                skipped++;
            }
        }
    }

    private static void skipIf(BufferedReader in, char expected) throws IOException {
        in.mark(1);
        if (in.read() != expected) {
            in.reset();
        }
    }

    /** Returns the first characters after some lines. */
    String start(long skippedLines, int length) throws IOException {
        CharBuffer text = CharBuffer.allocate(length);
        try (Reader in = reader(skippedLines)) {
            int count = 0;
            while (count >= 0 && text.hasRemaining()) {
                count = in.read(text);
            }
        }
        return text.flip().toString();
    }

    /** Ends a text after a number of lines. */
    private static final class FirstLines extends Reader {
        private final Reader in;
        private long remaining;
        private char previous;

        FirstLines(Reader in, long lines) {
            this.in = in;
            remaining = lines;
        }

        @Override
        public int read(char[] buffer, int offset, int length) throws IOException {
            int count = remaining > 0 ? in.read(buffer, offset, length) : -1;
            for (int i = 0; i < count; i++) {
                char c = buffer[offset + i];
                if (endsLine(previous, c) && --remaining == 0) {
                    return i + 1;
                }
                previous = c;
            }
            return count;
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
