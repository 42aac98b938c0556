package io.lightraft.common;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Collection;
import java.util.stream.Collectors;

/**
 * Names a node. People count nodes from 0, as in {@code lightraft.toml}; the Raft core counts them from 1, as 0 means no
 * leader or no vote. Nothing else converts between the two. In text and in JSON, an id is its bare index.
 *
 * @param index the node's position in the configuration, from 0
 */
public record NodeId(@JsonValue int index) implements Comparable<NodeId> {

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static NodeId of(int index) {
        return new NodeId(index);
    }

    /** Returns the node that has a raft id. Raft's 0 is no node: the caller has to look for that first. */
    public static NodeId ofRaftId(long raftId) {
        return new NodeId((int) (raftId - 1));
    }

    /** Formats ids for a message to the user: {@code node 0, node 2}. */
    public static String names(Collection<NodeId> ids) {
        return ids.stream().map(id -> "node " + id).collect(Collectors.joining(", "));
    }

    /** Formats raft ids as {@link #names} does. */
    public static String namesOfRaftIds(Collection<Long> raftIds) {
        return names(raftIds.stream().map(NodeId::ofRaftId).toList());
    }

    public long raftId() {
        return index + 1L;
    }

    @Override
    public int compareTo(NodeId other) {
        return Integer.compare(index, other.index);
    }

    @Override
    public String toString() {
        return Integer.toString(index);
    }
}
