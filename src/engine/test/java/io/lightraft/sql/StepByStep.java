package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lightraft.ChildJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Stops a process at each system call that writes, syncs or names a file. At that moment the disk holds what a kill
 * would leave.
 */
public final class StepByStep {

    private static final String CALLS = "fsync,fdatasync,rename,unlink,ftruncate,pwrite64";
    private static final String READY = "ready";
    private static final String DONE = "done";

    private StepByStep() {}

    /** Called by the child process where the stepping should begin. */
    public static void begin() throws IOException {
        System.out.println(READY);
        System.in.read();
    }

    /** Called by the child process when it is done. */
    public static void end() {
        System.out.println(DONE);
        Runtime.getRuntime().halt(0);
    }

    /**
     * Runs a program step by step.
     *
     * @param program the class to run; its main method is given the directory
     * @return a copy of the directory from before each step; the copies are next to the directory
     */
    public static List<Path> run(Class<?> program, Path data) throws Exception {
        Process process = new ProcessBuilder(ChildJvm.java(
                        "-Xmx128m", "-cp", System.getProperty("java.class.path"), program.getName(), data.toString()))
                .redirectErrorStream(true)
                .start();
        List<Path> stops = new ArrayList<>();
        try {
            BufferedReader output =
                    new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
            awaitLine(output, READY);
            Path trace = data.resolveSibling("trace");
            Process strace = strace(process.pid(), trace);
            process.getOutputStream().write('\n');
            process.getOutputStream().flush();
            while (awaitStop(process, trace, stops.size())) {
                Path copy = data.resolveSibling("stop-" + stops.size());
                copy(data, copy);
                stops.add(copy);
                goOn(process);
            }
            assertThat(strace.waitFor(10, TimeUnit.SECONDS)).isTrue();
            awaitLine(output, DONE);
        } finally {
            process.destroyForcibly();
        }
        return stops;
    }

    private static void awaitLine(BufferedReader output, String expected) throws IOException {
        List<String> lines = new ArrayList<>();
        String line = output.readLine();
        while (line != null && !line.equals(expected)) {
            lines.add(line);
            line = output.readLine();
        }
        assertThat(line).as("%s", lines).isEqualTo(expected);
    }

    private static Process strace(long pid, Path trace) throws IOException {
        Process strace;
        try {
            strace = new ProcessBuilder(
                            "strace",
                            "-f",
                            "-o",
                            trace.toString(),
                            "-e",
                            "trace=" + CALLS,
                            "-e",
                            "inject=" + CALLS + ":signal=SIGSTOP",
                            "-p",
                            Long.toString(pid))
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException absent) {
            assumeTrue(false, "there is no strace here");
            throw absent;
        }
        String attached = strace.inputReader().readLine();
        assumeTrue(attached != null && attached.contains("attached"), "processes can't be traced here: " + attached);
        return strace;
    }

    /** Waits for the process to stop again. Returns false if it has ended instead. */
    private static boolean awaitStop(Process follower, Path trace, int before) {
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .atMost(Duration.ofSeconds(60))
                .until(() -> !follower.isAlive() || stops(trace) > before);
        return follower.isAlive();
    }

    private static long stops(Path trace) throws IOException {
        try (Stream<String> lines = Files.lines(trace)) {
            return lines.filter(line -> line.contains("--- SIGSTOP {")).count();
        }
    }

    private static void goOn(Process follower) throws Exception {
        Process kill = new ProcessBuilder("kill", "-CONT", Long.toString(follower.pid())).start();
        assertThat(kill.waitFor(10, TimeUnit.SECONDS)).isTrue();
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path path : all.toList()) {
                Files.copy(path, to.resolve(from.relativize(path)));
            }
        }
    }
}
