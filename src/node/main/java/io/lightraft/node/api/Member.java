package io.lightraft.node.api;

import io.lightraft.common.NodeId;

/**
 * A node of the cluster and where it can be reached. Addresses are {@code host:port}.
 *
 * @param nodeId its index in {@code lightraft.toml}
 * @param staysLearner an operator has demoted it, so it is not promoted automatically
 */
public record Member(NodeId nodeId, String clientAddress, String rpcAddress, String httpAddress, boolean staysLearner) {

    public Member(NodeId nodeId, String clientAddress, String rpcAddress, String httpAddress) {
        this(nodeId, clientAddress, rpcAddress, httpAddress, false);
    }

    public long raftId() {
        return nodeId.raftId();
    }

    public Member stayingLearner(boolean stays) {
        return new Member(nodeId, clientAddress, rpcAddress, httpAddress, stays);
    }
}
