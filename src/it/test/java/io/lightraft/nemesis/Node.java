package io.lightraft.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;

/** A node that runs as a process in its namespace, and can be restarted. */
final class Node {

    final int index;
    private final Path directory;
    private final List<String> command;
    private final Path output;
    private @Nullable Process process;
    private boolean frozen;

    /**
     * @param jar a copy of the jar, which no build overwrites during the run
     */
    Node(int index, String namespace, Path directory, Path jar) {
        this.index = index;
        this.directory = directory;
        this.output = directory.resolve("node-" + index + ".log");
        this.command = new ArrayList<>(List.of("ip", "netns", "exec", namespace));
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of("-Dnode.index=" + index, "-jar", jar.toString()));
    }

    void start() throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(output.toFile()));
        // The JVM announces these on stderr.
        builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS", "JDK_JAVA_OPTIONS"));
        process = builder.start();
        frozen = false;
    }

    /** Whether the process is alive, frozen or not. */
    boolean runs() {
        Process now = process;
        return now != null && now.isAlive();
    }

    /** Whether the process exited by itself. */
    boolean gaveUp() {
        Process now = process;
        return now != null && !now.isAlive();
    }

    /** Kills the process with SIGKILL. */
    void kill() throws InterruptedException {
        Process old = process;
        process = null;
        if (old != null) {
            old.destroyForcibly();
            assertThat(old.waitFor(20, TimeUnit.SECONDS)).isTrue();
        }
    }

    /**
     * Stops the process with SIGTERM.
     *
     * @return the exit code: 0, or 143 if the JVM had not reached our code yet; -1 if the process did not exit in time
     *     and was killed
     */
    int terminate(int patienceSeconds) throws IOException, InterruptedException {
        Process old = process;
        if (old == null) {
            return 0;
        }
        signal("TERM");
        int exit = old.waitFor(patienceSeconds, TimeUnit.SECONDS) ? old.exitValue() : -1;
        kill();
        return exit;
    }

    /** Deletes all the node's data, as if its disk were replaced. The node must be down. */
    void loseDisk() throws IOException {
        try (var files = Files.newDirectoryStream(directory.resolve("data"), "lightraft-" + index + ".*")) {
            for (Path file : files) {
                FileSystemUtils.deleteRecursively(file);
            }
        }
    }

    void freeze() throws IOException {
        signal("STOP");
        frozen = true;
    }

    void thaw() throws IOException {
        if (frozen) {
            frozen = false;
            signal("CONT");
        }
    }

    /** Returns the log lines that a healthy node never writes, whatever happens around it: errors and stack traces. */
    List<String> complaints() throws IOException {
        try (var lines = Files.lines(output)) {
            return lines.filter(line -> !line.matches("\\S+ (INFO|WARN)  ?node=.*"))
                    .limit(50)
                    .toList();
        }
    }

    /** Returns how many snapshots the node has installed. */
    long snapshotsInstalled() throws IOException {
        try (var lines = Files.lines(output)) {
            return lines.filter(line -> line.contains("installed the snapshot") || line.contains("finished installing"))
                    .count();
        }
    }

    private void signal(String name) throws IOException {
        Process now = process;
        if (now != null) {
            Shell.run("kill", "-" + name, Long.toString(now.pid()));
        }
    }
}
