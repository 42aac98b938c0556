package io.lightraft.bench;

import io.lightraft.bench.Load.Result;
import io.lightraft.bench.Load.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Three node processes on this machine, and the workloads for them. */
abstract class MeasuredCluster implements AutoCloseable {

    static final int NODES = 3;
    private static final long START_SECONDS = 60;

    final Path directory;
    private final List<Process> processes = new ArrayList<>();

    MeasuredCluster() throws IOException {
        this.directory = Files.createTempDirectory("lightraft-benchmark-");
        Runtime.getRuntime().addShutdownHook(new Thread(() -> processes.forEach(Process::destroyForcibly)));
    }

    abstract String name();

    abstract List<String> command(int node);

    /** Returns the address of the node's HTTP port. */
    abstract String address(int node);

    /** Returns the leader that this node knows, or -1. Fails while the node isn't ready. */
    abstract int leader(int node) throws IOException;

    abstract void setUp(HttpConnection leader) throws IOException;

    /** Returns the workload for this kind of work, or empty if the cluster does not support it. */
    abstract Optional<Workload> workload(Work work, int node);

    Workload requests(int node, String path, HttpRequests.Body body) {
        return new HttpRequests(List.of(address(node)), path, body);
    }

    /** Runs a workload, and returns the figures measured after the warm-up. */
    Result load(Work work, int node, int clients, int warmUpSeconds, int seconds) throws InterruptedException {
        return Load.run(clients, warmUpSeconds, seconds, workload(work, node).orElseThrow());
    }

    long pid(int node) {
        return processes.get(node).pid();
    }

    void start() throws Exception {
        for (int node = 0; node < NODES; node++) {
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
        return directory.resolve(name() + "-" + node + ".log");
    }

    /** Restarts a node, and returns the milliseconds from its start until it is ready. */
    long restart(int node) throws Exception {
        processes.get(node).waitFor();
        long start = System.nanoTime();
        processes.set(node, launch(node));
        await(node);
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    }

    /** Restarts all nodes at once. */
    void restart() throws Exception {
        processes.forEach(Process::destroy);
        for (int node = 0; node < NODES; node++) {
            processes.get(node).waitFor();
        }
        for (int node = 0; node < NODES; node++) {
            processes.set(node, launch(node));
        }
        awaitLeader();
    }

    /** Kills a node with SIGKILL. */
    void kill(int node) {
        processes.get(node).destroyForcibly();
    }

    int awaitLeader() throws Exception {
        int leader = -1;
        for (int node = 0; node < NODES; node++) {
            leader = await(node);
        }
        return leader;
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
        processes.forEach(Process::destroy);
        for (Process process : processes) {
            process.onExit().completeOnTimeout(process, 20, TimeUnit.SECONDS).join();
            process.destroyForcibly().onExit().join();
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
