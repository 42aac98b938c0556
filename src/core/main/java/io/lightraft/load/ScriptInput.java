package io.lightraft.load;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads SQL text and undoes what Windows did to it: the result is UTF-8, without a byte order mark, and with LF line
 * endings. If the first line ends in CRLF, every CRLF is converted, even inside values, as sqlite3 does. Otherwise a
 * CRLF is taken to be part of a value.
 */
final class ScriptInput {

    private static final int CHUNK = 64 << 10;
    private static final byte[] MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

    private final InputStream bytes;
    /** Decodes UTF-16, which PowerShell writes when it redirects a program's output to a file. Null for other text. */
    private final @Nullable Reader wide;

    private boolean begun;
    private boolean ended;
    private boolean ofWindows;
    /**
     * Whether lines end in a bare CR. Unconverted, the text would be one line, which a leading comment would swallow.
     */
    private boolean ofOldMacs;
    /** The character that ends the current string or comment; 0 outside of one. */
    private int closing;

    private int previous;

    ScriptInput(InputStream in) throws IOException {
        PushbackInputStream pushback = new PushbackInputStream(in, MARK.length);
        byte[] first = pushback.readNBytes(MARK.length);
        if (!Arrays.equals(first, MARK)) {
            pushback.unread(first);
        }
        bytes = pushback;
        int mark = first.length < 2 ? 0 : (first[0] & 0xFF) << 8 | first[1] & 0xFF;
        wide = mark == 0xFFFE || mark == 0xFEFF ? new InputStreamReader(bytes, UTF_16) : null;
    }

    /** Stops reading: the rest of the text is ignored. */
    void end() {
        ended = true;
    }

    /** Returns the next chunk of the text, or an empty array at the end. */
    byte[] next() throws IOException {
        byte[] chunk = ended ? new byte[0] : read();
        if (!begun) {
            begun = true;
            int end = indexOf(chunk, '\n');
            ofWindows = end > 0 && chunk[end - 1] == '\r';
            ofOldMacs = end < 0 && indexOf(chunk, '\r') >= 0;
        }
        if (ofOldMacs) {
            endLinesOfOldMacs(chunk);
        }
        if (!ofWindows) {
            return chunk;
        }
        while (chunk.length > 0 && chunk[chunk.length - 1] == '\r') { // its LF may be in the next chunk
            byte[] more = read();
            if (more.length == 0) {
                break;
            }
            int length = chunk.length;
            chunk = Arrays.copyOf(chunk, length + more.length);
            System.arraycopy(more, 0, chunk, length, more.length);
        }
        return withPlainEnds(chunk);
    }

    /** Replaces each CR with LF, except inside quotes. */
    private void endLinesOfOldMacs(byte[] chunk) {
        for (int i = 0; i < chunk.length; i++) {
            byte next = chunk[i];
            if (next == '\r' && closing != '\'' && closing != '"') {
                chunk[i] = '\n';
            }
            if (closing == '*') {
                closing = previous == '*' && next == '/' ? 0 : closing;
            } else if (closing != 0) {
                closing = next == closing ? 0 : closing;
            } else if (next == '\'' || next == '"') {
                closing = next;
            } else if (previous == '-' && next == '-') {
                closing = '\r';
            } else if (previous == '/' && next == '*') {
                closing = '*';
                next = 0; // this * must not also close the comment
            }
            previous = next;
        }
    }

    private byte[] read() throws IOException {
        if (wide == null) {
            return bytes.readNBytes(CHUNK);
        }
        char[] characters = new char[CHUNK];
        int count = Math.max(0, wide.read(characters, 0, CHUNK - 1));
        if (count > 0 && Character.isHighSurrogate(characters[count - 1])) {
            count += Math.max(0, wide.read(characters, count, 1));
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

    private static byte[] withPlainEnds(byte[] chunk) {
        int length = 0;
        for (int i = 0; i < chunk.length; i++) {
            if (chunk[i] != '\r' || i + 1 == chunk.length || chunk[i + 1] != '\n') {
                chunk[length++] = chunk[i];
            }
        }
        return Arrays.copyOf(chunk, length);
    }
}
