package io.lightraft.load.imports;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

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
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A file whose encoding is known, and in which every character is valid. */
record TextFile(Path path, Charset charset) {

    private static final Charset WESTERN = Charset.forName("windows-1252");
    private static final int BUFFER = 64 << 10;
    private static final int SAMPLE_CHARS = 1 << 20;
    private static final char BYTE_ORDER_MARK = '\uFEFF';

    private static final String HIGH = "[^\\x00-\\x7F\u00A0]";

    /** What text in another encoding looks like when it is read as windows-1252. */
    private static final Pattern NOT_WESTERN = Pattern.compile(String.join(
            "|",
            "(" + HIGH + ")(?!\\1)" + HIGH + "{3}", // a word in another script
            "\\p{L}[¡-©±²³¶¹¼-¿†‡„]\\p{Ll}", // a symbol within a word
            "[ƒˆ˜‚¤¦¨¬¯¸Ÿ]\\p{L}|\\p{L}[ƒˆ˜‚¤¦¨¬¯¸Ÿ]", // characters that hardly anybody writes
            "\\p{Ll}[ŽŠŒ]"));

    /**
     * Finds the encoding: from a byte order mark, UTF-16 by its zero bytes, UTF-8, or else Western European Windows.
     *
     * @param given the encoding that the user named, if any
     */
    static TextFile open(Path path, @Nullable Charset given, List<String> notes) throws IOException {
        Charset known = given != null ? given : unicodeByStart(path);
        TextFile file = new TextFile(path, known != null ? known : UTF_8);
        Invalid invalid = file.firstInvalid();
        if (invalid == null) {
            return file;
        } else if (known != null || invalid.followsValidText) {
            throw new ImportException(
                    invalid.line,
                    "invalid " + file.charset + " text. Correct it, or name the" + " file's encoding with --encoding");
        }
        TextFile western = new TextFile(path, WESTERN);
        if (western.firstInvalid() != null || western.looksForeign(invalid.line)) {
            throw new ImportException(
                    invalid.line,
                    "the text is not UTF-8, and its encoding is ambiguous. Name it"
                            + " with --encoding, such as windows-1252, windows-1250, windows-1251, macroman, shift_jis or gbk");
        }
        notes.add("the file is not UTF-8 (line " + invalid.line + "), and was read as windows-1252. If its letters"
                + " look wrong, use --encoding.");
        return western;
    }

    private static @Nullable Charset unicodeByStart(Path path) throws IOException {
        String start;
        try (InputStream in = Files.newInputStream(path)) {
            start = HexFormat.of().formatHex(in.readNBytes(4));
        }
        if (start.equals("fffe0000") || start.equals("0000feff")) {
            return Charset.forName("UTF-32");
        } else if (start.matches("fffe.*|..00..00")) {
            return UTF_16LE;
        } else if (start.matches("feff.*|00..00..")) {
            return UTF_16BE;
        }
        return start.startsWith("efbbbf") ? UTF_8 : null;
    }

    /** @param followsValidText whether valid characters beyond ASCII came before it */
    private record Invalid(long line, boolean followsValidText) {}

    private @Nullable Invalid firstInvalid() throws IOException {
        CharsetDecoder decoder = charset.newDecoder();
        ByteBuffer bytes = ByteBuffer.allocate(BUFFER);
        CharBuffer chars = CharBuffer.allocate(2 * BUFFER);
        long validChars = 0;
        try (FileChannel in = FileChannel.open(path)) {
            for (boolean ended = false; !ended; bytes.compact()) {
                ended = in.read(bytes) < 0;
                CoderResult result = decoder.decode(bytes.flip(), chars.clear(), ended);
                validChars += chars.position();
                if (result.isError()) {
                    return invalidAfter(validChars);
                }
            }
        }
        return null;
    }

    private Invalid invalidAfter(long validChars) throws IOException {
        long line = 1;
        int beyondAscii = 0;
        try (Reader in = new BufferedReader(new InputStreamReader(Files.newInputStream(path), charset))) {
            int previous = 0;
            for (long i = 0; i < validChars; i++) {
                int c = in.read();
                line += c == '\r' || c == '\n' && previous != '\r' ? 1 : 0;
                beyondAscii |= c >> 7;
                previous = c;
            }
        }
        return new Invalid(line, beyondAscii != 0);
    }

    private boolean looksForeign(long fromLine) throws IOException {
        return NOT_WESTERN.matcher(start(fromLine - 1, SAMPLE_CHARS)).find();
    }

    /** Opens the text after its byte order mark and some lines. */
    BufferedReader reader(long skippedLines) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(Files.newInputStream(path), charset));
        try {
            skipIf(in, BYTE_ORDER_MARK);
            long lines = 0;
            for (int c; lines < skippedLines && (c = in.read()) >= 0; ) {
                if (c == '\r') {
                    skipIf(in, '\n');
                }
                lines += c == '\r' || c == '\n' ? 1 : 0;
            }
            return in;
        } catch (IOException e) {
            in.close();
            throw e;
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
}
