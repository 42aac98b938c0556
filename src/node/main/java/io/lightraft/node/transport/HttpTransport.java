package io.lightraft.node.transport;

import io.lightraft.common.HowTo;
import io.lightraft.common.NodeId;
import io.lightraft.common.PendingAnswer;
import io.lightraft.common.tls.Tls;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.FrameCodec;
import io.lightraft.node.transport.frame.FrameHandler;
import io.lightraft.node.transport.peer.Lineage;
import io.lightraft.node.transport.peer.OtherClusters;
import io.lightraft.node.transport.peer.Peer;
import io.lightraft.node.transport.peer.PeerRefusedException;
import io.lightraft.node.transport.peer.TransportConfig;
import io.lightraft.node.transport.snapshot.HttpSnapshotSender;
import io.lightraft.node.transport.snapshot.SnapshotSender;
import io.lightraft.node.transport.stream.InboundStream;
import io.lightraft.node.transport.stream.InboundStreams;
import io.lightraft.node.transport.stream.Lane;
import io.lightraft.node.transport.stream.PeerLink;
import io.lightraft.node.transport.stream.StreamHead;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import okhttp3.ConnectionPool;
import okhttp3.ConnectionSpec;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends frames to other nodes over long-lived HTTP requests: two endless {@code POST /raft/stream} to each peer, one
 * per {@link Lane}, with a line of JSON per frame. {@link RaftStreamServlet} receives the peers' streams.
 *
 * <p>Nothing is sent or received before {@link #start} or after {@link #close}.
 */
public final class HttpTransport implements Transport {

    private static final Logger log = LoggerFactory.getLogger(HttpTransport.class);
    private static final long CLOSE_TIMEOUT_MILLIS = 900;

    private final TransportConfig config;
    private final HowTo howTo;
    private final @Nullable Tls tls;
    private final FrameCodec codec;
    private final OkHttpClient client;
    private final OkHttpClient streams;
    private final PeerCallClient calls;
    private final InboundStreams inbound;
    private final Map<Long, Integer> peerRules = new ConcurrentHashMap<>();
    private final OtherClusters otherClusters = new OtherClusters(System::nanoTime);
    private final AtomicLong epochs = new AtomicLong(TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis()));
    private final Object lifecycle = new Object();
    private List<Peer> peers = List.of();
    private volatile Map<Long, PeerLink> links = Map.of();
    private volatile @Nullable FrameHandler handler;
    private volatile boolean closed;

    /**
     * Creates a transport that is not started yet.
     *
     * @param tls encrypts the connections; null for plain HTTP, where nobody else can reach the nodes' ports
     */
    public HttpTransport(TransportConfig config, @Nullable Tls tls, HowTo howTo) {
        this.howTo = howTo;
        this.config = config;
        inbound = new InboundStreams(config.electionTimeoutMillis());
        this.tls = tls;
        this.codec = new FrameCodec(config.maxLineBytes());
        Duration timeout = Duration.ofMillis(config.electionTimeoutMillis());
        OkHttpClient.Builder builder = new OkHttpClient.Builder()
                .protocols(List.of(Protocol.HTTP_1_1))
                // With Nagle's algorithm on, lines of 8 to 32 KB wait 44 ms for the other side's delayed
                // acknowledgement.
                .addNetworkInterceptor(chain -> {
                    chain.connection().socket().setTcpNoDelay(true);
                    return chain.proceed(chain.request());
                })
                .proxy(Proxy.NO_PROXY)
                .retryOnConnectionFailure(false)
                .followRedirects(false)
                // A stream's connection is never of use to another stream.
                .connectionPool(new ConnectionPool(0, 1, TimeUnit.SECONDS))
                .connectTimeout(timeout)
                // Runs while waiting for "100 Continue" and for the final answer, not while the body is written.
                .readTimeout(timeout)
                .writeTimeout(timeout);
        try {
            builder.fastFallback(false);
        } catch (NoSuchMethodError e) {
            // An application may bring OkHttp 4, which has no fast fallback.
        }
        if (tls == null) {
            // Otherwise OkHttp loads all of the system's certificates, which delays the node's start.
            builder.connectionSpecs(List.of(ConnectionSpec.CLEARTEXT));
        } else {
            encrypt(builder, tls);
        }
        this.client = builder.build();
        this.streams = client.newBuilder().writeTimeout(Duration.ZERO).build();
        this.calls = new PeerCallClient(config, client);
    }

    private static void encrypt(OkHttpClient.Builder client, Tls tls) {
        client.sslSocketFactory(tls.context().getSocketFactory(), tls.trustManager());
        if (!tls.checksNames()) {
            client.hostnameVerifier((host, session) -> true);
        }
        client.addInterceptor(chain -> {
            Request request = chain.request();
            HttpUrl secure = request.url().newBuilder().scheme("https").build();
            return chain.proceed(request.newBuilder().url(secure).build());
        });
    }

    /** Begins to connect to the peers and to accept their streams. */
    public void start(FrameHandler frameHandler) {
        synchronized (lifecycle) {
            if (handler != null) {
                throw new IllegalStateException("the transport has already been started");
            }
            if (!closed) {
                connect(frameHandler);
            }
            // Accept streams only from now on: earlier, every peer would be refused as unknown.
            handler = frameHandler;
        }
    }

    @Override
    public void send(long to, Frame frame) {
        PeerLink link = links.get(to);
        if (link != null) {
            link.send(frame);
        }
    }

    @Override
    public void sendNow(long to, List<Frame> frames) {
        PeerLink link = links.get(to);
        if (link != null) {
            link.sendAfter(() -> frames.forEach(link::send));
        }
    }

    @Override
    public boolean isReceivingFrom(long peer) {
        PeerLink link = links.get(peer);
        return link != null && link.isReceiving();
    }

    /**
     * Sends a single request to a peer, outside the streams, and waits for the answer. {@link PeerCallServlet} receives
     * it.
     *
     * @throws IOException if there is no answer in time; the request may still have arrived
     */
    public byte[] call(NodeId to, String path, byte[] json, Duration timeout) throws IOException {
        PeerLink link = links.get(to.raftId());
        if (link == null) {
            throw new IOException("node " + to + " has no known address");
        }
        return calls.call(link.peer(), path, json, timeout);
    }

    /**
     * Sends a request on an open {@link CallConnection}, without blocking. The caller's own thread reads the answer.
     *
     * @return empty if nothing was sent; use {@link #call} then
     */
    public Optional<PendingAnswer<byte[]>> trySend(NodeId to, String path, byte[] json) {
        PeerLink link = links.get(to.raftId());
        return link == null ? Optional.empty() : calls.trySend(link.peer(), path, json);
    }

    @Override
    public void setPeers(Map<Long, String> rpcAddresses) {
        setPeers(rpcAddresses.entrySet().stream()
                .map(peer -> Peer.of(peer.getKey(), peer.getValue()))
                .toList());
    }

    void setPeers(List<Peer> newPeers) {
        synchronized (lifecycle) {
            peers = List.copyOf(newPeers);
            FrameHandler current = handler;
            if (current == null || closed) {
                return;
            }
            connect(current);
        }
    }

    private void connect(FrameHandler current) {
        Map<Long, PeerLink> before = links;
        Map<Long, PeerLink> after = new HashMap<>();
        for (Peer peer : peers) {
            if (peer.id() != config.selfId()) {
                PeerLink link = before.get(peer.id());
                after.put(peer.id(), link != null && link.peer().equals(peer) ? link : link(peer, current));
            }
        }
        links = Map.copyOf(after);
        for (PeerLink link : before.values()) {
            if (!after.containsValue(link)) {
                link.close();
                inbound.drop(link.peer().id());
            }
        }
        after.values().stream().filter(link -> !before.containsValue(link)).forEach(PeerLink::start);
    }

    /**
     * Ends the streams of this node at once, and lets those of the peers end at their next line (a keep-alive, at the
     * latest), so that closing the rpc port does not wait for them. Returns within a second.
     */
    @Override
    public void close() {
        Map<Long, PeerLink> last;
        synchronized (lifecycle) {
            closed = true;
            last = links;
            links = Map.of();
        }
        last.values().forEach(PeerLink::close);
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(CLOSE_TIMEOUT_MILLIS);
        try {
            for (PeerLink link : last.values()) {
                link.join(Duration.ofNanos(deadlineNanos - System.nanoTime()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        client.connectionPool().evictAll();
        calls.closeIdle();
    }

    TransportConfig config() {
        return config;
    }

    @Nullable
    Tls tls() {
        return tls;
    }

    FrameCodec codec() {
        return codec;
    }

    boolean isClosed() {
        return closed;
    }

    /** Checks that a request is from a peer and for this node, and returns the link to that peer. */
    PeerLink check(String clusterName, long from, long to, String lineage) throws PeerRefusedException {
        PeerLink link = checkIdentity(clusterName, from, to, lineage);
        checkRelease(from);
        return link;
    }

    /** Only a stream names its sender's rules, so other requests are judged by its last one. */
    private void checkRelease(long peer) throws PeerRefusedException {
        FrameHandler current = handler;
        if (current != null && peerRules.getOrDefault(peer, Integer.MAX_VALUE) < current.leastRules()) {
            throw PeerRefusedException.tooOld(peer, current.leastRules());
        }
    }

    private PeerLink checkIdentity(String clusterName, long from, long to, String lineage) throws PeerRefusedException {
        if (closed) {
            throw new PeerRefusedException(503, "the node is stopping");
        }
        if (!clusterName.equals(config.clusterName())) {
            throw new PeerRefusedException(
                    409,
                    "this node belongs to the cluster '" + config.clusterName() + "', but the sender belongs to '"
                            + clusterName + "': check [cluster] name and the addresses");
        }
        if (to != config.selfId()) {
            throw new PeerRefusedException(
                    409,
                    "this is node " + config.nodeId() + ", but the sender wants node " + NodeId.ofRaftId(to)
                            + ": check the nodes' addresses and order");
        }
        try {
            config.lineage().check(lineage, from);
            otherClusters.calledFromOwnCluster(from);
        } catch (PeerRefusedException e) {
            otherClusters.called(from);
            throw e;
        }
        PeerLink link = links.get(from);
        if (link == null) {
            FrameHandler current = handler;
            if (current != null && !lineage.equals(Lineage.NONE)) {
                current.unknownNode(from);
            }
            throw PeerRefusedException.notAMember(from, current == null ? 0 : current.appliedIndex(), howTo);
        }
        return link;
    }

    /** Returns the alarm about calls from nodes of another cluster, or null; see {@link OtherClusters#alarm}. */
    public @Nullable String otherClusters() {
        return otherClusters.alarm();
    }

    /** Returns a sender for snapshots. It doesn't use the streams, as snapshots would hold them up. */
    public SnapshotSender snapshotSender() {
        return new HttpSnapshotSender(config, codec, client, id -> {
            PeerLink link = links.get(id);
            return link == null ? null : link.peer();
        });
    }

    /** Accepts a peer's stream. The caller reads it, and then calls {@link #ended}. */
    InboundStream open(StreamHead head, String lineage) throws PeerRefusedException {
        FrameHandler current = handler;
        if (closed || current == null) {
            throw new PeerRefusedException(503, closed ? "the node is stopping" : "the node is starting");
        }
        PeerLink link = checkIdentity(head.clusterName(), head.from(), head.to(), lineage);
        peerRules.put(head.from(), head.newestRules());
        current.opened(head.from(), head.newestRules());
        checkRelease(head.from());
        InboundStream stream = new InboundStream(head, lineage, link, current, config.selfId());
        inbound.open(stream);
        link.inboundOpened(head.lane());
        calls.closeIdle();
        current.mathFingerprintReceived(head.from(), head.mathFingerprint());
        log.debug(
                "Accepting a stream from node {} ({}), version {}",
                NodeId.ofRaftId(head.from()),
                head.lane().label(),
                head.softwareVersion());
        return stream;
    }

    /**
     * Called when a stream from {@link #open} is no longer read.
     *
     * @param byPeer whether it broke at the other end, which may mean that the peer has died
     */
    void ended(InboundStream stream, boolean byPeer) {
        inbound.closed(stream);
        if (byPeer && !closed && !stream.isSuperseded()) {
            stream.link().inboundEnded();
        }
    }

    private PeerLink link(Peer peer, FrameHandler current) {
        return new PeerLink(peer, config, streams, codec, current, epochs::incrementAndGet);
    }

    /** Answers a request with an error's status and reason. {@code sendError} would add Tomcat's error page. */
    static void refuse(HttpServletResponse response, PeerRefusedException end) {
        try {
            response.setStatus(end.status());
            response.setContentType("text/plain;charset=UTF-8");
            response.setHeader(StreamHead.APPLIED, Long.toString(end.appliedIndex()));
            response.getOutputStream().write(end.reason().getBytes(StandardCharsets.UTF_8));
            response.flushBuffer();
        } catch (IOException e) {
            log.debug("Failed to send a response to a peer: {}", e.toString());
        }
    }
}
