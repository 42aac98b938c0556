package io.lightraft.app.start;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.ConfigFile;
import io.lightraft.app.config.DriverConfig;
import io.lightraft.app.config.StartupException;
import io.lightraft.app.config.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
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

    /** Only the log's lock can tell that the files belong to a running node, and it is taken later. */
    @Test
    void filesThatARunningNodeDeletesMeanwhileAreNoError() throws IOException {
        DriverConfig driver = DriverConfig.in(directory.resolve("test"));
        Path log = Files.createDirectories(driver.log(0));
        CompletableFuture<Void> node = CompletableFuture.runAsync(() -> {
            for (int i = 0; i < 2000; i++) {
                createAndDelete(log.resolve("segment"));
                createAndDelete(Path.of(driver.database(0) + "-shm"));
            }
        });

        assertThatCode(() -> {
                    while (!node.isDone()) {
                        Preflight.checkOwnFiles(driver, 0);
                    }
                })
                .doesNotThrowAnyException();
        node.join();
    }

    private static void createAndDelete(Path file) {
        try {
            Files.delete(Files.createFile(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
