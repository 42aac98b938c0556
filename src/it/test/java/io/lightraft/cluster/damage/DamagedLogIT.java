package io.lightraft.cluster.damage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.cluster.fixture.OfflineCommand;
import io.lightraft.cluster.fixture.ProcessCluster;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("thorough")
class DamagedLogIT {
    private static final String VALUE = "acknowledged";

    @Test
    void anAppliedWriteSurvivesDamageToTheEndOfEveryLog(@TempDir Path directory) throws Exception {
        ProcessCluster cluster = new ProcessCluster(directory);
        try {
            cluster.startAll();
            int leader = cluster.leader();
            cluster.http(leader).run("CREATE TABLE t(v)");
            cluster.http(leader).run("INSERT INTO t VALUES('" + VALUE + "')");
            assertEveryNodeHasRows(cluster, 1);
            for (int node = 1; node <= ClusterFiles.NODES; node++) {
                cluster.node((leader + node) % ClusterFiles.NODES).kill();
            }
            for (int node = 0; node < ClusterFiles.NODES; node++) {
                eraseFromValueOn(cluster.files.log(node).resolve("0000000000000001.log"));
            }

            cluster.startAll();

            cluster.http(0).run("INSERT INTO t VALUES('next')");
            assertEveryNodeHasRows(cluster, 2);
            assertThat(cluster.said()).contains("was damaged after it was stored");
        } finally {
            cluster.destroy();
        }
    }

    /** The others can't know whether the empty node had the lost entry, and so whether it was acknowledged. */
    @Test
    void aDamagedLogBesideAnEmptyNodeWaitsForRecover(@TempDir Path directory) throws Exception {
        ProcessCluster cluster = new ProcessCluster(directory);
        try {
            cluster.startAll();
            int damaged = cluster.leader();
            int sound = cluster.others(damaged)[0];
            int empty = cluster.others(damaged)[1];
            cluster.http(damaged).run("CREATE TABLE t(v)", "INSERT INTO t VALUES('first')");
            assertEveryNodeHasRows(cluster, 1);
            cluster.node(sound).kill();
            cluster.node(empty).kill();
            assertThat(cluster.http(damaged)
                            .execute("3s", "INSERT INTO t VALUES('" + VALUE + "')")
                            .text())
                    .contains("outcome unknown");
            cluster.node(damaged).kill();
            eraseFromValueOn(cluster.files.log(damaged).resolve("0000000000000001.log"));
            cluster.files.remove("lightraft-" + empty + ".*");
            cluster.start(sound);
            cluster.start(empty);
            cluster.start(damaged);
            for (int node = 0; node < ClusterFiles.NODES; node++) {
                cluster.node(node).awaitStarted();
            }

            await().atMost(LocalCluster.TIMEOUT)
                    .untilAsserted(() -> assertThat(cluster.http(sound)
                                    .execute("5s", "INSERT INTO t VALUES('refused')")
                                    .text())
                            .contains("no leader", "2 of 3 voters reachable", "which has no data", "see recover"));

            for (int node = 0; node < ClusterFiles.NODES; node++) {
                cluster.node(node).kill();
            }
            OfflineCommand recovered = OfflineCommand.run(cluster.files, sound, "recover", "--yes");
            assertThat(recovered.exitCode()).as(recovered.errors()).isZero();
            cluster.start(sound).awaitReady();
            assertThat(cluster.http(sound).rows("SELECT v FROM t")).containsExactly("first");
        } finally {
            cluster.destroy();
        }
    }

    private static void assertEveryNodeHasRows(ProcessCluster cluster, int count) throws IOException {
        for (int node = 0; node < ClusterFiles.NODES; node++) {
            assertThat(cluster.http(node).rows("SELECT v FROM t")).hasSize(count);
        }
    }

    private static void eraseFromValueOn(Path segment) throws IOException {
        int offset = Files.readString(segment, StandardCharsets.ISO_8859_1).indexOf(VALUE);
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
            file.seek(offset);
            file.write(new byte[4096]);
        }
    }
}
