package io.lightraft.server.admin;

import io.lightraft.common.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;
import tools.jackson.databind.JsonNode;

/** The actions of {@link AdminCalls} that do more than call a method of {@link ClusterAdmin}. */
final class OperationActions {

    /** The other nodes have to learn of a skip, and write it to their disks. */
    private static final Duration SKIP_TIMEOUT = Duration.ofSeconds(30);

    private static final Set<String> SKIP_KEYS = Set.of("index", "missing");

    private OperationActions() {}

    static Object skip(AdminNode node, AdminRequest request) {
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
        return node.admin().skip(index.asLong(), nodes, request.timeoutOr(SKIP_TIMEOUT));
    }

    static Object allow(AdminNode node, AdminRequest request) {
        String index = request.path("index");
        if (!index.matches("\\d{1,18}") || !node.admin().allow(Long.parseLong(index), request.timeout())) {
            throw Problem.badRequest("nothing to allow: no statements are blocked for log entry "
                    + index.replaceAll("\\W", "?") + ". GET /admin/skip lists the skipped entries.");
        }
        return node.admin().skipped();
    }

    /** Like {@link #allow}, but an entry whose statements aren't refused is no error. */
    static Object allowIfRefused(AdminNode node, AdminRequest request) {
        node.admin().allow(Long.parseLong(request.path("index")), request.timeout());
        return node.admin().skipped();
    }

    static Object removeConsumer(AdminNode node, AdminRequest request) {
        Object removed = node.admin().removeConsumer(request.path("consumer"), request.timeout());
        if (removed == null) {
            throw new ResponseStatusException(
                    HttpStatus.NOT_FOUND, "there is no such consumer. GET " + request.root() + "/changes lists them.");
        }
        return removed;
    }

    static Object rollBack(AdminNode node, AdminRequest request) {
        UUID id = transactionId(request);
        Object ended = node.admin().rollBack(id);
        if (ended == null) {
            throw new ResponseStatusException(
                    HttpStatus.NOT_FOUND, "transaction " + id + " is not open. It may have ended already.");
        }
        return ended;
    }

    private static UUID transactionId(AdminRequest request) {
        String id = request.path("id");
        if (!id.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}")) {
            throw Problem.badRequest("invalid transaction id. Use an id from GET /admin/transactions.");
        }
        return UUID.fromString(id);
    }
}
