package io.lightraft.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.app.config.TestCluster;
import io.lightraft.cluster.fixture.NodeLogs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code target/lightraft/bin/lightraft} as a user would. */
@Tag("thorough")
@DisabledOnOs(OS.WINDOWS)
class StartScriptIT {

    @TempDir
    Path directory;

    @Test
    void startsANodeAndHasNothingToPrepareFromTheSecondTimeOn() throws Exception {
        Files.writeString(directory.resolve("lightraft.toml"), TestCluster.toml(2));

        startAndStop();

        assertThat(startAndStop()).as("stderr of the second start").isEmpty();
        assertThat(NodeLogs.withoutSlowness(Files.readString(directory.resolve("output"))))
                .contains("node=1 ready: ")
                .doesNotContain("node=0", "WARN");
    }

    /** Starts and stops a node, and returns what it wrote to stderr. */
    private String startAndStop() throws IOException, InterruptedException {
        Path script = Path.of("target", "lightraft", "bin", "lightraft");
        ProcessBuilder builder = new ProcessBuilder(script.toAbsolutePath().toString(), "1")
                .directory(directory.toFile())
                .redirectOutput(directory.resolve("output").toFile())
                .redirectError(directory.resolve("errors").toFile());
        // The JVM announces these on stderr.
        builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS", "JDK_JAVA_OPTIONS"));
        Process process = builder.start();
        try {
            await().atMost(Duration.ofSeconds(180))
                    .until(() -> Files.readString(directory.resolve("output")).contains(" ready: "));
            process.destroy();
            assertThat(process.waitFor(20, TimeUnit.SECONDS)).as("it ends").isTrue();
            assertThat(process.exitValue()).isZero();
            return Files.readString(directory.resolve("errors"));
        } finally {
            process.destroyForcibly();
        }
    }
}
