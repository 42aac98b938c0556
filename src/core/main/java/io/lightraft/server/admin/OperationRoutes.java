package io.lightraft.server.admin;

import static org.springframework.http.HttpMethod.DELETE;
import static org.springframework.http.HttpMethod.GET;
import static org.springframework.http.HttpMethod.POST;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.MemberRequest;
import io.lightraft.sql.transaction.TransactionReport.Transaction;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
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

    private interface Change {
        MemberRequest of(AdminRequest request) throws IOException;
    }

    private final ClusterAdmin admin;

    OperationRoutes(ClusterAdmin admin) {
        this.admin = admin;
    }

    List<AdminRoute> all() {
        return List.of(
                new AdminRoute(GET, "members", false, call -> admin.members()),
                change(POST, "members", call -> MemberRequest.add(MemberBodies.node(call.json()))),
                change(POST, "members/change", call -> MemberBodies.change(call.json())),
                change(DELETE, "members/{id}", call -> MemberRequest.remove(call.pathNodeId())),
                change(POST, "members/{id}/promote", call -> MemberRequest.promote(call.pathNodeId())),
                change(POST, "members/{id}/demote", call -> MemberRequest.demote(call.pathNodeId())),
                new AdminRoute(POST, "leader", true, call -> admin.transferLeadership(call.nodeId(), call.timeout())),
                new AdminRoute(POST, "snapshot", false, call -> admin.takeSnapshot(call.timeout())),
                new AdminRoute(POST, "vacuum", false, call -> admin.vacuum(call.timeout())),
                new AdminRoute(GET, "skip", false, call -> admin.skipped()),
                new AdminRoute(POST, "skip", false, this::skip),
                new AdminRoute(DELETE, "skip/{index}", false, this::allow),
                new AdminRoute(POST, "verify", false, call -> admin.verify(call.timeoutOr(VERIFY_TIMEOUT))),
                new AdminRoute(GET, "changes", false, call -> admin.changes(call.timeout())),
                new AdminRoute(DELETE, "changes/{consumer}", false, this::removeConsumer),
                new AdminRoute(GET, "transactions", true, call -> admin.transactions()),
                new AdminRoute(DELETE, "transactions/{id}", true, this::rollBack));
    }

    private AdminRoute change(HttpMethod method, String path, Change change) {
        return new AdminRoute(method, path, true, call -> admin.changeMembers(change.of(call), call.timeout()));
    }

    private Object skip(AdminRequest request) throws IOException {
        JsonNode body = request.json();
        JsonNode index = body.path("index");
        JsonNode missing = body.path("missing");
        boolean isList = missing.isMissingNode() || missing.isArray();
        if (!index.isIntegralNumber() || !isList || body.size() > (missing.isMissingNode() ? 1 : 2)) {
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

    private Transaction rollBack(AdminRequest request) {
        String id = request.path("id");
        if (!id.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}")) {
            throw Problem.badRequest("invalid transaction id. Use an id from GET /admin/transactions.");
        }
        Transaction ended = admin.rollBack(UUID.fromString(id));
        if (ended == null) {
            throw new ResponseStatusException(
                    HttpStatus.NOT_FOUND, "transaction " + id + " is not open. It may have ended already.");
        }
        return ended;
    }
}
