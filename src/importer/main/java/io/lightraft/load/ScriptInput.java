package io.lightraft.load;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads SQL text and converts it to UTF-8 without a byte order mark, and with LF line endings.
 *
 * <p>If the first line ends in CRLF, every CRLF is converted, even inside values, as sqlite3 does. Otherwise a CRLF
 * is taken to be part of a value.
 */
final class ScriptInput {

    private static final int CHUNK = 64 << 10;
    private static final byte[] UTF_8_MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};
    private static final byte[] UTF_16LE_MARK = {(byte) 0xFF, (byte) 0xFE};
    private static final byte[] UTF_16BE_MARK = {(byte) 0xFE, (byte) 0xFF};

    private enum LineEnding {
        LF,
        CRLF,
        CR
    }

    private final InputStream bytes;
    /** Decodes UTF-16, which PowerShell writes when it redirects a program's output to a file. Null for other text. */
    private final @Nullable Reader utf16;

    private final BareCrConverter bareCrs = new BareCrConverter();

    /** Null until the first chunk is read. */
    private @Nullable LineEnding lineEnding;

    private boolean ended;

    ScriptInput(InputStream in) throws IOException {
        PushbackInputStream pushback = new PushbackInputStream(in, UTF_8_MARK.length);
        byte[] first = pushback.readNBytes(UTF_8_MARK.length);
        if (!Arrays.equals(first, UTF_8_MARK)) {
            pushback.unread(first);
        }
        bytes = pushback;
        utf16 = beginsWithUtf16Mark(first) ? new InputStreamReader(bytes, UTF_16) : null;
    }

    private static boolean beginsWithUtf16Mark(byte[] first) {
        byte[] mark = Arrays.copyOf(first, UTF_16LE_MARK.length);
        return Arrays.equals(mark, UTF_16LE_MARK) || Arrays.equals(mark, UTF_16BE_MARK);
    }

    /** Stops reading: the rest of the text is ignored. */
    void end() {
        ended = true;
    }

    /** Returns the next chunk of the text, or an empty array at the end. */
    byte[] next() throws IOException {
        byte[] chunk = ended ? new byte[0] : read();
        if (lineEnding == null) {
            lineEnding = firstLineEnding(chunk);
        }
        return switch (lineEnding) {
            case LF -> chunk;
            case CRLF -> replaceCrLf(extendPastCr(chunk));
            case CR -> bareCrs.convert(chunk);
        };
    }

    private static LineEnding firstLineEnding(byte[] chunk) {
        int lf = indexOf(chunk, '\n');
        if (lf < 0) {
            return indexOf(chunk, '\r') < 0 ? LineEnding.LF : LineEnding.CR;
        }
        if (countCrsOutsideQuotes(Arrays.copyOf(chunk, lf)) > 1) {
            return LineEnding.CR; // the LF is in a value, or was appended
        }
        return lf > 0 && chunk[lf - 1] == '\r' ? LineEnding.CRLF : LineEnding.LF;
    }

    private static long countCrsOutsideQuotes(byte[] line) {
        byte[] converted = new BareCrConverter().convert(line);
        return IntStream.range(0, converted.length)
                .filter(i -> converted[i] == '\n')
                .count();
    }

    /** Reads on while a chunk ends in a CR, because its LF may be in the next one. */
    private byte[] extendPastCr(byte[] start) throws IOException {
        byte[] chunk = start;
        while (chunk.length > 0 && chunk[chunk.length - 1] == '\r') {
            byte[] more = read();
            if (more.length == 0) {
                break;
            }
            int length = chunk.length;
            chunk = Arrays.copyOf(chunk, length + more.length);
            System.arraycopy(more, 0, chunk, length, more.length);
        }
        return chunk;
    }

    private byte[] read() throws IOException {
        if (utf16 == null) {
            return bytes.readNBytes(CHUNK);
        }
        char[] characters = new char[CHUNK];
        int count = Math.max(0, utf16.read(characters, 0, CHUNK - 1));
        if (count > 0 && Character.isHighSurrogate(characters[count - 1])) {
            count += Math.max(0, utf16.read(characters, count, 1));
        }
        return new String(characters, 0, count).getBytes(UTF_8);
    }

    private static int indexOf(byte[] chunk, char wanted) {
        int at = 0;
        while (at < chunk.length && chunk[at] != wanted) {
            at++;
        }
        return at < chunk.length ? at : -1;
    }

    private static byte[] replaceCrLf(byte[] chunk) {
        int length = 0;
        for (int i = 0; i < chunk.length; i++) {
            if (chunk[i] != '\r' || i + 1 == chunk.length || chunk[i + 1] != '\n') {
                chunk[length++] = chunk[i];
            }
        }
        return Arrays.copyOf(chunk, length);
    }
}
