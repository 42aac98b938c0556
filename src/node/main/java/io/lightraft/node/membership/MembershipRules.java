package io.lightraft.node.membership;

import io.lightraft.common.HostPort;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.MemberRequest;
import io.lightraft.node.api.NodeAddresses;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.raft.Raft;
import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.confchange.ConfChange.Change;
import io.lightraft.raft.confchange.ConfChange.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Validates requests to change the members. The exceptions that it throws go to the client. Owned by the raft loop.
 */
record MembershipRules(Raft raft, Members members, CaughtUpMembers caughtUp) {

    /** The content of one membership entry: the changes, and the addresses that go with them. */
    record Step(List<Change> changes, List<Member> addresses) {}

    /**
     * Validates a request, and returns its changes as one step.
     *
     * @throws ReplicaException.Rejected when the request is invalid
     * @throws ReplicaException.Busy when the reachable voters would not be a majority
     */
    Step check(MemberRequest request) {
        Step checked = changes(request);
        refuseLostMajority(checked);
        refuseSharedAddresses(checked.addresses());
        return checked;
    }

    /** Like {@link #check}, but only checks each node by itself, not the resulting cluster. */
    Step changes(MemberRequest request) {
        ConfState now = raft.confState();
        List<Change> changes = new ArrayList<>();
        List<Member> addresses = new ArrayList<>();
        for (NodeAddresses place : request.add()) {
            boolean moves = now.members().contains(place.raftId());
            addresses.add(
                    moves ? moved(place) : place.completedBy(members.inFileOrRemoved(place.raftId()), members.howTo()));
            changes.add(new Change(moves ? Kind.UPDATE : Kind.ADD_LEARNER, place.raftId()));
        }
        for (NodeId node : request.promote()) {
            Member member =
                    member(node, " Add it first, with " + members.howTo().addMember() + ".");
            if (now.voters().contains(member.raftId())) {
                throw new ReplicaException.Rejected("node " + node + " is already a voter.");
            }
            changes.add(new Change(Kind.ADD_VOTER, member.raftId()));
            if (member.staysLearner()) {
                addresses.add(member.stayingLearner(false));
            }
        }
        for (NodeId node : request.demote()) {
            Member member = member(node, seeMembers());
            if (member.staysLearner()) {
                throw new ReplicaException.Rejected("node " + node + " is already a permanent learner.");
            }
            boolean votes = now.voters().contains(member.raftId());
            changes.add(new Change(votes ? Kind.ADD_LEARNER : Kind.UPDATE, member.raftId()));
            addresses.add(member.stayingLearner(true));
        }
        for (NodeId node : request.remove()) {
            changes.add(new Change(Kind.REMOVE, member(node, seeMembers()).raftId()));
        }
        return new Step(changes, addresses);
    }

    private String seeMembers() {
        return " See " + members.howTo().listMembers() + ".";
    }

    private Member member(NodeId node, String advice) {
        Member member = members.find(node.raftId());
        if (member == null || !raft.confState().members().contains(member.raftId())) {
            throw new ReplicaException.Rejected("node " + node + " is not a member." + advice);
        }
        return member;
    }

    /** Whether an operator has demoted this member. Then only an operator can promote it again. */
    boolean staysLearner(long id) {
        Member member = members.find(id);
        return member != null && member.staysLearner();
    }

    private Member moved(NodeAddresses place) {
        Member before = members.find(place.raftId());
        if (place.staysLearner() && !staysLearner(place.raftId())) {
            throw new ReplicaException.Rejected(
                    "node " + place.nodeId() + " is already a member. To take its vote away, demote it.");
        }
        Member after = place.completedBy(before, members.howTo());
        if (after.equals(before)) {
            throw new ReplicaException.Rejected("node " + place.nodeId() + " is already a member"
                    + (place.saysNothing() ? "" : ", at these addresses")
                    + ". If it lost its disk, just start it: it is rebuilt automatically.");
        }
        if (before != null
                && place.raftId() == raft.id()
                && !before.rpcAddress().equals(after.rpcAddress())) {
            // The followers would look for the leader at the new address before the operator has its answer.
            throw new ReplicaException.Rejected("rpcAddress of node " + place.nodeId()
                    + " can't be changed while it is the leader. Transfer leadership first, with "
                    + members.howTo().transferLeadership()
                    + ".");
        }
        return after;
    }

