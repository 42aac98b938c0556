package io.lightraft.cluster;

import io.lightraft.ChildJvm;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A node whose process is restarted two seconds after it exits by itself, as {@code lightraft@.service} does. */
final class SupervisedNode {

    private static final long RESTART_SECONDS = 2;

    private final List<String> command;
    private final File output;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Thread supervisor;
    private volatile Process process;
    private final AtomicInteger starts = new AtomicInteger();

    /**
     * @param classes a directory that comes before the project's classes on the class path
     */
    SupervisedNode(ClusterFiles files, int node, Path classes, String... options) {
        output = files.directory.resolve("node-" + node + ".log").toFile();
        command = ChildJvm.java(options);
        command.addAll(List.of(
                "-cp",
                classes + File.pathSeparator + withoutTests(),
                "io.lightraft.Lightraft",
                "--node.index=" + node,
                "--lightraft.config=" + files.toml()));
        start();
        supervisor = new Thread(this::supervise, "supervisor-" + node);
        supervisor.start();
    }

    /** Returns the class path without the test classes, which bring a different logging configuration. */
    private static String withoutTests() {
        return String.join(
                File.pathSeparator,
                List.of(System.getProperty("java.class.path").split(File.pathSeparator)).stream()
                        .filter(entry -> !entry.contains("test-classes"))
                        .toList());
    }

    private void start() {
        try {
            starts.incrementAndGet();
            process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(Redirect.appendTo(output))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void supervise() {
        try {
            do {
                process.waitFor();
            } while (!stopped.await(RESTART_SECONDS, TimeUnit.SECONDS) && restarted());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean restarted() {
        start();
        return true;
    }

    int starts() {
        return starts.get();
    }

    String said() {
        try {
            return Files.readString(output.toPath());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops the node cleanly, so that its files can be compared. */
    void close() throws InterruptedException {
        stopped.countDown();
        process.destroy();
        if (!process.waitFor(30, TimeUnit.SECONDS)) {
            process.destroyForcibly().waitFor();
        }
        supervisor.join();
    }
}
