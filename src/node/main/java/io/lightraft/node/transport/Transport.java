package io.lightraft.node.transport;

import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.FrameHandler;
import io.lightraft.node.transport.frame.FrameSender;
import java.util.List;
import java.util.Map;

/** Sends frames to the other nodes. Safe for use by several threads. */
public interface Transport extends FrameSender, AutoCloseable {

    /**
     * Queues a frame and returns at once. Frames of one lane arrive in order or not at all. A frame that can't be
     * delivered (no connection, queue full) is dropped, and {@link FrameHandler#unreachable} reports that.
     *
     * @param to a raft id; a frame to an unknown id is dropped silently, as that node may have been removed
     */
    @Override
    void send(long to, Frame frame);

    /**
     * Like {@link #send}, but may write control frames on this thread, which saves waking another. It blocks only if the
     * peer has left a whole socket buffer unread, and then until that stream is cancelled after an election timeout.
     */
    default void sendNow(long to, List<Frame> frames) {
        frames.forEach(frame -> send(to, frame));
    }

    /**
     * Sets the peers that frames are sent to and accepted from. Peers whose address is unchanged keep their streams.
     * Does not block.
     *
     * @param rpcAddresses {@code host:port} by raft id; this node's own address is ignored
     */
    default void setPeers(Map<Long, String> rpcAddresses) {}

    /** Whether a large frame from this peer is arriving slowly, but steadily. */
    default boolean isReceivingFrom(long peer) {
        return false;
    }

    /** Ends all streams, in and out. */
    @Override
    void close();
}
