package io.lightraft.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import io.lightraft.bench.Load.Workload;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.stream.LongStream;

/** Three etcd nodes, used through gRPC with jetcd. All threads share one client for a node, as in an application. */
final class EtcdCluster extends MeasuredCluster {

    private static final int KEYS = 10_000;

    private final Map<Integer, Client> clients = new HashMap<>();

    EtcdCluster() throws IOException {
        super(NODES);
    }

    static String version() throws IOException {
        return firstLineOf("etcd", "--version").replace("etcd Version: ", "");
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
        post(node, "/v3/kv/range", "{\"key\":\"AA==\"}"); // answered once there is a leader
        String leader = ids(node)[1];
        for (int other = 0; other < NODES; other++) {
            if (ids(other)[0].equals(leader)) {
                return other;
            }
        }
        return -1;
    }

    private static ByteSequence key(int client, long n) {
        return ByteSequence.from("key " + (client * 7919L + n * 31) % KEYS, UTF_8);
    }

    private static ByteSequence value(int client, long n) {
        return ByteSequence.from("value " + client + " " + n, UTF_8);
    }

    private static Future<?> putHundred(KV store, int client, long n) {
        return store.txn()
                .Then(LongStream.range(n * 100, n * 100 + 100)
                        .mapToObj(i -> Op.put(key(client, i), value(client, i), PutOption.DEFAULT))
                        .toArray(Op[]::new))
                .commit();
    }

    @Override
    String healthPath() {
        return "/health";
    }

    @Override
    void setUp(HttpConnection leader) throws IOException {
        for (long n = 0; n < KEYS / 100; n++) {
            await(putHundred(store(0), 0, n));
        }
    }

    @Override
    Workload workload(Work work, int node) {
        KV store = store(node);
        // Our HTTP is compared with gRPC too, as etcd's JSON gateway is slower.
        return switch (work) {
            case WRITES, HTTP_WRITES -> calls((client, n) -> store.put(key(client, n), value(client, n)));
            case READS, HTTP_READS -> calls((client, n) -> store.get(key(client, n)));
        };
    }

    private KV store(int node) {
        return clients.computeIfAbsent(
                        node,
                        first -> Client.builder()
                                .endpoints("http://" + address(node))
                                .build())
                .getKVClient();
    }

    private static Workload calls(BiFunction<Integer, Long, Future<?>> call) {
        return client -> new Load.Client() {
            @Override
            public void once(long n) throws IOException {
                await(call.apply(client, n));
            }

            @Override
            public void close() {
                // The connection is shared.
            }
        };
    }

    private static void await(Future<?> answer) throws IOException {
        try {
            answer.get(10, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        clients.values().forEach(Client::close);
        super.close();
    }
}
