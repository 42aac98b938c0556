package io.lightraft.node.storage.segment;

/**
 * The cluster and the node that a log belongs to. Stored in the header of every segment, and checked at startup.
 *
 * @param nodeId the node's index as people write it: "0"
 */
public record LogIdentity(String clusterName, String nodeId) {

    public String describe() {
        return "node " + nodeId + " of cluster " + clusterName;
    }
}
