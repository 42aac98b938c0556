package io.lightraft.node.api;

import io.lightraft.common.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Hashes of all nodes' content as of one index.
 *
 * @param equal whether all nodes have the same hash; null when all answers are equal, but some nodes did not answer
 * @param differences the names of the parts of the content that differ
 */
public record ContentHashes(long index, @Nullable Boolean equal, List<OfNode> nodes, List<String> differences) {

    /**
     * The content hash of one node.
     *
     * @param hash null when the node did not answer in time
     * @param equal whether its hash is the right one; null when the node did not answer, or nobody can tell
     */
    public record OfNode(
            NodeId nodeId, @Nullable String hash, @Nullable Boolean equal) {}
}
