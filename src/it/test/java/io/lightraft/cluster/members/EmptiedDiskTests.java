package io.lightraft.cluster.members;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.LongRunning;
import io.lightraft.app.Launcher;
import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.cluster.fixture.WriteLoad;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests nodes whose data was deleted while they were down, with real disks and real HTTP. */
@Tag("thorough")
@LongRunning
class EmptiedDiskTests {

    @TempDir
    Path directory;

    private static List<String> roles(HttpSql node) throws IOException {
        List<String> roles = new ArrayList<>();
        for (JsonNode member : node.raft().get("members")) {
            roles.add(member.get("role").asString());
        }
        return roles;
    }

    private static void awaitVoters(LocalCluster cluster) {
        await().atMost(LocalCluster.TIMEOUT)
                .untilAsserted(() -> assertThat(roles(cluster.http(cluster.awaitLeader())))
                        .containsExactly("VOTER", "VOTER", "VOTER"));
    }

    @Test
    void anEmptiedFollowerAndAnEmptiedLeaderAreRebuiltWhileWritesGoOn() throws Exception {
        try (LocalCluster cluster = new LocalCluster(directory, 10_000)) {
            cluster.startAll();
            int leader = cluster.awaitLeader();
            cluster.http(leader).run("CREATE TABLE t(id INTEGER)");
            for (int emptied : new int[] {(leader + 1) % 3, leader}) {
                int other = (leader + 2) % 3;
                try (WriteLoad load = new WriteLoad("t" + emptied)) {
                    cluster.http(other).run("CREATE TABLE t" + emptied + "(id INTEGER)");
                    load.with(new HttpSql(cluster.files.http(other)));
                    await().atMost(LocalCluster.TIMEOUT).until(() -> load.doneCount() > 50);
                    cluster.stop(emptied);
                    cluster.files.remove("lightraft-" + emptied + ".*");
                    long before = load.doneCount();
                    await().atMost(LocalCluster.TIMEOUT).until(() -> load.doneCount() > before + 50);
                    cluster.start(emptied);
                    awaitVoters(cluster);
                    long after = load.doneCount();
                    await().atMost(LocalCluster.TIMEOUT).until(() -> load.doneCount() > after + 20);
                    load.finish();
                    load.assertTold(cluster.http(emptied).rows("SELECT id FROM t" + emptied));
                }
            }
            cluster.stopFollowersFirst();
            cluster.files.assertSameRows();
        }
    }

    @Test
    void whileAnotherIsDownAnEmptiedNodeStaysOutAndSaysSo() throws Exception {
        try (LocalCluster cluster = new LocalCluster(directory, 10_000)) {
            cluster.startAll();
            int leader = cluster.awaitLeader();
            cluster.http(leader).run("CREATE TABLE t(id INTEGER)", "INSERT INTO t VALUES(1)");
            int emptied = (leader + 1) % 3;
            int down = (leader + 2) % 3;
            cluster.stop(down);
            cluster.stop(emptied);
            cluster.files.remove("lightraft-" + emptied + ".*");
            cluster.start(emptied);
            await().atMost(LocalCluster.TIMEOUT).untilAsserted(() -> {
                JsonNode raft = cluster.http(emptied).raft();
                assertThat(raft.get("role").asString()).isEqualTo("BLANK");
                assertThat(raft.get("impediment").asString()).endsWith("waiting for the cluster's leader to add it");
                assertThat(cluster.http(emptied).get("/readyz").status()).isEqualTo(503);
                assertThat(cluster.http(emptied)
                                .get("/actuator/health/readiness")
                                .text())
                        .contains("has no data");
            });
            cluster.start(down);
            awaitVoters(cluster);
            assertThat(cluster.http(emptied).rows("SELECT id FROM t")).containsExactly("1");
        }
    }

    @Test
    void aNodeThatLostOnlyOneOfLogAndDatabaseRefusesToStartAndWithoutBothItIsRebuilt() throws Exception {
        try (LocalCluster cluster = new LocalCluster(directory, 10_000)) {
            cluster.startAll();
            int leader = cluster.awaitLeader();
            cluster.http(leader).run("CREATE TABLE t(id INTEGER)", "INSERT INTO t VALUES(1)");
            int one = (leader + 1) % 3;
            int two = (leader + 2) % 3;
            cluster.stop(one);
            cluster.files.remove("lightraft-" + one + ".raft");
            assertThat(refusal(cluster, one)).contains("not in this node's Raft log", "or delete both");
            cluster.files.remove("lightraft-" + one + ".sqlite*");
            cluster.files.remove("lightraft-" + one + ".raft");
            cluster.start(one);
            awaitVoters(cluster);

            cluster.stop(two);
            cluster.files.remove("lightraft-" + two + ".sqlite*");
            assertThat(refusal(cluster, two)).contains("the database is empty or missing", "or delete both");
            cluster.files.remove("lightraft-" + two + ".*");
            cluster.start(two);
            awaitVoters(cluster);
            assertThat(cluster.http(two).rows("SELECT id FROM t")).containsExactly("1");
        }
    }

    private static String refusal(LocalCluster cluster, int node) {
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        Launcher launcher = new Launcher(new PrintStream(errors, true, UTF_8));
        boolean started = launcher.start(
                new String[] {"--node.index=" + node, "--lightraft.config=" + cluster.files.toml()}, name -> null);
        launcher.stop();
        assertThat(started).isFalse();
        assertThat(errors.toString(UTF_8).lines()).hasSize(1);
        return errors.toString(UTF_8);
    }

