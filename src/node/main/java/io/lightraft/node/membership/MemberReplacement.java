package io.lightraft.node.membership;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.MemberRequest;
import io.lightraft.node.api.NodeAddresses;
import io.lightraft.raft.Raft;
import io.lightraft.raft.api.ConfState;
import java.util.List;
import java.util.stream.Stream;

/**
 * Carries out a request in which new members replace others:
 *
 * <pre>
 *   1. add the new nodes as learners     the others go on as before
 *   2. wait until they have caught up
 *   3. in one joint change, make them voters and remove or demote the old ones
 * </pre>
 *
 * Steps 1 and 2 are harmless, so the request may end there. If it is repeated later, it continues where it stopped, as
 * each method works from the current members. Owned by the raft loop.
 */
record MemberReplacement(Raft raft, MembershipRules rules, MemberRequest request) {

    /**
     * Step 1: returns the change that adds the missing learners.
     *
     * @throws io.lightraft.node.api.ReplicaException.Rejected when any part of the request is invalid, so that nothing
     *     is added for a request that can't be completed
     */
    MembershipRules.Step additions() {
        rules.changes(exchangeWith(List.of()));
        return rules.check(new MemberRequest(missing(), List.of(), List.of(), List.of()));
    }

    /** Step 2: returns the raft ids of the new voters that still have to catch up. */
    List<Long> behind() {
        return newVoters().stream()
                .map(NodeId::raftId)
                .filter(id -> !rules.caughtUp().has(id))
                .toList();
    }

    /** Step 3: returns the change that promotes the new nodes, and removes or demotes the old ones. */
    MembershipRules.Step exchange() {
        return rules.check(exchangeWith(newVoters()));
    }

    boolean isDone() {
        return rules.changes(exchangeWith(newVoters())).changes().isEmpty();
    }

    private MemberRequest exchangeWith(List<NodeId> added) {
        List<NodeId> promoted = Stream.concat(added.stream(), request.promote().stream())
                .filter(node -> !isVoter(node))
                .toList();
        List<NodeId> demoted = request.demote().stream()
                .filter(node -> !rules.staysLearner(node.raftId()))
                .toList();
        // When the new nodes are members, and none of the old ones is, an earlier request has completed this.
        boolean removed = missing().isEmpty() && request.remove().stream().noneMatch(this::isMember);
        return new MemberRequest(List.of(), promoted, demoted, removed ? List.of() : request.remove());
    }

    private List<NodeAddresses> missing() {
        return request.add().stream().filter(place -> !rules.isMemberAt(place)).toList();
    }

    private List<NodeId> newVoters() {
        return request.add().stream()
                .filter(place -> !place.staysLearner())
                .map(NodeAddresses::nodeId)
                .filter(node -> !isVoter(node))
                .toList();
    }

    private boolean isVoter(NodeId node) {
        return members().voters().contains(node.raftId());
    }

    private boolean isMember(NodeId node) {
        return members().members().contains(node.raftId());
    }

    private ConfState members() {
        return raft.confState();
    }
}
