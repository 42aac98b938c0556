package io.lightraft.node.transport.peer;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Headers of the requests between nodes. */
public final class PeerHeaders {

    public static final String CLUSTER = "Lightraft-Cluster";
    public static final String FROM = "Lightraft-From";
    public static final String TO = "Lightraft-To";

    private PeerHeaders() {}

    /**
     * Returns the value of a required header.
     *
     * @param header looks up a header's value by its name
     * @throws PeerRefusedException if the header is missing
     */
    public static String required(Function<String, @Nullable String> header, String name) throws PeerRefusedException {
        String value = header.apply(name);
        if (value == null) {
            throw malformed(name);
        }
        return value;
    }

    public static PeerRefusedException malformed(String what) {
        return new PeerRefusedException(
                400, "not a valid request from a Lightraft node; missing or invalid header: " + what);
    }

    /** URL-encodes a text, as a header can't carry every character that a name may have. */
    public static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /** Decodes a header's value. Control characters are replaced, as the value goes to the log. */
    public static String decode(String value) {
        return URLDecoder.decode(value, StandardCharsets.UTF_8).replaceAll("\\p{Cntrl}", "?");
    }
}
