package io.lightraft.server.admin;

import io.lightraft.common.NodeId;
import io.lightraft.node.Replica;
import io.lightraft.sql.api.Registrar;
import io.lightraft.sql.apply.RefusedStatements;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.springframework.http.HttpMethod;
import tools.jackson.databind.JsonNode;

/**
 * The calls below {@code /admin} about entries of the log that no node can apply.
 *
 * <pre>
 *   GET    /admin/skip          lists the skipped entries, with the statements that are refused since then
 *   POST   /admin/skip          {"index":17,"missing":[2]}: cancels or skips entry 17, though node 2 can't say if it applied it
 *   DELETE /admin/skip/{index}  allows that entry's statements again
 * </pre>
 */
final class SkipRoutes {

    /** The default timeout of a skip. The other nodes have to learn of it, and write it to their disks. */
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    private final Replica<?> replica;
    private final Supplier<Map<String, String>> registry;
    private final Registrar registrar;

    SkipRoutes(Replica<?> replica, Supplier<Map<String, String>> registry, Registrar registrar) {
        this.replica = replica;
        this.registry = registry;
        this.registrar = registrar;
    }

    List<AdminRoute> all() {
        return List.of(
                new AdminRoute(HttpMethod.GET, "skip", false, request -> leftOut()),
                new AdminRoute(HttpMethod.POST, "skip", false, this::skip),
                new AdminRoute(HttpMethod.DELETE, "skip/{index}", false, this::allow));
    }

    private Map<String, Object> leftOut() {
        List<Map<String, Object>> entries = new ArrayList<>();
        RefusedStatements.list(registry.get()).forEach((index, texts) -> {
            Map<String, Object> entry = new LinkedHashMap<>();
            entry.put("index", index);
            entry.put("refused", List.copyOf(texts.values()));
            entries.add(entry);
        });
        return Map.of("entries", entries);
    }

    private Object skip(AdminRequest request) throws Exception {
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
        replica.skip(index.asLong(), nodes, request.timeoutOr(DEFAULT_TIMEOUT)).get();
        return leftOut();
    }

    private Object allow(AdminRequest request) {
        String text = request.path("index");
        Map<String, String> refused = text.matches("\\d{1,18}")
                ? RefusedStatements.list(registry.get()).get(Long.valueOf(text))
                : null;
        if (refused == null) {
            throw Problem.badRequest("no statements of an entry with index " + text.replaceAll("\\W", "?")
                    + " are refused. See GET /admin/skip.");
        }
        refused.keySet().forEach(name -> registrar.register(name, null, request.timeout()));
        return leftOut();
    }
}
