package io.lightraft.node.transport.snapshot;

import static io.lightraft.node.transport.peer.PeerHeaders.CLUSTER;
import static io.lightraft.node.transport.peer.PeerHeaders.decode;
import static io.lightraft.node.transport.peer.PeerHeaders.encode;
import static io.lightraft.node.transport.peer.PeerHeaders.malformed;
import static io.lightraft.node.transport.peer.PeerHeaders.required;

import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.FrameCodec;
import io.lightraft.node.transport.frame.ProtocolException;
import io.lightraft.node.transport.peer.PeerRefusedException;
import io.lightraft.raft.api.Message;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP headers of each part of a snapshot.
 *
 * @param message what the receiver's core gets once the file is whole
 * @param fileBytes the length of the whole file
 * @param fileCrc its CRC32C
 * @param offset where in the file this part belongs; the file ends with the part that reaches {@code fileBytes}
 * @param partCrc the CRC32C of this part
 */
public record SnapshotHead(
        String clusterName, Message.InstallSnapshot message, long fileBytes, int fileCrc, long offset, int partCrc) {

    public static final String PATH = "/raft/snapshot";

    /** The header of the answer: how many bytes of the file the receiver has. */
    public static final String HAVE = "Lightraft-Snapshot-Have";

    /** The version of the snapshot format. Raise it with every change that an older node would misread. */
    static final int FORMAT_VERSION = 1;

    private static final String VERSION = "Lightraft-Snapshot-Format";
    private static final String MESSAGE = "Lightraft-Snapshot-Message";
    private static final String FILE_BYTES = "Lightraft-Snapshot-Bytes";
    private static final String FILE_CRC = "Lightraft-Snapshot-Crc";
    private static final String OFFSET = "Lightraft-Snapshot-Offset";
    private static final String PART_CRC = "Lightraft-Snapshot-Part-Crc";

    public Map<String, String> toHeaders(FrameCodec codec) {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        codec.encode(new Frame.Raft(message), line);
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put(VERSION, Integer.toString(FORMAT_VERSION));
        headers.put(CLUSTER, encode(clusterName));
        headers.put(MESSAGE, line.toString(StandardCharsets.US_ASCII).strip());
        headers.put(FILE_BYTES, Long.toString(fileBytes));
        headers.put(FILE_CRC, Integer.toHexString(fileCrc));
        headers.put(OFFSET, Long.toString(offset));
        headers.put(PART_CRC, Integer.toHexString(partCrc));
        return headers;
    }

    /**
     * Parses the headers of a request.
     *
     * @throws PeerRefusedException if a header is missing or malformed, or the format has another version
     */
    public static SnapshotHead of(FrameCodec codec, Function<String, @Nullable String> header)
            throws PeerRefusedException {
        String version = required(header, VERSION);
        if (!version.equals(Integer.toString(FORMAT_VERSION))) {
            throw new PeerRefusedException(
                    400,
                    "this node supports snapshot format " + FORMAT_VERSION + ", but the sender uses format "
                            + version.replaceAll("\\W", "?") + ": upgrade this node");
        }
        try {
            byte[] line = required(header, MESSAGE).getBytes(StandardCharsets.US_ASCII);
            if (!(codec.decode(line) instanceof Frame.Raft frame)
                    || !(frame.message() instanceof Message.InstallSnapshot message)) {
                throw malformed(MESSAGE);
            }
            long fileBytes = Long.parseLong(required(header, FILE_BYTES));
            if (fileBytes <= 0) {
                throw malformed(FILE_BYTES);
            }
            return new SnapshotHead(
                    decode(required(header, CLUSTER)),
                    message,
                    fileBytes,
                    Integer.parseUnsignedInt(required(header, FILE_CRC), 16),
                    Long.parseLong(required(header, OFFSET)),
                    Integer.parseUnsignedInt(required(header, PART_CRC), 16));
        } catch (ProtocolException | IllegalArgumentException e) {
            throw malformed("a number, name or message");
        }
    }

    /** Reads a stream to its end, and returns its CRC32C. */
    public static int crcOf(InputStream in) throws IOException {
        CheckedInputStream checked = new CheckedInputStream(in, new CRC32C());
        checked.transferTo(OutputStream.nullOutputStream());
        return (int) checked.getChecksum().getValue();
    }
}
