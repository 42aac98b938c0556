package io.lightraft.cli.shell;

import io.lightraft.cli.remote.RemoteCommand.Node;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.MemberRole;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.ReplicaStatus.MemberStatus;
import io.lightraft.server.MemberInfo;
import io.lightraft.server.http.actuator.RaftEndpoint;
import java.io.IOException;
import okhttp3.Response;
import tools.jackson.databind.DeserializationFeature;

/** Reads a node's status over HTTP, for {@code .status} and {@code .nodes}. */
final class NodeStatus {

    private NodeStatus() {}

    static ReplicaStatus fetch(Node node) throws IOException {
        RaftEndpoint.Descriptor raft;
        try (Response response = node.send("/actuator/raft", null)) {
            raft = RemoteStream.JSON
                    .forType(RaftEndpoint.Descriptor.class)
                    .without(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                    .readValue(ClusterConnection.json(response));
        }
        try (Response ready = node.send("/readyz", null);
                Response live = node.send("/livez", null)) {
            Integer leader = raft.leaderId();
            return new ReplicaStatus(
                    NodeId.of(raft.nodeId()),
                    raft.role(),
                    raft.term(),
                    leader == null ? null : NodeId.of(leader),
                    raft.commitIndex(),
                    raft.lastApplied(),
                    raft.lastLogIndex(),
                    raft.firstLogIndex(),
                    raft.snapshotIndex(),
                    ready.code() == 200,
                    live.code() == 200 ? null : live.body().string().replace("[+]node stopped: ", ""),
                    raft.impediment(),
                    null,
                    ReplicaStatus.Counts.NONE,
                    raft.members().stream().map(NodeStatus::member).toList());
        }
    }

    private static MemberStatus member(MemberInfo info) {
        return new MemberStatus(
                new Member(NodeId.of(info.nodeId()), info.clientAddress(), info.rpcAddress(), info.httpAddress()),
                info.role() == MemberRole.VOTER,
                info.leader(),
                info.matchIndex(),
                info.lag(),
                info.reachable());
    }
}
