package io.lightraft.node.transport;

import io.lightraft.common.NodeId;
import io.lightraft.common.tomcat.UpgradedConnection;
import io.lightraft.common.tomcat.UpgradedConnections;
import io.lightraft.node.transport.peer.Lineage;
import io.lightraft.node.transport.peer.PeerHeaders;
import io.lightraft.node.transport.peer.PeerRefusedException;
import io.lightraft.node.transport.stream.StreamHead;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the requests of peers, each kind at its own path. A {@code POST} has one request. It may wait for long, so it is
 * answered on a thread that the streams don't need. A {@code GET} switches its connection to a {@link CallSession}, if the
 * port has a thread to spare.
 */
public final class PeerCallServlet extends HttpServlet {

    /** The path for the statements of transactions, which run on the leader. */
    public static final String TRANSACTION = "/raft/transaction";

    private static final Logger log = LoggerFactory.getLogger(PeerCallServlet.class);
    private static final int MAX_BODY_BYTES = 96 << 20;

    /** Answers a question of a peer. */
    public interface Handler {
        byte[] handle(NodeId from, byte[] json) throws IOException;
    }

    /**
     * A kind of question, and its handler.
     *
     * @param path a path below {@code /raft/}; a node that doesn't know it answers 404
     */
    public record Question(String path, Handler handler) {}

    /** What the headers of a request say. */
    private record Caller(String cluster, long from, long to, String lineage) {}

    private final transient HttpTransport transport;
    private final transient Handler handler;

    private final transient Executor executor;

    public PeerCallServlet(HttpTransport transport, Handler handler, Executor executor) {
        this.transport = transport;
        this.handler = handler;
        this.executor = executor;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        Optional<Caller> caller = admit(request, response);
        if (caller.isEmpty()) {
            return;
        }
        if (!CallConnection.PROTOCOL.equals(request.getHeader("Upgrade"))) {
            response.setStatus(HttpServletResponse.SC_METHOD_NOT_ALLOWED);
        } else if (UpgradedConnections.of(request).count() >= RpcListener.CALL_SESSIONS) {
            response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
        } else {
            UpgradedConnection.upgrade(
                    request,
                    response,
                    CallConnection.PROTOCOL,
                    connection -> new CallSession(connection, () -> check(caller.get()), handler));
        }
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        Optional<Caller> caller = admit(request, response);
        if (caller.isPresent()) {
            byte[] json = request.getInputStream().readNBytes(MAX_BODY_BYTES);
            answerOnOtherThread(NodeId.ofRaftId(caller.get().from), json, request.startAsync());
        }
    }

    /** Empty if the request was refused. */
    private Optional<Caller> admit(HttpServletRequest request, HttpServletResponse response) {
        try {
            StreamHead.checkVersion(request::getHeader);
            Caller caller = new Caller(
                    PeerHeaders.decode(PeerHeaders.required(request::getHeader, PeerHeaders.CLUSTER)),
                    Long.parseLong(PeerHeaders.required(request::getHeader, PeerHeaders.FROM)),
                    Long.parseLong(PeerHeaders.required(request::getHeader, PeerHeaders.TO)),
                    Lineage.of(request.getHeader(Lineage.HEADER)));
            check(caller);
            return Optional.of(caller);
        } catch (PeerRefusedException e) {
            log.debug("Refusing a peer request from {}: {}", request.getRemoteAddr(), e.reason());
            HttpTransport.refuse(response, e);
        } catch (IllegalArgumentException malformed) {
            response.setStatus(HttpServletResponse.SC_BAD_REQUEST);
        }
        return Optional.empty();
    }

    private NodeId check(Caller caller) throws PeerRefusedException {
        transport.check(caller.cluster, caller.from, caller.to, caller.lineage).asked();
        return NodeId.ofRaftId(caller.from);
    }

    private void answerOnOtherThread(NodeId from, byte[] json, AsyncContext context) {
        HttpServletResponse response = (HttpServletResponse) context.getResponse();
        context.setTimeout(0);
        try {
            executor.execute(() -> {
                try {
                    answer(from, json, response);
                } finally {
                    context.complete();
                }
            });
        } catch (RejectedExecutionException e) {
            response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
            context.complete();
        }
    }

    private void answer(NodeId from, byte[] json, HttpServletResponse response) {
        try {
            byte[] reply = handler.handle(from, json);
            response.setContentType("application/json");
            response.setContentLength(reply.length);
            response.getOutputStream().write(reply);
        } catch (IOException e) {
            log.debug("Failed to answer a peer request: {}", e.toString());
            response.setStatus(HttpServletResponse.SC_BAD_REQUEST);
        } catch (RuntimeException | Error e) { // without an error status, the empty answer would count as a lost one
            log.error("A peer request failed", e);
            response.setStatus(HttpServletResponse.SC_INTERNAL_SERVER_ERROR);
        }
    }
}
