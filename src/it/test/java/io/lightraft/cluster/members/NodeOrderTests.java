package io.lightraft.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("thorough")
class NodeOrderTests {

    @TempDir
    Path directory;

    @Test
    void aNodeThatADeletedBlockHasRenumberedDoesNotStartUntilTheBlockIsBack() throws IOException {
        ClusterFiles files = new ClusterFiles(directory, 10_000);
        String block = "\\[\\[nodes]]\nclientBindPort = " + files.nc(1) + "\n.*\n.*\n";
        Path shorter = Files.writeString(
                directory.resolve("shorter.toml"),
                Files.readString(files.toml()).replaceFirst(block, ""));
        String renumbered = files.rpc(2) + " as node 1, but the cluster has it as node 2";
        try (LocalCluster cluster = new LocalCluster(files)) {
            cluster.startAll();
            cluster.http(cluster.awaitLeader()).run("CREATE TABLE t(a)", "INSERT INTO t VALUES(1)");
            assertThat(cluster.http(0)
                            .post("/admin/members/change", "{\"remove\":[1]}")
                            .status())
                    .isEqualTo(200);
            cluster.stop(1);

            assertThatThrownBy(() -> cluster.start(1, shorter))
                    .as("while its ports are in use")
                    .hasMessageContaining(renumbered);
            IntStream.range(0, ClusterFiles.NODES).forEach(cluster::stop);
            assertThatThrownBy(() -> cluster.start(1, shorter))
                    .as("on the removed node's data")
                    .hasMessageContaining(renumbered);
            files.remove("lightraft-1.*");
            assertThatThrownBy(() -> cluster.start(1, shorter))
                    .as("without data")
                    .hasMessageContaining(renumbered);
            assertThatThrownBy(() -> cluster.start(2, shorter)).hasMessageContaining("put back any [[nodes]] block");
            IntStream.range(0, ClusterFiles.NODES).forEach(cluster::stop);

            cluster.start(0, shorter);
            cluster.start(2);
            assertThat(cluster.http(cluster.awaitLeader()).rows("SELECT a FROM t"))
                    .containsExactly("1");
        }
    }
}
