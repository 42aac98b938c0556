package io.lightraft.cluster.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.app.Launcher;
import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.restore.Restore;
import io.lightraft.backup.restore.RestoreProgress;
import io.lightraft.backup.restore.Target;
import io.lightraft.backup.store.Places;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceSettings;
import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** When all nodes are told to stop, the cluster saves its last write, however long the backup interval is. */
@Tag("thorough")
class StoppedClusterBackupTests {

    @TempDir
    Path directory;

    private Path backup;
    private LocalCluster cluster;

    @BeforeEach
    void start() throws IOException {
        backup = Files.createDirectories(directory.resolve("backup"));
        ClusterFiles files = new ClusterFiles(directory, 10_000);
        Files.writeString(
                files.toml(),
                Files.readString(files.toml()) + "[backup]\nto = \"" + backup + "\"\nintervalSeconds = 3600\n");
        cluster = new LocalCluster(files);
        cluster.startAll();
        cluster.http(cluster.awaitLeader()).run("CREATE TABLE t(id INTEGER)");
        awaitFirstSave(cluster.awaitLeader());
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Waits for the save that a new leader makes at once. The next save comes only after the interval. */
    private void awaitFirstSave(int leader) {
        await().atMost(LocalCluster.TIMEOUT).until(() -> {
            JsonNode status = cluster.http(leader).get("/admin/backup").json();
            return status.path("savedBy").asInt(-1) == leader
                    && status.path("savedIndex").asLong() > 0;
        });
    }

    private String restoredIds() throws Exception {
        Path file = directory.resolve("out.db");
        try (Place place = Places.open(new PlaceSettings(backup.toString(), null, null, null))) {
            new Restore(place, BackupOrigin.here("", ""), RestoreProgress.NONE).run(null, Target.NEWEST, file);
        }
        try (Connection database = DriverManager.getConnection("jdbc:sqlite:" + file);
                ResultSet ids = database.createStatement().executeQuery("SELECT group_concat(id) FROM t")) {
            return ids.getString(1);
        }
    }

    @Test
    void allAtOnce() throws Exception {
        cluster.http(0).run("INSERT INTO t VALUES(1)");

        CompletableFuture.allOf(IntStream.range(0, ClusterFiles.NODES)
                        .mapToObj(node -> CompletableFuture.runAsync(() -> cluster.stop(node)))
                        .toArray(CompletableFuture[]::new))
                .join();

        assertThat(restoredIds()).isEqualTo("1");
    }

    @Test
    void oneAfterTheOther() throws Exception {
        cluster.http(0).run("INSERT INTO t VALUES(1)");
        cluster.stop(cluster.awaitLeader());
        int next = cluster.awaitLeader();
        awaitFirstSave(next);
        cluster.http(next).run("INSERT INTO t VALUES(2)");

        cluster.stop(next);
        cluster.close();

        assertThat(restoredIds()).isEqualTo("1,2");
    }

    @Test
    void aStopKeepsTryingWhileTheLocationIsAway() throws Exception {
        int leader = cluster.awaitLeader();
        Launcher launcher = cluster.launcher(leader);
        Path away = Files.move(backup, directory.resolve("away"));
        cluster.http(leader).run("INSERT INTO t VALUES(1)");

        CompletableFuture<Void> stop = CompletableFuture.runAsync(launcher::stop);
        await().atMost(LocalCluster.TIMEOUT)
                .until(() -> cluster.http((leader + 1) % ClusterFiles.NODES)
                        .get("/admin/backup")
                        .json()
                        .path("failure")
                        .isString());
        Files.move(away, backup);
        stop.join();

        assertThat(launcher.hasLeftWritesUnsaved()).isFalse();
        assertThat(restoredIds()).isEqualTo("1");
    }

    @Test
    void aStopThatCannotSaveTheLastWriteFails() throws Exception {
        int leader = cluster.awaitLeader();
        Launcher launcher = cluster.launcher(leader);
        Path away = Files.move(backup, directory.resolve("away"));
        cluster.http(leader).run("INSERT INTO t VALUES(1)");

        cluster.stop(leader);

        assertThat(launcher.hasLeftWritesUnsaved()).isTrue();
        Files.move(away, backup);
    }
}
