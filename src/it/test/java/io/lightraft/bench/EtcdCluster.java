package io.lightraft.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lightraft.bench.Load.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Three etcd nodes, used through etcd's JSON gateway, which is its HTTP interface. */
final class EtcdCluster extends MeasuredCluster {

    EtcdCluster() throws IOException {}

    static boolean isInstalled() {
        return Stream.of(System.getenv("PATH").split(":"))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, "etcd")));
    }

    @Override
    String name() {
        return "etcd";
    }

    private static String peers() {
        List<String> peers = new ArrayList<>();
        for (int node = 0; node < NODES; node++) {
            peers.add("n" + node + "=http://127.0.0.1:" + (16_490 + node));
        }
        return String.join(",", peers);
    }

    @Override
    List<String> command(int node) {
        String client = "http://" + address(node);
        String peer = "http://127.0.0.1:" + (16_490 + node);
        return List.of(
                "etcd",
                "--name=n" + node,
                "--data-dir=etcd-" + node,
                "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=" + peers());
    }

    @Override
    String address(int node) {
        return "127.0.0.1:" + (16_480 + node);
    }

    private String[] ids(int node) throws IOException {
        String status = post(node, "/v3/maintenance/status", "{}");
        return new String[] {
            status.replaceFirst(".*\"member_id\":\"(\\d+)\".*", "$1"),
            status.replaceFirst(".*\"leader\":\"(\\d+)\".*", "$1")
        };
    }

    @Override
    int leader(int node) throws IOException {
        post(node, "/v3/kv/range", "{" + key(0, 0) + "}"); // answered once there is a leader
        String leader = ids(node)[1];
        for (int other = 0; other < NODES; other++) {
            if (ids(other)[0].equals(leader)) {
                return other;
            }
        }
        return -1;
    }

    private static String put(int client, long n) {
        return "{" + key(client, n) + ",\"value\":\"" + base64("value " + client + " " + n) + "\"}";
    }

    private static String key(int client, long n) {
        return "\"key\":\"" + base64("key " + (client * 7919L + n * 31) % 10_000) + "\"";
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    @Override
    void setUp(HttpConnection leader) throws IOException {
        for (long n = 0; n < 10_000; n++) {
            leader.post("/v3/kv/put", put(0, n));
        }
    }

    @Override
    Optional<Workload> workload(Work work, int node) {
        return Optional.ofNullable(
                switch (work) {
                    case WRITES -> requests(node, "/v3/kv/put", EtcdCluster::put);
                    case HUNDRED_ROWS ->
                        requests(
                                node,
                                "/v3/kv/txn",
                                (client, n) -> IntStream.range(0, 100)
                                        .mapToObj(i -> "{\"requestPut\":" + put(client, n * 100 + i) + "}")
                                        .collect(Collectors.joining(",", "{\"success\":[", "]}")));
                    case LINEARIZABLE_READS ->
                        requests(node, "/v3/kv/range", (client, n) -> "{" + key(client, n) + "}");
                    case LOCAL_READS ->
                        requests(node, "/v3/kv/range", (client, n) -> "{" + key(client, n) + ",\"serializable\":true}");
                    default -> null;
                });
    }
}
