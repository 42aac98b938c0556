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
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Adds a starting node to the cluster if it isn't a member yet, with the same call that an operator would make. So a
 * StatefulSet grows just by raising its replica count. This happens only if {@code lightraft.toml} describes all nodes
 * with one pattern. A node that is removed while it runs stays out until its next start.
 */
final class ClusterJoin {

    private static final Logger log = LoggerFactory.getLogger(ClusterJoin.class);
    private static final long PAUSE_MILLIS = 2_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    /** The roles of a node that may have to be added: it is no member, or has no data yet. */
    private static final Set<NodeRole> OUTSIDE = Set.of(NodeRole.BLANK, NodeRole.REMOVED);

    private final ClusterConfig cluster;
    private final Member self;
    private final Supplier<ReplicaStatus> status;
    private final NodeClient client;
    private final @Nullable String password;
    private final Thread thread;
    private String lastRefusal = "";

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
                if (OUTSIDE.contains(status.get().role())) {
                    askAnyMember();
                }
            } while (status.get().leaderId() == null
                    || OUTSIDE.contains(status.get().role()));
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void askAnyMember() throws InterruptedException {
        for (Member other : cluster.members()) {
            if (!other.nodeId().equals(self.nodeId()) && ask(other)) {
                return;
            }
        }
    }

    /** Asks another node to add this one if needed. Returns whether this node is a member now, in that node's view. */
    private boolean ask(Member other) throws InterruptedException {
        try {
            HttpResponse<String> nodes =
                    send(request(other, "/nodes?nonvoters&ver=2").GET());
            if (nodes.statusCode() != 200) {
                if (nodes.statusCode() < 500) { // a wrong password, for example
                    logAnswer(nodes);
                }
                return false;
            }
            JsonNode members = JsonMapper.shared().readTree(nodes.body()).path("nodes");
            if (members.valueStream().noneMatch(member -> member.path("leader").asBoolean())) {
                return false;
            }
            if (members.valueStream()
                    .anyMatch(member ->
                            member.path("id").asString().equals(self.nodeId().toString()))) {
                return true;
            }
            HttpResponse<String> added = send(request(other, "/admin/members")
                    .POST(BodyPublishers.ofString(JsonMapper.shared().writeValueAsString(NodeAddresses.of(self)))));
            logAnswer(added);
            return added.statusCode() == 200;
        } catch (IOException | RuntimeException noAnswer) {
            log.debug("cannot send a join request to node {}: {}", other.nodeId(), noAnswer.toString());
            return false;
        }
    }

    private void logAnswer(HttpResponse<String> answer) {
        if (answer.statusCode() == 200) {
            log.info("this node has joined the cluster");
        } else if (!answer.body().equals(lastRefusal)) {
            lastRefusal = answer.body();
            // These are temporary: another node is being added, or the leader is changing.
            boolean passes = answer.statusCode() == 409 || answer.statusCode() >= 500;
            log.atLevel(passes ? Level.INFO : Level.WARN).log("this node cannot join the cluster yet: {}", lastRefusal);
        }
    }

    private HttpRequest.Builder request(Member other, String path) throws IOException {
        HttpRequest.Builder request = client.to(other.httpAddress(), path);
        if (password != null) {
            request.header("Authorization", Login.basicHeader(Users.FIRST, password));
        }
        return request;
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return client.http().send(request.timeout(TIMEOUT).build(), BodyHandlers.ofString());
    }
}
