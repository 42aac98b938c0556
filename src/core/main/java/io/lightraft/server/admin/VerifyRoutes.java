package io.lightraft.server.admin;

import io.lightraft.node.api.ContentHashes;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpMethod;

/**
 * {@code POST /admin/verify}: compares the content of all nodes at one log index, while writes go on.
 *
 * <p>The answer has {@code index}, {@code equal} (null if no difference is known, but some nodes have not answered
 * within {@code timeout}) and {@code unanswered} (the ids of those nodes). For each node it has {@code nodeId}, {@code
 * index}, {@code hash} (null if the node did not answer) and {@code equal} (whether its hash is that of a majority;
 * null if that is not known).
 */
final class VerifyRoutes {

    /** The default timeout. It is long, as every node reads its whole database. */
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(60);

    private final Function<Duration, ContentHashes> verify;

    VerifyRoutes(Function<Duration, ContentHashes> verify) {
        this.verify = verify;
    }

    List<AdminRoute> all() {
        return List.of(new AdminRoute(
                HttpMethod.POST, "verify", false, request -> json(verify.apply(request.timeoutOr(DEFAULT_TIMEOUT)))));
    }

    private static Map<String, @Nullable Object> json(ContentHashes hashes) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("index", hashes.index());
        json.put("equal", hashes.equal());
        json.put(
                "unanswered",
                hashes.nodes().stream()
                        .filter(node -> node.hash() == null)
                        .map(ContentHashes.OfNode::nodeId)
                        .toList());
        json.put(
                "nodes",
                hashes.nodes().stream().map(node -> json(node, hashes.index())).toList());
        return json;
    }

    private static Map<String, @Nullable Object> json(ContentHashes.OfNode node, long index) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("nodeId", node.nodeId());
        json.put("index", index);
        json.put("hash", node.hash());
        json.put("equal", node.equal());
        return json;
    }
}
