package io.lightraft.node.transport;

import io.lightraft.common.NodeId;
import io.lightraft.node.transport.peer.Lineage;
import io.lightraft.node.transport.peer.PeerHeaders;
import io.lightraft.node.transport.peer.PeerRefusedException;
import io.lightraft.node.transport.stream.StreamHead;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers single requests of peers, each kind at its own path. The thread that has read a request answers it, which saves
 * two hand-overs. Requests may wait for long, so beyond the threads that the streams can spare they get others.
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

    private final transient HttpTransport transport;
    private final transient Handler handler;
    private final transient Semaphore spareThreads;
    private final transient Executor executor;

    /** @param spareThreads how many of the port's threads may answer requests; shared by all its servlets */
    public PeerCallServlet(HttpTransport transport, Handler handler, Semaphore spareThreads, Executor executor) {
        this.transport = transport;
        this.handler = handler;
        this.spareThreads = spareThreads;
        this.executor = executor;
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        long from;
        try {
            StreamHead.checkVersion(request::getHeader);
            from = Long.parseLong(PeerHeaders.required(request::getHeader, PeerHeaders.FROM));
            transport
                    .check(
                            PeerHeaders.decode(PeerHeaders.required(request::getHeader, PeerHeaders.CLUSTER)),
                            from,
                            Long.parseLong(PeerHeaders.required(request::getHeader, PeerHeaders.TO)),
                            Lineage.of(request.getHeader(Lineage.HEADER)))
                    .asked();
        } catch (PeerRefusedException e) {
            log.debug("Refusing a peer request from {}: {}", request.getRemoteAddr(), e.reason());
            HttpTransport.refuse(response, e);
            return;
        } catch (IllegalArgumentException malformed) {
            response.setStatus(HttpServletResponse.SC_BAD_REQUEST);
            return;
        }
        byte[] json = request.getInputStream().readNBytes(MAX_BODY_BYTES);
        if (spareThreads.tryAcquire()) {
            try {
                answer(NodeId.ofRaftId(from), json, response);
            } finally {
                spareThreads.release();
            }
        } else {
            answerOnOtherThread(NodeId.ofRaftId(from), json, request.startAsync());
        }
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
