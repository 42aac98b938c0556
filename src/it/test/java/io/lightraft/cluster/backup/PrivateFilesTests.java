package io.lightraft.cluster.backup;

import static io.lightraft.cluster.fixture.LocalCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Other users of the machine can read neither a node's files nor its backup. */
@Tag("thorough")
class PrivateFilesTests {

    @TempDir
    Path directory;

    private Path data;
    private Path backup;
    private LocalCluster cluster;

    @BeforeEach
    void start() throws IOException {
        ClusterFiles files = new ClusterFiles(directory, 10_000);
        data = directory.resolve("data");
        backup = files.backup();
        cluster = new LocalCluster(files);
        cluster.startAll();
        cluster.http(cluster.awaitLeader()).run("CREATE TABLE patient(name)", "INSERT INTO patient VALUES('ann')");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private static List<Path> below(Path folder, int depth) throws IOException {
        try (Stream<Path> all = Files.walk(folder, depth)) {
            return all.skip(1).toList();
        }
    }

    private static List<Path> shared(List<Path> paths) throws IOException {
        List<Path> shared = new ArrayList<>();
        for (Path path : paths) {
            if (!PosixFilePermissions.toString(Files.getPosixFilePermissions(path))
                    .endsWith("------")) {
                shared.add(path);
            }
        }
        return shared;
    }

    @Test
    void allFilesAreCreatedPrivate() throws IOException {
        assertThat(cluster.http(0).post("/admin/vacuum").status()).isEqualTo(200);
        assertThat(cluster.http(1).post("/admin/snapshot").status()).isEqualTo(200);
        cluster.http(0).run("INSERT INTO patient VALUES('bob')");
        assertThat(shared(below(data, 1))).as("with the write-ahead logs").isEmpty();
        cluster.close();

        assertThat(shared(List.of(data))).isEmpty();
        assertThat(shared(below(data, Integer.MAX_VALUE))).isEmpty();
        assertThat(below(backup, Integer.MAX_VALUE)).isNotEmpty();
        assertThat(shared(below(backup, Integer.MAX_VALUE))).isEmpty();
    }

    @Test
    void aStartTightensTheNodesOwnFilesAndNoOthers() throws IOException {
        cluster.close();
        Files.writeString(data.resolve("lightraft-0.sqlite.differing-rows-dismissed"), "a row");
        Path others = Files.writeString(data.resolve("lightraft-0.log"), "the operator's");
        Path neighbour = Files.createDirectory(backup.resolve("neighbour"));
        Files.delete(backup.resolve(".unfinished"));
        for (Path path : below(directory, Integer.MAX_VALUE)) {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
        }

        cluster.startAll();

        soon().ignoreExceptions().untilAsserted(() -> {
            assertThat(shared(below(data, Integer.MAX_VALUE))).containsExactly(others);
            assertThat(shared(below(backup, 1))).containsExactly(neighbour);
        });
        assertThat(shared(List.of(data, backup))).containsExactly(data, backup);
    }
}
