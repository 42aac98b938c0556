package io.lightraft.node.transport;

import io.lightraft.common.tls.RefusedCertificates;
import io.lightraft.common.tls.Tls;
import io.lightraft.common.tomcat.StayingProtocol;
import io.lightraft.common.tomcat.TomcatPort;
import io.lightraft.node.transport.snapshot.SnapshotReceiver;
import java.io.IOException;
import java.util.Collection;
import java.util.concurrent.Executor;
import org.apache.catalina.core.StandardHost;

/**
 * The rpc port, where other nodes connect. It serves only {@code /raft}, with an embedded Tomcat of its own, so that
 * queries can't take the threads that Raft needs.
 */
public final class RpcListener implements AutoCloseable {

    /**
     * The most threads: two for each peer of the largest cluster, as many again for replaced streams that are ending,
     * and some for ordinary requests. They are created on demand.
     */
    private static final int STREAM_THREADS = 440;

    /** How many {@link CallSession}s the port takes. It has a further thread for each. */
    static final int CALL_SESSIONS = 64;

    /** Neither this node's clients nor those of its peers may keep that many streams out. */
    private static final int GUARANTEED_STREAMS = 16;

    private static final int MIN_SPARE_THREADS = 4;
    private static final int HEAP_BYTES_PER_CONNECTION = 128 << 10;
    /** A peer whose machine has vanished holds a thread for this many election timeouts. */
    private static final int SILENT_ELECTION_TIMEOUTS = 3;

    private final TomcatPort server;

    /**
     * Creates the listener. It doesn't listen until {@link #start}.
     *
     * @param port 0 for any free port
     * @param transport accepts the streams
     * @param questions the questions that peers may ask
     * @param callThreads answer those that come as a {@code POST}
     */
    public RpcListener(
            String host,
            int port,
            HttpTransport transport,
            SnapshotReceiver snapshots,
            Collection<PeerCallServlet.Question> questions,
            Executor callThreads)
            throws IOException {
        server = new TomcatPort(
                host,
                port,
                HEAP_BYTES_PER_CONNECTION,
                protocol -> configure(protocol, transport.config().electionTimeoutMillis()));
        Tls tls = transport.tls();
        if (tls != null) {
            tls.install(server.connector(), true);
            if (tls.checksNames()) { // with a shared secret, the streams between the nodes report a mismatch
                server.protocol().setFailedHandshakes(new RefusedCertificates()::handshakeFailed);
            }
        }
        // No error pages: an error is only a status.
        ((StandardHost) server.context().getParent()).setErrorReportValveClass(null);
        server.context().getPipeline().addValve(new NoBrowsersValve());
        server.add(RaftStreamServlet.PATH, new RaftStreamServlet(transport));
        server.add(RaftSnapshotServlet.PATH, new RaftSnapshotServlet(transport, snapshots));

        questions.forEach(question ->
                server.add(question.path(), new PeerCallServlet(transport, question.handler(), callThreads)));
    }

    /** Begins to listen. */
    public void start() throws IOException {
        server.start();
    }

    /** The port that it listens on. */
    public int port() {
        return server.port();
    }

    @Override
    public void close() {
        server.close();
    }

    /** Settings without which endless requests misbehave. */
    private static void configure(StayingProtocol protocol, int electionTimeoutMillis) {
        protocol.setMaxThreads(STREAM_THREADS + CALL_SESSIONS);
        protocol.setMinSpareThreads(MIN_SPARE_THREADS);
        protocol.setGuaranteedConnections(CALL_SESSIONS + GUARANTEED_STREAMS);
        // A thread stays with its connection this long. No live stream is silent for as long.
        protocol.setStayMillis(electionTimeoutMillis);
        // This is also how long the body of a stream may be silent.
        protocol.setConnectionTimeout(SILENT_ELECTION_TIMEOUTS * Math.max(1000, electionTimeoutMillis));
        // These two make a refusal arrive at once: Tomcat neither reads the rest of a body, nor asks for a body before
        // the servlet reads it.
        protocol.setMaxSwallowSize(0);
        protocol.setContinueResponseTiming("onRead");
    }
}
