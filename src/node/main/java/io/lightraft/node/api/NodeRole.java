package io.lightraft.node.api;

/** What a node is at the moment: its role in Raft, or why it has none. Users see these names. */
public enum NodeRole {
    LEADER,
    FOLLOWER,
    /** The node asks for votes. */
    CANDIDATE,
    /** The node asks whether it would get votes. */
    PRE_CANDIDATE,
    /** A member without a vote. */
    LEARNER,
    /** The node is no longer a member. */
    REMOVED,
    /** The node has no data yet, and belongs to no cluster. */
    BLANK,
    /** The node has failed, and must be restarted. */
    STOPPED
}
