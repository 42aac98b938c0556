package io.lightraft.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.ChildJvm;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionTimeoutException;

/** A node in its own process. */
final class NodeProcess {

    /** Each node gets a different time zone, since no answer may depend on the machine's zone. */
    private static final List<String> ZONES = List.of("Asia/Tokyo", "America/New_York", "UTC");

    private static final Duration START_TIMEOUT = Duration.ofSeconds(120);

    /** Variables that the JVM announces on stderr. */
    static final List<String> ANNOUNCED = List.of("JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS", "JDK_JAVA_OPTIONS");

    final int node;
    final HttpSql http;
    private final File output;
    private final File errors;
    private final Process process;

    private NodeProcess(ClusterFiles files, int node, Path toml, List<String> program) throws IOException {
        this.http = new HttpSql(files.http(node));
        this.node = node;
        // Each run has its own output files, so the output of earlier runs is kept.
        this.output = File.createTempFile("node-" + node + "-", ".out", files.directory.toFile());
        this.errors = File.createTempFile("node-" + node + "-", ".err", files.directory.toFile());
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of("--node.index=" + node, "--lightraft.config=" + toml));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(files.directory.toFile())
                .redirectOutput(Redirect.to(output))
                .redirectError(Redirect.to(errors));
        builder.environment().keySet().removeAll(ANNOUNCED);
        builder.environment().put("TZ", ZONES.get(node % ZONES.size()));
        this.process = builder.start();
    }

    static NodeProcess start(ClusterFiles files, int node) throws IOException {
        return start(files, node, files.toml());
    }

    static NodeProcess start(ClusterFiles files, int node, Path toml) throws IOException {
        return new NodeProcess(files, node, toml, ChildJvm.lightraft());
    }

    static NodeProcess start(ClusterFiles files, int node, List<String> program) throws IOException {
        return new NodeProcess(files, node, files.toml(), program);
    }

    static NodeProcess startWithJavaOptions(ClusterFiles files, int node, String... options) throws IOException {
        return new NodeProcess(files, node, files.toml(), ChildJvm.lightraft(options));
    }

    /** Starts a node from the jar of any release. */
    static NodeProcess startJar(ClusterFiles files, int node, Path jar) throws IOException {
        return new NodeProcess(
                files,
                node,
                files.toml(),
                ChildJvm.java("-Xmx256m", "-jar", jar.toAbsolutePath().toString()));
    }

    long pid() {
        return process.pid();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Waits until the node knows a leader and has caught up. */
    void awaitReady() {
        try {
            await().atMost(START_TIMEOUT).until(() -> {
                assertThat(process.isAlive())
                        .as("node %d runs: %s", node, said())
                        .isTrue();
                return isReady();
            });
        } catch (ConditionTimeoutException e) {
            throw new AssertionError("node " + node + " is not ready: " + said(), e);
        }
    }

    boolean isReady() {
        try {
            return http.get("/readyz").status() == 200;
        } catch (IOException noAnswer) {
            return false;
        }
    }

    /** Waits until the node accepts clients, with or without a leader. */
    void awaitStarted() {
        await().atMost(START_TIMEOUT).until(() -> {
            assertThat(process.isAlive()).as("node %d runs: %s", node, said()).isTrue();
            return output().contains(" ready: ");
        });
    }

    /** Kills the process with SIGKILL. */
    void kill() throws InterruptedException {
        process.destroyForcibly();
        assertThat(process.waitFor(10, TimeUnit.SECONDS)).isTrue();
    }

    /** Sends a signal to the process: STOP, CONT or TERM. */
    void signal(String name) throws IOException, InterruptedException {
        int done = new ProcessBuilder("kill", "-" + name, Long.toString(process.pid()))
                .start()
                .waitFor();
        assertThat(done).isZero();
    }

    int awaitExit() throws InterruptedException {
        assertThat(process.waitFor(60, TimeUnit.SECONDS))
                .as("node %d ends: %s", node, said())
                .isTrue();
        return process.exitValue();
    }

    String output() {
        return read(output);
    }

    String errors() {
        return read(errors);
    }

    String said() {
        return output() + errors();
    }

    private static String read(File file) {
        try {
            return Files.readString(file.toPath());
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    static Path jar() {
        Path jar = Path.of("target", "lightraft.jar");
        assertThat(jar).exists();
        return jar;
    }
}
