package io.lightraft.node.api;

import io.lightraft.common.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Who leads, as far as one node knows.
 *
 * @param leaderId null when unknown
 * @param isLeader whether this node is the leader
 */
public record Leadership(long term, @Nullable NodeId leaderId, boolean isLeader) {

    public static final Leadership UNKNOWN = new Leadership(0, null, false);

    /** Whether this node is the leader in that term. */
    public boolean leadsIn(long wanted) {
        return isLeader && term == wanted;
    }
}
