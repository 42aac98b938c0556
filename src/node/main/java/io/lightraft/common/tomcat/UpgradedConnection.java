package io.lightraft.common.tomcat;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.WebConnection;
import java.io.EOFException;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.apache.coyote.http11.upgrade.InternalHttpUpgradeHandler;
import org.apache.tomcat.util.net.AbstractEndpoint.Handler.SocketState;
import org.apache.tomcat.util.net.SSLSupport;
import org.apache.tomcat.util.net.SocketEvent;
import org.apache.tomcat.util.net.SocketWrapperBase;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * A connection that has switched from HTTP to another protocol of requests and answers. Tomcat still encrypts it and
 * counts it. One thread answers request after request, and gives the connection back to Tomcat's poller only when the
 * client pauses; see {@link StayingProtocol}.
 */
public final class UpgradedConnection implements InternalHttpUpgradeHandler {

    /** Speaks the protocol on one connection. */
    public interface Handler {

        /**
         * Reads the rest of a request, and answers it.
         *
         * @return whether the connection stays open
         */
        boolean answer(byte first) throws IOException;

        /** Whether a byte between requests only shows that the client is alive. */
        boolean isHeartbeat(byte next);

        /** How long the client may stay silent before its next request. */
        long idleTimeoutMillis();

        /** Whether other clients may be waiting for this one's next request. Called by the thread that has answered. */
        boolean mayBlockOthers();

        /** Stops the request that is being answered, since the connection is closed. Called by another thread. */
        void abandon();

        /** Called once when the connection is closed and no request is being answered. */
        void closed();
    }

    private static final int HEARTBEATS_PER_READ = 256;
    private static final Logger log = LoggerFactory.getLogger(UpgradedConnection.class);

    private final byte[] first = new byte[1];
    private final @Nullable Map<String, String> logContext = MDC.getCopyOfContextMap();

    // Tomcat creates this object, so its parts arrive afterwards, but before the first request.
    private @Nullable UpgradedConnections port;
    private @Nullable Handler handler;
    private @Nullable SocketWrapperBase<?> socket;

    private volatile boolean answering;
    private volatile boolean mayBlockOthers;
    private boolean hasThread;
    private boolean closed;

    /** For Tomcat. Use {@link #upgrade}. */
    public UpgradedConnection() {}

    /** Answers an HTTP request with "101 Switching Protocols". */
    public static void upgrade(
            HttpServletRequest request,
            HttpServletResponse response,
            String protocol,
            Function<UpgradedConnection, Handler> handlers)
            throws IOException, ServletException {
        response.setHeader("Connection", "Upgrade");
        response.setHeader("Upgrade", protocol);
        UpgradedConnection connection = request.upgrade(UpgradedConnection.class);
        connection.port = UpgradedConnections.of(request);
        connection.handler = handlers.apply(connection);
    }

    private UpgradedConnections port() {
        return Objects.requireNonNull(port);
    }

    private Handler handler() {
        return Objects.requireNonNull(handler);
    }

    SocketWrapperBase<?> socket() {
        return Objects.requireNonNull(socket);
    }

    @Override
    public void setSocketWrapper(SocketWrapperBase<?> wrapper) {
        socket = wrapper;
    }

    @Override
    public void init(WebConnection connection) {
        socket().setWriteTimeout(port().timeoutMillis());
        port().add(this);
    }

    @Override
    public SocketState upgradeDispatch(SocketEvent event) {
        if (event != SocketEvent.OPEN_READ || !enter()) {
            return SocketState.CLOSED;
        }
        boolean staysOpen = false;
        try {
            MDC.setContextMap(logContext == null ? Map.of() : logContext);
            staysOpen = answerRequests();
        } catch (IOException e) {
            log.debug("An upgraded connection broke", e);
        } catch (RuntimeException | Error e) {
            log.error("A request on an upgraded connection failed unexpectedly", e);
        } finally {
            leave(staysOpen);
        }
        return staysOpen ? SocketState.UPGRADED : SocketState.CLOSED;
    }

    private boolean answerRequests() throws IOException {
        SocketWrapperBase<?> wrapper = socket();
        wrapper.setReadTimeout(port().timeoutMillis());
        int count;
        while ((count = wrapper.read(false, first, 0, 1)) > 0) { // this waits for a moment
            if (handler().isHeartbeat(first[0])) {
                continue;
            }
            answering = true;
            port().countRequest();
            try {
                if (!handler().answer(first[0])) {
                    return false;
                }
            } finally {
                answering = false;
            }
        }
        mayBlockOthers = handler().mayBlockOthers();
        wrapper.setReadTimeout(handler().idleTimeoutMillis());
        return count == 0; // otherwise the client has hung up
    }

    private synchronized boolean enter() {
        hasThread = !closed;
        return hasThread;
    }

    private void leave(boolean staysOpen) {
        boolean ends;
        synchronized (this) {
            hasThread = false;
            closed |= !staysOpen;
            ends = closed;
        }
        if (ends) {
            end();
        }
    }

    /** Called when the socket is closed, by any thread and any number of times. */
    @Override
    public void destroy() {
        boolean inUse;
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            inUse = hasThread;
        }
        if (inUse) {
            handler().abandon();
        } else {
            end();
        }
    }

    private void end() {
        port().remove(this);
        handler().closed();
    }

    /** Fills an array with the next bytes of the request. */
    public void read(byte[] bytes) throws IOException {
        int count = 0;
        while (count < bytes.length) {
            int more = socket().read(true, bytes, count, bytes.length - count);
            if (more < 0) {
                throw new EOFException();
            }
            count += more;
        }
    }

    /** Sends the beginning of an array. */
    public void write(byte[] bytes, int length) throws IOException {
        socket().write(true, bytes, 0, length);
        socket().flush(true);
    }

    /**
     * Whether the client has hung up. May be called by another thread, while the handler doesn't read.
     *
     * @param onHeartbeat runs for each heartbeat that has arrived
     */
    public boolean isClientGone(Runnable onHeartbeat) {
        // A client sends nothing else while it waits for its answer.
        byte[] arrived = new byte[HEARTBEATS_PER_READ];
        try {
            int count = socket().read(false, arrived, 0, arrived.length);
            for (int i = 0; i < count; i++) {
                if (!handler().isHeartbeat(arrived[i])) {
                    socket().close(); // a part of a request is consumed, so the rest can't be understood
                    return true;
                }
                onHeartbeat.run();
            }
            return count < 0;
        } catch (IOException e) {
            return true;
        }
    }

    /** Whether the port is about to close, so that clients should move to another node. */
    public boolean isPortStopping() {
        return port().isStopping();
    }

    /** Whether the port no longer waits for new requests, which must not be started then. */
    public boolean isPortPaused() {
        return port().isPaused();
    }

    boolean isAnswering() {
        return answering;
    }

    boolean mayBlockOthers() {
        return mayBlockOthers;
    }

    boolean isSocketClosed() {
        return socket().isClosed();
    }

    @Override
    public void timeoutAsync(long now) {
        // The poller enforces the read timeout.
    }

    @Override
    public void setSslSupport(@Nullable SSLSupport sslSupport) {
        // The socket wrapper encrypts.
    }

    @Override
    public void pause() {
        // The handler asks before each request.
    }
}
