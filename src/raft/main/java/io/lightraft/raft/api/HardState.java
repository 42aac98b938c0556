package io.lightraft.raft.api;

/**
 * The state that must be on disk before the node sends a vote or an acknowledgement (Raft, figure 2: "persistent state
 * on all servers").
 *
 * @param vote the candidate that got this node's vote in {@code term}, 0 when it has not voted
 * @param commit the highest index known to be committed; losing it costs time, never safety
 */
public record HardState(long term, long vote, long commit) {

    public static final HardState EMPTY = new HardState(0, 0, 0);

    public boolean isEmpty() {
        return equals(EMPTY);
    }
}
