package io.lightraft.cluster.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.LongRunning;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.cluster.fixture.OfflineCommand;
import io.lightraft.cluster.fixture.ProcessCluster;
import io.lightraft.cluster.fixture.WriteLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Runs three processes with a continuous backup. In the end only the backup is left. */
@Tag("thorough")
@LongRunning
class BackupIT {

    @TempDir
    Path directory;

    private ProcessCluster cluster;
    private Path backup;

    @RegisterExtension
    final AfterTestExecutionCallback afterFailure = context -> {
        if (context.getExecutionException().isPresent()) {
            System.out.println(cluster.said());
        }
    };

    @BeforeEach
    void start() throws IOException {
        cluster = new ProcessCluster(directory);
        backup = cluster.files.backup();
        cluster.startAll();
    }

    @AfterEach
    void stopAll() throws InterruptedException {
        cluster.destroy();
    }

    @Test
    void whatWasAcknowledgedOutlivesAllMachines() throws Exception {
        cluster.http(0).run("CREATE TABLE t(id INTEGER)");
        awaitSaved();
        WriteLoad load = new WriteLoad("t");
        for (int node = 0; node < 3; node++) {
            load.with(cluster.http(node));
        }
        for (int round = 0; round < 3; round++) {
            long done = load.doneCount();
            await().atMost(LocalCluster.TIMEOUT).until(() -> load.doneCount() > done + 300);
            int leader = cluster.leader();
            cluster.node(leader).kill(); // possibly in the middle of a save
            cluster.start(leader).awaitReady();
        }
        load.finish();
        awaitSaved();
        cluster.destroy();
        cluster.files.remove("lightraft-*");

        String file = directory.resolve("out.db").toString();
        OfflineCommand restored = OfflineCommand.run(cluster.files, "restore", backup.toString(), file);
        assertThat(restored.exitCode()).as(restored.errors()).isZero();
        load.assertTold(ids(file));

        String toml = cluster.files.toml().toString();
        OfflineCommand node = OfflineCommand.run(cluster.files, "restore", "--node", "1", "--lightraft.config", toml);
        assertThat(node.exitCode()).as(node.errors()).isZero();
        assertThat(OfflineCommand.run(cluster.files, "restore", "--node=1", "--lightraft.config=" + toml)
                        .errors())
                .contains("node 1 already has data");
        cluster.start(1).awaitReady();
        load.assertTold(cluster.http(1).rows("SELECT id FROM t"));
        cluster.start(0);
        assertThat(cluster.http(1)
                        .post("/admin/members?timeout=30s", "{\"nodeId\":0}")
                        .status())
                .isEqualTo(200);
        cluster.http(1).run("INSERT INTO t VALUES(-1)");
        awaitSavedBy(() -> 1);
        OfflineCommand listed = OfflineCommand.run(cluster.files, "backups", backup.toString());
        assertThat(listed.output().lines().filter(line -> line.contains("cluster test")))
                .hasSize(2);

        // The restored cluster's writes must not depend on its first real copy.
        Path folder = backup.resolve(
                cluster.http(1).get("/admin/backup").json().get("branch").asString());
        cluster.destroy();
        try (Stream<Path> copies = Files.list(folder.resolve("copies"))) {
            for (Path copy :
                    copies.filter(each -> !each.toString().endsWith("-link")).toList()) {
                Files.delete(copy);
            }
        }
        String again = directory.resolve("again.db").toString();
        restored = OfflineCommand.run(cluster.files, "restore", backup.toString(), again);
        assertThat(restored.exitCode()).as(restored.errors()).isZero();
        assertThat(ids(again)).containsAll(ids(file)).endsWith("-1");
    }

    @Test
    void aPlaceThatIsAwayHoldsUpNoWriteAndGetsAllOfThemLater() throws Exception {
        cluster.http(0).run("CREATE TABLE t(id INTEGER)", "INSERT INTO t VALUES(1)");
        awaitSaved();
        Path away = Files.move(backup, directory.resolve("away"));
        cluster.http(1).run("INSERT INTO t VALUES(2)");
        await().atMost(LocalCluster.TIMEOUT)
                .until(() -> !status().get("failure").isNull());
        assertThat(status().get("unsavedSeconds").asDouble()).isPositive();
        assertThat(cluster.http(cluster.leader()).get("/readyz").status()).isEqualTo(200);
        assertThat(cluster.http(cluster.leader()).get("/actuator/health").text())
                .contains("\"backup\"", backup.toString());

        Files.move(away, backup);
        awaitSaved();
        int leader = cluster.leader();
        for (int other : cluster.others(leader)) {
            cluster.node(other).kill();
        }
        // No follower acknowledges this write, so it must never take effect.
        assertThat(cluster.http(leader).execute("2s", "INSERT INTO t VALUES(3)").text())
                .contains("error");
        cluster.destroy();

        String file = directory.resolve("out.db").toString();
        OfflineCommand restored = OfflineCommand.run(cluster.files, "restore", backup.toString(), file);
        assertThat(restored.exitCode()).as(restored.errors()).isZero();
        assertThat(ids(file)).containsExactly("1", "2");
        OfflineCommand check = OfflineCommand.run(cluster.files, "backups", backup.toString(), "--check");
        assertThat(check.output()).as(check.errors()).startsWith("good: ");
    }

    private JsonNode status() throws IOException {
        return cluster.http(cluster.leader()).get("/admin/backup").json();
    }

    /** Waits until all applied entries are saved and the backup has a copy of the database. */
    private void awaitSaved() {
        awaitSavedBy(cluster::leader);
    }

    private void awaitSavedBy(IntSupplier leading) {
        await().atMost(Duration.ofSeconds(90))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> {
                    int leader = leading.getAsInt();
                    JsonNode status = cluster.http(leader).get("/admin/backup").json();
                    long applied =
                            cluster.http(leader).raft().get("lastApplied").asLong();
                    return status.path("savedIndex").asLong() == applied
                            && status.path("copy").isObject()
                            && status.path("failure").isNull();
                });
    }

    private static List<String> ids(String file) throws Exception {
        try (Connection database = DriverManager.getConnection("jdbc:sqlite:" + file);
                ResultSet rows = database.createStatement().executeQuery("SELECT id FROM t ORDER BY rowid")) {
            List<String> ids = new ArrayList<>();
            while (rows.next()) {
                ids.add(rows.getString(1));
            }
            return ids;
        }
    }
}