    /** Whether a node is a member already, at the addresses that the request names. */
    boolean isMemberAt(NodeAddresses place) {
        if (!raft.confState().members().contains(place.raftId())) {
            return false;
        }
        Member member = members.find(place.raftId());
        if (!place.completedBy(member, members.howTo()).equals(member)) {
            throw new ReplicaException.Rejected("node " + place.nodeId()
                    + " is already a member, with different addresses. Change its addresses first, with "
                    + members.howTo().addMember() + ".");
        }
        return true;
    }

    /** Refuses changes that leave no reachable majority. Nobody could undo them, since that needs a majority too. */
    private void refuseLostMajority(Step step) {
        Set<Long> after = votersAfter(step);
        if (after.isEmpty()) {
            throw new ReplicaException.Rejected("this change would leave no voter. Add another voter first.");
        }
        List<Long> down = after.stream()
                .filter(id -> id != raft.id() && !caughtUp.isConnected(id))
                .toList();
        if (!after.equals(voters()) && !leavesMajority(after, down)) {
            throw new ReplicaException.Busy(
                    "this change would lose quorum: there is no connection to " + NodeId.namesOfRaftIds(down)
                            + ". Start or remove the unreachable nodes first."
                            + seeMembers());
        }
        List<Long> moving = moving(step);
        if (!moving.isEmpty()
                && !leavesMajority(
                        after, Stream.concat(down.stream(), moving.stream()).toList())) {
            throw new ReplicaException.Busy("this change would lose quorum: the majority needs "
                    + NodeId.namesOfRaftIds(moving) + " at the present address. Start the other voters first, or"
                    + " change the address in " + members.howTo().nodesSetting() + " and restart the nodes.");
        }
    }

    /**
     * Returns the nodes that a step has to wait for: those that get a vote, and others if too few of the resulting voters
     * have caught up. A step that only gives votes to such nodes needs nobody whom the cluster didn't need before.
     */
    List<Long> behind(Step step) {
        Set<Long> before = voters();
        Set<Long> after = votersAfter(step);
        List<Long> moving = moving(step);
        List<Long> behind = after.stream().filter(id -> !caughtUp.has(id)).toList();
        boolean takesVotes = !after.containsAll(before) || !moving.isEmpty();
        return takesVotes
                        && !leavesMajority(
                                after,
                                Stream.concat(behind.stream(), moving.stream()).toList())
                ? behind
                : behind.stream().filter(id -> !before.contains(id)).toList();
    }

    private static boolean leavesMajority(Set<Long> voters, List<Long> missing) {
        return voters.stream().filter(id -> !missing.contains(id)).count() > voters.size() / 2;
    }

    private Set<Long> voters() {
        return Set.copyOf(raft.confState().voters());
    }

    private Set<Long> votersAfter(Step step) {
        Set<Long> after = new TreeSet<>(voters());
        for (Change change : step.changes()) {
            if (change.kind() == Kind.ADD_VOTER) {
                after.add(change.nodeId());
            } else if (change.kind() != Kind.UPDATE) {
                after.remove(change.nodeId());
            }
        }
        return after;
    }

    /** Returns the voters that get another address than the one at which they are reached now. */
    private List<Long> moving(Step step) {
        return step.addresses().stream()
                .filter(member -> member.raftId() != raft.id() && voters().contains(member.raftId()))
                .filter(members::changesRoute)
                .map(Member::raftId)
                .toList();
    }

    /**
     * Refuses an address that is already in use. Two nodes can't listen at one address, and one would get the other's
     * messages.
     */
    private void refuseSharedAddresses(List<Member> changed) {
        Map<NodeId, Member> after = new LinkedHashMap<>();
        members.list().forEach(member -> after.put(member.nodeId(), member));
        changed.forEach(member -> after.remove(member.nodeId()));
        changed.forEach(member -> after.put(member.nodeId(), member));
        Map<String, String> taken = new HashMap<>();
        for (Member member : after.values()) {
            addressesOf(member).forEach((field, address) -> {
                String name = field + " of node " + member.nodeId();
                String owner = taken.putIfAbsent(HostPort.canonical(address), name);
                if (owner != null && changed.contains(member)) {
                    throw new ReplicaException.Rejected(field + " " + address + " of node " + member.nodeId()
                            + " is already in use as the " + owner + ". Each address must be unique.");
                }
            });
        }
    }

    private static Map<String, String> addressesOf(Member member) {
        Map<String, String> addresses = new LinkedHashMap<>();
        addresses.put("clientAddress", member.clientAddress());
        addresses.put("rpcAddress", member.rpcAddress());
        addresses.put("httpAddress", member.httpAddress());
        addresses.values().removeIf(String::isEmpty);
        return addresses;
    }
}
