package io.lightraft.common.tomcat;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import org.apache.tomcat.util.net.NioEndpoint;
import org.apache.tomcat.util.net.SocketWrapperBase;

/** The upgraded connections of a port. Tomcat's graceful shutdown knows only HTTP requests. Thread-safe. */
public final class UpgradedConnections {

    /** The attribute of the servlet context that holds this object. */
    static final String ATTRIBUTE = UpgradedConnections.class.getName();

    static final int SWEEP_MILLIS = 1_000;

    private final NioEndpoint endpoint;
    private final Set<UpgradedConnection> open = ConcurrentHashMap.newKeySet();
    private final LongAdder requests = new LongAdder();
    private volatile boolean stopping;

    UpgradedConnections(NioEndpoint endpoint) {
        this.endpoint = endpoint;
    }

    /** Returns those of the port at which a request has arrived. */
    public static UpgradedConnections of(HttpServletRequest request) {
        return (UpgradedConnections) request.getServletContext().getAttribute(ATTRIBUTE);
    }

    public int count() {
        return open.size();
    }

    void add(UpgradedConnection connection) {
        open.add(connection);
    }

    void remove(UpgradedConnection connection) {
        open.remove(connection);
    }

    /** How long a client may be silent in the middle of a request, or take to read an answer. */
    int timeoutMillis() {
        return endpoint.getConnectionTimeout();
    }

    void countRequest() {
        requests.increment();
    }

    /** How many requests have come in so far. */
    public long requests() {
        return requests.sum();
    }

    /** Tells the handlers to send their clients elsewhere. */
    public void beginStopping() {
        stopping = true;
    }

    boolean isStopping() {
        return stopping;
    }

    boolean isPaused() {
        return endpoint.isPaused();
    }

    boolean isAnswering() {
        return open.stream().anyMatch(UpgradedConnection::isAnswering);
    }

    /** Returns the sockets of the clients that others may be waiting for. */
    Set<SocketWrapperBase<?>> blockers() {
        return open.stream()
                .filter(UpgradedConnection::mayBlockOthers)
                .map(UpgradedConnection::socket)
                .collect(Collectors.toSet());
    }

    /** Ends the connections whose sockets are closed. Tomcat doesn't report all of them, for example when it stops. */
    void sweep() {
        open.stream().filter(UpgradedConnection::isSocketClosed).forEach(UpgradedConnection::destroy);
    }

    void destroyAll() {
        open.forEach(UpgradedConnection::destroy);
    }
}
