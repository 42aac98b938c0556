package io.lightraft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.node.SimulatedCluster.Node;
import io.lightraft.node.api.NodeRole;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After a pause (a long garbage collection, SIGSTOP, a suspended machine) a process trusts nothing it knew. */
class PauseTests {

    private static final int PAUSE = 3 * SimulatedCluster.ELECTION_TIMEOUT_TICKS;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLeaderThatWasPausedCallsNothingFreshBeforeItHasProvedThatItLeads(boolean asleep) {
        for (long seed : Seeds.upTo(50)) {
            SimulatedCluster cluster = new SimulatedCluster(3, seed);
            Node old = cluster.leader();
            old.paused = true;
            old.asleep = asleep;
            Node successor = cluster.leader();
            CompletableFuture<String> write = successor.propose("new", 1000);
            cluster.run(PAUSE);
            assertThat(write).as("seed %s", seed).isCompleted();
            old.goOn();
            boolean told = false;
            for (int tick = 0; tick < 200; tick++) {
                boolean seesWrite = old.state.contains("new");
                Duration age = old.core.leaderContactAge();
                if (!seesWrite) {
                    assertThat(old.status().ready()).as("seed %s", seed).isFalse();
                    assertThat(age).as("seed %s", seed).isGreaterThanOrEqualTo(Duration.ofMillis(PAUSE));
                }
                told |= old.status().ready();
                cluster.run(1);
            }
            assertThat(told).as("seed %s: ready again", seed).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFollowerThatWasPausedDoesNotTakeOldHeartbeatsForFreshOnes(boolean asleep) {
        SimulatedCluster cluster = new SimulatedCluster(3, 7);
        Node leader = cluster.leader();
        Node follower = cluster.follower();
        cluster.run(PAUSE);
        assertThat(follower.core.leaderContactAge()).isLessThan(Duration.ofMillis(PAUSE));
        follower.paused = true;
        follower.asleep = asleep;
        cluster.run(SimulatedCluster.HEARTBEAT_TICKS * 2);
        // The heartbeats queued for the follower date from this moment. No more reach it afterwards.
        cluster.cut(leader.member.raftId(), follower.member.raftId());
        CompletableFuture<String> write = leader.propose("new", 1000);
        cluster.run(PAUSE);
        assertThat(write).isCompleted();
        follower.goOn();
        cluster.run(2);
        assertThat(follower.state).isEmpty();
        assertThat(follower.core.leaderContactAge()).isGreaterThanOrEqualTo(Duration.ofMillis(PAUSE));

        cluster.heal();
        cluster.run(PAUSE);
        assertThat(follower.state).containsExactly("new");
        assertThat(follower.core.leaderContactAge()).isLessThan(Duration.ofMillis(PAUSE));
    }

    @Test
    void aFollowerThatCannotReachTheLeaderIsNotReadyThoughItHearsItsHeartbeats() {
        SimulatedCluster cluster = new SimulatedCluster(3, 9);
        Node leader = cluster.leader();
        Node follower = cluster.follower();
        cluster.run(PAUSE);
        assertThat(follower.status().ready()).isTrue();
        cluster.cut(follower.member.raftId(), leader.member.raftId());
        follower.core.unreachable(leader.member.raftId());
        cluster.run(PAUSE);
        assertThat(follower.status().leaderId()).isEqualTo(leader.member.nodeId());
        assertThat(follower.status().ready()).isFalse();
        cluster.heal();
        cluster.run(PAUSE);
        assertThat(follower.status().ready()).isTrue();
    }

    @Test
    void aLeaderThatNobodyReplacedGoesOnAfterAPause() {
        SimulatedCluster cluster = new SimulatedCluster(3, 8);
        Node leader = cluster.leader();
        long term = leader.status().term();
        cluster.nodes.values().forEach(node -> node.paused = true);
        cluster.run(PAUSE);
        cluster.nodes.values().forEach(Node::goOn);
        assertThat(leader.status().ready()).isFalse();
        cluster.run(20);
        assertThat(leader.status().role()).isEqualTo(NodeRole.LEADER);
        assertThat(leader.status().term()).isEqualTo(term);
        assertThat(leader.status().ready()).isTrue();
        assertThat(leader.core.leaderContactAge()).isEqualTo(Duration.ZERO);
    }
}
