package io.lightraft.node.transport;

import io.lightraft.node.transport.peer.Lineage;
import io.lightraft.node.transport.peer.Peer;
import io.lightraft.node.transport.peer.PeerHeaders;
import io.lightraft.node.transport.peer.TransportConfig;
import io.lightraft.node.transport.stream.StreamHead;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import okhttp3.Call;
import okhttp3.ConnectionPool;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;

/** Sends single requests to peers, each a {@code POST} of its own beside the streams. Thread-safe. */
final class PeerCallClient {

    private static final MediaType JSON = MediaType.get("application/json");
    private static final int MAX_REASON_BYTES = 500;
    private static final int MAX_IDLE_CONNECTIONS = 32;

    private final TransportConfig config;
    private final OkHttpClient client;

    /**
     * @param streams the client of the streams, whose socket and thread settings this client shares
     */
    PeerCallClient(TransportConfig config, OkHttpClient streams) {
        this.config = config;
        this.client = streams.newBuilder()
                .connectionPool(new ConnectionPool(MAX_IDLE_CONNECTIONS, 30, TimeUnit.SECONDS))
                .readTimeout(Duration.ZERO) // each call has a timeout of its own
                .build();
    }

    byte[] call(Peer peer, String path, byte[] json, Duration timeout) throws IOException {
        Request request = new Request.Builder()
                .url(peer.url(path))
                .header(StreamHead.VERSION, Integer.toString(StreamHead.PROTOCOL_VERSION))
                .header(PeerHeaders.CLUSTER, PeerHeaders.encode(config.clusterName()))
                .header(Lineage.HEADER, config.lineage().own())
                .header(PeerHeaders.FROM, Long.toString(config.selfId()))
                .header(PeerHeaders.TO, Long.toString(peer.id()))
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

    /** Closes idle connections: their other end may have gone unnoticed, and the next request would hang on them. */
    void closeIdle() {
        client.connectionPool().evictAll();
    }
}
