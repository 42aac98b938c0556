package io.lightraft.node.transport;

import io.lightraft.common.NodeId;
import io.lightraft.node.transport.frame.ProtocolException;
import io.lightraft.node.transport.peer.Lineage;
import io.lightraft.node.transport.peer.PeerRefusedException;
import io.lightraft.node.transport.stream.FrameLineReader;
import io.lightraft.node.transport.stream.InboundStream;
import io.lightraft.node.transport.stream.StreamHead;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * Receives frames at {@code POST /raft/stream}: reads a peer's endless request line by line, on one thread of the {@link
 * RpcListener}. It decides whether to accept the stream before it touches the body, since the first read tells the sender
 * to go on. It never throws: an exception would become an error page.
 */
public final class RaftStreamServlet extends HttpServlet {

    public static final String PATH = StreamHead.PATH;

    private static final Logger log = LoggerFactory.getLogger(RaftStreamServlet.class);

    private static final int MAX_REMEMBERED = 1000;

    /** The answer when the peer ended the stream, or it broke. It will rarely reach the peer. */
    private static final PeerRefusedException ENDED = new PeerRefusedException(200, "");

    private final transient HttpTransport transport;
    /** Refusals that were logged; peers that keep trying are logged once. */
    private final transient Set<String> refusals = ConcurrentHashMap.newKeySet();

    public RaftStreamServlet(HttpTransport transport) {
        this.transport = transport;
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) {
        MDC.put("node", transport.config().nodeId().toString());
        try {
            InboundStream stream =
                    transport.open(StreamHead.of(request::getHeader), Lineage.of(request.getHeader(Lineage.HEADER)));
            boolean endedByPeer = false;
            try {
                PeerRefusedException end = read(stream, request);
                endedByPeer = end == ENDED;
                HttpTransport.refuse(response, end);
            } finally {
                transport.ended(stream, endedByPeer);
            }
        } catch (PeerRefusedException e) {
            logRefusal(request, e);
            HttpTransport.refuse(response, e);
        } catch (RuntimeException e) {
            log.error("A Raft stream from {} failed", request.getRemoteAddr(), e);
        } finally {
            MDC.remove("node");
        }
    }

    /** Delivers the stream's frames until it ends, and returns the answer for the peer. */
    private PeerRefusedException read(InboundStream stream, HttpServletRequest request) {
        String name = "node " + NodeId.ofRaftId(stream.head().from()) + " ("
                + stream.head().lane().label() + ")";
        try {
            FrameLineReader lines = new FrameLineReader(
                    request.getInputStream(), transport.config().maxLineBytes(), stream::heard);
            for (byte[] line = lines.next(); line != null; line = lines.next()) {
                stream.lineEnded();
                if (transport.isClosed()) {
                    return new PeerRefusedException(503, "the node is stopping");
                }
                if (stream.isSuperseded()) {
                    return new PeerRefusedException(
                            409, "this stream was replaced by a newer one, or its sender was removed from the cluster");
                }
                // A snapshot may have changed this node's lineage since.
                transport
                        .config()
                        .lineage()
                        .check(stream.lineage(), stream.head().from());
                // An empty line is a keep-alive.
                if (line.length > 0) {
                    stream.deliver(transport.codec().decode(line));
                }
            }
            log.debug("The Raft stream from {} ended", name);
            return ENDED;
        } catch (PeerRefusedException e) {
            return e;
        } catch (ProtocolException e) {
            log.warn("Closing the stream from {}: {}", name, e.getMessage());
            return new PeerRefusedException(400, String.valueOf(e.getMessage()));
        } catch (IOException e) {
            log.debug("The Raft stream from {} failed: {}", name, e.toString());
            return ENDED;
        }
    }

    private void logRefusal(HttpServletRequest request, PeerRefusedException e) {
        String text = "Refusing a stream from " + request.getRemoteAddr() + ": " + e.reason();
        if (refusals.size() >= MAX_REMEMBERED) {
            refusals.clear();
        }
        if (e.isOrdinary() || !refusals.add(text)) {
            log.debug(text);
        } else {
            log.warn(text);
        }
    }
}
