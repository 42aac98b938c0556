package io.lightraft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.node.ThreadedCluster.Node;
import io.lightraft.node.api.UpgradePolicy;
import io.lightraft.node.api.state.RulesVersions;
import io.lightraft.node.storage.DurableLogOptions;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.raft.Raft;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.confchange.ConfChange;
import io.lightraft.raft.confchange.ConfChange.Change;
import io.lightraft.raft.confchange.ConfChange.Kind;
import io.lightraft.raft.confchange.ConfChange.Transition;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests an upgrade to a release that applies entries by rules the older release doesn't know. */
class RulesUpgradeTests {

    /** Longer than a leader takes to check whether newer rules can come into force. */
    private static final Duration A_WHILE = Duration.ofMillis(2500);

    @TempDir
    Path directory;

    @Test
    @Tag("thorough")
    void newRulesComeIntoForceWithTheLastNodeOfARollingUpgradeAndNeverGo() throws Exception {
        try (ThreadedCluster cluster = new ThreadedCluster(3, directory, DurableLogOptions.DEFAULTS, 1)) {
            upgrade(cluster, 0);
            upgrade(cluster, 1);
            await().during(A_WHILE).atMost(ThreadedCluster.TIMEOUT).until(() -> isInForce(cluster, 1));

            upgrade(cluster, 2);
            await().atMost(ThreadedCluster.TIMEOUT).until(() -> isInForce(cluster, 2));
            await().during(A_WHILE)
                    .atMost(ThreadedCluster.TIMEOUT)
                    .until(() -> cluster.leader().state.stream()
                                    .filter(command -> command.startsWith(ThreadedCluster.RAISE))
                                    .count()
                            == 1);
            assertThat(cluster.failures).isEmpty();

            Node follower = cluster.follower();
            cluster.stop(follower);
            Node old = cluster.start(follower.index, 1);
            await().atMost(ThreadedCluster.TIMEOUT).until(() -> !cluster.failures.isEmpty());
            assertThat(old.replica.status().failure())
                    .isEqualTo("the data need release 2, and this is 1: start the newer one");
            write(cluster);
        }
    }

    /** A removed leader still leads until it has handed over, and applies what it proposes meanwhile. */
    @Test
    void aRemovedLeaderProposesNoRulesThatOnlyTheOthersKnow() {
        Simulation.scripted(1, world -> {
            world.announceRules(RulesVersions.FIRST.newest() + 1);
            world.runFor(400);
            ReplicaCore<String> leader = world.anyOffice().core();
            List<byte[]> proposed = new ArrayList<>();
            RulesUpgrade upgrade = new RulesUpgrade(
                    RulesVersions.FIRST,
                    UpgradePolicy.AT_ONCE,
                    leader.raft,
                    leader.contacts,
                    leader.divergence,
                    command -> CompletableFuture.completedFuture(proposed.add(command)));

            removeLeader(world, leader.raft);
            upgrade.raiseIfAllKnow();

            assertThat(proposed).isEmpty();
        });
    }

    private static void removeLeader(Simulation world, Raft leader) {
        ConfChange change = ConfChange.of(Transition.AUTO, List.of(new Change(Kind.REMOVE, leader.id())));
        Entry entry = new Entry(0, 0, change.entryType(), change.encode());
        long follower = leader.otherMembers().get(0);
        Message.Propose proposal = new Message.Propose(follower, leader.id(), 0, List.of(entry));
        world.network.send(world.now(), follower, leader.id(), new Frame.Raft(proposal));
        world.runFor(100);
        assertThat(leader.confState().members()).doesNotContain(leader.id());
    }

    private static void upgrade(ThreadedCluster cluster, int index) throws Exception {
        cluster.stop(cluster.nodes().stream()
                .filter(node -> node.index == index)
                .findFirst()
                .orElseThrow());
        write(cluster);
        cluster.start(index, 2);
        write(cluster);
    }

    private static void write(ThreadedCluster cluster) throws Exception {
        cluster.leader()
                .replica
                .propose("a".getBytes(StandardCharsets.UTF_8), Duration.ofSeconds(10))
                .get(20, TimeUnit.SECONDS);
    }

    private static boolean isInForce(ThreadedCluster cluster, int version) {
        return cluster.nodes().stream().allMatch(node -> node.rules == version);
    }
}
