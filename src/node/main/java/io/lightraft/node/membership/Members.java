package io.lightraft.node.membership;

import io.lightraft.common.HowTo;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.Member;
import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.confchange.ConfChange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The members and their addresses, as of the last applied entry. This is the raft loop's copy of what the replicated state
 * holds. {@code lightraft.toml} only gives the members of a new cluster, and the addresses of nodes that may join later.
 * Owned by the raft loop.
 */
public final class Members {

    /** The nodes of {@code lightraft.toml}. */
    private final Map<Long, Member> inFile = new TreeMap<>();

    private final HowTo howTo;

    /** The nodes that were removed since the start, and that {@code lightraft.toml} does not have. */
    private final Map<Long, Member> removed = new TreeMap<>();

    private final Map<Long, Member> current = new TreeMap<>();

    /**
     * The members that are tried at their address in {@code lightraft.toml} instead of the replicated one. All nodes
     * may have moved at once.
     */
    private final Set<Long> moved = new HashSet<>();

    /**
     * Creates the list of members at startup.
     *
     * @param inFile the members according to this node's {@code lightraft.toml}
     * @param replicated the members according to the state; empty when it has none yet, and then the file's are used
     */
    public Members(List<Member> inFile, List<Member> replicated, HowTo howTo) {
        this.howTo = howTo;
        inFile.forEach(member -> this.inFile.put(member.raftId(), member));
        (replicated.isEmpty() ? inFile : replicated).forEach(member -> current.put(member.raftId(), member));
    }

    HowTo howTo() {
        return howTo;
    }

    public List<Member> list() {
        return List.copyOf(current.values());
    }

    /** Whether neither the state nor {@code lightraft.toml} has another node. */
    boolean isAlone(long raftId) {
        Set<Long> alone = Set.of(raftId);
        return current.keySet().equals(alone) && inFile.keySet().equals(alone);
    }

    /** Returns the node from the state, or else {@link #inFileOrRemoved}. */
    @Nullable
    Member find(long raftId) {
        Member member = current.get(raftId);
        return member != null ? member : inFileOrRemoved(raftId);
    }

    /**
     * Returns the node as {@code lightraft.toml} has it, or as it was when it was removed; null if neither is known.
     */
    @Nullable
    Member inFileOrRemoved(long raftId) {
        Member member = inFile.get(raftId);
        return member != null ? member : removed.get(raftId);
    }

    /** Describes how {@code lightraft.toml} and the state differ. Empty when they agree. */
    public String differences() {
        List<String> differences = new ArrayList<>();
        current.forEach((id, member) -> {
            Member other = inFile.get(id);
            if (other == null) {
                differences.add("node " + member.nodeId() + " is a member but is not configured");
            } else {
                addDifference(differences, member, "clientAddress", other.clientAddress(), member.clientAddress());
                addDifference(differences, member, "rpcAddress", other.rpcAddress(), member.rpcAddress());
                addDifference(differences, member, "httpAddress", other.httpAddress(), member.httpAddress());
            }
        });
        inFile.forEach((id, other) -> {
            if (!current.containsKey(id)) {
                differences.add("node " + other.nodeId() + " is configured but is not a member");
            }
        });
        return String.join("; ", differences);
    }

    /** Whether {@code lightraft.toml} lacks this member, or has different addresses for it than the state. */
    public boolean differsInFile(long raftId) {
        Member member = current.get(raftId);
        return member != null && !member.stayingLearner(false).equals(inFile.get(raftId));
    }

    /**
     * Explains why the others may not find a node that has moved. Null if {@code lightraft.toml} and the state agree on
     * its address. The state may be outdated if this node was away.
     */
    public @Nullable String describeAddressMismatch(long raftId) {
        Member byState = current.get(raftId);
        Member byFile = inFile.get(raftId);
        if (byState == null
                || byFile == null
                || byState.rpcAddress().isEmpty()
                || byState.rpcAddress().equals(byFile.rpcAddress())) {
            return null;
        }
        return howTo.nodesSetting() + " has node " + byState.nodeId() + " at " + byFile.rpcAddress()
                + ", but the cluster last recorded it at "
                + byState.rpcAddress()
                + ". The leader can't reach it until the address is updated: send " + howTo.addMember()
                + " to another node, or correct "
                + howTo.nodesSetting();
    }

    private static void addDifference(
            List<String> differences, Member member, String field, String byFile, String replicated) {
        // A node that began alone has no address on record, and the others use the one that they were given.
        if (!replicated.isEmpty() && !byFile.equals(replicated)) {
            differences.add(field + " of node " + member.nodeId() + " is " + replicated + ", not " + byFile);
        }
    }

    /**
     * Updates the members after a membership change was applied.
     *
     * @param after the resulting membership
     */
    public void changed(ConfChange change, ConfState after) {
        for (Member member : MemberCodec.decode(change.context())) {
            current.put(member.raftId(), member);
            moved.remove(member.raftId());
        }
        for (Member member : List.copyOf(current.values())) {
            if (!after.members().contains(member.raftId())) {
                current.remove(member.raftId());
                // Keep the streams to a removed node. It must learn of its removal, and may lead until another node
                // does.
                if (!inFile.containsKey(member.raftId())) {
                    removed.put(member.raftId(), member.stayingLearner(false));
                }
            }
        }
    }

    /** Adopts the members of a snapshot that has replaced the state. */
    public void replaced(List<Member> replicated) {
        if (!replicated.isEmpty()) {
            current.clear();
            replicated.forEach(member -> current.put(member.raftId(), member));
            moved.clear();
        }
    }

    /** Switches each unreachable member between its address in the state and its address in {@code lightraft.toml}. */
    void switchUnreachableAddresses(LongPredicate isConnected) {
        for (long id : inFile.keySet()) {
            if (current.containsKey(id) && !isConnected.test(id) && !moved.remove(id)) {
                moved.add(id);
            }
        }
    }

    /**
     * Returns the rpc addresses of all nodes to keep streams to, by raft id. These are the members, the nodes in
     * {@code lightraft.toml}, as they may join, and the removed ones. A member's address is never used for another
     * node. A node that started the cluster alone may have no address in the state.
     */
    Map<Long, String> peers() {
        Map<Long, String> peers = new TreeMap<>();
        current.forEach((id, member) -> {
            boolean elsewhere = moved.contains(id) || member.rpcAddress().isEmpty();
            peers.put(id, (elsewhere ? inFile.getOrDefault(id, member) : member).rpcAddress());
        });
        inFile.values().forEach(member -> addUnlessTaken(peers, member));
        removed.values().forEach(member -> addUnlessTaken(peers, member));
        peers.values().removeIf(String::isEmpty);
        return peers;
    }

    /** Whether recording this member gives it an rpc address that is neither recorded nor in use now. */
    boolean changesRoute(Member member) {
        Member recorded = current.get(member.raftId());
        return recorded != null
                && !recorded.rpcAddress().equals(member.rpcAddress())
                && !member.rpcAddress().equals(peers().get(member.raftId()));
    }

    private static void addUnlessTaken(Map<Long, String> peers, Member member) {
        if (!peers.containsValue(member.rpcAddress())) {
            peers.putIfAbsent(member.raftId(), member.rpcAddress());
        }
    }

    /** Returns the members of a configuration, ordered by id. Unknown addresses are empty. */
    public List<Member> in(ConfState membership) {
        return membership.members().stream()
                .map(id -> Objects.requireNonNullElseGet(find(id), () -> new Member(NodeId.ofRaftId(id), "", "", "")))
                .toList();
    }
}
