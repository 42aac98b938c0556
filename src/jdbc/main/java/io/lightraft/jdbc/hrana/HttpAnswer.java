package io.lightraft.jdbc.hrana;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/**
 * A node's HTTP response.
 *
 * @param status the HTTP status code
 * @param fromLeader whether the node says that it leads, which it does only at {@code /readyz}
 * @param body the body, streamed from the socket. It must be read to its end.
 */
record HttpAnswer(int status, boolean fromLeader, InputStream body) {

    private static final int MAX_TEXT_BYTES = 10_000;

    boolean isOk() {
        return status == 200;
    }

    /** Returns the beginning of the body as text, and discards the rest. */
    String text() throws IOException {
        String text = new String(body.readNBytes(MAX_TEXT_BYTES), StandardCharsets.UTF_8).strip();
        body.skip(Long.MAX_VALUE);
        return text;
    }
}