    @Test
    void aClusterOfOneGrowsByNodesWhoseFileHasAllThree() throws Exception {
        try (LocalCluster cluster = new LocalCluster(directory, 10_000)) {
            cluster.start(0, fileOfOne(cluster));
            cluster.http(0).run("CREATE TABLE t(id INTEGER)", "INSERT INTO t VALUES(1)");
            cluster.start(1);
            cluster.start(2);
            for (int node = 1; node < 3; node++) {
                HttpSql added = cluster.http(node);
                await().atMost(LocalCluster.TIMEOUT)
                        .untilAsserted(
                                () -> assertThat(added.raft().get("impediment").asString())
                                        .contains("Add it with POST /admin/members"));
            }
            cluster.stop(0);
            cluster.start(0);
            for (int node = 1; node < 3; node++) {
                String body = "{\"nodeId\":" + node + "}";
                await().atMost(LocalCluster.TIMEOUT) // 503 while there is no leader yet
                        .until(() ->
                                cluster.http(0).post("/admin/members", body).status() == 200);
            }
            awaitVoters(cluster);
            assertThat(cluster.http(2).rows("SELECT id FROM t")).containsExactly("1");
        }
    }

    @Test
    void anEmptiedMajorityWaitsForTheNodeWithTheDataAndNamesIt() throws Exception {
        try (LocalCluster cluster = new LocalCluster(directory, 10_000)) {
            cluster.startAll();
            cluster.http(cluster.awaitLeader()).run("CREATE TABLE t(id INTEGER)", "INSERT INTO t VALUES(1)");
            cluster.stopFollowersFirst();
            cluster.files.remove("lightraft-1.*");
            cluster.files.remove("lightraft-2.*");
            cluster.start(1);
            cluster.start(2);
            await().atMost(LocalCluster.TIMEOUT)
                    .untilAsserted(() -> assertThat(
                                    cluster.http(2).raft().get("impediment").asString())
                            .contains("missing: node 0. If this cluster ever had data, only node 0 may still"));
            assertThat(cluster.http(1)
                            .execute("3s", "CREATE TABLE t(id INTEGER)")
                            .text())
                    .contains("waiting for node 0 ");

            cluster.start(0);
            await().atMost(LocalCluster.TIMEOUT)
                    .untilAsserted(() -> assertThat(
                                    cluster.http(1).raft().get("impediment").asString())
                            .contains("waiting for the cluster's leader"));
            assertThat(localRows(cluster, 0)).isEqualTo("[[1]]");
        }
    }

    @Test
    void whereMembersOfTwoClustersMeetTheSideWithoutAQuorumIsNotReadyAndTheOtherRaisesAnAlarm() throws Exception {
        try (LocalCluster cluster = new LocalCluster(directory, 10_000)) {
            cluster.startAll();
            cluster.http(cluster.awaitLeader()).run("CREATE TABLE t(id INTEGER)", "INSERT INTO t VALUES(1)");
            cluster.stopFollowersFirst();
            cluster.files.remove("lightraft-1.*");
            cluster.files.remove("lightraft-2.*");
            cluster.start(0, withOtherData(cluster)); // as if its disk were not mounted yet
            cluster.start(1);
            cluster.start(2);
            cluster.http(cluster.awaitLeader()).run("CREATE TABLE t(id INTEGER)", "INSERT INTO t VALUES(2)");
            cluster.stop(0);

            cluster.start(0);
            assertThat(cluster.http(0).execute("3s", "INSERT INTO t VALUES(3)").text())
                    .contains("no quorum: 1 of 3 voters reachable");
            cluster.http(1).run("INSERT INTO t VALUES(4)");
            assertThat(localRows(cluster, 0)).isEqualTo("[[1]]");
            assertThat(cluster.http(2).rows("SELECT id FROM t")).containsExactly("2", "4");
            assertThat(cluster.http(0).get("/readyz").status()).isEqualTo(503);
            assertThat(cluster.http(2).get("/readyz").status()).isEqualTo(200);
            assertThat(cluster.http(2).get("/actuator/health").text())
                    .contains("node 0: data from a different cluster");
            assertThat(cluster.http(2).get("/actuator/prometheus").text()).contains("lightraft_other_clusters 1.0");
        }
    }

    private static String localRows(LocalCluster cluster, int node) throws IOException {
        return cluster.http(node)
                .query("SELECT id FROM t", "&level=none")
                .json()
                .at("/results/0/values")
                .toString();
    }

    private Path withOtherData(LocalCluster cluster) throws IOException {
        return Files.writeString(
                directory.resolve("other.toml"),
                Files.readString(cluster.files.toml()).replace("data/lightraft", "other/lightraft"));
    }

    /** Writes the lightraft.toml as it was when the cluster had only its first node. */
    private Path fileOfOne(LocalCluster cluster) throws IOException {
        String all = Files.readString(cluster.files.toml());
        int second = all.indexOf("[[nodes]]", all.indexOf("[[nodes]]") + 1);
        return Files.writeString(
                directory.resolve("alone.toml"), all.substring(0, second) + all.substring(all.indexOf("[driver]")));
    }
}
