package io.lightraft.app.start;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.ConfigFile;
import io.lightraft.app.config.StartupException;
import io.lightraft.app.config.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PreflightTests {

    @TempDir
    Path directory;

    /** Running a node or a command as root leaves such a file. */
    @Test
    void aDatabaseThatCantBeWrittenToIsToldBeforeTheStart() throws IOException {
        String toml = TestCluster.toml(2).replace("data/test", directory + "/test");
        ClusterConfig cluster = ConfigFile.load(Files.writeString(directory.resolve("lightraft.toml"), toml));
        Path database = Files.createFile(cluster.driver().database(1));
        Preflight.check(cluster, cluster.nodes());

        assumeThat(database.toFile().setReadOnly() && !Files.isWritable(database))
                .as("this user is bound by permissions")
                .isTrue();
        assertThatThrownBy(() -> Preflight.check(cluster, cluster.nodes()))
                .isInstanceOf(StartupException.class)
                .hasMessageContainingAll("node 1", "permission denied: " + database, "chown -R USER " + directory);
    }
}
