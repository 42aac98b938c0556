package io.lightraft.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A follower that has the log but applies none of it, as during a vacuum or a large write. */
@Tag("thorough")
class LaggingFollowerTests {

    @Test
    void aReadCommittedTransactionContinuesOnTheLeaderWithItsSavepoints() throws Exception {
        try (LocalCluster cluster = LocalCluster.shared()) {
            int leader = cluster.awaitLeader();
            int follower = (leader + 1) % ClusterFiles.NODES;
            cluster.http(leader).run("CREATE TABLE t(name)");
            cluster.awaitSameIndex();

            try (NcClient client = cluster.nc(follower);
                    Connection other = DriverManager.getConnection("jdbc:sqlite:" + cluster.files.database(follower));
                    Statement lock = other.createStatement()) {
                client.ask("BEGIN ISOLATION LEVEL READ COMMITTED;");
                client.ask("SAVEPOINT s;");
                lock.execute("BEGIN IMMEDIATE");
                cluster.http(leader).run("INSERT INTO t VALUES('newest')");

                assertThat(client.ask("SELECT name FROM t;")).contains("newest");
                assertThat(client.ask("RELEASE s;")).doesNotContainIgnoringCase("error");
                assertThat(client.ask("COMMIT;")).doesNotContainIgnoringCase("error");

                // After some seconds the follower refuses to wait for entries.
                LocalCluster.soon().until(() -> client.ask("SELECT name FROM t;").contains("still catching up"));
                client.ask("BEGIN ISOLATION LEVEL READ COMMITTED;");
                assertThat(client.ask("SELECT name FROM t;")).contains("newest");
            }
            cluster.awaitSameIndex(); // for the next test that gets this cluster
        }
    }

    @Test
    @SuppressWarnings("try")
    void onTheLeaderItWaitsOnlyForWritesToItsOwnTables() throws Exception {
        try (LocalCluster cluster = LocalCluster.shared()) {
            int leader = cluster.awaitLeader();
            int follower = (leader + 1) % ClusterFiles.NODES;
            int third = (leader + 2) % ClusterFiles.NODES;
            cluster.http(leader).run("CREATE TABLE t(name)", "CREATE TABLE migrated(name)");
            cluster.awaitSameIndex();

            try (NcClient client = cluster.nc(follower);
                    Connection behind = stopApplying(cluster, follower);
                    Connection alsoBehind = stopApplying(cluster, third)) {
                cluster.http(leader).run("INSERT INTO t VALUES('newest')");
                for (int node : new int[] {follower, third}) { // so that neither can take over
                    LocalCluster.soon()
                            .until(() -> cluster.http(node)
                                    .get("/actuator/raft")
                                    .text()
                                    .contains("holds a lock"));
                }
                try (Connection busy = stopApplying(cluster, leader)) {
                    assertThat(cluster.http(leader)
                                    .execute("1s", "INSERT INTO migrated VALUES('committed')")
                                    .text())
                            .contains("outcome unknown");

                    client.ask("BEGIN ISOLATION LEVEL READ COMMITTED;");
                    assertThat(client.ask("SELECT name FROM t;")).contains("newest");
                    assertThat(client.ask("COMMIT;")).doesNotContainIgnoringCase("error");

                    client.ask("BEGIN ISOLATION LEVEL READ COMMITTED;");
                    assertThat(client.ask("SELECT count(*) + 100 FROM t;")).contains("101");
                    client.type("SELECT name FROM migrated;");
                }
                assertThat(client.answer()).contains("committed");
            }
            cluster.awaitSameIndex();
        }
    }

    @Test
    @SuppressWarnings("try")
    void itsBackupLacksNoAcknowledgedWriteAndItIsNotInSync() throws Exception {
        try (LocalCluster cluster = LocalCluster.shared()) {
            int leader = cluster.awaitLeader();
            HttpSql follower = cluster.http((leader + 1) % ClusterFiles.NODES);
            cluster.http(leader).run("CREATE TABLE t(name)");
            cluster.awaitSameIndex();

            try (Connection behind = stopApplying(cluster, (leader + 1) % ClusterFiles.NODES)) {
                cluster.http(leader).run("INSERT INTO t VALUES('acknowledged')");

                assertThat(follower.get("/readyz?sync&timeout=200ms").status()).isEqualTo(503);
                assertThat(follower.get("/db/backup?fmt=sql&timeout=200ms").status())
                        .isEqualTo(503);
                assertThat(follower.get("/db/backup?fmt=sql&noleader").text()).contains("CREATE TABLE t");
            }

            cluster.awaitSameIndex();
            assertThat(follower.get("/db/backup?fmt=sql").text()).contains("acknowledged");
        }
    }

    /** The node applies nothing until the connection is closed. */
    private static Connection stopApplying(LocalCluster cluster, int node) throws SQLException {
        Connection other = DriverManager.getConnection("jdbc:sqlite:" + cluster.files.database(node));
        try (Statement lock = other.createStatement()) {
            lock.execute("BEGIN IMMEDIATE");
        }
        return other;
    }
}
