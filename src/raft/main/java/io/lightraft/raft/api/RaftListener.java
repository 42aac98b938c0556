package io.lightraft.raft.api;

/**
 * Receives role changes, for logging. Called on the raft loop in the middle of a step, so it must not call the core.
 */
public interface RaftListener {

    RaftListener NONE = (from, to, term, reason) -> {};

    /**
     * Called when the role has changed, or the node has taken the same role in a new term.
     *
     * @param term the term after the change
     * @param reason a word or two in lower case, such as {@code election-timeout}
     */
    void roleChanged(Role from, Role to, long term, String reason);
}
