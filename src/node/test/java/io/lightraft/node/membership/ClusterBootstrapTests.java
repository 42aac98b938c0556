package io.lightraft.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.Seeds;
import io.lightraft.node.SimulatedCluster;
import io.lightraft.node.SimulatedCluster.Node;
import io.lightraft.node.api.MemberRequest;
import io.lightraft.node.api.NodeAddresses;
import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.raft.api.ConfState;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes with empty disks begin a cluster, or are admitted to the existing one, and no acknowledged write is lost. */
class ClusterBootstrapTests {

    private static final int TIMEOUT = SimulatedCluster.ELECTION_TIMEOUT_TICKS;

    private static ConfState voters(int count) {
        return ConfState.ofVoters(LongStream.rangeClosed(1, count).boxed().toList());
    }

    private static void awaitVoters(SimulatedCluster cluster, int count) {
        for (int i = 0; i < 100; i++) {
            if (cluster.nodes.values().stream()
                    .allMatch(node ->
                            node.up && node.status().ready() && node.confState().equals(voters(count)))) {
                return;
            }
            cluster.run(TIMEOUT);
        }
        throw new AssertionError("not all are voters and ready: "
                + cluster.nodes.values().stream()
                        .map(node -> "\n" + node.up + " " + node.confState() + " " + node.describe() + " "
                                + node.status().impediment() + " "
                                + node.status().members())
                        .toList());
    }

    private static void write(SimulatedCluster cluster, Node node, String text) {
        CompletableFuture<String> write = node.propose(text, 1000);
        for (int i = 0; i < 50 && !write.isDone(); i++) {
            cluster.run(TIMEOUT);
        }
        assertThat(write).isCompleted();
    }

    @Test
    void aSingleNodeBeginsUnlessAnotherKnowsIt() {
        SimulatedCluster cluster = SimulatedCluster.blank(1, 1);
        Node node = cluster.nodes.get(1L);
        node.start();
        cluster.run(TIMEOUT / 2);
        assertThat(node.status().role()).isEqualTo(NodeRole.BLANK);
        cluster.run(10);
        assertThat(node.status().role()).isNotEqualTo(NodeRole.BLANK);
        assertThat(node.status().snapshotIndex()).isEqualTo(1);
        write(cluster, node, "a");
        assertThat(node.state).containsExactly("a");
    }

    @Test
    void threeNodesBeginTogetherAtOnceAndAreVotersFromTheFirstEntryOn() {
        SimulatedCluster cluster = SimulatedCluster.blank(3, 2);
        cluster.nodes.values().forEach(Node::start);
        cluster.run(TIMEOUT / 2);
        cluster.nodes.values().forEach(node -> assertThat(node.status().role()).isNotEqualTo(NodeRole.BLANK));
        Node leader = cluster.leader();
        write(cluster, cluster.follower(), "a");
        assertThat(leader.confState()).isEqualTo(voters(3));
        assertThat(leader.status().lastLogIndex())
                .as("the beginning, the leader's entry, the write")
                .isEqualTo(3);
    }

    @Test
    void whoBeganTogetherIsNotTakenForOneWhoseDataAreLost() {
        SimulatedCluster cluster = SimulatedCluster.blank(3, 7);
        cluster.nodes.values().forEach(Node::start);
        Node leader = cluster.leader();
        cluster.run(6_000); // the nodes tell each other their clocks every five seconds
        Node follower = cluster.follower();
        Node last = cluster.nodes.values().stream()
                .filter(node -> node != leader && node != follower)
                .findFirst()
                .orElseThrow();
        follower.crash();
        leader.crash();
        cluster.run(2 * TIMEOUT);
        CompletableFuture<Long> read = last.read(TIMEOUT);
        cluster.run(2 * TIMEOUT);
        assertThatThrownBy(read::join).hasMessageContaining("voters reachable").hasMessageNotContaining("has no data");
    }

    @Test
    void aNodeThatWaitsForTheOthersNamesThemAndSaysWhatToDo() {
        SimulatedCluster cluster = SimulatedCluster.blank(3, 3);
        Node node = cluster.nodes.get(2L);
        node.start();
        cluster.run(TIMEOUT);
        assertThat(node.status().impediment())
                .as("while they may just be starting")
                .contains("node 1 has no data", "waiting for node 0, node 2");
        cluster.run(10 * TIMEOUT);
        CompletableFuture<String> write = node.propose("a", 5 * TIMEOUT);
        CompletableFuture<Long> read = node.read(5 * TIMEOUT);
        cluster.run(10 * TIMEOUT);
        assertThat(node.status().role()).isEqualTo(NodeRole.BLANK);
        assertThat(node.status().ready()).isFalse();
        String reason = node.status().impediment();
        assertThat(reason)
                .contains("node 1 has no data", "missing: node 0, node 2", "docs/recovery.md", "POST /admin/members");
        String forClients = node.status().waitsFor();
        assertThat(forClients).contains("waiting for node 0, node 2").doesNotContain("recovery");
        assertThatThrownBy(write::join)
                .hasCauseInstanceOf(ReplicaException.NoLeader.class)
                .hasMessageContaining(forClients);
        assertThatThrownBy(read::join).hasMessageContaining(forClients);
    }

