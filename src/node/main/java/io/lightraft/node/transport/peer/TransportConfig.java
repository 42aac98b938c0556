package io.lightraft.node.transport.peer;

import io.lightraft.common.NodeId;
import java.util.UUID;

/**
 * The settings of a node's transport.
 *
 * @param selfId this node's raft id (its index + 1)
 * @param softwareVersion this node's release; sent to peers, for their logs
 * @param incarnation identifies this run of the process
 * @param electionTimeoutMillis how long a peer may be silent, a write may block, or connecting may take
 * @param keepAliveMillis how often an idle stream gets an empty line; at most half the election timeout
 * @param maxQueuedFrames the most frames queued per peer and lane
 * @param maxQueuedBytes the most bytes queued per peer and lane; a single frame may be larger
 * @param maxLineBytes the longest line that is sent or received
 * @param lineage the lineage of this node's data
 */
public record TransportConfig(
        String clusterName,
        long selfId,
        String softwareVersion,
        UUID incarnation,
        int electionTimeoutMillis,
        int keepAliveMillis,
        int maxQueuedFrames,
        long maxQueuedBytes,
        int maxLineBytes,
        Lineage lineage) {

    public TransportConfig {
        if (electionTimeoutMillis < 1 || keepAliveMillis < 1 || keepAliveMillis * 2L > electionTimeoutMillis) {
            throw new IllegalArgumentException("keepAliveMillis must be at least 1 and at most half of"
                    + " electionTimeoutMillis, but they are " + keepAliveMillis + " and " + electionTimeoutMillis);
        }
        if (maxQueuedFrames < 1 || maxQueuedBytes < 1 || maxLineBytes < 1) {
            throw new IllegalArgumentException("maxQueuedFrames, maxQueuedBytes and maxLineBytes must be positive");
        }
    }

    public NodeId nodeId() {
        return NodeId.ofRaftId(selfId);
    }

    /** Returns the default limits, with a keep-alive every third of the election timeout, or every 500 ms if sooner. */
    public static TransportConfig of(
            String clusterName, long selfId, String softwareVersion, UUID incarnation, int electionTimeoutMillis) {
        return new TransportConfig(
                clusterName,
                selfId,
                softwareVersion,
                incarnation,
                electionTimeoutMillis,
                Math.max(1, Math.min(500, electionTimeoutMillis / 3)),
                4096,
                // More than Raft has in flight to one peer. What clients have in flight is limited earlier.
                32 << 20,
                64 << 20,
                Lineage.original());
    }

    public TransportConfig withLineage(Lineage other) {
        return new TransportConfig(
                clusterName,
                selfId,
                softwareVersion,
                incarnation,
                electionTimeoutMillis,
                keepAliveMillis,
                maxQueuedFrames,
                maxQueuedBytes,
                maxLineBytes,
                other);
    }
}
