package io.lightraft.server.admin;

import static org.springframework.http.HttpMethod.DELETE;
import static org.springframework.http.HttpMethod.GET;
import static org.springframework.http.HttpMethod.POST;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.MemberRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;
import tools.jackson.databind.JsonNode;

/** The calls below {@code /admin} that run the operations of {@link ClusterAdmin}. */
final class OperationRoutes {

    /** The other nodes have to learn of a skip, and write it to their disks. */
    private static final Duration SKIP_TIMEOUT = Duration.ofSeconds(30);

    /** Every node reads its whole database. */
    private static final Duration VERIFY_TIMEOUT = Duration.ofSeconds(60);

    private static final Set<String> SKIP_KEYS = Set.of("index", "missing");

    private interface Change {
        MemberRequest of(AdminRequest request) throws IOException;
    }

    private final ClusterAdmin admin;
    private final LeaderOperations leader;

    OperationRoutes(ClusterAdmin admin, LeaderOperations leader) {
        this.admin = admin;
        this.leader = leader;
    }

    List<AdminRoute> all() {
        return List.of(
                onThisNode(GET, "members", call -> admin.members()),
                change(POST, "members", call -> MemberRequest.add(MemberBodies.node(call.json()))),
                change(POST, "members/change", call -> MemberBodies.change(call.json())),
                change(DELETE, "members/{id}", call -> MemberRequest.remove(call.pathNodeId())),
                change(POST, "members/{id}/promote", call -> MemberRequest.promote(call.pathNodeId())),
                change(POST, "members/{id}/demote", call -> MemberRequest.demote(call.pathNodeId())),
                onLeader(POST, "leader", call -> leader.lead(call.nodeId(), call.timeout())),
                onThisNode(POST, "snapshot", call -> admin.takeSnapshot(call.timeout())),
                onThisNode(POST, "vacuum", call -> admin.vacuum(call.timeout())),
                onThisNode(GET, "skip", call -> admin.skipped()),
                onThisNode(POST, "skip", this::skip),
                onThisNode(DELETE, "skip/{index}", this::allow),
                onThisNode(POST, "verify", call -> admin.verify(call.timeoutOr(VERIFY_TIMEOUT))),
                onThisNode(POST, "trust", call -> admin.trust(call.nodeId(), call.timeoutOr(VERIFY_TIMEOUT))),
                onThisNode(GET, "changes", call -> admin.changes(call.timeout())),
                onThisNode(DELETE, "changes/{consumer}", this::removeConsumer),
                onLeader(GET, "transactions", call -> leader.transactions(call.timeout())),
                onLeader(DELETE, "transactions/{id}", this::rollBack));
    }

    private static AdminRoute onThisNode(HttpMethod method, String path, AdminRoute.Action action) {
        return new AdminRoute(method, path, false, action);
    }

    private static AdminRoute onLeader(HttpMethod method, String path, AdminRoute.Action action) {
        return new AdminRoute(method, path, true, action);
    }

    private AdminRoute change(HttpMethod method, String path, Change change) {
        return onLeader(method, path, call -> leader.changeMembers(change.of(call), call.timeout()));
    }

    private Object skip(AdminRequest request) throws IOException {
        JsonNode body = request.json();
        JsonNode index = body.path("index");
        JsonNode missing = body.path("missing");
        boolean isIndex = index.isIntegralNumber() && index.canConvertToLong();
        boolean isList = missing.isMissingNode() || missing.isArray();
        boolean hasOtherKeys = !SKIP_KEYS.containsAll(body.propertyNames());
        if (!isIndex || !isList || hasOtherKeys) {
            throw Problem.badRequest(
                    "the body must be {\"index\":N,\"missing\":[nodeId, …]}, with the index of the entry"
                            + " and the nodes that are permanently lost.");
        }
        List<NodeId> nodes = missing.valueStream().map(AdminRequest::nodeId).toList();
        return admin.skip(index.asLong(), nodes, request.timeoutOr(SKIP_TIMEOUT));
    }

    private Object allow(AdminRequest request) {
        String index = request.path("index");
        if (!index.matches("\\d{1,18}") || !admin.allow(Long.parseLong(index), request.timeout())) {
            throw Problem.badRequest("nothing to allow: no statements are blocked for log entry "
                    + index.replaceAll("\\W", "?") + ". GET /admin/skip lists the skipped entries.");
        }
        return admin.skipped();
    }

    private Object removeConsumer(AdminRequest request) {
        Object removed = admin.removeConsumer(request.path("consumer"), request.timeout());
        if (removed == null) {
            throw new ResponseStatusException(
                    HttpStatus.NOT_FOUND, "there is no such consumer. GET /admin/changes lists them.");
        }
        return removed;
    }

    private Object rollBack(AdminRequest request) {
        String id = request.path("id");
        if (!id.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}")) {
            throw Problem.badRequest("invalid transaction id. Use an id from GET /admin/transactions.");
        }
        Object ended = leader.rollBack(UUID.fromString(id), request.timeout());
        if (ended == null) {
            throw new ResponseStatusException(
                    HttpStatus.NOT_FOUND, "transaction " + id + " is not open. It may have ended already.");
        }
        return ended;
    }
}
