package io.lightraft.server.admin;

import io.lightraft.common.HostPort;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.MemberRequest;
import io.lightraft.node.api.NodeAddresses;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Reads the JSON of requests that change members or their addresses. Every mistake is a {@link Problem}. */
final class MemberBodies {

    private static final int MAX_ADDRESS_LENGTH = 300;

    private MemberBodies() {}

    /** Parses {@code {"nodeId":N}}, optionally with any of the node's addresses. */
    static NodeAddresses node(JsonNode json) {
        AdminRequest.refuseUnknownFields(
                json, List.of("nodeId", "clientAddress", "rpcAddress", "httpAddress", "staysLearner"));
        JsonNode id = json.get("nodeId");
        if (id == null) {
            throw Problem.badRequest(
                    "nodeId is missing. Send {\"nodeId\":N}, and the node's addresses if lightraft.toml"
                            + " does not list them.");
        }
        JsonNode staysLearner = json.path("staysLearner");
        if (!staysLearner.isMissingNode() && !staysLearner.isBoolean()) {
            throw Problem.badRequest("staysLearner must be true or false.");
        }
        return new NodeAddresses(
                AdminRequest.nodeId(id),
                address(json, "clientAddress"),
                address(json, "rpcAddress"),
                address(json, "httpAddress"),
                staysLearner.asBoolean(false));
    }

    private static @Nullable String address(JsonNode json, String field) {
        JsonNode value = json.get(field);
        if (value == null || value.isNull()) {
            return null;
        }
        if (!value.isString() || value.asString().length() > MAX_ADDRESS_LENGTH) {
            throw Problem.badRequest(field + " must be a string of at most " + MAX_ADDRESS_LENGTH
                    + " characters, in the form \"host:port\".");
        }
        String text = value.asString();
        try {
            return HostPort.parse(text).toString();
        } catch (IllegalArgumentException e) {
            throw Problem.badRequest(field + " \"" + text + "\" " + e.getMessage() + ".");
        }
    }

    /**
     * Parses {@code {"add":[…],"promote":[…],"demote":[…],"remove":[…]}}. An element of {@code add} is a node id, or an
     * object as for {@link #node}.
     */
    static MemberRequest change(JsonNode json) {
        AdminRequest.refuseUnknownFields(json, List.of("add", "promote", "demote", "remove"));
        MemberRequest request = new MemberRequest(
                all(
                        json,
                        "add",
                        node -> node.isObject() ? node(node) : NodeAddresses.unsaid(AdminRequest.nodeId(node))),
                all(json, "promote", AdminRequest::nodeId),
                all(json, "demote", AdminRequest::nodeId),
                all(json, "remove", AdminRequest::nodeId));
        List<NodeId> named = new ArrayList<>(request.promote());
        named.addAll(request.demote());
        named.addAll(request.remove());
        request.add().forEach(node -> named.add(node.nodeId()));
        if (named.isEmpty() || new HashSet<>(named).size() < named.size()) {
            throw Problem.badRequest("the body must name at least one node, and none twice.");
        }
        return request;
    }

    private static <T> List<T> all(JsonNode json, String name, Function<JsonNode, T> read) {
        JsonNode values = json.path(name);
        if (!values.isMissingNode() && !values.isArray()) {
            throw Problem.badRequest("'" + name + "' must be an array of nodeIds.");
        }
        return values.valueStream().map(read).toList();
    }
}
