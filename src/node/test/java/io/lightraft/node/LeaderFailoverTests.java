package io.lightraft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.node.api.MemberRequest;
import io.lightraft.node.api.NodeRole;
import io.lightraft.node.health.PeerContacts;
import io.lightraft.node.poison.StuckEntry;
import io.lightraft.node.poison.StuckEntry.Remedy;
import io.lightraft.raft.Raft;
import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.HardState;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.RaftConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The death of a leader's process is noticed at once; the next leader comes long before an election timeout. */
class LeaderFailoverTests {

    static long[] seeds() {
        return Seeds.exactly(20);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void survivorsThatNoticeAtTheSameMomentDoNotSplitTheVote(long seed) {
        SimulatedCluster cluster = new SimulatedCluster(3, seed);
        cluster.maxDelayTicks = 1;
        SimulatedCluster.Node dead = cluster.leader();
        cluster.run(SimulatedCluster.ELECTION_TIMEOUT_TICKS);
        long term = dead.status().term();
        dead.crash();
        List<SimulatedCluster.Node> survivors =
                cluster.nodes.values().stream().filter(node -> node != dead).toList();
        survivors.forEach(node -> node.writeTicks = 1); // a disk that stalls for a whole turn does split the vote
        survivors.forEach(node -> node.core.presumedDead(dead.member.raftId()));
        cluster.run(SimulatedCluster.ELECTION_TIMEOUT_TICKS - 1);
        assertThat(survivors)
                .as("seed %d", seed)
                .extracting(node -> node.status().role())
                .containsExactlyInAnyOrder(NodeRole.LEADER, NodeRole.FOLLOWER);
        assertThat(survivors)
                .allSatisfy(node -> assertThat(node.status().term()).isEqualTo(term + 1));
    }

    /** Otherwise a load balancer that checks the learner's status would send it clients for ever. */
    @Test
    void aLearnerThatIsCutOffKnowsNoLeaderAnyMore() {
        SimulatedCluster cluster = new SimulatedCluster(3, 1);
        SimulatedCluster.Node leader = cluster.leader();
        SimulatedCluster.Node learner = cluster.follower();
        leader.changeMembers(MemberRequest.demote(learner.member.nodeId()), 1000);
        cluster.run(200);
        assertThat(learner.status().ready()).isTrue();

        cluster.isolate(learner.member.raftId());
        cluster.run(5 * SimulatedCluster.ELECTION_TIMEOUT_TICKS);
        assertThat(learner.status().role()).isEqualTo(NodeRole.LEARNER);
        assertThat(learner.status().leaderId()).isNull();
        assertThat(learner.status().ready()).isFalse();
    }

    @Test
    void oneThatStandsAtAnEntryLeadsIfNobodyElseDoes() {
        SimulatedCluster cluster = new SimulatedCluster(3, 1);
        SimulatedCluster.Node leader = cluster.leader();
        cluster.nodes
                .values()
                .forEach(node -> node.core.poison.onStuck(
                        new StuckEntry(node.core.raft.appliedIndex() + 1, "no memory", Remedy.GIVEN_UP, 0)));
        leader.crash();
        cluster.run(50 * SimulatedCluster.ELECTION_TIMEOUT_TICKS);
        assertThat(cluster.nodes.values())
                .anyMatch(node -> node.up && node.status().role() == NodeRole.LEADER);
    }

    @Test
    void eachHasATurnOfItsOwnAndTriesAgainWhileTheTermLasts() {
        assertThat(campaigns(1, 5)).containsExactly(1, 16, 31);
        assertThat(campaigns(2, 5)).containsExactly(6, 21, 36);
    }

    @Test
    void aNewTermEndsIt() {
        assertThat(campaigns(1, 6)).isEmpty();
    }

    /**
     * Returns the ticks at which a follower campaigns after node 3, the leader of term 5, has died. Each follower's
     * turn lasts 5 ticks.
     */
    private static List<Integer> campaigns(long id, long termAfterwards) {
        List<String> reasons = new ArrayList<>();
        SimulatedLog log = new SimulatedLog();
        log.write(new HardState(5, 0, 0), List.of());
        RaftConfig config = RaftConfig.production(id, 1000, 1, 0, ConfState.ofVoters(List.of(1L, 2L, 3L)), 1);
        Raft raft = new Raft(config, log, (from, to, term, reason) -> reasons.add(reason));
        PeerContacts contacts = new PeerContacts();
        contacts.connected(1);
        LeaderFailover failover = new LeaderFailover(raft, contacts, 5);
        raft.step(new Message.Heartbeat(3, id, 5, 0, ""));
        failover.died(3);
        if (termAfterwards > 5) {
            raft.step(new Message.RequestVote(3 - id, id, termAfterwards, 0, 0, true));
        }
        reasons.clear();
        return IntStream.rangeClosed(1, 100)
                .filter(tick -> {
                    int before = reasons.size();
                    failover.tick();
                    return reasons.size() > before;
                })
                .boxed()
                .toList();
    }
}
