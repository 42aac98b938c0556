package io.lightraft.bench;

import io.lightraft.bench.Load.Workload;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.springframework.util.FileSystemUtils;

/** Node processes on this machine, and the workloads for them. */
abstract class MeasuredCluster implements AutoCloseable {

    static final int NODES = 3;
    private static final long START_SECONDS = 60;

    final int size;
    final Path directory;
    private final List<Process> processes = new ArrayList<>();

    MeasuredCluster(int size) throws IOException {
        this.size = size;
        this.directory = Files.createTempDirectory("lightraft-benchmark-");
        Runtime.getRuntime().addShutdownHook(new Thread(() -> processes.forEach(Process::destroyForcibly)));
    }

    abstract List<String> command(int node);

    /** Returns the address of the node's HTTP port. */
    abstract String address(int node);

    /** Returns the leader that this node knows, or -1. Fails while the node isn't ready. */
    abstract int leader(int node) throws IOException;

    abstract String healthPath();

    abstract void setUp(HttpConnection leader) throws IOException;

    abstract Workload workload(Work work, int node);

    double residentMegabytes(int node) throws IOException {
        return Long.parseLong(firstLineOf(
                        "ps",
                        "-o",
                        "rss=",
                        "-p",
                        Long.toString(processes.get(node).pid())))
                / 1024.0;
    }

    static String firstLineOf(String... command) throws IOException {
        try (BufferedReader output = new ProcessBuilder(command).start().inputReader()) {
            return output.lines().findFirst().orElseThrow().trim();
        }
    }

    void start() throws Exception {
        for (int node = 0; node < size; node++) {
            processes.add(launch(node));
        }
        try (HttpConnection leader = new HttpConnection(address(awaitLeader()))) {
            setUp(leader);
        }
    }

    private Process launch(int node) throws IOException {
        refuseStranger(address(node));
        return new ProcessBuilder(command(node))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log(node).toFile())
                .start();
    }

    /**
     * Fails if the address is in use. Otherwise the benchmark would write to somebody else's cluster and measure it.
     */
    private static void refuseStranger(String address) {
        try {
            new HttpConnection(address).close();
        } catch (IOException e) {
            return; // Nobody listens there, as expected.
        }
        throw new IllegalStateException(address + " is in use; stop what listens there");
    }

    private Path log(int node) {
        return directory.resolve("node-" + node + ".log");
    }

    /** Kills a node with SIGKILL. */
    void kill(int node) {
        processes.get(node).destroyForcibly().onExit().join();
    }

    int awaitLeader() throws Exception {
        int leader = -1;
        for (int node = 0; node < size; node++) {
            leader = await(node);
        }
        return leader;
    }

    /** A node that is still starting answers once it has started. */
    void checkHealth() throws IOException {
        for (int node = 0; node < size; node++) {
            try (HttpConnection connection = new HttpConnection(address(node))) {
                connection.get(healthPath());
            }
        }
    }

    static int follower(int leader) {
        return (leader + 1) % NODES;
    }

    private int await(int node) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
        while (true) {
            if (!processes.get(node).isAlive()) {
                throw new IllegalStateException("node " + node + " has ended: " + Files.readString(log(node)));
            }
            try {
                int leader = leader(node);
                if (leader >= 0) {
                    return leader;
                }
                throw new IOException("node " + node + " knows no leader");
            } catch (IOException e) {
                if (System.nanoTime() > deadline) {
                    throw e;
                }
            }
            TimeUnit.MILLISECONDS.sleep(10);
        }
    }

    String post(int node, String path, String json) throws IOException {
        try (HttpConnection connection = new HttpConnection(address(node))) {
            return connection.post(path, json);
        }
    }

    @Override
    public void close() throws IOException {
        for (int node = 0; node < processes.size(); node++) {
            kill(node);
        }
        FileSystemUtils.deleteRecursively(directory);
    }
}
