package io.lightraft.cluster.damage;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.ChildJvm;
import io.lightraft.OtherSqlite;
import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.NodeProcess;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A SQLite before 3.55 gives some entries another result, so neither a node nor a restore runs on it. */
@Tag("thorough")
class OlderSqliteTests {

    private static final String[] REFUSAL = {"SQLite 3.53.4.0", "Remove the dependency on org.xerial:sqlite-jdbc"};

    @TempDir
    Path directory;

    @Test
    void aServerDoesNotStart() throws Exception {
        ClusterFiles files = new ClusterFiles(directory, 10_000);
        NodeProcess node = NodeProcess.start(files, 0, program());
        try {
            assertThat(node.awaitExit()).isNotZero();
        } finally {
            node.kill();
        }

        assertThat(node.said()).contains(REFUSAL).doesNotContain("Exception");
        assertThat(files.database(0)).doesNotExist();
    }

    @Test
    void aRestoreDoesNotBegin() throws Exception {
        Files.createDirectory(directory.resolve("backup"));
        List<String> command = program();
        command.addAll(List.of("restore", "backup", "restored.db"));
        Path output = directory.resolve("output.txt");

        Process restore = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();

        assertThat(restore.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(restore.exitValue()).isNotZero();
        assertThat(output).content().contains(REFUSAL).doesNotContain("Exception");
    }

    private static List<String> program() {
        String classPath = OtherSqlite.OF_SPRING_BOOT.jar() + File.pathSeparator
                + Path.of("target/lightraft/lib").toAbsolutePath() + File.separator + "*";
        return ChildJvm.java("-Xmx256m", "-cp", classPath, "io.lightraft.Lightraft");
    }
}
