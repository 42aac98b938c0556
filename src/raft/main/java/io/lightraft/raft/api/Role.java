package io.lightraft.raft.api;

/** The role of a node in its term (Raft, figure 4; {@link #PRE_CANDIDATE} comes from the thesis, §9.6). */
public enum Role {
    LEADER,
    FOLLOWER,
    CANDIDATE,
    PRE_CANDIDATE
}
