package io.lightraft.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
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
                LocalCluster.soon()
                        .until(() -> client.ask("SELECT name FROM t;").contains("still catching up"));
                client.ask("BEGIN ISOLATION LEVEL READ COMMITTED;");
                assertThat(client.ask("SELECT name FROM t;")).contains("newest");
            }
            cluster.awaitSameIndex(); // for the next test that gets this cluster
        }
    }
}
