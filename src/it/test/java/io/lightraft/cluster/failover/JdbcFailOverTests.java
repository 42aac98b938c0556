package io.lightraft.cluster.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.JdbcWriters;
import io.lightraft.cluster.fixture.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the JDBC driver does while nodes are restarted. */
@Tag("thorough")
class JdbcFailOverTests {

    private static final int WRITERS = 4;
    private static final int WRITES_BETWEEN = 30;

    @ParameterizedTest
    @ValueSource(strings = {"auto", "http"})
    void aRollingRestartLosesAndRepeatsNothing(String protocol, @TempDir Path directory) throws Exception {
        try (LocalCluster cluster = new LocalCluster(directory, 20_000)) {
            cluster.startAll();
            cluster.awaitLeader();
            String url = cluster.files.jdbcUrl() + "?protocol=" + protocol;
            try (JdbcWriters writers = new JdbcWriters(url, "written");
                    Connection idle = DriverManager.getConnection(url)) {
                writers.start(WRITERS);
                for (int node = 0; node < ClusterFiles.NODES; node++) {
                    awaitMore(writers);
                    cluster.stop(node);
                    awaitMore(writers);
                    startAgain(cluster, node);
                    cluster.awaitLeader();
                }
                writers.check();
                assertThat(writers.unknown).as("%s", writers).noneMatch(JdbcWriters::isTransaction);
                try (Statement statement = idle.createStatement();
                        ResultSet row = statement.executeQuery("SELECT 1")) {
                    assertThat(row.next()).as("a connection outlives its node").isTrue();
                }
            }
        }
    }

    /** Starts a node, with retries: on a busy machine its previous run may hold the files for a moment. */
    private static void startAgain(LocalCluster cluster, int node) {
        await().atMost(LocalCluster.TIMEOUT).untilAsserted(() -> {
            cluster.stop(node);
            cluster.start(node);
        });
    }

    static void awaitMore(JdbcWriters writers) {
        int before = writers.done.size();
        await().atMost(LocalCluster.TIMEOUT).until(() -> writers.done.size() > before + WRITES_BETWEEN);
    }
}
