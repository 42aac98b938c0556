package io.lightraft.raft.api;

import java.util.Collection;
import java.util.stream.Collectors;

/**
 * Converts between the two ways to number nodes. People count from 0, as in {@code lightraft.toml}; the core counts from 1,
 * as 0 means no leader or no vote. Nothing else converts them.
 */
public final class RaftIds {

    private RaftIds() {}

    /** Returns the raft id for a node id. */
    public static long of(int nodeId) {
        return nodeId + 1L;
    }

    /** Returns the node id for a raft id. */
    public static int node(long raftId) {
        return (int) (raftId - 1);
    }

    /** Formats raft ids for a message to the user: {@code node 0, node 2}. */
    public static String names(Collection<Long> raftIds) {
        return raftIds.stream().map(id -> "node " + node(id)).collect(Collectors.joining(", "));
    }
}
