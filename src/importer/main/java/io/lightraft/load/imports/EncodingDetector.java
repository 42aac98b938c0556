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
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds an encoding in which every character of a file is valid. */
final class EncodingDetector {

    private static final Charset WINDOWS_1252 = Charset.forName("windows-1252");
    private static final int BUFFER = 64 << 10;
    private static final int SAMPLE_CHARS = 1 << 20;
    private static final int MAX_MARK_BYTES = 4;
    private static final int MAX_ASCII = 0x7F;

    private static final List<String> SUGGESTED_ENCODINGS =
            List.of("shift_jis", "euc-kr", "gbk", "big5", "windows-1250", "windows-1251", "windows-1252", "macroman");

    /** The first four bytes, in hexadecimal, of UTF-16 text that begins with two Latin characters. */
    private static final Pattern UNMARKED_UTF_16 = Pattern.compile("..00..00|00..00..");

    /** A character beyond ASCII, other than a no-break space. */
    private static final String HIGH = "[^\\x00-\\x7F\u00A0]";

    /** What text in another encoding looks like when it is read as windows-1252. */
    private static final Pattern NOT_WESTERN = Pattern.compile(String.join(
            "|",
            "(" + HIGH + ")(?!\\1)" + HIGH + "{3}", // a word in another script
            "\\p{L}[¡-©±²³¶¹¼-¿†‡„]\\p{Ll}", // a symbol within a word
            "[ƒˆ˜‚¤¦¨¬¯¸Ÿ]\\p{L}|\\p{L}[ƒˆ˜‚¤¦¨¬¯¸Ÿ]", // characters that hardly anybody writes
            "\\p{Ll}[ŽŠŒ]"));

    /** @param followsValidText whether valid characters beyond ASCII came before it */
    private record Invalid(long line, boolean followsValidText) {}

    private final Path path;
    private final List<String> notes;

    EncodingDetector(Path path, List<String> notes) {
        this.path = path;
        this.notes = notes;
    }

    /**
     * Takes the first that applies: a byte order mark, as browsers do; the user's choice; UTF-16 by its zero bytes;
     * UTF-8; Western European Windows.
     *
     * @param given the character sets that the user's name may mean; empty if there is none
     */
    Charset detect(List<Charset> given) throws IOException {
        String firstBytesHex;
        try (InputStream in = Files.newInputStream(path)) {
            firstBytesHex = HexFormat.of().formatHex(in.readNBytes(MAX_MARK_BYTES));
        }
        Charset marked = byByteOrderMark(firstBytesHex);
        if (marked != null && given.isEmpty()) {
            return firstValid(List.of(marked));
        } else if (marked != null && firstInvalid(marked) == null) {
            if (!isSameFamily(given.get(0), marked)) {
                notes.add("--encoding was ignored: the file begins with the byte order mark of " + marked + ".");
            }
            return marked;
        } else if (!given.isEmpty()) {
            return firstValid(given);
        } else if (UNMARKED_UTF_16.matcher(firstBytesHex).matches()) {
            return firstValid(List.of(firstBytesHex.startsWith("00") ? UTF_16BE : UTF_16LE));
        }
        Invalid invalid = firstInvalid(UTF_8);
        return invalid == null ? UTF_8 : fallBackToWindows1252(invalid);
    }

    /** Compares the names up to their first digit, so that UTF-16LE is like UTF-16BE, but not like UTF-8. */
    private static boolean isSameFamily(Charset given, Charset marked) {
        return given.name().regionMatches(0, marked.name(), 0, "UTF-8".length());
    }

    private static @Nullable Charset byByteOrderMark(String firstBytesHex) {
        if (firstBytesHex.equals("fffe0000") || firstBytesHex.equals("0000feff")) {
            return Charset.forName("UTF-32");
        } else if (firstBytesHex.startsWith("fffe")) {
            return UTF_16LE;
        } else if (firstBytesHex.startsWith("feff")) {
            return UTF_16BE;
        }
        return firstBytesHex.startsWith("efbbbf") ? UTF_8 : null;
    }

    private Charset firstValid(List<Charset> charsets) throws IOException {
        long line = 1;
        for (Charset charset : charsets) {
            Invalid invalid = firstInvalid(charset);
            if (invalid == null) {
                return charset;
            }
            line = Math.max(line, invalid.line);
        }
        throw refusal(line, "invalid " + charsets.get(0) + " text. Correct it, or name the file's encoding");
    }

    private Charset fallBackToWindows1252(Invalid invalid) throws IOException {
        if (invalid.followsValidText) {
            throw refusal(invalid.line, "invalid UTF-8 text. Correct it, or name the file's encoding");
        }
        String sample = new TextFile(path, WINDOWS_1252).start(invalid.line - 1, SAMPLE_CHARS);
        if (firstInvalid(WINDOWS_1252) != null || NOT_WESTERN.matcher(sample).find()) {
            throw refusal(invalid.line, "the text is not UTF-8, and its encoding is ambiguous. Name it");
        }
        notes.add("the file is not UTF-8 (line " + invalid.line + "), and was read as windows-1252. If its letters"
                + " look wrong, use --encoding.");
        return WINDOWS_1252;
    }

    /** Suggests only encodings in which the file can be read. */
    private ImportException refusal(long line, String problem) throws IOException {
        List<String> possible = new ArrayList<>();
        for (String name : SUGGESTED_ENCODINGS) {
            List<Charset> charsets = Encodings.named(name);
            if (!charsets.isEmpty() && firstInvalid(charsets.get(0)) == null) {
                possible.add(name);
            }
        }
        return new ImportException(
                line,
                problem + " with --encoding, such as " + String.join(", ", possible) + ". --dry-run shows the result");
    }

    private @Nullable Invalid firstInvalid(Charset charset) throws IOException {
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
                    return invalidAfter(charset, validChars);
                }
            }
        }
        return null;
    }

    private Invalid invalidAfter(Charset charset, long validChars) throws IOException {
        long line = 1;
        boolean beyondAscii = false;
        try (Reader in = new BufferedReader(new InputStreamReader(Files.newInputStream(path), charset))) {
            int previous = 0;
            for (long i = 0; i < validChars; i++) {
                int c = in.read();
                line += TextFile.endsLine(previous, c) ? 1 : 0;
                beyondAscii |= c > MAX_ASCII;
                previous = c;
            }
        }
        return new Invalid(line, beyondAscii);
    }
}
