package io.lightraft.node.transport;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.PendingAnswer;
import io.lightraft.node.transport.peer.Lineage;
import io.lightraft.node.transport.peer.Peer;
import io.lightraft.node.transport.peer.PeerHeaders;
import io.lightraft.node.transport.peer.TransportConfig;
import io.lightraft.node.transport.stream.StreamHead;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import okhttp3.Call;
import okhttp3.ConnectionPool;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;

/** Sends requests to peers beside the streams: each as a {@code POST}, or on a {@link CallConnection}. Thread-safe. */
final class PeerCallClient {

    private static final MediaType JSON = MediaType.get("application/json");
    private static final int MAX_REASON_BYTES = 500;
    private static final int MAX_IDLE_CONNECTIONS = 32;

    /** A connection tells the peer this node's lineage only once. */
    private record Target(Peer peer, String path, String lineage) {}

    private final TransportConfig config;
    private final OkHttpClient streams;
    private final OkHttpClient client;
    private final Map<Target, CallConnections> connections = new ConcurrentHashMap<>();

    /**
     * @param streams the client of the streams, whose socket and thread settings this client shares
     */
    PeerCallClient(TransportConfig config, OkHttpClient streams) {
        this.config = config;
        this.streams = streams;
        this.client = streams.newBuilder()
                .connectionPool(new ConnectionPool(MAX_IDLE_CONNECTIONS, 30, TimeUnit.SECONDS))
                .readTimeout(Duration.ZERO) // each call has a timeout of its own
                .build();
    }

    byte[] call(Peer peer, String path, byte[] json, Duration timeout) throws IOException {
        Request request = request(new Target(peer, path, config.lineage().own()))
                .post(RequestBody.create(json, JSON))
                .build();
        Call call = client.newCall(request);
        call.timeout().timeout(timeout.toNanos(), TimeUnit.NANOSECONDS);
        try (Response response = call.execute()) {
            if (response.code() != 200) {
                throw new IOException("node " + peer.nodeId() + " answered " + response.code() + ": "
                        + response.peekBody(MAX_REASON_BYTES).string().replaceAll("\\p{Cntrl}", " "));
            }
            return response.body().bytes();
        }
    }

    /** See {@link HttpTransport#trySend}. */
    Optional<PendingAnswer<byte[]>> trySend(Peer peer, String path, byte[] json) {
        return connections
                .computeIfAbsent(
                        new Target(peer, path, config.lineage().own()),
                        target -> new CallConnections(
                                () -> CallConnection.open(streams, request(target)),
                                new DaemonThreads(config.nodeId(), "connect")))
                .trySend(json);
    }

    private Request.Builder request(Target target) {
        return new Request.Builder()
                .url(target.peer.url(target.path))
                .header(StreamHead.VERSION, Integer.toString(StreamHead.PROTOCOL_VERSION))
                .header(PeerHeaders.CLUSTER, PeerHeaders.encode(config.clusterName()))
                .header(Lineage.HEADER, target.lineage)
                .header(PeerHeaders.FROM, Long.toString(config.selfId()))
                .header(PeerHeaders.TO, Long.toString(target.peer.id()));
    }

    /** Closes idle connections: their other end may have gone unnoticed, and the next request would hang on them. */
    void closeIdle() {
        client.connectionPool().evictAll();
        for (Target target : List.copyOf(connections.keySet())) {
            Optional.ofNullable(connections.remove(target)).ifPresent(CallConnections::close);
        }
    }
}
