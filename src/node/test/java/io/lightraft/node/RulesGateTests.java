package io.lightraft.node;

import static io.lightraft.node.ThreadedCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.node.ThreadedCluster.Node;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.UpgradePolicy;
import io.lightraft.node.storage.DurableLogOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The data has rules 1. The previous release knows rules 2, and this one knows 3 and serves from 2 on. */
@Tag("thorough")
class RulesGateTests {

    private static final int FLOOR = 2;
    private static final UpgradePolicy WAITS_A_WEEK = support -> false;

    private ThreadedCluster cluster;

    @BeforeEach
    void stopAnOldCluster(@TempDir Path directory) {
        cluster = new ThreadedCluster(3, directory, DurableLogOptions.DEFAULTS, 1);
        cluster.leader();
        List.copyOf(cluster.nodes()).forEach(cluster::stop);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private Node startThisRelease(int index) {
        return cluster.start(index, FLOOR + 1, FLOOR, WAITS_A_WEEK);
    }

    private Node startPreviousRelease(int index) {
        return cluster.start(index, FLOOR, 1, WAITS_A_WEEK);
    }

    @Test
    void aClientWaitsForTheFloorButNotForThePolicyOrAnAbsentMember() {
        Node first = startThisRelease(0);
        CompletableFuture<Boolean> client = first.replica.awaitAdmission(TIMEOUT);
        CompletableFuture<Integer> rulesSeen = client.thenApply(admitted -> first.rules);

        startThisRelease(1);

        assertThat(rulesSeen).succeedsWithin(TIMEOUT).isEqualTo(FLOOR);
        await().atMost(TIMEOUT).until(() -> first.replica.status().ready());
    }

    @Test
    void withoutAMajorityAClientIsRefusedWithTheReason() {
        Node alone = startThisRelease(0);

        assertThat(alone.replica.awaitAdmission(Duration.ofMillis(100)))
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .withCauseInstanceOf(ReplicaException.NoLeader.class)
                .withMessageContainingAll("no quorum", "Nothing was done");
        assertThat(alone.replica.admitsClients()).isFalse();
        assertThat(alone.replica.status().ready()).isFalse();
    }

    @Test
    void aFollowerRaisesTheRulesWhileALeaderOfThePreviousReleaseWaits() {
        startPreviousRelease(0);
        startPreviousRelease(1);
        Node leader = cluster.leader();

        Node upgraded = startThisRelease(2);

        await().atMost(TIMEOUT).until(() -> upgraded.replica.status().ready());
        assertThat(upgraded.rules).isEqualTo(FLOOR);
        await().atMost(TIMEOUT).until(() -> leader.rules == FLOOR);
        assertThat(cluster.failures).isEmpty();
    }

    @Test
    void oneUpgradedNodeDoesNotStopAMajorityThatDoesNotKnowTheFloor() {
        cluster.start(0, 1);
        cluster.start(1, 1);
        Node leader = cluster.leader();

        Node upgraded = startThisRelease(2);

        await().during(Duration.ofMillis(2500))
                .atMost(TIMEOUT)
                .until(() -> leader.rules == 1 && !upgraded.replica.status().ready());
        assertThat(cluster.failures).isEmpty();
    }
}
