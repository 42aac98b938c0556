package io.lightraft.server.admin;

import io.lightraft.common.DurationText;
import io.lightraft.common.NodeId;
import io.lightraft.server.JsonErrors;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.util.UriComponentsBuilder;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;

/**
 * A request to {@code /admin}, with access to its parameters and its JSON body. The body is read as JSON whatever its
 * content type, as curl labels it a form. The servlet's parameters are not used, as they would consume the body as a
 * form.
 *
 * @param variables the variable parts of its path, by name
 */
record AdminRequest(HttpServletRequest request, Map<String, String> variables) {

    private static final int MAX_NODE_ID = 9999;
    private static final int MAX_BODY_BYTES = 64 << 10;
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);
    private static final ObjectReader JSON =
            JsonMapper.shared().reader().with(StreamReadFeature.STRICT_DUPLICATE_DETECTION);

    Duration timeout() {
        return timeoutOr(DEFAULT_TIMEOUT);
    }

    Duration timeoutOr(Duration otherwise) {
        @Nullable
        String given = UriComponentsBuilder.newInstance()
                .query(request.getQueryString())
                .build()
                .getQueryParams()
                .getFirst("timeout");
        if (given == null) {
            return otherwise;
        }
        Duration timeout = DurationText.parseOrSeconds(given);
        if (timeout == null || timeout.isNegative()) {
            throw Problem.badRequest("timeout must be a duration that is not negative, such as 500ms, 10s or 1m.");
        }
        return timeout;
    }

    /** Returns the path variable with this name. */
    String path(String name) {
        return Objects.requireNonNull(variables.get(name));
    }

    /** Returns the node id in the path. */
    NodeId pathNodeId() {
        String text = path("id");
        if (!text.matches("[0-9]{1,9}") || Integer.parseInt(text) > MAX_NODE_ID) {
            throw Problem.badRequest(
                    "'" + text + "' is not a valid node id. Use a number from 0 to " + MAX_NODE_ID + ".");
        }
        return NodeId.of(Integer.parseInt(text));
    }

    byte[] body() throws IOException {
        byte[] body = request.getInputStream().readNBytes(MAX_BODY_BYTES + 1);
        if (body.length > MAX_BODY_BYTES) {
            throw new ResponseStatusException(HttpStatus.CONTENT_TOO_LARGE, "the body is longer than 64 KB.");
        }
        return body;
    }

    /** The JSON object of the body. */
    JsonNode json() throws IOException {
        try {
            JsonNode json = JSON.readTree(body());
            if (json.isObject()) {
                return json;
            }
        } catch (JacksonException e) {
            throw Problem.badRequest("the body is not JSON" + JsonErrors.positionAndCause(e));
        }
        throw Problem.badRequest("the body must be a JSON object, such as {\"nodeId\":1}.");
    }

    /** Returns the node id in the body, which must have no other field. */
    NodeId nodeId() throws IOException {
        JsonNode json = json();
        JsonNode id = json.get("nodeId");
        if (id == null || json.size() != 1) {
            throw Problem.badRequest("the body must be {\"nodeId\":N}, with the index of a node.");
        }
        return nodeId(id);
    }

    static NodeId nodeId(JsonNode id) {
        if (!id.isInt() || id.asInt() < 0 || id.asInt() > MAX_NODE_ID) {
            throw Problem.badRequest("nodeId must be the index of a node, a number from 0 to " + MAX_NODE_ID + ".");
        }
        return NodeId.of(id.asInt());
    }
}
