package io.lightraft.node;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.ReplicaConfig;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.ReplicaStatus.MemberStatus;
import io.lightraft.node.api.state.RulesVersions;
import io.lightraft.node.health.PeerContacts;
import io.lightraft.node.membership.Members;
import io.lightraft.node.membership.RemovedNodes;
import io.lightraft.node.transport.peer.PeerRefusedException;
import io.lightraft.raft.Raft;
import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.PeerStatus;
import io.lightraft.raft.api.Role;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes the core's state for operators. Owned by the raft loop.
 *
 * @param situation what this node waits for before it is part of a cluster; null once it is
 * @param briefSituation the same, as a client is told
 * @param standstill what keeps this node from applying anything; null when nothing does
 */
record StatusView(
        ReplicaConfig config,
        Raft raft,
        Members known,
        RemovedNodes removedNodes,
        PeerContacts contacts,
        RulesVersions rules,
        Supplier<@Nullable String> situation,
        Supplier<@Nullable String> briefSituation,
        Supplier<@Nullable String> standstill) {

    ReplicaStatus status(
            boolean ready,
            @Nullable String impediment,
            @Nullable String clocks,
            ReplicaStatus.Condition condition,
            ReplicaStatus.Counts counts) {
        List<MemberStatus> members =
                known.in(raft.confState()).stream().map(this::member).toList();
        @Nullable String waitsFor = situation.get();
        String tooOld = describeTooOldMembers();
        boolean removed = removedNodes.isRemoved();
        return new ReplicaStatus(
                config.nodeId(),
                waitsFor != null
                        ? NodeRole.BLANK
                        : removed ? NodeRole.REMOVED : raft.isLearner() ? NodeRole.LEARNER : role(raft.role()),
                raft.term(),
                raft.leaderId() == 0 ? null : NodeId.ofRaftId(raft.leaderId()),
                raft.commitIndex(),
                raft.appliedIndex(),
                raft.lastIndex(),
                raft.firstIndex(),
                raft.firstIndex() - 1,
                ready && !removed && waitsFor == null,
                null,
                Stream.of(tooOld, waitsFor, removed ? removed(config) : null, impediment, whyNoLeader())
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null),
                clocks,
                counts,
                members,
                condition,
                briefSituation.get());
    }

    /** Explains why a request got no answer. Usually it says how many voters this node can reach, itself included. */
    String whyNoAnswer() {
        String tooOld = describeTooOldMembers();
        if (tooOld != null) {
            return tooOld;
        }
        @Nullable String waitsFor = briefSituation.get();
        @Nullable String whyNotApplying = standstill.get();
        if (waitsFor != null || whyNotApplying != null) {
            return waitsFor != null ? waitsFor : whyNotApplying;
        }
        ConfState membership = raft.confState();
        if (removedNodes.isRemoved()) {
            return removed(config);
        }
        List<Long> blank = blankVoters();
        long reachable = membership.voters().stream()
                .filter(id -> isReachable(id) && !blank.contains(id))
                .count();
        int voters = membership.voters().size();
        String what = reachable <= voters / 2
                ? "no quorum: "
                : raft.leaderId() == 0
                        ? "no leader: an election is in progress, "
                        : "the cluster did not respond in time: ";
        @Nullable String sought = describeAddressMismatch();
        return what + reachable + " of " + voters + " voters reachable" + without(blank)
                + (sought == null ? "" : "; " + sought);
    }

    /** Names a connected peer that this node refuses for its release, and the step to take. Null if a leader is known anyway. */
    private @Nullable String describeTooOldMembers() {
        return contacts.connectedBelow(rules.floor()).stream()
                .filter(peer -> raft.leaderId() == 0)
                .map(peer -> PeerRefusedException.tooOld(peer, rules.floor()).reason())
                .findFirst()
                .orElse(null);
    }

    private @Nullable String whyNoLeader() {
        @Nullable String emptied = emptiedMajority();
        return emptied != null ? emptied : describeAddressMismatch();
    }

    /**
     * Explains why the others may look for this node at another address. Null if a leader is known, as it has found
     * this node.
     */
    private @Nullable String describeAddressMismatch() {
        return raft.leaderId() == 0 ? known.describeAddressMismatch(raft.id()) : null;
    }

    /**
     * Explains that too many voters have lost their data for a leader ever to be elected. Null if that is not the case.
     */
    private @Nullable String emptiedMajority() {
        int voters = raft.confState().voters().size();
        boolean noHope = raft.leaderId() == 0 && voters - blankVoters().size() <= voters / 2;
        return noHope && voters > 0 ? whyNoAnswer() : null;
    }

    private List<Long> blankVoters() {
        return raft.confState().voters().stream()
                .filter(contacts::isBlank)
                .sorted()
                .toList();
    }

    private String without(List<Long> blank) {
        if (blank.isEmpty()) {
            return "";
        }
        return ", not counting " + NodeId.namesOfRaftIds(blank) + ", which "
                + (blank.size() == 1 ? "has no data. If its disk is" : "have no data. If their disks are")
                + " lost for good, see " + config.howTo().recover();
    }

    private static NodeRole role(Role ofCore) {
        return switch (ofCore) {
            case LEADER -> NodeRole.LEADER;
            case FOLLOWER -> NodeRole.FOLLOWER;
            case CANDIDATE -> NodeRole.CANDIDATE;
            case PRE_CANDIDATE -> NodeRole.PRE_CANDIDATE;
        };
    }

    private MemberStatus member(Member member) {
        long id = member.raftId();
        @Nullable PeerStatus progress = raft.peers().get(id);
        return new MemberStatus(
                member,
                raft.confState().voters().contains(id),
                id == raft.leaderId(),
                progress == null ? null : progress.matchIndex(),
                progress == null ? null : Math.max(0, raft.lastIndex() - progress.matchIndex()),
                isReachable(id));
    }

    private boolean isReachable(long id) {
        return id == raft.id() || contacts.isConnected(id);
    }

    static String removed(ReplicaConfig config) {
        return "this node was removed from the cluster; stop it, or add it again with "
                + config.howTo().addMember();
    }
}
