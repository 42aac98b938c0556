package io.lightraft.server.http;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import tools.jackson.databind.json.JsonMapper;

/** Answers a request that is refused before it reaches its handler, for lack of a login or a role, say. */
final class Refusal {

    private record Body(String message, String error, String code) {}

    private Refusal() {}

    /** Sends the refusal. The message appears under every name that clients of this port read errors from. */
    static void send(HttpServletResponse response, int status, String code, String message) throws IOException {
        response.setStatus(status);
        response.setHeader(Replies.CODE_HEADER, code);
        response.setContentType("application/json");
        response.getOutputStream().write(JsonMapper.shared().writeValueAsBytes(new Body(message, message, code)));
    }
}
