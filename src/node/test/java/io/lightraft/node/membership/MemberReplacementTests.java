package io.lightraft.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.common.NodeId;
import io.lightraft.node.SimulatedCluster;
import io.lightraft.node.SimulatedCluster.Node;
import io.lightraft.node.api.MemberRequest;
import io.lightraft.node.api.NodeAddresses;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.raft.api.ConfState;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** New members replace old ones: all at once, or none. */
class MemberReplacementTests {

    private static final int TIMEOUT = 500;

    private final SimulatedCluster cluster = new SimulatedCluster(4, 11);
    private Node leader;
    private Node spare;
    private Node old;

    /** Sets up three voters, of which {@code old} is to be replaced, and a fourth node that is no longer a member. */
    @BeforeEach
    void takeOneOut() {
        leader = cluster.leader();
        List<Node> followers =
                cluster.nodes.values().stream().filter(node -> node != leader).toList();
        old = followers.get(0);
        spare = followers.get(1);
        assertThat(ask(leader, MemberRequest.remove(id(spare)))).succeedsWithin(Duration.ZERO);
    }

    private static NodeId id(Node node) {
        return node.member.nodeId();
    }

    private CompletableFuture<Void> ask(Node asked, MemberRequest request) {
        CompletableFuture<Void> answer = asked.changeMembers(request, TIMEOUT);
        for (int i = 0; i < 4 * TIMEOUT && !answer.isDone(); i++) {
            cluster.run(1);
        }
        return answer;
    }

    private MemberRequest spareFor(List<NodeId> demoted, List<NodeId> removed) {
        return new MemberRequest(List.of(NodeAddresses.unsaid(id(spare))), List.of(), demoted, removed);
    }

    private ConfState members() {
        return cluster.leader().confState();
    }

    @Test
    void aNodeThatJoinsAsAReadReplicaGetsNoVoteUntilItIsPromoted() {
        NodeAddresses reader = new NodeAddresses(id(spare), null, null, null, true);
        assertThat(ask(leader, MemberRequest.add(reader))).isCompleted();
        cluster.run(TIMEOUT);
        assertThat(members().learners()).containsExactly(spare.member.raftId());

        assertThat(ask(leader, MemberRequest.promote(id(spare)))).isCompleted();
        assertThat(members().voters()).contains(spare.member.raftId());
        assertThat(ask(leader, MemberRequest.add(reader))).isCompletedExceptionally();
    }

    @Test
    void aReadReplicaMayReplaceAVoter() {
        NodeAddresses reader = new NodeAddresses(id(spare), null, null, null, true);
        assertThat(ask(leader, new MemberRequest(List.of(reader), List.of(), List.of(), List.of(id(old)))))
                .isCompleted();

        assertThat(members().voters()).hasSize(2);
        assertThat(members().learners()).containsExactly(spare.member.raftId());
    }

    @Test
    void theNewNodeBecomesAVoterWhenTheOldOneIsRemoved() {
        assertThat(ask(leader, spareFor(List.of(), List.of(id(old))))).isCompleted();
        assertThat(members().voters())
                .hasSize(3)
                .contains(spare.member.raftId())
                .doesNotContain(old.member.raftId());
        assertThat(members().learners()).isEmpty();
    }

    @Test
    void theOldNodeMayStayAsALearnerAndIsNotPromotedAgain() {
        assertThat(ask(leader, spareFor(List.of(id(old)), List.of()))).isCompleted();
        cluster.run(2 * TIMEOUT);
        assertThat(members().voters()).hasSize(3).contains(spare.member.raftId());
        assertThat(members().learners()).containsExactly(old.member.raftId());
    }

    @Test
    void aRequestThatIsCompletedAlreadySucceedsAtOnce() {
        MemberRequest request = spareFor(List.of(), List.of(id(old)));
        ask(leader, request);
        long before = leader.status().lastLogIndex();
        assertThat(ask(cluster.leader(), request)).isCompleted();
        assertThat(leader.status().lastLogIndex()).isEqualTo(before);
    }

    @Test
    void aNodeThatDoesNotCatchUpIsNamedAndTheSameRequestGoesOnLater() {
        spare.crash();
        MemberRequest request = spareFor(List.of(), List.of(id(old)));
        CompletableFuture<Void> late = ask(leader, request);
        assertThatThrownBy(late::join)
                .hasCauseInstanceOf(ReplicaException.OutcomeUnknown.class)
                .hasMessageContaining("did not catch up in time: node " + id(spare) + " (no response)")
                .hasMessageContaining("No member was removed");
        assertThat(members().voters()).contains(old.member.raftId());
        spare.start();
        assertThat(ask(cluster.leader(), request)).isCompleted();
        assertThat(members().voters()).contains(spare.member.raftId()).doesNotContain(old.member.raftId());
    }

    @Test
    void aLeaderThatLosesItsRoleSaysHowFarItCame() {
        spare.crash();
        CompletableFuture<Void> answer = leader.changeMembers(spareFor(List.of(), List.of(id(old))), 100 * TIMEOUT);
        cluster.run(50);
        cluster.isolate(leader.member.raftId());
        cluster.run(TIMEOUT);
        assertThatThrownBy(answer::join)
                .hasCauseInstanceOf(ReplicaException.OutcomeUnknown.class)
                .hasMessageContaining("the leader changed. No member was removed")
                .hasMessageContaining("Repeat the same request");
    }

    @Test
    void aSenselessRequestIsRefusedBeforeAnyNodeIsAdded() {
        assertThatThrownBy(ask(leader, spareFor(List.of(), List.of(NodeId.of(77))))::join)
                .hasCauseInstanceOf(ReplicaException.Rejected.class)
                .hasMessageContaining("node 77 is not a member");
        assertThatThrownBy(ask(leader, spareFor(List.of(NodeId.of(77)), List.of()))::join)
                .hasCauseInstanceOf(ReplicaException.Rejected.class)
                .hasMessageContaining("node 77 is not a member");
        assertThat(members().learners()).isEmpty();
        assertThat(members().voters()).hasSize(3);
    }

    @Test
    void anotherRequestMeanwhileIsRefused() {
        spare.crash();
        leader.changeMembers(spareFor(List.of(), List.of(id(old))), 100 * TIMEOUT);
        cluster.run(20);
        assertThatThrownBy(ask(leader, MemberRequest.remove(id(old)))::join)
                .hasCauseInstanceOf(ReplicaException.Busy.class)
                .hasMessageContaining("in progress");
    }
}
