package io.lightraft.app;

import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.NodeConfig;
import io.lightraft.common.DaemonThreads;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.NodeAddresses;
import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.server.NodeClient;
import io.lightraft.server.access.Login;
import io.lightraft.server.access.Users;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import okhttp3.Call;
import okhttp3.Headers;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adds a starting node to the cluster if it isn't a member yet, with the same call that an operator would make. So a
 * StatefulSet grows just by raising its replica count. This happens only if {@code lightraft.toml} describes all nodes
 * with one pattern. A node that is removed while it runs stays out until its next start.
 *
 * <p>A server has to ask, unlike an embedded node, because the leader's pattern doesn't say how many nodes there are.
 */
final class ClusterJoin {

    private static final Logger log = LoggerFactory.getLogger(ClusterJoin.class);
    private static final long PAUSE_MILLIS = 2_000;
    private static final long TIMEOUT_SECONDS = 10;
    /** The roles of a node that may have to be added: it is no member, or has no data yet. */
    private static final Set<NodeRole> OUTSIDE = Set.of(NodeRole.BLANK, NodeRole.REMOVED);

    private enum Outcome {
        JOINED,
        /** The node that was asked counts this one as a member, but may not have heard of a removal yet. */
        ALREADY_LISTED,
        FAILED
    }

    private final ClusterConfig cluster;
    private final Member self;
    private final boolean readReplica;
    private final Supplier<ReplicaStatus> status;
    private final NodeClient client;
    private final @Nullable String password;
    private final Thread thread;
    private final Set<String> refusals = new HashSet<>();
    /**
     * @param password the first user's password; null if no login is required
     */
    ClusterJoin(
            ClusterConfig cluster,
            NodeConfig node,
            Supplier<ReplicaStatus> status,
            NodeClient client,
            @Nullable String password) {
        this.cluster = cluster;
        this.self = node.member();
        this.readReplica = cluster.pattern() != null && cluster.pattern().isReadReplica(node.index());
        this.status = status;
        this.client = client;
        this.password = password;
        this.thread = new DaemonThreads(node.id(), "join").newThread(this::run);
    }

    void start() {
        if (cluster.pattern() != null) {
            thread.start();
        }
    }

    void stop() {
        thread.interrupt();
    }

    private void run() {
        try {
            do {
                Thread.sleep(PAUSE_MILLIS);
                if (OUTSIDE.contains(status.get().role()) && askAnyMember() == Outcome.JOINED) {
                    return; // asking again would undo a removal that came soon after
                }
            } while (status.get().leaderId() == null
                    || OUTSIDE.contains(status.get().role()));
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private Outcome askAnyMember() {
        return cluster.members().stream()
                .filter(other -> !other.nodeId().equals(self.nodeId()))
                .map(this::ask)
                .filter(outcome -> outcome != Outcome.FAILED)
                .findFirst()
                .orElse(Outcome.FAILED);
    }

    /** Asks another node to add this one if needed. */
    private Outcome ask(Member other) {
        try {
            JsonNode members =
                    send(other, "GET", "/nodes?nonvoters&ver=2", new byte[0]).path("nodes");
            if (members.valueStream().noneMatch(member -> member.path("leader").asBoolean())) {
                return Outcome.FAILED;
            }
            String id = self.nodeId().toString();
            if (members.valueStream()
                    .anyMatch(member -> member.path("id").asString().equals(id))) {
                return Outcome.ALREADY_LISTED;
            }
            ObjectNode request = JsonMapper.shared().valueToTree(NodeAddresses.of(self));
            request.put("staysLearner", readReplica);
            send(other, "POST", "/admin/members", JsonMapper.shared().writeValueAsBytes(request));
            log.info("this node has joined the cluster");
            return Outcome.JOINED;
        } catch (IOException | RuntimeException noAnswer) {
            log.debug("cannot send a join request to node {}: {}", other.nodeId(), noAnswer.toString());
            return Outcome.FAILED;
        }
    }

    /** Returns the answer to a call. A refusal is logged once, and thrown. */
    private JsonNode send(Member other, String method, String path, byte[] body) throws IOException {
        Headers.Builder headers = new Headers.Builder();
        if (password != null) {
            headers.add("Authorization", Login.basicHeader(Users.FIRST, password));
        }
        Call call = client.call(other.httpAddress(), method, path, headers, body);
        call.timeout().timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        try (Response answer = call.execute()) {
            String text = answer.body().string();
            if (answer.code() == 200) {
                return JsonMapper.shared().readTree(text);
            }
            if (refusals.add(text)) {
                // These are temporary: another node is being added, or the leader is changing.
                boolean passes = answer.code() == 409 || answer.code() >= 500;
                log.atLevel(passes ? Level.INFO : Level.WARN).log("this node cannot join the cluster yet: {}", text);
            }
            throw new IOException("status " + answer.code());
        }
    }
}
