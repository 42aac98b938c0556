package io.lightraft.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.nemesis.Shell;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One pod of the StatefulSet, which can be restarted. The process derives its node id from the pod's name. */
final class Pod {

    private static final String START_SCRIPT =
            Path.of("target", "lightraft", "bin", "lightraft").toAbsolutePath().toString();

    final int index;
    private final String namespace;
    private final Path toml;
    private final Path output;
    private @Nullable Process process;

    Pod(int index, String namespace, Path toml, Path output) {
        this.index = index;
        this.namespace = namespace;
        this.toml = toml;
        this.output = output;
    }

    /** Does the training run that the image's build does, so that each start is fast. */
    static void train() throws IOException {
        Shell.run(START_SCRIPT, "train");
    }

    void start() throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        "ip", "netns", "exec", namespace, START_SCRIPT, "--lightraft.config=" + toml)
                .redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(output.toFile()));
        builder.environment().put("JDK_JAVA_OPTIONS", "-Xmx256m -XX:TieredStopAtLevel=1");
        builder.environment().put("HOSTNAME", "lightraft-" + index);
        process = builder.start();
    }

    /** Runs {@code recover} on the pod's data. The pod must be down. */
    void recover() throws IOException {
        Shell.run(START_SCRIPT, "recover", "--node.index=" + index, "--lightraft.config=" + toml, "--yes");
    }

    boolean runs() {
        return process != null && process.isAlive();
    }

    /** Sends SIGTERM. The process must exit within the grace period that Kubernetes gives it. */
    void terminate() throws IOException, InterruptedException {
        Process old = process;
        assertThat(old).isNotNull();
        Shell.run("kill", "-TERM", Long.toString(old.pid()));
        assertThat(old.waitFor(25, TimeUnit.SECONDS)).as("pod %d ends", index).isTrue();
        assertThat(old.exitValue()).as("exit code of pod %d", index).isZero();
    }

    void kill() {
        Process old = process;
        if (old != null) {
            old.destroyForcibly().onExit().join();
        }
    }

    String said() {
        try {
            return Files.readString(output);
        } catch (IOException e) {
            return e.toString();
        }
    }
}
