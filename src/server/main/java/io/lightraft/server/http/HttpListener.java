package io.lightraft.server.http;

import io.lightraft.common.NodeId;
import io.lightraft.common.tls.RefusedCertificates;
import io.lightraft.common.tls.Tls;
import io.lightraft.common.tomcat.DrainBodyValve;
import io.lightraft.common.tomcat.StayingProtocol;
import io.lightraft.common.tomcat.TomcatPort;
import io.lightraft.server.ClientWatch;
import io.lightraft.server.access.Login;
import io.lightraft.server.access.Route;
import io.lightraft.sql.memory.HeapBudget;
import io.lightraft.sql.memory.HeapCost;
import io.lightraft.sql.transaction.TransactionServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.HttpRequestHandler;
import org.springframework.web.context.WebApplicationContext;

/**
 * The http port. A plain servlet handles SQL, as Spring MVC would take half the time of a short statement, and half the
 * startup time. Spring MVC serves only {@code /actuator} and {@code /admin}, which start a moment later.
 */
public final class HttpListener implements AutoCloseable {

    /** The limit for a request's line and headers. A query in a URL may need more than the usual 8 KB. */
    private static final int MAX_HEAD_BYTES = 64 << 10;

    /** How long a client may be silent in the middle of a request, or before its first one. */
    private static final int READ_TIMEOUT_MILLIS = 20_000;

    private static final int SPARE_THREADS = 300;

    /**
     * The most threads for requests. All that {@link ClientWatch} admits may be waiting, and so may a request of each open
     * transaction, which it never refuses. Threads must be left for the COMMIT that they wait for, and for operators.
     */
    private static final int MAX_THREADS = ClientWatch.MAX_REQUESTS + TransactionServer.MAX_OPEN + SPARE_THREADS;

    private static final int MAX_DRAIN_POLLS = 10;
    private static final int POLL_MILLIS = 100;
    private static final int HEAP_BYTES_PER_CONNECTION = 256 << 10;
    private static final int IDLE_CONNECTION_BYTES = 32 << 10;

    private final ManagementHandler management = new ManagementHandler();
    private final List<Route> routes;
    private final FrontServlet front;
    private final TomcatPort server;
    private final Runnable stopCounting;

    /**
     * Where to listen.
     *
     * @param port 0 for any free port
     * @param tls encrypts the port; null for plain HTTP
     */
    public record Binding(String host, int port, @Nullable Tls tls) {}

    /**
     * Creates the listener. It doesn't listen until {@link #start}.
     *
     * @param nodeId this node's id, for the log
     * @param sql all routes except {@code /actuator} and {@code /admin}
     */
    public HttpListener(
            Binding binding, NodeId nodeId, BrowserGuard guard, Login login, ClientWatch clients, List<Route> sql)
            throws IOException {
        routes = Stream.concat(sql.stream(), HttpApi.managementRoutes(management).stream())
                .toList();
        front = new FrontServlet(nodeId, guard, new LoginGuard(login), routes);
        server = new TomcatPort(binding.host(), binding.port(), HEAP_BYTES_PER_CONNECTION, HttpListener::configure);
        Tls tls = binding.tls();
        if (tls != null) {
            tls.install(server.connector(), false);
            server.protocol().setFailedHandshakes(new RefusedCertificates()::handshakeFailed);
        }
        server.context().getPipeline().addValve(clients);
        DrainBodyValve.install(server); // before ErrorReplies, so that it reads the body after an error reply, too
        ErrorReplies.install(server.context());
        server.add("/", front);
        long bytesEach = tls == null ? IDLE_CONNECTION_BYTES : IDLE_CONNECTION_BYTES + HeapCost.TLS_BYTES;
        stopCounting = HeapBudget.OF_PROCESS.countClients(
                () -> bytesEach * Math.max(0, server.protocol().getConnectionCount()));
    }

    private static void configure(StayingProtocol protocol) {
        protocol.setMaxHttpRequestHeaderSize(MAX_HEAD_BYTES);
        // SQL in a URL, as people type it.
        protocol.setRelaxedQueryChars("\"<>[\\]^`{|}");
        protocol.setConnectionTimeout(READ_TIMEOUT_MILLIS);
        protocol.setMaxThreads(MAX_THREADS);
    }

    /** Begins to listen. */
    public void start() throws IOException {
        server.start();
    }

    List<Route> routes() {
        return routes;
    }

    /** The port that it listens on. */
    public int port() {
        return server.port();
    }

    /**
     * Starts the paths that Spring MVC serves. Call this after {@link #start}; it takes seconds.
     *
     * @param context a context that is not refreshed yet; it is closed with this listener
     */
    public void startManagement(WebApplicationContext context) {
        management.start(context, front.getServletConfig());
    }

    /** Makes Spring MVC's paths answer 404. For an embedded node, whose application has an actuator of its own. */
    public void disableManagement() {
        management.disable();
    }

    /** Like {@link #disableManagement}, but serves {@code /admin} with this handler. */
    public void serveOnlyAdmin(HttpRequestHandler admin) {
        management.serveOnlyAdmin(admin);
    }

    /**
     * Accepts no new connections, and closes each open one after its next answer, so that its client goes elsewhere.
     */
    public void stopAccepting() {
        server.protocol().setMaxKeepAliveRequests(1);
        server.protocol().upgraded().beginStopping();
        server.protocol().closeServerSocketGraceful();
    }

    /** Takes no more requests, and waits for those that are under way. */
    public void stop(Duration timeout) {
        try {
            // A client that sends requests without a pause still has to learn that its connection ends.
            long answered = -1;
            for (int i = 0; i < MAX_DRAIN_POLLS && requests() != answered; i++) {
                answered = requests();
                Thread.sleep(POLL_MILLIS);
            }
            server.drain(timeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private long requests() {
        return front.requests() + server.protocol().upgraded().requests();
    }

    @Override
    public void close() {
        stopCounting.run();
        server.close();
        management.stop();
    }
}
