package io.lightraft.node.api;

/** Work that only this leader can finish, and that a planned handover therefore waits for. */
public interface Drain {

    /**
     * Called by the raft loop in each turn, until it returns true. It must not wait.
     *
     * @param isLastObstacle whether the handover waits for nothing else, so that new work may be held back
     * @return whether the handover may begin
     */
    boolean proceed(boolean isLastObstacle);
}
