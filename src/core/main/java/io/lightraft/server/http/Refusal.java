package io.lightraft.server.http;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** Answers a request that is refused before it reaches its handler, for lack of a login or a role, say. */
final class Refusal {

    private static final JsonMapper JSON = new JsonMapper();

    private Refusal() {}

    /**
     * Sends the refusal. The message appears under every name that clients of this port read errors from.
     *
     * @return always false, as the request is not admitted
     */
    static boolean send(HttpServletResponse response, int status, String code, String message) throws IOException {
        response.setStatus(status);
        response.setContentType("application/json");
        response.getOutputStream()
                .write(JSON.writeValueAsBytes(Map.of("message", message, "error", message, "code", code)));
        return false;
    }
}
