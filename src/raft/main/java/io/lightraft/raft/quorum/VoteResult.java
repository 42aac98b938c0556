package io.lightraft.raft.quorum;

/** The state of an election. */
public enum VoteResult {
    /** Neither side has a majority yet. */
    PENDING,
    /** So many voters said no that a majority is no longer possible. */
    LOST,
    WON
}
