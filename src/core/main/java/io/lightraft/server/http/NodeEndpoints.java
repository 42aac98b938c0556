package io.lightraft.server.http;

import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.ReplicaStatus.MemberStatus;
import io.lightraft.server.access.User;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

/**
 * {@code GET /status}, {@code /nodes} and {@code /leader}, by which rqlite's clients find the nodes of a cluster. For
 * people and monitoring there is {@code /actuator}.
 */
final class NodeEndpoints {

    private static final JsonMapper JSON = new JsonMapper();

    private final Supplier<ReplicaStatus> status;
    private final SqlEngine engine;

    NodeEndpoints(Supplier<ReplicaStatus> status, SqlEngine engine) {
        this.status = status;
        this.engine = engine;
    }

    /**
     * {@code GET /status}. With {@code key=store.leader} it answers only that part, or an empty object if there is
     * none.
     */
    void status(HttpServletRequest request, QueryString query, HttpServletResponse response) throws IOException {
        Object part = describe(status.get(), User.of(request) != null);
        String key = query.get("key");
        for (String name : key == null ? new String[0] : key.split("\\.")) {
            part = part instanceof Map<?, ?> map && map.containsKey(name) ? map.get(name) : Map.of();
        }
        answer(query, response, part);
    }

    /** {@code GET /nodes}: the voters by id. {@code nonvoters} adds the other members; {@code ver=2} gives a list. */
    void nodes(HttpServletRequest request, QueryString query, HttpServletResponse response) throws IOException {
        Map<String, Object> nodes = new TreeMap<>();
        members()
                .filter(member -> member.voter() || query.has("nonvoters"))
                .forEach(member -> nodes.put(id(member), describe(member, request.getScheme())));
        answer(query, response, "2".equals(query.get("ver")) ? Map.of("nodes", nodes.values()) : nodes);
    }

    void leader(HttpServletRequest request, QueryString query, HttpServletResponse response) throws IOException {
        MemberStatus leader = members()
                .filter(MemberStatus::leader)
                .findFirst()
                .orElseThrow(() -> new HttpError(HttpServletResponse.SC_SERVICE_UNAVAILABLE, "leader not found"));
        answer(query, response, describe(leader, request.getScheme()));
    }

    private Stream<MemberStatus> members() {
        return status.get().members().stream();
    }

    private static void answer(QueryString query, HttpServletResponse response, Object value) throws IOException {
        ObjectWriter writer = query.has("pretty") ? JSON.writerWithDefaultPrettyPrinter() : JSON.writer();
        response.setContentType("application/json; charset=utf-8");
        response.getOutputStream().write(writer.writeValueAsBytes(value));
    }

    private static String id(MemberStatus member) {
        return String.valueOf(member.member().nodeId());
    }

    /**
     * @param scheme the scheme of this port, which is the same on all nodes
     */
    private static Map<String, Object> describe(MemberStatus member, String scheme) {
        Map<String, Object> node = new LinkedHashMap<>();
        node.put("id", id(member));
        node.put("api_addr", scheme + "://" + member.member().httpAddress());
        node.put("addr", member.member().rpcAddress());
        node.put("version", FrontServlet.API_VERSION);
        node.put("voter", member.voter());
        node.put("reachable", !Boolean.FALSE.equals(member.reachable()));
        node.put("leader", member.leader());
        return node;
    }

    private Map<String, Object> describe(ReplicaStatus now, boolean hasUsers) {
        Instant start =
                Instant.ofEpochMilli(ManagementFactory.getRuntimeMXBean().getStartTime());
        return Map.of(
                "build", Map.of("version", FrontServlet.API_VERSION),
                "os", Map.of(),
                "runtime", Map.of("java", Runtime.version().toString()),
                "http", Map.of("auth", hasUsers ? "enabled" : "disabled"),
                "node",
                        Map.of(
                                "start_time",
                                start.toString(),
                                "uptime",
                                Duration.between(start, Instant.now()).toSeconds() + "s"),
                "extensions", Map.of("names", List.of()),
                "store", store(now));
    }

    private Map<String, Object> store(ReplicaStatus now) {
        Map<String, Object> leader = new LinkedHashMap<>(Map.of("node_id", "", "addr", ""));
        Map<String, Object> store = new LinkedHashMap<>();
        store.put("node_id", String.valueOf(now.nodeId()));
        now.members().forEach(member -> {
            if (member.member().nodeId().equals(now.nodeId())) {
                store.put("addr", member.member().rpcAddress());
            }
            if (member.leader()) {
                leader.put("node_id", id(member));
                leader.put("addr", member.member().rpcAddress());
            }
        });
        store.put("leader", leader);
        store.put("ready", now.ready());
        store.put("fsm_index", now.lastApplied());
        store.put("db_applied_index", now.lastApplied());
        store.put("raft", raft(now));
        store.put("sqlite3", Map.of("fk_constraints", enforcesForeignKeys() ? "enabled" : "disabled"));
        return store;
    }

    private static Map<String, Object> raft(ReplicaStatus now) {
        return Map.of(
                "state",
                switch (now.role()) {
                    case LEADER -> "Leader";
                    case CANDIDATE, PRE_CANDIDATE -> "Candidate";
                    default -> "Follower";
                },
                "voter",
                now.members().stream()
                        .anyMatch(member ->
                                member.voter() && member.member().nodeId().equals(now.nodeId())),
                "commit_index",
                now.commitIndex(),
                "applied_index",
                now.lastApplied(),
                "last_log_index",
                now.lastLogIndex(),
                "last_snapshot_index",
                now.snapshotIndex());
    }

    private boolean enforcesForeignKeys() {
        ReadOptions local = new ReadOptions(ReadLevel.NONE, null, Duration.ofSeconds(5));
        try (SqlSession session = new SqlSession(engine, local)) {
            return session.rows("PRAGMA foreign_keys").equals(List.of(List.of(1L)));
        }
    }
}
