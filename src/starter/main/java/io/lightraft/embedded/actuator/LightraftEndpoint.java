package io.lightraft.embedded.actuator;

import io.lightraft.backup.dump.Backups;
import io.lightraft.common.NodeId;
import io.lightraft.embedded.EmbeddedNode;
import io.lightraft.jdbc.hrana.LocalNode;
import io.lightraft.node.Replica;
import io.lightraft.node.api.ContentHashes;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.sql.Database;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.apply.RefusedStatements;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.transaction.TransactionServer;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.util.MimeTypeUtils;

/**
 * {@code /actuator/lightraft}: the operations for managing the cluster.
 *
 * <pre>
 * GET  /actuator/lightraft/backup                 the database, as a SQLite file
 * GET  /actuator/lightraft/transactions           the open transactions; only at the leader
 * POST /actuator/lightraft/rollback {"id": "…"}     ends one of them; only at the leader
 * POST /actuator/lightraft/verify                 compares the content of all nodes
 * POST /actuator/lightraft/leader   {"nodeId": 1}   transfers leadership
 * POST /actuator/lightraft/remove   {"nodeId": 2}   removes a node
 * POST /actuator/lightraft/add      {"nodeId": 2}   adds a node listed in lightraft.nodes
 * POST /actuator/lightraft/skip     {"index": 17}   skips an entry that no node can apply
 * POST /actuator/lightraft/allow    {"index": 17}   accepts that entry's statements again
 * </pre>
 */
@Endpoint(id = "lightraft")
public final class LightraftEndpoint {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Has a plain number as its id, because the application's JSON mapper may ignore the annotations of NodeId. */
    public record NodeHash(
            int nodeId, @Nullable String hash, @Nullable Boolean equal) {}

    private final EmbeddedNode node;

    LightraftEndpoint(EmbeddedNode node) {
        this.node = node;
    }

    /**
     * Downloads a backup of the database, or lists the transactions.
     *
     * @return null (a 404) for any other path, and for a backup if the node is not running
     */
    @ReadOperation(produces = {"application/octet-stream", "application/json"})
    public @Nullable Object read(@Selector String what) throws IOException {
        if (what.equals("transactions")) {
            try {
                return new WebEndpointResponse<>(transactions().report(), MimeTypeUtils.APPLICATION_JSON);
            } catch (ReplicaException e) {
                WebEndpointResponse<?> refusal = refusal(e);
                return new WebEndpointResponse<>(
                        refusal.getBody(), refusal.getStatus(), MimeTypeUtils.APPLICATION_JSON);
            }
        }
        Backups backups = node.part(Backups.class);
        return what.equals("backup") && backups != null
                ? BackupStream.of(backups.take(ReadOptions.DEFAULT, false))
                : null;
    }

    /**
     * Runs one of the POST operations.
     *
     * @param nodeId the node to act on, by its index in {@code lightraft.nodes}
     * @param index the index of the log entry to act on
     * @param missing the nodes that can no longer report whether they applied that entry. Written as {@code 1,2},
     *     because an endpoint takes no lists.
     * @param id the transaction to roll back
     */
    @WriteOperation
    public WebEndpointResponse<Map<String, @Nullable Object>> run(
            @Selector String operation,
            @Nullable Integer nodeId,
            @Nullable Long index,
            @Nullable String missing,
            @Nullable UUID id) {
        try {
            return switch (operation) {
                case "verify" ->
                    new WebEndpointResponse<>(
                            verified(part(Database.class).commands().hashContent(TIMEOUT)));
                case "leader" -> onNode(operation, nodeId, node::lead);
                case "remove" -> onNode(operation, nodeId, node::remove);
                case "add" -> onNode(operation, nodeId, node::add);
                case "skip", "allow" ->
                    index == null
                            ? refusal(400, "the index of the log entry is missing. Send {\"index\": 17}")
                            : skipOrAllow(operation, index, missing == null ? List.of() : nodeIds(missing));
                case "rollback" -> rollBack(id);
                default ->
                    refusal(
                            404,
                            "unknown operation. Valid operations: verify, leader, add, remove, skip, allow and"
                                    + " rollback");
            };
        } catch (ReplicaException e) {
            return refusal(e);
        }
    }

    private TransactionServer transactions() {
        ReplicaStatus status = part(Replica.class).status();
        if (!status.nodeId().equals(status.leaderId())) {
            throw new ReplicaException.NoLeader(
                    status.leaderId() == null
                            ? "no leader is known, so no transaction is open."
                            : "transactions run on the leader. Send this request to node " + status.leaderId() + ".");
        }
        return part(TransactionServer.class);
    }

    private WebEndpointResponse<Map<String, @Nullable Object>> rollBack(@Nullable UUID id) {
        if (id == null) {
            return refusal(400, "the id of the transaction is missing: {\"id\": \"…\"}");
        }
        return transactions().rollBack(id) == null
                ? refusal(404, "transaction " + id + " is not open. It may have ended already.")
                : new WebEndpointResponse<>(Map.of("done", "rollback", "id", id));
    }

    private static List<NodeId> nodeIds(String text) {
        return Pattern.compile("\\d{1,9}")
                .matcher(text)
                .results()
                .map(number -> NodeId.of(Integer.parseInt(number.group())))
                .toList();
    }

    private <T> T part(Class<T> type) {
        T part = node.part(type);
        if (part == null) {
            throw new ReplicaException.Stopped(LocalNode.NOT_RUNNING);
        }
        return part;
    }

    private static WebEndpointResponse<Map<String, @Nullable Object>> onNode(
            String operation, @Nullable Integer nodeId, BiConsumer<Integer, Duration> action) {
        if (nodeId == null) {
            return refusal(400, "the node id is missing. Send {\"nodeId\": 1}");
        }
        action.accept(nodeId, TIMEOUT);
        return new WebEndpointResponse<>(Map.of("done", operation, "nodeId", nodeId));
    }

    private WebEndpointResponse<Map<String, @Nullable Object>> skipOrAllow(
            String operation, long index, List<NodeId> missing) {
        if (operation.equals("skip")) {
            Replica<?> replica = part(Replica.class);
            await(replica.skip(index, missing, TIMEOUT));
        } else {
            Map<String, String> refused = RefusedStatements.list(
                            part(SqliteStateMachine.class).registry())
                    .getOrDefault(index, Map.of());
            refused.keySet().forEach(name -> part(Database.class).commands().register(name, null, TIMEOUT));
        }
        return new WebEndpointResponse<>(Map.of("done", operation, "index", index));
    }

    private static void await(CompletableFuture<Void> done) {
        try {
            done.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof ReplicaException reason
                    ? reason
                    : new ReplicaException.OutcomeUnknown("not all nodes answered in time. Retry.");
        }
    }

    private static Map<String, @Nullable Object> verified(ContentHashes hashes) {
        Map<String, @Nullable Object> answer = new LinkedHashMap<>();
        answer.put("index", hashes.index());
        answer.put("equal", hashes.equal());
        answer.put(
                "nodes",
                hashes.nodes().stream()
                        .map(one -> new NodeHash(one.nodeId().index(), one.hash(), one.equal()))
                        .toList());
        return answer;
    }

    private static WebEndpointResponse<Map<String, @Nullable Object>> refusal(ReplicaException e) {
        return refusal(e instanceof ReplicaException.Stopped ? 503 : 409, e.getMessage());
    }

    private static WebEndpointResponse<Map<String, @Nullable Object>> refusal(int status, @Nullable String reason) {
        return new WebEndpointResponse<>(Map.of("detail", String.valueOf(reason)), status);
    }
}
