package io.lightraft.server.admin;

import io.lightraft.common.FileSizes;
import io.lightraft.common.NodeId;
import io.lightraft.node.Replica;
import io.lightraft.node.api.MemberRequest;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.ReplicaStatus.MemberStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.springframework.http.HttpMethod;

/** The calls below {@code /admin} that show and change the members and the leader. */
final class MemberRoutes {

    private final Replica<?> replica;

    MemberRoutes(Replica<?> replica) {
        this.replica = replica;
    }

    List<AdminRoute> all() {
        return List.of(
                new AdminRoute(HttpMethod.GET, "members", false, request -> members()),
                new AdminRoute(
                        HttpMethod.POST,
                        "members",
                        true,
                        request -> change(request, MemberRequest.add(MemberBodies.node(request.json())))),
                new AdminRoute(
                        HttpMethod.POST,
                        "members/change",
                        true,
                        request -> change(request, MemberBodies.change(request.json()))),
                new AdminRoute(
                        HttpMethod.DELETE,
                        "members/{id}",
                        true,
                        request -> change(request, MemberRequest.remove(request.pathNodeId()))),
                new AdminRoute(
                        HttpMethod.POST,
                        "members/{id}/promote",
                        true,
                        request -> change(request, MemberRequest.promote(request.pathNodeId()))),
                new AdminRoute(
                        HttpMethod.POST,
                        "members/{id}/demote",
                        true,
                        request -> change(request, MemberRequest.demote(request.pathNodeId()))),
                new AdminRoute(HttpMethod.POST, "leader", true, this::transfer),
                new AdminRoute(HttpMethod.POST, "snapshot", false, this::snapshot),
                new AdminRoute(HttpMethod.POST, "vacuum", false, this::vacuum));
    }

    private Object members() {
        ReplicaStatus now = replica.status();
        Map<String, Object> answer = new LinkedHashMap<>();
        answer.put("leaderId", now.leaderId());
        answer.put("term", now.term());
        answer.put("members", now.members().stream().map(MemberRoutes::member).toList());
        return answer;
    }

    private static Map<String, Object> member(MemberStatus member) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("nodeId", member.member().nodeId());
        fields.put("role", member.role());
        fields.put("leader", member.leader());
        fields.put("clientAddress", member.member().clientAddress());
        fields.put("rpcAddress", member.member().rpcAddress());
        fields.put("httpAddress", member.member().httpAddress());
        if (member.member().staysLearner()) {
            fields.put("staysLearner", true);
        }
        if (member.reachable() != null) {
            fields.put("reachable", member.reachable());
        }
        return fields;
    }

    private Object change(AdminRequest request, MemberRequest wish) throws Exception {
        replica.changeMembers(wish, request.timeout()).get();
        return members();
    }

    private Object transfer(AdminRequest request) throws Exception {
        NodeId to = request.nodeId();
        replica.transferLeadership(to, request.timeout()).get();
        return Map.of("leaderId", to);
    }

    private Object vacuum(AdminRequest request) throws Exception {
        FileSizes sizes = replica.maintenance().rewriteFile(request.timeout()).get();
        Map<String, Object> answer = new LinkedHashMap<>();
        answer.put("bytesBefore", sizes.bytesBefore());
        answer.put("bytesAfter", sizes.bytesAfter());
        return answer;
    }

    private Object snapshot(AdminRequest request) throws Exception {
        return Map.of(
                "index", replica.maintenance().takeSnapshot(request.timeout()).get());
    }
}
