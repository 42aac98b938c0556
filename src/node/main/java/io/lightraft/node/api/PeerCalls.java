package io.lightraft.node.api;

import io.lightraft.common.NodeId;
import java.io.IOException;
import java.time.Duration;

/** Requests to another node that are not part of Raft. */
public interface PeerCalls {

    /**
     * Sends a request to another node, and blocks until the response arrives.
     *
     * @param json the request
     * @throws IOException when there is no response within the timeout; the other node may have done what was asked
     */
    byte[] call(NodeId nodeId, byte[] json, Duration timeout) throws IOException;
}
