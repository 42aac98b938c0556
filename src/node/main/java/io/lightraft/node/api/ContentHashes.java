package io.lightraft.node.api;

import io.lightraft.common.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Hashes of all nodes' content as of one index.
 *
 * @param equal whether all nodes have the same hash; null when all answers are equal, but some nodes did not answer
 */
public record ContentHashes(long index, @Nullable Boolean equal, List<OfNode> nodes) {

    /**
     * The content hash of one node.
     *
     * @param hash null when the node did not answer in time
     * @param equal whether a majority of the voters has the same hash; null when the node did not answer, or no
     *     majority agrees
     */
    public record OfNode(
            NodeId nodeId, @Nullable String hash, @Nullable Boolean equal) {}
}