    @Test
    void twoOfThreeNeverBeginWithoutTheThird() {
        SimulatedCluster cluster = SimulatedCluster.blank(3, 4);
        cluster.nodes.get(1L).start();
        cluster.nodes.get(3L).start();
        cluster.run(1_000 * TIMEOUT);
        for (long id : List.of(1L, 3L)) {
            assertThat(cluster.nodes.get(id).status().role()).isEqualTo(NodeRole.BLANK);
            assertThat(cluster.nodes.get(id).status().impediment()).contains("missing: node 1. ");
        }
        cluster.nodes.get(2L).start();
        awaitVoters(cluster, 3);
        write(cluster, cluster.leader(), "a");
    }

    /** A majority of the disks are wiped while the node that has all the data restarts. */
    @Test
    void anEmptiedMajorityWaitsForTheNodeThatHasTheDataAndBeginsNothingBesideIt() {
        for (long seed : Seeds.upTo(20)) {
            SimulatedCluster cluster = new SimulatedCluster(3, seed);
            Node last = cluster.leader();
            write(cluster, last, "a");
            cluster.run(2 * TIMEOUT);
            cluster.nodes.values().forEach(Node::crash);
            List<Node> emptied =
                    cluster.nodes.values().stream().filter(node -> node != last).toList();
            emptied.forEach(node -> {
                node.empty();
                node.start();
            });
            cluster.run(200 * TIMEOUT);
            last.start();
            cluster.run(200 * TIMEOUT);
            assertThat(last.state).as("seed " + seed).containsExactly("a");
            assertThat(emptied).as("seed " + seed).allSatisfy(node -> {
                assertThat(node.status().role()).isEqualTo(NodeRole.BLANK);
                assertThat(node.status().impediment()).contains("waiting for the cluster's leader");
            });
        }
    }

    @Test
    void onceTheNodeWithTheDataIsBackAllSayThatOnlyRecoverHelps() {
        SimulatedCluster cluster = new SimulatedCluster(3, 8);
        cluster.leader();
        for (long id : List.of(2L, 3L)) {
            cluster.nodes.get(id).crash();
            cluster.nodes.get(id).empty();
            cluster.nodes.get(id).start();
        }
        cluster.run(20 * TIMEOUT);
        assertThat(cluster.nodes.get(2L).status().impediment())
                .contains("a majority has no data: node 1, node 2", "docs/recovery.md");
        Node last = cluster.nodes.get(1L);
        String without =
                "not counting node 1, node 2, which have no data. If their disks are lost for good, see recover in"
                        + " docs/recovery.md";
        assertThat(last.status().impediment()).isEqualTo("no quorum: 1 of 3 voters reachable, " + without);
        CompletableFuture<Long> read = last.read(TIMEOUT);
        cluster.run(2 * TIMEOUT);
        assertThatThrownBy(read::join).hasMessageContaining(without);
    }

    @Test
    void aNodeThatHasBegunAloneGetsNoFurtherThanItsBeginning() {
        SimulatedCluster cluster = SimulatedCluster.blank(3, 5);
        Node old = cluster.nodes.get(1L);
        old.pretendToBegin();
        old.start();
        cluster.nodes.get(2L).start();
        cluster.run(200 * TIMEOUT);
        assertThat(old.status().role()).isNotEqualTo(NodeRole.LEADER);
        assertThat(cluster.nodes.get(2L).status().impediment()).contains("missing: node 2. ");
        cluster.nodes.get(3L).start();
        awaitVoters(cluster, 3);
        write(cluster, cluster.leader(), "a");
    }

    @Test
    void norDoesItKeepTheOthersFromTheDataThatComeBack() {
        for (long seed : Seeds.upTo(20)) {
            SimulatedCluster cluster = new SimulatedCluster(3, seed);
            Node last = cluster.leader();
            write(cluster, last, "a");
            cluster.nodes.values().forEach(Node::crash);
            List<Node> emptied =
                    cluster.nodes.values().stream().filter(node -> node != last).toList();
            emptied.forEach(Node::empty);
            emptied.get(0).pretendToBegin();
            emptied.forEach(Node::start);
            cluster.run(50 * TIMEOUT);
            last.start();
            awaitVoters(cluster, 3);
            cluster.run(10 * TIMEOUT);
            cluster.nodes
                    .values()
                    .forEach(node -> assertThat(node.state).as("seed " + seed).containsExactly("a"));
        }
    }

