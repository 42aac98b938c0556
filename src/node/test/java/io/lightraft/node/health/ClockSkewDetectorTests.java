package io.lightraft.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.SimulatedCluster;
import io.lightraft.node.SimulatedCluster.Node;
import io.lightraft.node.api.Fault;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clocks that differ are reported, and do no harm once they are right again. */
class ClockSkewDetectorTests {

    private static final long DAY_MILLIS = 24 * 60 * 60 * 1000;

    @Test
    void eachNodeReportsTheClocksThatDifferFromItsOwn() {
        SimulatedCluster cluster = new SimulatedCluster(3, 1);
        cluster.node(1).wallClockAheadMillis = 40 * DAY_MILLIS;
        cluster.node(2).wallClockAheadMillis = 900;
        cluster.run(15_000);
        assertThat(cluster.node(0).status().clocks())
                .isEqualTo("the clocks differ: node 1's clock is 40 days ahead of this node's");
        assertThat(cluster.node(1).status().clocks())
                .contains("node 0's clock is 40 days behind", "node 2's clock is 40 days behind");

        cluster.node(1).wallClockAheadMillis = -3000;
        cluster.run(15_000);
        assertThat(cluster.node(0).status().clocks()).contains("node 1's clock is 3.0 seconds behind");

        cluster.node(1).wallClockAheadMillis = 0;
        cluster.run(15_000);
        assertThat(cluster.nodes.values())
                .allSatisfy(node -> assertThat(node.status().clocks()).isNull());
    }

    @Tag("thorough")
    @Test
    void severalMessagesThatOnePauseDelaysAreNoSkew() {
        SimulatedCluster cluster = new SimulatedCluster(3, 1);
        Node slow = cluster.node(2);
        cluster.run(4_900);

        slow.paused = true;
        cluster.run(8_000);
        slow.paused = false;
        cluster.run(100);

        assertThat(slow.status().clocks()).isNull();
    }

    @Tag("thorough")
    @Test
    void aDelayedMessageIsNoSkew() {
        SimulatedCluster cluster = new SimulatedCluster(3, 1);
        Node slow = cluster.node(2);
        cluster.run(4_900);
        slow.paused = true;
        cluster.run(3_000);
        slow.paused = false;
        cluster.run(100);
        assertThat(slow.status().clocks()).isNull();
    }

    @ParameterizedTest
    @ValueSource(longs = {DAY_MILLIS / 3, -DAY_MILLIS / 3, 60_000})
    void aLeaderWhoseClockJumpsUsesTheTimeOfTheMajorityAndHandsOver(long jumpMillis) {
        SimulatedCluster cluster = new SimulatedCluster(3, 1);
        Node wrong = cluster.leader();
        long before = cluster.now;

        wrong.wallClockAheadMillis = jumpMillis;
        CompletableFuture<String> first = wrong.proposeBeforeNextTick("a");
        cluster.run(100);

        assertThat(first).isCompleted();
        assertThat(wrong.lastClockMillis).isBetween(before - 5, before);
        assertThat(cluster.leader()).isNotSameAs(wrong);
        assertThat(wrong.status().ready()).isTrue();
        assertThat(wrong.status().condition().fault()).isEqualTo(Fault.WRONG_CLOCK);
        assertThat(wrong.status().condition().clockOffsetMillis()).isBetween(jumpMillis - 5, jumpMillis + 5);
        assertThat(cluster.leader().status().condition().clockOffsetMillis()).isBetween(-5L, 5L);
    }

    @ParameterizedTest
    @ValueSource(longs = {3_000, -3_000, DAY_MILLIS, -DAY_MILLIS})
    void aFollowerWhoseClockIsOffKnowsTheLeaders(long aheadMillis) {
        SimulatedCluster cluster = new SimulatedCluster(3, 1);
        Node leader = cluster.leader();
        Node wrong = cluster.node(leader == cluster.node(0) ? 1 : 0);

        wrong.wallClockAheadMillis = aheadMillis;
        cluster.run(11_000);

        assertThat(wrong.clockCorrectionMillis() + aheadMillis).isBetween(-20L, 20L);
        assertThat(leader.clockCorrectionMillis()).isZero();

        wrong.wallClockAheadMillis = 500;
        cluster.run(100);
        assertThat(wrong.clockCorrectionMillis()).isZero();
    }

    @Test
    void entriesFollowWhenAllClocksAreSet() {
        SimulatedCluster cluster = new SimulatedCluster(3, 1);
        cluster.leader();

        cluster.nodes.values().forEach(node -> node.wallClockAheadMillis = DAY_MILLIS);
        cluster.run(50);
        write(cluster, cluster.leader());

        assertThat(cluster.leader().lastClockMillis).isGreaterThan(DAY_MILLIS);
    }

    @Test
    void ofTwoClocksTheEarlierCountsUnlessItIsBeforeTheLastEntry() {
        SimulatedCluster cluster = new SimulatedCluster(2, 1);
        Node leader = cluster.leader();

        leader.wallClockAheadMillis = DAY_MILLIS;
        write(cluster, leader);
        assertThat(leader.lastClockMillis).isBetween(0L, cluster.now);

        leader.wallClockAheadMillis = 0;
        cluster.follower().wallClockAheadMillis = -DAY_MILLIS;
        cluster.run(50);
        write(cluster, leader);
        assertThat(leader.lastClockMillis).isBetween(0L, cluster.now);
    }

    @Test
    void aSingleNodesEntriesFollowItsClock() {
        SimulatedCluster cluster = new SimulatedCluster(1, 1);
        Node leader = cluster.leader();
        leader.wallClockAheadMillis = 40 * DAY_MILLIS;
        write(cluster, leader);
        assertThat(leader.lastClockMillis).isGreaterThan(40 * DAY_MILLIS);
        leader.wallClockAheadMillis = 0;
        write(cluster, leader);
        assertThat(leader.lastClockMillis).isLessThanOrEqualTo(cluster.now);
    }

    private static void write(SimulatedCluster cluster, Node node) {
        CompletableFuture<String> write = node.propose("a", 1000);
        cluster.run(50);
        assertThat(write).isCompleted();
    }
}
