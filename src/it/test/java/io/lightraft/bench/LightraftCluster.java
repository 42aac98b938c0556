package io.lightraft.bench;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.lightraft.bench.Load.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lightraft nodes, started the way users start them. */
final class LightraftCluster extends MeasuredCluster {

    private static final int ROWS = 10_000;

    private final List<String> command;

    /**
     * @param command the command that starts a node
     */
    LightraftCluster(String... command) throws IOException {
        this.command = List.of(command);
        StringBuilder toml = new StringBuilder("[cluster]\nname = \"benchmark\"\n");
        for (int node = 0; node < NODES; node++) {
            toml.append("[[nodes]]\nclientBindPort = %d\nrpcBindPort = %d\nhttpBindPort = %d\n"
                    .formatted(16_450 + node, 16_460 + node, 16_470 + node));
        }
        toml.append("[driver]\nname = \"sqlite\"\npathPrefix = \"data/node\"\n");
        Files.writeString(directory.resolve("lightraft.toml"), toml);
    }

    /** Returns a cluster that uses the start script, after a training run that only creates the class archive. */
    static LightraftCluster byScript() throws Exception {
        String script = Path.of("target", "lightraft", "bin", "lightraft")
                .toAbsolutePath()
                .toString();
        new ProcessBuilder(script, "train").inheritIO().start().waitFor();
        return new LightraftCluster(script);
    }

    @Override
    String name() {
        return "Lightraft";
    }

    @Override
    List<String> command(int node) {
        return Stream.concat(command.stream(), Stream.of("--node.index=" + node))
                .toList();
    }

    @Override
    String address(int node) {
        return "127.0.0.1:" + (16_470 + node);
    }

    @Override
    int leader(int node) throws IOException {
        try (HttpConnection connection = new HttpConnection(address(node))) {
            // Answered once there is a leader.
            connection.post("/db/query?level=linearizable&timeout=1s", "[\"SELECT 1\"]");
            String leader = connection.get("/leader");
            return Character.digit(leader.charAt(leader.indexOf("\"id\":\"") + 6), 10);
        }
    }

    @Override
    void setUp(HttpConnection leader) throws IOException {
        leader.post("/db/execute", "[\"CREATE TABLE written(id INTEGER PRIMARY KEY, value TEXT)\"]");
        leader.post("/db/execute", "[\"CREATE TABLE read(id INTEGER PRIMARY KEY, value TEXT)\"]");
        leader.post(
                "/db/execute",
                "[\"WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < " + ROWS
                        + ") INSERT INTO read SELECT i, 'value ' || i FROM n\"]");
    }

    @Override
    Optional<Workload> workload(Work work, int node) {
        return Optional.of(
                switch (work) {
                    case WRITES ->
                        new DriverRequests(
                                address(node),
                                "INSERT INTO written(value) VALUES(?)",
                                (client, n) -> "value " + client + " " + n);
                    case HTTP_WRITES -> requests(node, "/db/execute", (client, n) -> "[" + insert(client, n) + "]");
                    case HUNDRED_ROWS ->
                        requests(
                                node,
                                "/db/execute?transaction",
                                (client, n) -> IntStream.range(0, 100)
                                        .mapToObj(row -> insert(client, n * 100 + row))
                                        .collect(Collectors.joining(",", "[", "]")));
                    case LINEARIZABLE_READS ->
                        new DriverRequests(address(node), "SELECT value FROM read WHERE id = ?", LightraftCluster::key);
                    case HTTP_READS -> reads(node, "linearizable");
                    case LOCAL_READS -> reads(node, "none");
                    case NC_LINES -> client -> Nc.client(nc(node), (nc, n) -> nc.ask(statement(client, n)));
                });
    }

    private static String nc(int node) {
        return "127.0.0.1:" + (16_450 + node);
    }

    private static String insert(int client, long n) {
        return "[\"INSERT INTO written(value) VALUES(?)\",\"value " + client + " " + n + "\"]";
    }

    private static String statement(int client, long n) {
        return "INSERT INTO written(value) VALUES('value " + client + " " + n + "')";
    }

    private static long key(int client, long n) {
        return 1 + (client * 7919L + n * 31) % ROWS;
    }

    private Workload reads(int node, String level) {
        return requests(
                node,
                "/db/query?level=" + level,
                (client, n) -> "[[\"SELECT value FROM read WHERE id = ?\"," + key(client, n) + "]]");
    }

    /** Returns the size of one node's database. All nodes have the same. */
    long databaseMegabytes() throws IOException {
        return Files.size(directory.resolve("data/node-0.sqlite")) >> 20;
    }

    /** Returns the total size of all nodes' logs. */
    long logMegabytes() throws IOException {
        long bytes = 0;
        for (int node = 0; node < NODES; node++) {
            try (Stream<Path> files = Files.list(directory.resolve("data/node-" + node + ".raft"))) {
                bytes += files.mapToLong(file -> file.toFile().length()).sum();
            }
        }
        return bytes >> 20;
    }

    /** Returns the total resident memory of all nodes. */
    long residentMegabytes() throws IOException {
        long kilobytes = 0;
        for (int node = 0; node < NODES; node++) {
            Process ps = new ProcessBuilder("ps", "-o", "rss=", "-p", Long.toString(pid(node))).start();
            kilobytes += Long.parseLong(new String(ps.getInputStream().readAllBytes(), US_ASCII).trim());
        }
        return kilobytes >> 10;
    }
}