    @Test
    void aNodeWhoseDiskWasEmptiedIsRebuiltWhileWritesGoOn() {
        for (long seed : Seeds.upTo(20)) {
            SimulatedCluster cluster = new SimulatedCluster(3, seed);
            Node leader = cluster.leader();
            Node emptied = cluster.follower();
            List<CompletableFuture<String>> writes = new ArrayList<>();
            for (int i = 0; i < 50; i++) {
                writes.add(leader.propose("w" + i, 10_000));
                cluster.run(1);
            }
            emptied.crash();
            emptied.empty();
            for (int i = 50; i < 100; i++) {
                writes.add(leader.propose("w" + i, 10_000));
                cluster.run(1);
            }
            emptied.start();
            for (int i = 100; i < 300; i++) {
                writes.add(leader.propose("w" + i, 10_000));
                cluster.run(1);
            }
            awaitVoters(cluster, 3);
            cluster.run(10 * TIMEOUT);
            assertThat(writes).allSatisfy(write -> assertThat(write).isCompleted());
            cluster.nodes
                    .values()
                    .forEach(node ->
                            assertThat(node.state).isEqualTo(leader.state).hasSize(300));
        }
    }

    @Test
    void aLeaderWhoseDiskWasEmptiedIsRebuilt() {
        SimulatedCluster cluster = new SimulatedCluster(3, 5);
        Node leader = cluster.leader();
        write(cluster, leader, "a");
        leader.crash();
        leader.empty();
        leader.start();
        awaitVoters(cluster, 3);
        assertThat(leader.state).containsExactly("a");
    }

    /** Shows why admission is needed: one of three voters is cut off, and the disk of another is emptied. */
    @Test
    void withoutAdmissionAnEmptiedVoterLosesAnAcknowledgedWrite() {
        SimulatedCluster cluster = new SimulatedCluster(3, 6);
        List<Node> nodes = acknowledgedByLeaderAndOneFollower(cluster);
        nodes.get(1).pretendToBegin();
        nodes.get(1).start();
        assertThat(cluster.leader()).isSameAs(nodes.get(2));
        assertThat(nodes.get(2).state).as("acknowledged, and gone").isEmpty();
    }

    @Test
    void anEmptiedVoterDoesNotVoteSoTheAcknowledgedWriteReturnsWithTheLeader() {
        SimulatedCluster cluster = new SimulatedCluster(3, 6);
        List<Node> nodes = acknowledgedByLeaderAndOneFollower(cluster);
        nodes.get(1).empty();
        nodes.get(1).start();
        cluster.run(100 * TIMEOUT);
        assertThat(nodes.get(2).status().role()).isNotEqualTo(NodeRole.LEADER);
        CompletableFuture<Long> read = nodes.get(2).read(TIMEOUT);
        cluster.run(2 * TIMEOUT);
        assertThatThrownBy(read::join)
                .hasMessageContaining(" voters reachable, not counting node "
                        + nodes.get(1).member.nodeId()
                        + ", which has no data. If its disk is lost for good, see recover");
        assertThat(nodes.get(1).status().impediment()).endsWith("waiting for the cluster's leader to add it");
        nodes.get(0).start();
        awaitVoters(cluster, 3);
        nodes.forEach(node -> assertThat(node.state).containsExactly("acknowledged"));
    }

    /**
     * Gets a write acknowledged while one follower is cut off.
     *
     * @return the leader and the follower that has the write, both down; then the other follower, which is running
     */
    private static List<Node> acknowledgedByLeaderAndOneFollower(SimulatedCluster cluster) {
        Node leader = cluster.leader();
        Node with = cluster.follower();
        Node without = cluster.nodes.values().stream()
                .filter(node -> node != leader && node != with)
                .findFirst()
                .orElseThrow();
        cluster.isolate(without.member.raftId());
        write(cluster, leader, "acknowledged");
        leader.crash();
        with.crash();
        cluster.cutLinks.clear();
        return List.of(leader, with, without);
    }

    @Test
    void anEmptiedVoterIsAdmittedOnlyOnceAMajorityWithoutItIsUp() {
        SimulatedCluster cluster = new SimulatedCluster(3, 7);
        Node leader = cluster.leader();
        write(cluster, leader, "a");
        List<Node> others =
                cluster.nodes.values().stream().filter(node -> node != leader).toList();
        others.forEach(Node::crash);
        others.get(0).empty();
        others.get(0).start();
        CompletableFuture<String> write = leader.propose("b", 100_000);
        cluster.run(50 * TIMEOUT);
        assertThat(write).isNotDone();
        assertThat(others.get(0).status().role()).isEqualTo(NodeRole.BLANK);
        others.get(1).start();
        awaitVoters(cluster, 3);
        cluster.run(10 * TIMEOUT);
        assertThat(write).isCompleted();
        cluster.nodes.values().forEach(node -> assertThat(node.state).containsExactly("a", "b"));
    }

