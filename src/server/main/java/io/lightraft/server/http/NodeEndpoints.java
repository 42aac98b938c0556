package io.lightraft.server.http;

import static io.lightraft.server.http.CommonParameters.PRETTY;
import static io.lightraft.server.http.CommonParameters.TIMEOUT;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.ReplicaStatus.MemberStatus;
import io.lightraft.server.access.User;
import io.lightraft.server.parameter.Arguments;
import io.lightraft.server.parameter.Parameter;
import io.lightraft.server.parameter.Parameters;
import io.lightraft.sql.SqlEngine;
import io.lightraft.sql.SqlSession;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

/**
 * {@code GET /status}, {@code /nodes} and {@code /leader}, by which rqlite's clients find the nodes of a cluster. For
 * people and monitoring there is {@code /actuator}.
 */
record NodeEndpoints(Supplier<ReplicaStatus> status, SqlEngine engine) {

    private static final Parameter<String> KEY = Parameter.text("key");
    private static final Parameter<Boolean> NON_VOTERS = Parameter.flag("nonvoters");
    private static final Parameter<String> VERSION = Parameter.choice("ver", "1", "2");

    /** rqlite-js sends the options of its own call as {@code q[useLeader]=true}. */
    static final Parameters STATUS = Parameters.of(KEY, PRETTY, Parameter.texts("q", Parameter.Type.OBJECT));

    /** Nothing is asked of other nodes, so any timeout is met. */
    static final Parameters NODES = Parameters.of(NON_VOTERS, VERSION, PRETTY, TIMEOUT);

    static final Parameters LEADER = Parameters.of(PRETTY, TIMEOUT);

    // The components have rqlite's field names.

    private record NodeInfo(
            String id,
            String api_addr,
            String addr,
            String version,
            boolean voter,
            boolean reachable,
            boolean leader) {}

    private record NodeList(Collection<NodeInfo> nodes) {}

    private record Status(
            Map<String, String> build,
            Map<String, String> os,
            Map<String, String> runtime,
            Map<String, String> http,
            Uptime node,
            Map<String, List<String>> extensions,
            Store store) {}

    private record Uptime(String start_time, String uptime) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    private record Store(
            String node_id,
            @Nullable String addr,
            Leader leader,
            boolean ready,
            long fsm_index,
            long db_applied_index,
            Raft raft,
            Map<String, String> sqlite3) {}

    private record Leader(String node_id, String addr) {}

    private record Raft(
            String state,
            boolean voter,
            long commit_index,
            long applied_index,
            long last_log_index,
            long last_snapshot_index) {}

    /**
     * {@code GET /status}. With {@code key=store.leader} it answers only that part, or an empty object if there is
     * none.
     */
    void status(HttpServletRequest request, Arguments query, HttpServletResponse response) throws IOException {
        JsonNode part = JsonMapper.shared().valueToTree(describe(status.get(), User.of(request) != null));
        String key = query.get(KEY);
        for (String name : key == null ? new String[0] : key.split("\\.")) {
            part = part.has(name) ? part.get(name) : JsonMapper.shared().createObjectNode();
        }
        answer(query, response, part);
    }

    /** {@code GET /nodes}: the voters by id. {@code nonvoters} adds the other members; {@code ver=2} gives a list. */
    void nodes(HttpServletRequest request, Arguments query, HttpServletResponse response) throws IOException {
        Map<String, NodeInfo> nodes = new TreeMap<>();
        members()
                .filter(member -> member.voter() || query.isOn(NON_VOTERS))
                .forEach(member -> nodes.put(id(member), describe(member, request.getScheme())));
        answer(query, response, "2".equals(query.get(VERSION)) ? new NodeList(nodes.values()) : nodes);
    }

    void leader(HttpServletRequest request, Arguments query, HttpServletResponse response) throws IOException {
        MemberStatus leader = members()
                .filter(MemberStatus::leader)
                .findFirst()
                .orElseThrow(() -> new HttpError(HttpServletResponse.SC_SERVICE_UNAVAILABLE, "leader not found"));
        answer(query, response, describe(leader, request.getScheme()));
    }

    private Stream<MemberStatus> members() {
        return status.get().members().stream();
    }

    private static void answer(Arguments query, HttpServletResponse response, Object value) throws IOException {
        ObjectWriter writer = query.isOn(PRETTY)
                ? JsonMapper.shared().writerWithDefaultPrettyPrinter()
                : JsonMapper.shared().writer();
        response.setContentType("application/json; charset=utf-8");
        response.getOutputStream().write(writer.writeValueAsBytes(value));
    }

    private static String id(MemberStatus member) {
        return String.valueOf(member.member().nodeId());
    }

    /**
     * @param scheme the scheme of this port, which is the same on all nodes
     */
    private static NodeInfo describe(MemberStatus member, String scheme) {
        return new NodeInfo(
                id(member),
                scheme + "://" + member.member().httpAddress(),
                member.member().rpcAddress(),
                FrontServlet.API_VERSION,
                member.voter(),
                !Boolean.FALSE.equals(member.reachable()),
                member.leader());
    }

    private Status describe(ReplicaStatus now, boolean hasUsers) {
        Instant start =
                Instant.ofEpochMilli(ManagementFactory.getRuntimeMXBean().getStartTime());
        return new Status(
                Map.of("version", FrontServlet.API_VERSION),
                Map.of(),
                Map.of("java", Runtime.version().toString()),
                Map.of("auth", hasUsers ? "enabled" : "disabled"),
                new Uptime(
                        start.toString(), Duration.between(start, Instant.now()).toSeconds() + "s"),
                Map.of("names", List.of()),
                store(now));
    }

    private Store store(ReplicaStatus now) {
        MemberStatus self = null;
        Leader leader = new Leader("", "");
        for (MemberStatus member : now.members()) {
            self = member.member().nodeId().equals(now.nodeId()) ? member : self;
            leader = member.leader() ? new Leader(id(member), member.member().rpcAddress()) : leader;
        }
        String state = switch (now.role()) {
            case LEADER -> "Leader";
            case CANDIDATE, PRE_CANDIDATE -> "Candidate";
            default -> "Follower";
        };
        boolean voter = self != null && self.voter();
        return new Store(
                String.valueOf(now.nodeId()),
                self == null ? null : self.member().rpcAddress(),
                leader,
                now.ready(),
                now.lastApplied(),
                now.lastApplied(),
                new Raft(state, voter, now.commitIndex(), now.lastApplied(), now.lastLogIndex(), now.snapshotIndex()),
                Map.of("fk_constraints", enforcesForeignKeys() ? "enabled" : "disabled"));
    }

    private boolean enforcesForeignKeys() {
        ReadOptions local = new ReadOptions(ReadLevel.NONE, null, Duration.ofSeconds(5));
        try (SqlSession session = new SqlSession(engine, local)) {
            return session.rows("PRAGMA foreign_keys").equals(List.of(List.of(1L)));
        }
    }
}
