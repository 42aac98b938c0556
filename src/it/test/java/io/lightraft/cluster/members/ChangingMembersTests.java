package io.lightraft.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.LongRunning;
import io.lightraft.cluster.fixture.GrowingCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;

/** After its first start a cluster takes its members from its log, even if lightraft.toml names others. */
@Tag("thorough")
@LongRunning
class ChangingMembersTests {

    @TempDir
    Path directory;

    private GrowingCluster cluster;

    @BeforeEach
    void startThree() throws IOException {
        cluster = new GrowingCluster(directory);
        for (int node = 0; node < 3; node++) {
            cluster.writeToml(node, 3);
            cluster.start(node);
        }
        cluster.awaitVoters(0, 1, 2);
        cluster.http(0).run("CREATE TABLE t(n INTEGER PRIMARY KEY)", "INSERT INTO t VALUES(1)");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aNodeThatOnlyItsOwnFileNamesJoinsVotesLeadsAndStaysOverARestartOfAll() throws Exception {
        cluster.writeToml(3, 4);
        cluster.start(3);
        cluster.refuse(
                1, "POST", "members", "{\"nodeId\":3}", 422, "clientAddress, rpcAddress, httpAddress are missing");
        cluster.succeed(1, "POST", "members", cluster.body(3));
        cluster.awaitVoters(0, 1, 2, 3);
        cluster.http(3).run("INSERT INTO t VALUES(2)");
        cluster.succeed(0, "POST", "leader", "{\"nodeId\":3}");
        cluster.awaitVoters(0, 1, 2, 3);
        cluster.stop(0);
        cluster.succeed(3, "DELETE", "members/0", "");
        cluster.start(0);
        await().atMost(GrowingCluster.TIMEOUT)
                .untilAsserted(() -> assertThat(role(0)).isEqualTo("REMOVED"));
        cluster.http(1).run("INSERT INTO t VALUES(3)");

        cluster.stop(0, 1, 2, 3);
        cluster.start(1, 2, 3);
        cluster.awaitVoters(1, 2, 3);
        assertThat(cluster.http(2).rows("SELECT count(*) FROM t")).containsExactly("3");
        assertThat(cluster.http(3).rows("SELECT count(*) FROM t")).containsExactly("3");
        cluster.start(0);
        await().atMost(GrowingCluster.TIMEOUT)
                .untilAsserted(() -> assertThat(role(0)).isEqualTo("REMOVED"));
        cluster.succeed(3, "POST", "members", "{\"nodeId\":0}");
        cluster.awaitVoters(0, 1, 2, 3);
    }

    @Test
    void twoAreReplacedAtOnceAndOneMoves() throws Exception {
        for (int node = 3; node < 5; node++) {
            cluster.writeToml(node, 5);
        }
        String exchange = "{\"add\":[" + cluster.body(3) + "," + cluster.body(4) + "],\"remove\":[0,1]}";
        cluster.refuse(
                0,
                "POST",
                "members/change?timeout=1s",
                exchange,
                504,
                "node 3 (no response)",
                "node 4 (no response)",
                "No member was removed");
        JsonNode members = cluster.succeed(2, "GET", "members", "").get("members");
        assertThat(members.size()).isEqualTo(5);
        assertThat(members.get(4).get("role").asString()).isEqualTo("LEARNER");
        cluster.refuse(0, "POST", "members/change", exchange.replace("[0,1]", "[0,7]"), 422, "node 7 is not a member");

        cluster.start(3, 4);
        // The leader is one of the nodes to be removed.
        cluster.succeed(0, "POST", "leader", "{\"nodeId\":0}");
        cluster.refuse(
                1,
                "POST",
                "members",
                cluster.body(0).replace(cluster.rpcAddress(0), "a:1"),
                422,
                "while it is the leader");
        cluster.succeed(1, "POST", "members/change?timeout=30s", exchange);
        cluster.awaitVoters(2, 3, 4);
        assertThat(cluster.succeed(2, "POST", "members/change", exchange)
                        .get("members")
                        .size())
                .isEqualTo(3);
        cluster.stop(0, 1);
        cluster.http(3).run("INSERT INTO t VALUES(2)");

        cluster.stop(3);
        String before = cluster.rpcAddress(3);
        cluster.move(3, 6);
        cluster.writeToml(3, 5);
        cluster.succeed(4, "POST", "members", cluster.body(3));
        cluster.start(3);
        cluster.awaitVoters(2, 3, 4);
        cluster.succeed(2, "POST", "leader", "{\"nodeId\":3}");
        cluster.http(2).run("INSERT INTO t VALUES(3)");

        cluster.stop(2, 3, 4);
        cluster.start(4, 3, 2);
        cluster.awaitVoters(2, 3, 4);
        assertThat(cluster.http(2).get("/actuator/raft").text())
                .contains(cluster.rpcAddress(3))
                .doesNotContain(before);
        assertThat(cluster.http(4).rows("SELECT count(*) FROM t")).containsExactly("3");
    }

    @Test
    void anEmptiedNodeWhoseFileNamesNobodyElseBeginsNoClusterOfItsOwn() throws Exception {
        cluster.stop(0);
        try (Stream<Path> files = Files.list(directory.resolve("data"))) {
            for (Path file : files.filter(each -> each.getFileName().toString().startsWith("lightraft-0."))
                    .toList()) {
                FileSystemUtils.deleteRecursively(file);
            }
        }
        cluster.writeToml(0, 1);
        cluster.start(0);
        await().atMost(GrowingCluster.TIMEOUT)
                .untilAsserted(() -> assertThat(
                                cluster.http(0).raft().get("impediment").asString())
                        .contains("will not form a new cluster", "lightraft.toml"));
        cluster.stop(0);
        cluster.writeToml(0, 3);
        cluster.start(0);
        cluster.awaitVoters(0, 1, 2);
        assertThat(cluster.http(0).rows("SELECT count(*) FROM t")).containsExactly("1");
    }

    @Test
    void allMoveAtOnceByTheirFiles() throws Exception {
        cluster.stop(0, 1, 2);
        for (int node = 0; node < 3; node++) {
            cluster.move(node, node + 4);
        }
        for (int node = 0; node < 3; node++) {
            cluster.writeToml(node, 3);
        }
        cluster.start(0, 1, 2);
        cluster.awaitVoters(0, 1, 2);
        cluster.http(1).run("INSERT INTO t VALUES(2)");
        int leader = cluster.http(1).raft().get("leaderId").asInt();
        int other = (leader + 1) % 3;
        cluster.succeed(leader, "POST", "members", cluster.body(other));
        assertThat(cluster.http(leader).get("/actuator/raft").text()).contains(cluster.rpcAddress(other));
    }

    private String role(int node) throws IOException {
        return cluster.http(node).raft().get("role").asString();
    }
}
