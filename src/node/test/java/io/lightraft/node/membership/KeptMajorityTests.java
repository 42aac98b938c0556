package io.lightraft.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.common.NodeId;
import io.lightraft.node.SimulatedCluster;
import io.lightraft.node.SimulatedCluster.Node;
import io.lightraft.node.api.MemberRequest;
import io.lightraft.node.api.NodeAddresses;
import io.lightraft.node.api.ReplicaException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A membership change that leaves too few voters could never be undone. */
class KeptMajorityTests {

    private static final int TIMEOUT = 1000;

    /** The ticks after which all messages that were sent have arrived. */
    private static final int ON_THE_WAY = 5;

    private static CompletableFuture<Void> ask(SimulatedCluster cluster, Node leader, MemberRequest request) {
        CompletableFuture<Void> answer = leader.changeMembers(request, TIMEOUT);
        cluster.run(2 * TIMEOUT);
        return answer;
    }

    private static void assertRefused(CompletableFuture<Void> change, int missing) {
        assertThatThrownBy(change::join)
                .hasCauseInstanceOf(ReplicaException.Busy.class)
                .hasMessageContaining("no connection to node " + missing);
    }

    private static void assertWrites(SimulatedCluster cluster, Node leader) {
        CompletableFuture<String> write = leader.propose("a", TIMEOUT);
        cluster.run(2 * TIMEOUT);
        assertThat(write).isCompleted();
    }

    @Test
    void aNodeThatNeverAnsweredGetsNoVote() {
        SimulatedCluster cluster = new SimulatedCluster(1, 1);
        Node only = cluster.leader();
        cluster.cut(1, 2);
        assertThat(ask(
                        cluster,
                        only,
                        MemberRequest.add(new NodeAddresses(NodeId.of(1), "mistyped:1", "mistyped:2", "mistyped:3"))))
                .isCompleted();

        assertRefused(ask(cluster, only, MemberRequest.promote(NodeId.of(1))), 1);
        assertWrites(cluster, only);
        assertThat(ask(cluster, only, MemberRequest.remove(NodeId.of(1)))).isCompleted();
    }

    @Test
    void whileANodeIsDownOnlyThatOneCanGo() {
        SimulatedCluster cluster = new SimulatedCluster(3, 1);
        Node leader = cluster.leader();
        List<Node> followers =
                cluster.nodes.values().stream().filter(node -> node != leader).toList();
        Node dead = followers.get(0);
        Node healthy = followers.get(1);
        dead.crash();
        leader.loses(dead);

        for (MemberRequest mistaken : List.of(
                MemberRequest.remove(healthy.member.nodeId()),
                new MemberRequest(List.of(), List.of(), List.of(healthy.member.nodeId()), List.of()))) {
            assertRefused(ask(cluster, leader, mistaken), dead.member.nodeId().index());
        }
        assertWrites(cluster, leader);
        assertThat(ask(cluster, leader, MemberRequest.remove(dead.member.nodeId())))
                .isCompleted();
        assertWrites(cluster, leader);
    }

    private static void assertTimedOut(CompletableFuture<Void> change, Node silent) {
        assertThatThrownBy(change::join)
                .hasCauseInstanceOf(ReplicaException.Busy.class)
                .hasMessageContainingAll("node " + silent.member.nodeId() + " (no response)", "Nothing was done");
    }

    @Test
    void aLearnerThatHasJustFallenSilentGetsNoVoteAlthoughTheOthersAreAMajority() {
        SimulatedCluster cluster = new SimulatedCluster(4, 1);
        Node leader = cluster.leader();
        Node learner = cluster.follower();
        NodeId id = learner.member.nodeId();
        assertThat(ask(cluster, leader, MemberRequest.demote(id))).isCompleted();
        cluster.isolate(id.raftId());
        cluster.run(ON_THE_WAY);

        assertTimedOut(ask(cluster, leader, MemberRequest.promote(id)), learner);
        assertThat(leader.confState().voters()).hasSize(3);

        cluster.heal();
        assertThat(ask(cluster, leader, MemberRequest.promote(id))).isCompleted();
    }

    @Test
    void aVoterThatIsConnectedButSilentDoesNotCountForTheRemainingMajority() {
        SimulatedCluster cluster = new SimulatedCluster(3, 1);
        Node leader = cluster.leader();
        List<Node> followers =
                cluster.nodes.values().stream().filter(node -> node != leader).toList();
        Node silent = followers.get(0);
        NodeId healthy = followers.get(1).member.nodeId();
        cluster.isolate(silent.member.raftId());
        cluster.run(ON_THE_WAY);

        for (MemberRequest mistaken : List.of(
                MemberRequest.remove(healthy),
                MemberRequest.demote(healthy),
                MemberRequest.remove(leader.member.nodeId()),
                MemberRequest.add(new NodeAddresses(healthy, null, "elsewhere:1", null)))) {
            assertTimedOut(ask(cluster, leader, mistaken), silent);
        }

        assertWrites(cluster, leader);
        assertThat(ask(cluster, leader, MemberRequest.remove(silent.member.nodeId())))
                .isCompleted();
        assertThatThrownBy(
                        ask(cluster, leader, MemberRequest.add(new NodeAddresses(healthy, null, "elsewhere:1", null)))
                                ::join)
                .hasMessageContaining("the majority needs node " + healthy);
    }
}
