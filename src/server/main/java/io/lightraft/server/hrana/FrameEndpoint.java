package io.lightraft.server.hrana;

import io.lightraft.common.tomcat.UpgradedConnection;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.server.BodyReader;
import io.lightraft.server.ClientWatch;
import io.lightraft.server.access.Credentials;
import io.lightraft.server.access.Login;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.springframework.web.HttpRequestHandler;

/** Upgrades the driver's connections to {@link Frames}, and holds what their sessions share. Thread-safe. */
final class FrameEndpoint implements HttpRequestHandler {

    private static final int UPGRADE_REQUIRED = 426;

    final ClientStreams streams;
    final Supplier<ReplicaStatus> status;
    final CachedReadiness readiness;
    final BodyReader bodies;
    final ClientWatch clients;
    final Login login;
    final FrameHeartbeats heartbeats;
    final HranaApi.Node node;
    private final AtomicInteger openSessions = new AtomicInteger();

    FrameEndpoint(ClientStreams streams, HranaApi.Node node, BodyReader bodies, ClientWatch clients, Login login) {
        this.streams = streams;
        status = node.status();
        readiness = new CachedReadiness(node);
        this.node = node;
        heartbeats = new FrameHeartbeats(node.id(), status, readiness);
        this.bodies = bodies;
        this.clients = clients;
        this.login = login;
    }

    void sessionOpened() {
        openSessions.incrementAndGet();
    }

    void sessionClosed() {
        openSessions.decrementAndGet();
    }

    int openSessions() {
        return openSessions.get();
    }

    @Override
    public void handleRequest(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        if (request.getMethod().equals("GET") && Frames.PROTOCOL.equals(request.getHeader("Upgrade"))) {
            Credentials credentials = new Credentials(request);
            UpgradedConnection.upgrade(
                    request, response, Frames.PROTOCOL, connection -> new FrameSession(this, connection, credentials));
        } else {
            // The usual cause is a proxy that has removed the header. The driver then stays with HTTP.
            response.setStatus(UPGRADE_REQUIRED);
            response.setContentType("text/plain");
            response.getWriter().println("This path needs GET with the header Upgrade: " + Frames.PROTOCOL);
        }
    }
}
