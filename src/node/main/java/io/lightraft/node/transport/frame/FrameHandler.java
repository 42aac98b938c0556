package io.lightraft.node.transport.frame;

/**
 * Receives frames, and news about connections, from a transport. Called on the transport's threads, {@link #unreachable}
 * also from within {@link FrameSender#send}; must not block.
 */
public interface FrameHandler {

    /** A frame arrived. Frames of one peer and lane come in order; the two lanes come on threads of their own. */
    void received(long from, Frame frame);

    /**
     * Frames to this peer were lost, or may have been. Called once when a stream breaks, can't be opened or its queue
     * overflows, and again before the first frame of a new stream goes out.
     */
    void unreachable(long peer);

    /** A new stream to this peer is open (called for each lane); what the peer did not answer may be sent again. */
    void connected(long peer);

    /**
     * The peer's process is gone: one of its streams ended, and its port refuses connections. Called once per death.
     */
    void presumedDead(long peer);

    /**
     * A peer has asked to open a stream to this node (called for each lane).
     *
     * @param newestRules the newest version of the rules that the peer knows. Below {@link #leastRules} it is refused
     */
    default void opened(long peer, int newestRules) {}

    /** The newest version of the rules that this node knows, for its peers. */
    default int newestRules() {
        return 1;
    }

    /** The version of the rules that a peer must know. */
    default int leastRules() {
        return 1;
    }

    /** A fingerprint of how this node's machine computes sin(), exp() and so on, for its peers; empty for none. */
    default String mathFingerprint() {
        return "";
    }

    /**
     * Receives a peer's {@link #mathFingerprint() fingerprint} when it opens a stream; called after {@link #opened}.
     *
     * @param fingerprint empty if the peer has none
     */
    default void mathFingerprintReceived(long peer, String fingerprint) {}

    /** How far this node has applied the log. */
    default long appliedIndex() {
        return 0;
    }

    /** An unknown node that has data tried to connect, and was refused. */
    default void unknownNode(long raftId) {}

    /**
     * A peer has refused this node because, as far as the peer knows, it is not a member. Called at each attempt.
     *
     * @param index the peer had applied at least this index when it refused
     */
    default void notAMember(long peer, long index) {}
}
