package io.lightraft.bench;

import io.lightraft.bench.Load.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Lightraft nodes, started the way users start them. */
final class LightraftCluster extends MeasuredCluster {

    private static final int ROWS = 10_000;
    private static final String INSERT = "INSERT INTO written(value) VALUES(?)";
    private static final String SELECT = "SELECT value FROM read WHERE id = ?";

    private final String script;
    private final int portOffset;

    /** How the other nodes reach a node's port. */
    interface Route {
        int to(int port) throws IOException;
    }

    LightraftCluster(Path script, int size) throws IOException {
        this(script, size, port -> port);
    }

    LightraftCluster(Path script, int size, Route route) throws IOException {
        this(script, size, route, /* portOffset= */ 0);
    }

    LightraftCluster(Path script, int size, Route route, int portOffset) throws IOException {
        super(size);
        this.portOffset = portOffset;
        this.script = script.toAbsolutePath().toString();
        StringBuilder toml = new StringBuilder("[cluster]\nname = \"benchmark\"\n");
        for (int node = 0; node < size; node++) {
            toml.append("[[nodes]]\nclientBindPort = %d\nrpcBindPort = %d\nhttpBindPort = %d\n"
                    .formatted(16_450 + portOffset + node, 16_460 + portOffset + node, 16_470 + portOffset + node));
            toml.append("rpcAdvertiseAddress = \"127.0.0.1:%d\"\n".formatted(route.to(16_460 + portOffset + node)));
        }
        toml.append("[driver]\nname = \"sqlite\"\npathPrefix = \"data/node\"\n");
        Files.writeString(directory.resolve("lightraft.toml"), toml);
    }

    @Override
    void start() throws Exception {
        // Creates the class archive once, instead of in each node.
        Process training = new ProcessBuilder(script, "train").inheritIO().start();
        if (!training.waitFor(2, TimeUnit.MINUTES) || training.exitValue() != 0) {
            training.destroyForcibly();
            throw new IOException(script + " train failed");
        }
        super.start();
    }

    String url() {
        return IntStream.range(0, size)
                .mapToObj(this::address)
                .collect(Collectors.joining(",", "jdbc:lightraft://", "/"));
    }

    /** The URL that the manual recommends to applications. */
    String recommendedUrl() {
        return url() + "?compatibility=postgresql-15";
    }

    @Override
    List<String> command(int node) {
        return List.of(script, "--node.index=" + node);
    }

    @Override
    String address(int node) {
        return "127.0.0.1:" + (16_470 + portOffset + node);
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
    String healthPath() {
        return "/actuator/health";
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
    Workload workload(Work work, int node) {
        String address = address(node);
        return switch (work) {
            case WRITES -> new DriverRequests(address, INSERT, LightraftCluster::value);
            case READS -> new DriverRequests(address, SELECT, LightraftCluster::key);
            case HTTP_WRITES ->
                new HttpRequests(
                        address, "/db/execute", (client, n) -> "[[\"" + INSERT + "\",\"" + value(client, n) + "\"]]");
            case HTTP_READS ->
                new HttpRequests(
                        address,
                        "/db/query?level=linearizable",
                        (client, n) -> "[[\"" + SELECT + "\"," + key(client, n) + "]]");
        };
    }

    private static String value(int client, long n) {
        return "value " + client + " " + n;
    }

    private static long key(int client, long n) {
        return 1 + (client * 7919L + n * 31) % ROWS;
    }
}
