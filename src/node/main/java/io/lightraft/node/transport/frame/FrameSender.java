package io.lightraft.node.transport.frame;

/** Sends frames to the other nodes, as far as they can be reached; does not block. */
@FunctionalInterface
public interface FrameSender {

    /** Sends a frame to the node with this raft id. */
    void send(long to, Frame frame);
}
