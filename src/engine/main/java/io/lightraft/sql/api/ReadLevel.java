package io.lightraft.sql.api;

/** How fresh a read has to be. */
public enum ReadLevel {
    /** Reads this node's file as it is, which may be stale. */
    NONE,
    /** Reads data at least as fresh as that of the node that believes it is the leader. */
    WEAK,
    /** {@link #NONE} on a learner, {@link #WEAK} elsewhere. */
    AUTO,
    /** Reflects every write acknowledged anywhere before the read began; the default. */
    LINEARIZABLE,
    /** Like {@link #LINEARIZABLE}, but waits for an entry of its own to go through the log. */
    STRONG
}
