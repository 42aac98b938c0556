package io.lightraft.embedded;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.MemberRequest;
import io.lightraft.node.api.NodeAddresses;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.server.admin.MemberPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * How an application's members change: one node at a time, because the properties decide all addresses, and every listed
 * node votes. A removed node gets a marker, which keeps {@link ClusterGrowth} from adding it again. Thread-safe.
 *
 * @param members the nodes in {@code lightraft.nodes}
 */
record ListedMembers(EmbeddedNode node, List<Member> members) implements MemberPolicy {

    @Override
    public Object guard(Supplier<MemberRequest> request, Duration timeout, Supplier<Object> onLeader) {
        MemberRequest change = request.get();
        for (NodeAddresses added : change.add()) {
            if (change.equals(MemberRequest.add(NodeAddresses.unsaid(added.nodeId())))) {
                return add(added.nodeId(), timeout, onLeader);
            }
        }
        for (NodeId removed : change.remove()) {
            if (change.equals(MemberRequest.remove(removed))) {
                return remove(removed, timeout, onLeader);
            }
        }
        throw new ReplicaException.Rejected(
                "an application's nodes all vote, and have the addresses in lightraft.nodes."
                        + " Add or remove one node at a time, by its nodeId alone.");
    }

    private Object add(NodeId added, Duration timeout, Supplier<Object> onLeader) {
        if (listed(added).isEmpty()) {
            throw new ReplicaException.Rejected(
                    "lightraft.nodes has no node " + added + " (it counts from 0). It lists "
                            + members.stream().map(Member::rpcAddress).toList());
        }
        Object result = onLeader.get();
        node.register(ClusterGrowth.REMOVED + added, null, timeout);
        return result;
    }

    private Object remove(NodeId removed, Duration timeout, Supplier<Object> onLeader) {
        String marker = ClusterGrowth.REMOVED + removed;
        boolean wasMember = isMember(removed);
        boolean wasMarked = node.registry().containsKey(marker);
        node.register(marker, "", timeout); // first, or the leader would add it again
        try {
            return onLeader.get();
        } catch (ReplicaException e) {
            // The marker of another removal stays: an earlier one, or one that this node has only just learned of.
            boolean removedByAnother = wasMarked || (wasMember && !isMember(removed));
            if (!removedByAnother && !(e instanceof ReplicaException.OutcomeUnknown)) {
                node.register(marker, null, timeout);
            }
            throw e;
        }
    }

    private boolean isMember(NodeId nodeId) {
        ReplicaStatus now = node.status();
        return now != null
                && now.members().stream()
                        .anyMatch(known -> known.member().nodeId().equals(nodeId));
    }

    @Override
    public MemberRequest withAddresses(MemberRequest change) {
        List<NodeAddresses> added = change.add().stream()
                .map(given -> listed(given.nodeId())
                        .map(member -> ClusterGrowth.addressesOf(member, members))
                        .orElse(given))
                .toList();
        return new MemberRequest(added, change.promote(), change.demote(), change.remove());
    }

    private Optional<Member> listed(NodeId nodeId) {
        return members.stream().filter(member -> member.nodeId().equals(nodeId)).findAny();
    }
}
