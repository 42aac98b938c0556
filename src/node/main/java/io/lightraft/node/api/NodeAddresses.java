package io.lightraft.node.api;

import io.lightraft.common.HowTo;
import io.lightraft.common.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node's addresses in a request, each as {@code host:port}. Those that the request leaves out are null.
 *
 * @param staysLearner whether the node joins as a read replica, which is not promoted automatically
 */
public record NodeAddresses(
        NodeId nodeId,
        @Nullable String clientAddress,
        @Nullable String rpcAddress,
        @Nullable String httpAddress,
        boolean staysLearner) {

    public NodeAddresses(
            NodeId nodeId, @Nullable String clientAddress, @Nullable String rpcAddress, @Nullable String httpAddress) {
        this(nodeId, clientAddress, rpcAddress, httpAddress, false);
    }

    public static NodeAddresses unsaid(NodeId nodeId) {
        return new NodeAddresses(nodeId, null, null, null);
    }

    public static NodeAddresses of(Member member) {
        return new NodeAddresses(member.nodeId(), member.clientAddress(), member.rpcAddress(), member.httpAddress());
    }

    public long raftId() {
        return nodeId.raftId();
    }

    public boolean saysNothing() {
        return clientAddress == null && rpcAddress == null && httpAddress == null;
    }

    /**
     * The node with these addresses. Those that the request does not name are taken from {@code known}.
     *
     * @throws ReplicaException.Rejected when an address is missing in both
     */
    public Member completedBy(@Nullable Member known, HowTo howTo) {
        List<String> missing = new ArrayList<>();
        Member member = new Member(
                nodeId,
                pick("clientAddress", clientAddress, known == null ? null : known.clientAddress(), missing),
                pick("rpcAddress", rpcAddress, known == null ? null : known.rpcAddress(), missing),
                pick("httpAddress", httpAddress, known == null ? null : known.httpAddress(), missing),
                staysLearner || known != null && known.staysLearner());
        if (!missing.isEmpty()) {
            throw new ReplicaException.Rejected(String.join(", ", missing) + (missing.size() == 1 ? " is" : " are")
                    + " missing: the leader's " + howTo.nodesSetting() + " does not list node " + nodeId
                    + ". Give each address as \"host:port\".");
        }
        return member;
    }

    private static String pick(String field, @Nullable String requested, @Nullable String known, List<String> missing) {
        String address = requested != null ? requested : known;
        if (address == null) {
            missing.add(field);
            return "";
        }
        return address;
    }
}
