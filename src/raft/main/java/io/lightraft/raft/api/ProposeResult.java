package io.lightraft.raft.api;

/**
 * The immediate outcome of a proposal. Whether it commits is known later.
 *
 * @param term the term of the entries when they were appended here, else 0
 * @param firstIndex the index of the first entry appended here, else 0
 */
public record ProposeResult(Outcome outcome, long term, long firstIndex) {

    /** What this node can say about a proposal right away. A dropped proposal is in no log. */
    public enum Outcome {
        /** This node leads, and has appended the proposal to its log. */
        APPENDED,
        /** The membership change is not allowed right now. An empty entry was appended in its place. */
        CONF_CHANGE_REFUSED,
        /** The proposal was forwarded to the leader. It may get lost. */
        FORWARDED,
        /** No leader is known. */
        DROPPED_NO_LEADER,
        /** Another node leads, and forwarding is off. */
        DROPPED_NOT_LEADER,
        /** This node leads, but is transferring its leadership. */
        DROPPED_TRANSFER,
        /** Too many bytes wait to be committed. */
        DROPPED_LIMIT,
        /** This node leads, but was removed from the membership. */
        DROPPED_NOT_MEMBER,
        /** This node leads, but its log contains its own removal, and no entry may follow that. */
        DROPPED_LEAVING
    }

    public static ProposeResult of(Outcome outcome) {
        return new ProposeResult(outcome, 0, 0);
    }
}
