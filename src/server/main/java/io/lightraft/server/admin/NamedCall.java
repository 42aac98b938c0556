package io.lightraft.server.admin;

import static java.util.Objects.requireNonNull;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.MemberRequest;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

/**
 * A forwarded call as the starter of release 0c51c8cd sends and expects it: one of six kinds. This maps them to and from
 * the routes of {@link AdminCalls}. A new call needs nothing here, and the class can go when no cluster is upgraded from
 * that release any more.
 *
 * @param kind null for a call that the release doesn't have
 */
record NamedCall(
        @Nullable Kind kind,
        @Nullable NodeId nodeId,
        @Nullable UUID transaction) {

    enum Kind {
        ADD("POST /admin/members"),
        REMOVE("DELETE /admin/members/{id}"),
        LEAD("POST /admin/leader"),
        TRANSACTIONS("GET /admin/transactions"),
        ROLLBACK("DELETE /admin/transactions/{id}"),
        COPY("POST /admin/backup");

        private final String route;

        Kind(String route) {
            this.route = route;
        }
    }

    static NamedCall of(AdminRequest request) {
        if (request.route().equals("POST /admin/members/change")) { // the starter allows it for one node only
            MemberRequest change = MemberBodies.change(request.json());
            return change.add().isEmpty()
                    ? new NamedCall(Kind.REMOVE, change.remove().get(0), null)
                    : new NamedCall(Kind.ADD, change.add().get(0).nodeId(), null);
        }
        return Stream.of(Kind.values())
                .filter(kind -> kind.route.equals(request.route()))
                .findAny()
                .map(kind -> of(kind, request))
                .orElse(new NamedCall(null, null, null));
    }

    private static NamedCall of(Kind kind, AdminRequest request) {
        return switch (kind) {
            case ADD -> new NamedCall(kind, MemberBodies.node(request.json()).nodeId(), null);
            case REMOVE -> new NamedCall(kind, request.pathNodeId(), null);
            case LEAD -> new NamedCall(kind, request.nodeId(), null);
            case ROLLBACK -> new NamedCall(kind, null, OperationActions.transactionId(request));
            case TRANSACTIONS, COPY -> new NamedCall(kind, null, null);
        };
    }

    /** Returns the request that it stands for. Each route takes the argument from where it expects it. */
    AdminRequest request(Duration timeout, int hops) {
        String id = nodeId != null ? Integer.toString(nodeId.index()) : String.valueOf(transaction);
        String body = nodeId != null ? "{\"nodeId\":" + id + "}" : "{}";
        return new AdminRequest(requireNonNull(kind).route, Map.of("id", id), new Origin.Direct(body, timeout, hops));
    }

    /** Whether that release expects an answer without a result in place of this failure; see {@link #emptyAnswer}. */
    boolean isAnsweredEmpty(ResponseStatusException failure) {
        return kind == Kind.ROLLBACK && failure.getStatusCode().isSameCodeAs(HttpStatus.NOT_FOUND);
    }

    /** Returns what that release means by no result: the transaction is not open, or the sender knows the backup's status. */
    Object emptyAnswer(AdminNode node) {
        if (kind == Kind.ROLLBACK) {
            throw OperationActions.notOpen(requireNonNull(transaction));
        }
        return kind == Kind.COPY ? BackupActions.statusAfterCopy(node) : Map.of();
    }
}
