package io.lightraft.embedded.actuator;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lightraft.backup.dump.Backups;
import io.lightraft.backup.save.BackupStatus;
import io.lightraft.backup.save.ContinuousBackup;
import io.lightraft.common.NodeId;
import io.lightraft.embedded.EmbeddedAdmin;
import io.lightraft.embedded.EmbeddedNode;
import io.lightraft.jdbc.hrana.LocalNode;
import io.lightraft.node.api.LeaseMode;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.server.admin.ClusterAdmin;
import io.lightraft.server.console.ClusterView;
import io.lightraft.sql.ClusterCommands;
import io.lightraft.sql.Database;
import io.lightraft.sql.api.ReadOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.util.MimeTypeUtils;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * {@code /actuator/lightraft}: the operations for managing the cluster.
 *
 * <pre>
 * GET  /actuator/lightraft/cluster                the state of all nodes, with a summary
 * GET  /actuator/lightraft/statements             what each statement has cost the cluster
 * GET  /actuator/lightraft/slow                   the slow statements of all nodes
 * POST /actuator/lightraft/vacuum                 shrinks this instance's file
 * GET  /actuator/lightraft/backup                 the database, as a SQLite file
 * GET  /actuator/lightraft/backups                the status of the continuous backup
 * POST /actuator/lightraft/backups                makes and verifies a database copy for it
 * GET  /actuator/lightraft/transactions           the open transactions
 * POST /actuator/lightraft/rollback {"id": "…"}     ends one of them
 * GET  /actuator/lightraft/changes                the change feed and its consumers
 * POST /actuator/lightraft/forget   {"consumer": "mail"}   removes a consumer
 * GET  /actuator/lightraft/leases                 who may hold a read lease
 * POST /actuator/lightraft/leases   {"readLeases": "all"}  changes that
 * POST /actuator/lightraft/statistics {"autoAnalyze": false}   switches the planner's automatic statistics
 * POST /actuator/lightraft/verify                 compares the content of all nodes
 * POST /actuator/lightraft/trust    {"nodeId": 1}   rebuilds the nodes that differ from it
 * POST /actuator/lightraft/leader   {"nodeId": 1}   transfers leadership
 * POST /actuator/lightraft/remove   {"nodeId": 2}   removes a node
 * POST /actuator/lightraft/add      {"nodeId": 2}   adds a node listed in lightraft.nodes
 * POST /actuator/lightraft/skip     {"index": 17}   skips an entry that no node can apply
 * POST /actuator/lightraft/allow    {"index": 17}   accepts that entry's statements again
 * </pre>
 *
 * <p>Each answers with the result of its operation in {@link ClusterAdmin}. A POST also repeats what was done.
 */
@Endpoint(id = "lightraft")
public final class LightraftEndpoint {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration MAX_TIMEOUT = Duration.ofDays(1);

    private static final List<String> REPORTS =
            List.of("cluster", "statements", "slow", "transactions", "changes", "backups", "leases");

    @JsonInclude(JsonInclude.Include.NON_NULL)
    private record Done(
            String done, @Nullable Integer nodeId, @Nullable Long index) {}

    private record Refusal(int status, String detail) {}

    private final EmbeddedNode node;

    LightraftEndpoint(EmbeddedNode node) {
        this.node = node;
    }

