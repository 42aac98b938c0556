package io.lightraft.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.cluster.fixture.NcClient;
import io.lightraft.cluster.fixture.NodeProcess;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The packaged jar contains everything that a node needs. {@link ProcessIT} runs whole clusters from it. */
class PackagedJarIT {

    @Test
    void aNodeStartsAnswersOnItsPortsAndStops(@TempDir Path directory) throws Exception {
        ClusterFiles files = new ClusterFiles(directory, 5_000);
        NodeProcess node = NodeProcess.startJar(files, 1, NodeProcess.jar());
        try {
            node.awaitStarted();
            try (NcClient nc = new NcClient(files.nc(1))) {
                assertThat(nc.greeting).contains("Connected to node 1");
            }
            HttpSql http = new HttpSql(files.http(1));
            await().atMost(LocalCluster.TIMEOUT)
                    .until(() -> http.get("/actuator/raft").status() == 200);
            assertThat(http.raft().get("nodeId").asInt()).isEqualTo(1);

            node.signal("TERM");

            assertThat(node.awaitExit()).isZero();
            assertThat(node.errors()).isEmpty();
        } finally {
            node.kill();
        }
    }
}
