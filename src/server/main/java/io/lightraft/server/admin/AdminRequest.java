package io.lightraft.server.admin;

import io.lightraft.common.NodeId;
import io.lightraft.server.JsonErrors;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;

/**
 * A request for an admin call, with access to its parameters and its JSON body. The body is read as JSON whatever its
 * content type, as curl labels it a form.
 *
 * @param route the call's {@link AdminCall#route}
 * @param variables the variable parts of its path, by name
 */
record AdminRequest(String route, Map<String, String> variables, Origin origin) {

    private static final int MAX_NODE_ID = 9999;
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);
    private static final ObjectReader JSON =
            JsonMapper.shared().reader().with(StreamReadFeature.STRICT_DUPLICATE_DETECTION);

    Duration timeout() {
        return timeoutOr(DEFAULT_TIMEOUT);
    }

    Duration timeoutOr(Duration otherwise) {
        return origin.timeoutOr(otherwise);
    }

    /** Whether another instance of the application has forwarded it over the peer port. */
    boolean isFromPeer() {
        return origin instanceof Origin.Direct && origin.hops() > 0;
    }

    /** Returns the path below which its sender finds the other calls, for advice in an error. */
    String root() {
        return origin instanceof Origin.Http ? "/admin" : "/actuator/lightraft";
    }

    /** Returns the servlet's request, for code that only requests to the http port can reach. */
    HttpServletRequest http() {
        if (origin instanceof Origin.Http http) {
            return http.request();
        }
        throw new IllegalStateException(route + " did not come over HTTP");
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

    /** The JSON object of the body. */
    JsonNode json() {
        try {
            JsonNode json = JSON.readTree(origin.body());
            if (json.isObject()) {
                return json;
            }
        } catch (JacksonException e) {
            throw Problem.badRequest("the body is not JSON" + JsonErrors.positionAndCause(e));
        }
        throw Problem.badRequest("the body must be a JSON object, such as {\"nodeId\":1}.");
    }

    /** Refuses a body that says anything, as the call would do something else than its sender meant. */
    void refuseBody() {
        if (origin.body().length > 0 && !json().isEmpty()) {
            throw Problem.badRequest(route + " takes no body. Nothing was done.");
        }
    }

    static void refuseUnknownFields(JsonNode json, List<String> known) {
        for (String name : json.propertyNames()) {
            if (!known.contains(name)) {
                throw Problem.badRequest(
                        "unknown field '" + name + "'. Valid fields: " + String.join(", ", known) + ".");
            }
        }
    }

    /** Returns the node id in the body, which must have no other field. */
    NodeId nodeId() {
        JsonNode json = json();
        JsonNode id = json.get("nodeId");
        if (id == null || json.size() != 1) {
            throw Problem.badRequest("the body must be {\"nodeId\":N}, with the index of a node.");
        }
        return nodeId(id);
    }

    /** Returns the nodes that the body lists as {@code missing}. The body is optional, and must have no other field. */
    List<NodeId> missingNodes() {
        if (origin.body().length == 0) {
            return List.of();
        }
        JsonNode json = json();
        refuseUnknownFields(json, List.of("missing"));
        if (!json.isEmpty() && !json.path("missing").isArray()) {
            throw Problem.badRequest("missing must be a list of node ids, such as [2].");
        }
        return json.path("missing").valueStream().map(AdminRequest::nodeId).toList();
    }

    static NodeId nodeId(JsonNode id) {
        if (!id.isInt() || id.asInt() < 0 || id.asInt() > MAX_NODE_ID) {
            throw Problem.badRequest("nodeId must be the index of a node, a number from 0 to " + MAX_NODE_ID + ".");
        }
        return NodeId.of(id.asInt());
    }
}
