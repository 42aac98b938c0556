package io.lightraft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.node.ThreadedCluster.Node;
import io.lightraft.node.storage.DurableLogOptions;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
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