    /**
     * Downloads a backup of the database, or returns one of the reports.
     *
     * @return null (a 404) for any other path, and for a backup if the node is not running
     */
    @ReadOperation(produces = {"application/octet-stream", "application/json"})
    public @Nullable Object read(@Selector String what) throws IOException {
        if (REPORTS.contains(what)) {
            WebEndpointResponse<?> reply = attempt(() -> switch (what) {
                case "cluster" -> reply(200, part(ClusterView.class).state());
                case "statements" -> reply(200, part(ClusterView.class).statements());
                case "slow" -> reply(200, part(ClusterView.class).slowStatements());
                case "backups" -> backups(false);
                case "leases" -> reply(200, leases());
                case "changes" -> reply(200, part(ClusterAdmin.class).changes(TIMEOUT));
                default -> reply(200, part(EmbeddedAdmin.class).transactions(TIMEOUT));
            });
            return new WebEndpointResponse<>(reply.getBody(), reply.getStatus(), MimeTypeUtils.APPLICATION_JSON);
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
     * @param consumer the consumer of changes to remove
     * @param readLeases who may hold a read lease: none, leader or all
     * @param autoAnalyze whether the leader keeps the planner's statistics current
     * @param timeout how long verify, vacuum or an operation on a node may take, such as {@code 20m}
     */
    @WriteOperation
    public WebEndpointResponse<?> run(
            @Selector String operation,
            @Nullable Integer nodeId,
            @Nullable Long index,
            @Nullable String missing,
            @Nullable UUID id,
            @Nullable String consumer,
            @Nullable String readLeases,
            @Nullable Boolean autoAnalyze,
            @Nullable Duration timeout) {
        Duration time = Objects.requireNonNullElse(timeout, TIMEOUT);
        if (time.isNegative() || time.isZero() || time.compareTo(MAX_TIMEOUT) > 0) {
            return refusal(400, "the timeout must be positive, and at most a day. Send {\"timeout\": \"20m\"}");
        }
        return attempt(() -> switch (operation) {
            case "verify" -> reply(200, part(ClusterAdmin.class).verify(time));
            case "vacuum" -> reply(200, part(ClusterAdmin.class).vacuum(time), new Done("vacuum", null, null));
            case "backups" -> backups(true);
            case "leader", "remove", "add", "trust" ->
                nodeId == null
                        ? refusal(400, "the node id is missing. Send {\"nodeId\": 1}")
                        : reply(200, onNode(operation, nodeId, time), new Done(operation, nodeId, null));
            case "skip", "allow" ->
                index == null
                        ? refusal(400, "the index of the log entry is missing. Send {\"index\": 17}")
                        : reply(200, onEntry(operation, index, missing), new Done(operation, null, index));
            case "rollback" ->
                id == null ? refusal(400, "the transaction id is missing. Send {\"id\": \"…\"}") : rollBack(id);
            case "forget" ->
                consumer == null
                        ? refusal(400, "the consumer is missing. Send {\"consumer\": \"mail\"}")
                        : forget(consumer);
            case "leases" ->
                readLeases == null
                        ? refusal(400, "the value is missing. Send {\"readLeases\": \"all\"}")
                        : changeLeases(readLeases);
            case "statistics" ->
                autoAnalyze == null
                        ? refusal(400, "the value is missing. Send {\"autoAnalyze\": false}")
                        : switchStatistics(autoAnalyze);
            default ->
                refusal(
                        404,
                        "unknown operation. Use verify, trust, vacuum, backups, leader, add, remove, skip, allow, rollback, forget, leases or statistics.");
        });
    }

    private WebEndpointResponse<?> backups(boolean copy) {
        EmbeddedAdmin admin = part(EmbeddedAdmin.class);
        ContinuousBackup backup = node.part(ContinuousBackup.class);
        if (backup == null) {
            return refusal(404, "continuous backup is not configured on this instance. Set lightraft.backup.to.");
        }
        if (copy) {
            admin.askForCopy(TIMEOUT);
            return reply(200, backup.status(), new Done("backups", null, null));
        }
        BackupStatus status = backup.status();
        return status == null
                ? refusal(503, "the leader has not reported the backup's status yet. Retry in a second.")
                : reply(200, status);
    }

    private @Nullable Object onNode(String operation, int nodeId, Duration timeout) {
        EmbeddedAdmin admin = part(EmbeddedAdmin.class);
        return switch (operation) {
            case "add" -> admin.add(nodeId, timeout);
            case "trust" -> part(ClusterAdmin.class).trust(NodeId.of(nodeId), timeout);
            case "remove" -> admin.remove(nodeId, timeout);
            default -> admin.lead(NodeId.of(nodeId), timeout);
        };
    }

    private Object onEntry(String operation, long index, @Nullable String missing) {
        ClusterAdmin admin = part(ClusterAdmin.class);
        if (operation.equals("skip")) {
            return admin.skip(index, missing == null ? List.of() : nodeIds(missing), TIMEOUT);
        }
        admin.allow(index, TIMEOUT);
        return admin.skipped();
    }

    private WebEndpointResponse<?> rollBack(UUID id) {
        Object ended = part(EmbeddedAdmin.class).rollBack(id, TIMEOUT);
        return ended == null
                ? refusal(404, "transaction " + id + " is not open. It may have ended already.")
                : reply(200, ended, new Done("rollback", null, null));
    }

    private WebEndpointResponse<?> forget(String consumer) {
        Object removed = part(ClusterAdmin.class).removeConsumer(consumer, TIMEOUT);
        return removed == null
                ? refusal(404, "there is no such consumer. GET /actuator/lightraft/changes lists them.")
                : reply(200, removed, new Done("forget", null, null));
    }

    private WebEndpointResponse<?> changeLeases(String label) {
        part(Database.class)
                .commands()
                .changeSettings(
                        Map.of(LeaseMode.SETTING, LeaseMode.ofLabel(label).number()), TIMEOUT);
        return reply(200, leases(), new Done("leases", null, null));
    }

    private WebEndpointResponse<?> switchStatistics(boolean on) {
        part(Database.class).commands().changeSettings(Map.of(ClusterCommands.AUTO_ANALYZE, on ? 1L : 0L), TIMEOUT);
        return reply(200, Map.of(ClusterCommands.AUTO_ANALYZE, on), new Done("statistics", null, null));
    }

    private Map<String, String> leases() {
        long number =
                part(Database.class).commands().settings().getOrDefault(LeaseMode.SETTING, LeaseMode.NONE.number());
        return Map.of(LeaseMode.SETTING, LeaseMode.of(number).label());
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

    private static WebEndpointResponse<?> attempt(Supplier<WebEndpointResponse<?>> operation) {
        try {
            return operation.get();
        } catch (ReplicaException e) {
            return refusal(e instanceof ReplicaException.Stopped ? 503 : 409, e.getMessage());
        }
    }

    private static WebEndpointResponse<?> refusal(int status, @Nullable String detail) {
        return reply(status, new Refusal(status, String.valueOf(detail)));
    }

    /** Merges the fields of results. Our own mapper converts them, so the application's JSON settings don't apply. */
    private static WebEndpointResponse<?> reply(int status, @Nullable Object... results) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        for (Object result : results) {
            if (result != null) {
                fields.putAll(JsonMapper.shared().convertValue(result, new TypeReference<Map<String, Object>>() {}));
            }
        }
        return new WebEndpointResponse<>(fields, status);
    }
}
