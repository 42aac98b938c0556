package io.lightraft.embedded.actuator;

import io.lightraft.backup.dump.Backups;
import io.lightraft.embedded.EmbeddedAdmin;
import io.lightraft.embedded.EmbeddedNode;
import io.lightraft.jdbc.hrana.LocalNode;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.server.admin.ActuatorOperation;
import io.lightraft.server.admin.ActuatorOperation.Argument;
import io.lightraft.server.admin.AdminNode;
import io.lightraft.sql.api.ReadOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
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
import org.springframework.web.server.ResponseStatusException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * {@code /actuator/lightraft}: the admin calls that have a name as an {@link ActuatorOperation}, and at {@code GET backup}
 * the database as a SQLite file. Each answers with the result of its call. A POST also repeats what was done.
 */
@Endpoint(id = "lightraft")
public final class LightraftEndpoint {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration MAX_TIMEOUT = Duration.ofDays(1);

    private static final Pattern NODE_IDS = Pattern.compile(" *(\\d{1,9}( *, *\\d{1,9}){0,999} *)?");

    /** The arguments that the answer to a POST repeats. */
    private static final List<Argument> REPEATED = List.of(Argument.NODE_ID, Argument.INDEX);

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
        ActuatorOperation report = ActuatorOperation.reports().get(what);
        if (report != null) {
            WebEndpointResponse<?> reply = attempt(() -> reply(200, report.run(this::parts, Map.of(), TIMEOUT)));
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
     * @param timeout how long the operation may take, such as {@code 20m}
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
        ActuatorOperation change = ActuatorOperation.changes().get(operation);
        if (change == null) {
            return refusal(
                    404,
                    "unknown operation. Use one of: "
                            + String.join(", ", ActuatorOperation.changes().keySet()) + ".");
        }
        if (missing != null && !NODE_IDS.matcher(missing).matches()) {
            return refusal(400, "missing must be a list of node ids. Send {\"missing\": \"1,2\"}");
        }
        Map<Argument, @Nullable Object> arguments = new EnumMap<>(Argument.class);
        arguments.put(Argument.NODE_ID, nodeId);
        arguments.put(Argument.INDEX, index);
        arguments.put(Argument.MISSING, missing == null ? null : nodeIds(missing));
        arguments.put(Argument.ID, id);
        arguments.put(Argument.CONSUMER, consumer);
        arguments.put(Argument.READ_LEASES, readLeases);
        arguments.put(Argument.AUTO_ANALYZE, autoAnalyze);

        Map<String, @Nullable Object> done = new LinkedHashMap<>(Map.of("done", operation));
        REPEATED.stream().filter(change::takes).forEach(argument -> done.put(argument.key(), arguments.get(argument)));
        return attempt(() -> reply(200, change.run(this::parts, arguments, time), done));
    }

    private static List<Integer> nodeIds(String text) {
        return Pattern.compile("\\d{1,9}")
                .matcher(text)
                .results()
                .map(number -> Integer.parseInt(number.group()))
                .toList();
    }

    private AdminNode parts() {
        EmbeddedAdmin admin = node.part(EmbeddedAdmin.class);
        if (admin == null) {
            throw new ReplicaException.Stopped(LocalNode.NOT_RUNNING);
        }
        return admin.parts();
    }

    private static WebEndpointResponse<?> attempt(Supplier<WebEndpointResponse<?>> operation) {
        try {
            return operation.get();
        } catch (ResponseStatusException e) {
            return refusal(e.getStatusCode().value(), e.getReason());
        } catch (ReplicaException e) {
            return refusal(e instanceof ReplicaException.Stopped ? 503 : 409, e.getMessage());
        }
    }

    private static WebEndpointResponse<?> refusal(int status, @Nullable String detail) {
        return reply(status, new Refusal(status, String.valueOf(detail)));
    }

    /** Merges the fields of results. Our own mapper converts them, so the application's JSON settings don't apply. */
    private static WebEndpointResponse<?> reply(int status, Object... results) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        for (Object result : results) {
            fields.putAll(JsonMapper.shared().convertValue(result, new TypeReference<Map<String, Object>>() {}));
        }
        return new WebEndpointResponse<>(fields, status);
    }
}
