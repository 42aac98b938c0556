package io.lightraft.node.api;

import java.io.IOException;
import java.time.Duration;

/** Requests to another node that are not part of Raft. */
public interface PeerCalls {

    /**
     * Sends a request to another node, and blocks until the response arrives.
     *
     * @param nodeId the other node's index
     * @param json the request
     * @throws IOException when there is no response within the timeout; the other node may have done what was asked
     */
    byte[] call(int nodeId, byte[] json, Duration timeout) throws IOException;
}
