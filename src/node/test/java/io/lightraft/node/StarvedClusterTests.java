package io.lightraft.node;

import static io.lightraft.node.SimulatedCluster.ELECTION_TIMEOUT_TICKS;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.node.SimulatedCluster.Node;
import io.lightraft.node.api.NodeRole;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** Where every node is short of CPU, a successor would pause just like the leader, and each election adds to the load. */
class StarvedClusterTests {

    private static final int LONG_PAUSE = 4 * ELECTION_TIMEOUT_TICKS;

    /** The longest random timeout, and the time for a heartbeat that is still under way. */
    private static final int USUAL_TIMEOUT = 2 * ELECTION_TIMEOUT_TICKS + SimulatedCluster.HEARTBEAT_TICKS;

    @Test
    void starvedFollowersWaitForAPausedLeader() {
        forEachSeed((cluster, leader) -> {
            long term = leader.status().term();
            starve(followers(cluster, leader));

            pause(cluster, List.of(leader));

            assertStillLeads(cluster, leader, term);
        });
    }

    @Test
    void aStarvedLeaderWaitsForPausedFollowers() {
        forEachSeed((cluster, leader) -> {
            long term = leader.status().term();
            starve(List.of(leader));

            pause(cluster, followers(cluster, leader));

            assertStillLeads(cluster, leader, term);
        });
    }

    @Test
    void noNodeWaitsForMoreThanTenTimeoutsEvenIfItsMeasurementNeverEnds() {
        forEachSeed((cluster, leader) -> {
            cluster.nodes.values().forEach(node -> node.slowdown = new CompletableFuture<>());
            cluster.isolate(leader.member.raftId());

            cluster.run(9 * ELECTION_TIMEOUT_TICKS);
            assertThat(cluster.nodes.values()).allMatch(node -> follows(node, leader));
            cluster.run(USUAL_TIMEOUT);

            assertThat(cluster.nodes.values()).noneMatch(node -> follows(node, leader));
            assertThat(cluster.leader()).isNotSameAs(leader);
        });
    }

    /** The others may have a new leader by then, so it must not answer weak reads or call its data fresh. */
    @Test
    void aNodeThatWaitsLongerIsNotReadyMeanwhile() {
        forEachSeed((cluster, leader) -> {
            Node follower = cluster.follower();
            starve(List.of(leader, follower));
            cluster.isolate(leader.member.raftId());
            cluster.isolate(follower.member.raftId());

            cluster.run(USUAL_TIMEOUT);

            assertThat(List.of(leader, follower)).allSatisfy(node -> {
                assertThat(follows(node, leader)).isTrue();
                assertThat(node.status().ready()).isFalse();
                assertThat(node.core.leaderContactAge()).isGreaterThan(Duration.ofMillis(ELECTION_TIMEOUT_TICKS));
            });
        });
    }

    @Test
    void oneHealthyFollowerReplacesAPausedLeaderAsUsual() {
        forEachSeed((cluster, leader) -> {
            starve(List.of(leader, cluster.follower()));

            assertReplacedAsUsual(cluster, leader);
        });
    }

    @Test
    void aStarvedFollowerCampaignsIfTheHealthyOneLacksEntries() {
        forEachSeed((cluster, leader) -> {
            List<Node> followers = followers(cluster, leader);
            starve(List.of(followers.get(0)));
            cluster.cut(leader.member.raftId(), followers.get(1).member.raftId());
            leader.propose("only on the starved one", 1000);
            cluster.run(SimulatedCluster.HEARTBEAT_TICKS * 2);
            leader.paused = true;

            cluster.run(USUAL_TIMEOUT + ELECTION_TIMEOUT_TICKS);

            assertThat(follows(followers.get(0), leader)).isFalse();
            assertThat(cluster.leader()).isSameAs(followers.get(0));
        });
    }

    @Test
    void aLeaderWhoseProcessHasEndedIsReplacedAtOnce() {
        forEachSeed((cluster, leader) -> {
            cluster.maxDelayTicks = 1;
            List<Node> followers = followers(cluster, leader);
            starve(followers);
            followers.forEach(node -> node.writeTicks = 1); // a disk that stalls for a whole turn splits the vote
            leader.crash();
            followers.forEach(node -> node.core.presumedDead(leader.member.raftId()));

            cluster.run(ELECTION_TIMEOUT_TICKS - 1);

            assertThat(followers).anyMatch(StarvedClusterTests::leads);
        });
    }

    @Test
    void eachSilenceIsJudgedByTheLoadOfItsOwnTime() {
        forEachSeed((cluster, leader) -> {
            starve(cluster.nodes.values());
            pause(cluster, List.of(leader));
            cluster.nodes.values().forEach(node -> node.slowdown = CompletableFuture.completedFuture(2.0));

            assertReplacedAsUsual(cluster, leader);
        });
    }

    private static void forEachSeed(BiConsumer<SimulatedCluster, Node> scenario) {
        for (long seed : Seeds.upTo(20)) {
            SimulatedCluster cluster = new SimulatedCluster(3, seed);
            Node leader = cluster.leader();
            cluster.run(ELECTION_TIMEOUT_TICKS);
            try {
                scenario.accept(cluster, leader);
            } catch (AssertionError e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }

    private static void starve(Collection<Node> nodes) {
        nodes.forEach(node -> node.slowdown = CompletableFuture.completedFuture(12.0));
    }

    private static void pause(SimulatedCluster cluster, Collection<Node> nodes) {
        nodes.forEach(node -> node.paused = true);
        cluster.run(LONG_PAUSE);
        nodes.forEach(Node::goOn);
        cluster.run(SimulatedCluster.HEARTBEAT_TICKS * 3);
    }

    private static List<Node> followers(SimulatedCluster cluster, Node leader) {
        return cluster.nodes.values().stream().filter(node -> node != leader).toList();
    }

    private static boolean leads(Node node) {
        return node.status().role() == NodeRole.LEADER;
    }

    private static boolean follows(Node node, Node leader) {
        return leader.member.nodeId().equals(node.status().leaderId());
    }

    private static void assertStillLeads(SimulatedCluster cluster, Node leader, long term) {
        CompletableFuture<String> write = leader.propose("after the pause", 1000);
        cluster.run(USUAL_TIMEOUT);
        assertThat(write).isCompleted();
        assertThat(leads(leader)).isTrue();
        assertThat(cluster.nodes.values()).allMatch(node -> node.status().ready());
        assertThat(leader.status().term()).isEqualTo(term);
    }

    private static void assertReplacedAsUsual(SimulatedCluster cluster, Node leader) {
        leader.paused = true;
        cluster.run(USUAL_TIMEOUT);
        assertThat(followers(cluster, leader)).anyMatch(node -> !follows(node, leader));
        assertThat(cluster.leader()).isNotSameAs(leader);
    }
}
