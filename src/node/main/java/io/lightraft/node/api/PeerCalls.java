package io.lightraft.node.api;

import io.lightraft.common.NodeId;
import io.lightraft.common.PendingAnswer;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Requests to another node that are not part of Raft. */
public interface PeerCalls {

    /**
     * Sends a request to another node, and blocks until the response arrives.
     *
     * @param json the request
     * @throws IOException when there is no response within the timeout; the other node may have done what was asked
     */
    byte[] call(NodeId nodeId, byte[] json, Duration timeout) throws IOException;

    /**
     * Sends a request if that is possible without blocking. The caller's own thread then reads the response.
     *
     * @return empty if nothing was sent; use {@link #call} then
     */
    default Optional<PendingAnswer<byte[]>> trySend(NodeId nodeId, byte[] json) {
        return Optional.empty();
    }
}
