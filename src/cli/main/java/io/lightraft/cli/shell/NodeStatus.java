package io.lightraft.cli.shell;

import io.lightraft.cli.remote.NodeClient;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.MemberRole;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.ReplicaStatus.MemberStatus;
import io.lightraft.server.MemberInfo;
import io.lightraft.server.http.actuator.RaftEndpoint;
import java.io.IOException;
import java.net.HttpURLConnection;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Reads a node's status over HTTP, for {@code .status} and {@code .nodes}. */
final class NodeStatus {

    /** Matches the name and the verdict of a check, which precede its details in the answer of {@code /livez}. */
    private static final String CHECK_LABEL = "^\\[\\+][^:]*: ";

    private NodeStatus() {}

    static ReplicaStatus fetch(ClusterConnection connection) throws IOException {
        NodeClient node = connection.node();
        RaftEndpoint.Descriptor raft = parse(node.get("/actuator/raft", connection.newCall()));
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
                node.state() == NodeClient.State.READY,
                whyStopped(connection),
                raft.impediment(),
                /* clocks= */ null,
                ReplicaStatus.Counts.NONE,
                raft.members().stream().map(NodeStatus::member).toList());
    }

    private static RaftEndpoint.Descriptor parse(byte[] json) throws IOException {
        try {
            return JsonMapper.shared()
                    .readerFor(RaftEndpoint.Descriptor.class)
                    .without(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                    .readValue(json);
        } catch (JacksonException e) {
            throw new IOException("the response is incomplete, or not from a Lightraft node. Check the URL.", e);
        }
    }

    private static @Nullable String whyStopped(ClusterConnection connection) throws IOException {
        try {
            connection.node().get("/livez", connection.newCall());
            return null;
        } catch (NodeClient.ErrorResponse e) {
            boolean isNodesAnswer = e.status() == HttpURLConnection.HTTP_UNAVAILABLE; // not a proxy's 404 or 502
            return isNodesAnswer ? String.valueOf(e.getMessage()).replaceFirst(CHECK_LABEL, "") : null;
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
