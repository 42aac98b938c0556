package io.lightraft.backup.archive;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The file format of pieces and copies. A line of text gives the format version. The rest is compressed with gzip: the
 * length of the header, the header as JSON, and the content.
 */
final class PackedFile {

    private static final String FIRST_LINE = "Lightraft backup ";
    private static final int MAX_HEAD_BYTES = 1 << 20;
    private static final int BUFFER_BYTES = 64 << 10;

    private PackedFile() {}

    /**
     * Writes the first line and the header, and returns the stream for the content.
     *
     * @param kind the kind of file and its format version, such as {@code log 1}
     */
    static DataOutputStream begin(OutputStream out, String kind, Object head) throws IOException {
        out.write((FIRST_LINE + kind + "\n").getBytes(StandardCharsets.US_ASCII));
        DataOutputStream packed = new DataOutputStream(new GZIPOutputStream(out, BUFFER_BYTES) {
            {
                def.setLevel(Deflater.BEST_SPEED);
            }
        });
        byte[] json = JsonMapper.shared().writeValueAsBytes(head);
        packed.writeInt(json.length);
        packed.write(json);
        return packed;
    }

    /** Reads the header, leaving the stream at the start of the content. */
    static <T> T head(DataInputStream unpacked, Class<T> type) throws IOException {
        int length = unpacked.readInt();
        if (length < 0 || length > MAX_HEAD_BYTES) {
            throw new IOException("its header is damaged");
        }
        try {
            return JsonMapper.shared().readValue(unpacked.readNBytes(length), type);
        } catch (JacksonException e) {
            throw new IOException("its header is damaged: " + e.getOriginalMessage(), e);
        }
    }

    /**
     * Checks the first line and returns a stream that decompresses the rest.
     *
     * @throws IOException if the file is of another kind, or its format is unknown to this release
     */
    static DataInputStream open(InputStream in, String kind) throws IOException {
        String expected = FIRST_LINE + kind;
        StringBuilder line = new StringBuilder();
        for (int c = in.read(); c != '\n' && line.length() <= expected.length() + 8; c = in.read()) {
            if (c < 0) {
                throw new EOFException();
            }
            line.append((char) c);
        }
        if (!line.toString().equals(expected)) {
            String sort = expected.substring(0, expected.lastIndexOf(' ') + 1);
            throw new IOException(
                    line.indexOf(sort) == 0
                            ? "it has format " + line.substring(sort.length())
                                    + ", which this release does not support; use a newer release"
                            : "it is not a Lightraft backup file");
        }
        return new DataInputStream(new GZIPInputStream(in, BUFFER_BYTES));
    }
}
