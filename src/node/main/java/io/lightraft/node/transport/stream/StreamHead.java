package io.lightraft.node.transport.stream;

import static io.lightraft.node.transport.peer.PeerHeaders.CLUSTER;
import static io.lightraft.node.transport.peer.PeerHeaders.FROM;
import static io.lightraft.node.transport.peer.PeerHeaders.TO;
import static io.lightraft.node.transport.peer.PeerHeaders.decode;
import static io.lightraft.node.transport.peer.PeerHeaders.encode;
import static io.lightraft.node.transport.peer.PeerHeaders.malformed;
import static io.lightraft.node.transport.peer.PeerHeaders.required;

import io.lightraft.node.transport.frame.FrameHandler;
import io.lightraft.node.transport.peer.PeerRefusedException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP headers of a stream, which identify its sender and its format.
 *
 * @param from the sender's raft id
 * @param to the raft id of the node that the sender believes it talks to
 * @param epoch orders the streams of one incarnation: the higher epoch is the newer. It starts at the wall clock in
 *     microseconds, so the order normally holds across restarts, too
 * @param incarnation identifies one run of the sending process
 * @param newestRules see {@link FrameHandler#opened}
 * @param mathFingerprint see {@link FrameHandler#mathFingerprintReceived}
 */
public record StreamHead(
        String clusterName,
        long from,
        long to,
        Lane lane,
        long epoch,
        UUID incarnation,
        String softwareVersion,
        int newestRules,
        String mathFingerprint) {

    public static final String PATH = "/raft/stream";
    /** The version of the line format. Raised with every change that an older node would misread. */
    public static final int PROTOCOL_VERSION = 1;

    /** The header in the answer to a node that is not a member. It has the answering node's applied index. */
    public static final String APPLIED = "Lightraft-Applied";

    public static final String VERSION = "Lightraft-Protocol";
    private static final String LANE = "Lightraft-Lane";
    private static final String EPOCH = "Lightraft-Epoch";
    private static final String INCARNATION = "Lightraft-Incarnation";
    private static final String SOFTWARE = "Lightraft-Software";
    private static final String NEWEST_RULES = "Lightraft-Semantics";
    private static final String MATH_FINGERPRINT = "Lightraft-Mathematics";
    private static final Pattern FINGERPRINT = Pattern.compile("[0-9a-f]{1,16}");

    public Map<String, String> toHeaders() {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put(VERSION, Integer.toString(PROTOCOL_VERSION));
        headers.put(CLUSTER, encode(clusterName));
        headers.put(FROM, Long.toString(from));
        headers.put(TO, Long.toString(to));
        headers.put(LANE, lane.label());
        headers.put(EPOCH, Long.toString(epoch));
        headers.put(INCARNATION, incarnation.toString());
        headers.put(SOFTWARE, encode(softwareVersion));
        headers.put(NEWEST_RULES, Integer.toString(newestRules));
        if (!mathFingerprint.isEmpty()) {
            headers.put(MATH_FINGERPRINT, mathFingerprint);
        }
        return headers;
    }

    /**
     * Parses the headers of a stream.
     *
     * @param header looks up a header's value by its name
     * @throws PeerRefusedException if a header is missing or malformed, or the protocol has another version
     */
    public static StreamHead of(Function<String, @Nullable String> header) throws PeerRefusedException {
        checkVersion(header);
        String lane = required(header, LANE);
        try {
            return new StreamHead(
                    decode(required(header, CLUSTER)),
                    Long.parseLong(required(header, FROM)),
                    Long.parseLong(required(header, TO)),
                    Lane.ofLabel(lane).orElseThrow(() -> malformed(LANE)),
                    Long.parseLong(required(header, EPOCH)),
                    UUID.fromString(required(header, INCARNATION)),
                    decode(required(header, SOFTWARE)),
                    header.apply(NEWEST_RULES) == null ? 1 : Integer.parseInt(required(header, NEWEST_RULES)),
                    fingerprint(header.apply(MATH_FINGERPRINT)));
        } catch (IllegalArgumentException e) {
            throw malformed("a number, UUID or encoded name");
        }
    }

    private static String fingerprint(@Nullable String value) {
        return value != null && FINGERPRINT.matcher(value).matches() ? value : "";
    }

    /** Checks the protocol version of a stream, or of a single request. */
    public static void checkVersion(Function<String, @Nullable String> header) throws PeerRefusedException {
        String version = required(header, VERSION);
        if (!version.equals(Integer.toString(PROTOCOL_VERSION))) {
            throw new PeerRefusedException(
                    400,
                    "this node uses peer protocol version " + PROTOCOL_VERSION + ", but the sender uses version "
                            + version.replaceAll("\\W", "?") + ": run the newer release on both nodes");
        }
    }
}
