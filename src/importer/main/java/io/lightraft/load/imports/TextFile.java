package io.lightraft.load.imports;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/** The lines of a text file. */
final class TextFile {

    private static final char BYTE_ORDER_MARK = '\uFEFF';
    private static final long ALL_LINES = Long.MAX_VALUE;
    private static final int MAX_MARK_BYTES = 4;
    private static final int BUFFER_BYTES = 64 << 10;

    private final Path path;
    private final Charset charset;
    private final long lines;

    private TextFile(Path path, Charset charset, long lines) {
        this.path = path;
        this.charset = charset;
        this.lines = lines;
    }

    /**
     * Returns a file's text in the encoding of its byte order mark, or else in the given one.
     *
     * @throws ImportException unless all its bytes are valid in that encoding
     */
    static TextFile of(Path path, Charset given) throws IOException {
        TextFile text = new TextFile(path, markedEncoding(path).orElse(given), ALL_LINES);
        text.checkBytes();
        // Latin text in UTF-16 is valid UTF-8, with a NUL beside each letter.
        if (text.start(0, 2).indexOf(0) >= 0) {
            throw new ImportException(
                    1, "the text begins with a NUL character. Name its encoding, such as --encoding utf-16le");
        }
        return text;
    }

    private static Optional<Charset> markedEncoding(Path path) throws IOException {
        try (InputStream in = Files.newInputStream(path)) {
            byte[] start = in.readNBytes(MAX_MARK_BYTES);
            return Stream.of("UTF-32LE", "UTF-32BE", "UTF-16LE", "UTF-16BE", "UTF-8")
                    .map(Charset::forName)
                    .filter(charset -> beginsWithMark(start, charset))
                    .findFirst();
        }
    }

    private static boolean beginsWithMark(byte[] start, Charset charset) {
        byte[] mark = String.valueOf(BYTE_ORDER_MARK).getBytes(charset);
        return start.length >= mark.length && Arrays.equals(start, 0, mark.length, mark, 0, mark.length);
    }

    /** Uses the decoder itself, because a Reader doesn't tell where it has failed. */
    private void checkBytes() throws IOException {
        CharsetDecoder decoder = charset.newDecoder();
        ByteBuffer bytes = ByteBuffer.allocate(BUFFER_BYTES);
        CharBuffer chars = CharBuffer.allocate(2 * BUFFER_BYTES);
        long line = 1;
        char previous = 0;
        try (FileChannel in = FileChannel.open(path)) {
            for (boolean ended = false; !ended; bytes.compact()) {
                ended = in.read(bytes) < 0;
                CoderResult result = decoder.decode(bytes.flip(), chars.clear(), ended);
                for (chars.flip(); chars.hasRemaining(); ) {
                    char c = chars.get();
                    line += endsLine(previous, c) ? 1 : 0;
                    previous = c;
                }
                if (result.isError()) {
                    throw new ImportException(
                            line,
                            "invalid " + charset + " text. Correct it, or name the file's encoding, such as --encoding"
                                    + " windows-1252. --dry-run shows the result");
                }
            }
        }
    }

    Charset charset() {
        return charset;
    }

    boolean hasByteOrderMark() throws IOException {
        return markedEncoding(path).isPresent();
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
    private static boolean endsLine(int previous, int c) {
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