    @Test
    void anEmptiedNodeIsAdmittedHoweverOftenItCrashesMeanwhile() {
        for (long seed : Seeds.upTo(40)) {
            SimulatedCluster cluster = new SimulatedCluster(3, seed);
            Node leader = cluster.leader();
            write(cluster, leader, "a");
            Node emptied = cluster.follower();
            emptied.crash();
            emptied.empty();
            for (int crash = 0; crash < 10; crash++) {
                emptied.start();
                cluster.run(1 + (int) (seed + 3L * crash) % 60);
                emptied.crash();
                if (crash % 4 == 3) {
                    emptied.empty();
                }
            }
            emptied.start();
            awaitVoters(cluster, 3);
            cluster.run(10 * TIMEOUT);
            assertThat(emptied.state).as("seed " + seed).containsExactly("a");
        }
    }

    @Test
    void aBlankNodeThatIsNoMemberSaysSoAndIsAdmittedOnceItIsAdded() {
        SimulatedCluster cluster = new SimulatedCluster(3, 8);
        Node leader = cluster.leader();
        Node gone = cluster.follower();
        write(cluster, leader, "a");
        change(cluster, leader, MemberRequest.remove(gone.member.nodeId()));
        gone.crash();
        gone.empty();
        gone.start();
        cluster.run(2 * TIMEOUT);
        assertThat(gone.status().impediment()).contains("is not a member", "POST /admin/members");
        change(cluster, leader, MemberRequest.add(NodeAddresses.unsaid(gone.member.nodeId())));
        awaitVoters(cluster, 3);
        assertThat(gone.state).containsExactly("a");
    }

    private static void change(SimulatedCluster cluster, Node leader, MemberRequest request) {
        CompletableFuture<Void> done = leader.changeMembers(request, 1000);
        cluster.run(2 * TIMEOUT);
        assertThat(done).isCompleted();
    }

    @Test
    void aNodeWhoseSnapshotIsOlderThanItsAdmissionDoesNotVoteEvenAfterARestart() {
        SimulatedCluster cluster = new SimulatedCluster(3, 9);
        cluster.leader();
        Node node = cluster.follower();
        cluster.nodes.values().stream().filter(other -> other != node).forEach(Node::crash);
        node.crash();
        node.saveLeastIndexToVote(node.status().lastLogIndex() + 1);
        node.start();
        cluster.run(20 * TIMEOUT);
        assertThat(node.status().role()).isEqualTo(NodeRole.FOLLOWER);
    }

    /** Disks are emptied one after another, while frames get lost and nodes crash: no acknowledged write is lost. */
    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void noAcknowledgedWriteIsLostWhileOneDiskAfterAnotherIsEmptied(int size) {
        for (long seed : Seeds.upTo(60)) {
            emptyOneAfterAnother(size, seed);
        }
    }

    private static void emptyOneAfterAnother(int size, long seed) {
        SimulatedCluster cluster = new SimulatedCluster(size, seed);
        Random random = new Random(seed);
        cluster.leader();
        List<Node> nodes = List.copyOf(cluster.nodes.values());
        List<String> acknowledged = new ArrayList<>();
        int next = 0;
        for (int round = 0; round < 6; round++) {
            cluster.lossRate = random.nextDouble() * 0.2;
            cluster.duplicateRate = random.nextDouble() * 0.1;
            cluster.maxDelayTicks = 1 + random.nextInt(6);
            cluster.snapshotTicks = 1 + random.nextInt(200);
            Node emptied = nodes.get(random.nextInt(size));
            emptied.crash();
            emptied.empty();
            Node down = random.nextBoolean() ? nodes.get(random.nextInt(size)) : emptied;
            if (down.up) {
                down.crash();
            }
            for (int step = 0; step < 400; step++) {
                if (step == random.nextInt(100) && !emptied.up) {
                    emptied.start();
                }
                if (step == 200 && !down.up) {
                    down.start();
                }
                Node node = nodes.get(random.nextInt(size));
                if (node.up && random.nextInt(5) == 0) {
                    String text = "w" + next++;
                    node.propose(text, 300).thenAccept(result -> acknowledged.add(text));
                }
                cluster.run(1);
            }
            cluster.heal();
            awaitVoters(cluster, size);
        }
        cluster.run(20 * TIMEOUT);
        assertThat(acknowledged).as("seed " + seed).isNotEmpty();
        for (Node node : nodes) {
            assertThat(node.state)
                    .as("seed " + seed)
                    .isEqualTo(nodes.get(0).state)
                    .containsAll(acknowledged);
        }
    }
}
