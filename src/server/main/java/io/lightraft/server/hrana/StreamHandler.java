package io.lightraft.server.hrana;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.server.BodyReader;
import io.lightraft.server.ClientWatch;
import io.lightraft.server.RequestMemory;
import io.lightraft.server.access.User;
import io.lightraft.server.hrana.HttpHeartbeats.Registration;
import io.lightraft.server.hrana.request.HranaRequestBody;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.memory.HeapBudget;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.web.HttpRequestHandler;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.exc.JacksonIOException;

/**
 * Handles a {@code POST} to a Hrana stream: finds the stream, here or on another node, answers the request, and keeps the
 * stream for the next one.
 */
final class StreamHandler implements HttpRequestHandler {

    /**
     * The form of a route's replies.
     *
     * @param contentType clients compare the whole string
     * @param keepsStreams whether the replies have a baton, with which a client can continue its stream
     */
    record Replies(ReplyWriter.Kind kind, String contentType, boolean keepsStreams) {}

    /** Clients that are answered within this time are not checked for having hung up. */
    private static final long QUICK_REPLY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /**
     * The path prefix of Hrana 3. There a reply can say that a transaction is over, so an expired stream is reported in
     * a normal reply, too: Rust clients would reuse the baton forever after any status but 200. In version 2 only an
     * error status stops clients from going on outside the transaction that they believe is open.
     */
    private static final String V3_PREFIX = "/v3/";

    private final Replies replies;
    private final ClientStreams streams;
    private final StreamForwarding forwarding;
    private final BodyReader bodies;
    private final ClientWatch clients;
    private final HttpHeartbeats heartbeats;

    StreamHandler(
            Replies replies,
            ClientStreams streams,
            StreamForwarding forwarding,
            BodyReader bodies,
            ClientWatch clients,
            HttpHeartbeats heartbeats) {
        this.replies = replies;
        this.streams = streams;
        this.forwarding = forwarding;
        this.bodies = bodies;
        this.clients = clients;
        this.heartbeats = heartbeats;
    }

    @Override
    public void handleRequest(HttpServletRequest request, HttpServletResponse response) throws IOException {
        try (Registration running = heartbeats.register(request);
                RequestMemory.Share memory = bodies.share(ReadOptions.DEFAULT.timeout())) {
            byte[] bytes = bodies.read(request, memory);
            // A request that lacks memory has left its stream as it was, so it can begin again.
            memory.heap().decode(RequestOptions.of(request).reading().timeout(), () -> {
                serve(running, bytes, memory.heap(), request, response);
                return response;
            });
        } catch (JacksonIOException e) {
            throw e.getCause(); // the client is gone
        } catch (RuntimeException e) {
            if (response.isCommitted()) {
                throw e;
            }
            refuse(response, e);
        }
    }

    /** Answers the request, or forwards it to the node that has its stream. */
    private void serve(
            Registration running,
            byte[] bytes,
            HeapBudget.Claim heap,
            HttpServletRequest request,
            HttpServletResponse response)
            throws IOException {
        heap.add(JsonCost.ofBody(bytes));
        HranaRequestBody body = Json.readRequest(bytes);
        RequestOptions options = RequestOptions.of(request);
        String baton = body.baton() == null ? StreamUrl.baton(request) : body.baton();
        NodeId otherNode = streams.otherNode(baton);
        ClientStream stream;
        try {
            if (otherNode != null) {
                running.close(); // the other node answers its heartbeats
                forwarding.forward(otherNode, bytes, request, response);
                return;
            }
            stream = streams.take(baton);
        } catch (HranaException e) {
            String path = request.getRequestURI();
            if (!path.startsWith(V3_PREFIX) && !path.equals(ConsoleApi.SQL)) {
                throw e;
            }
            stream = streams.expiredStream(e);
        }
        checkCapacity(stream, baton, body, heap);
        User.applyTo(stream.session, request);
        stream.beginRequest(options, request.getHeader(RequestOptions.KEY_HEADER));
        running.request.runsOn(stream);
        answer(running, body, stream, request, response);
    }

    /**
     * Refuses the request if the node is too busy, and then keeps its stream under the same baton. A stream with an
     * open transaction is refused only for lack of memory.
     */
    private void checkCapacity(
            ClientStream stream, @Nullable String baton, HranaRequestBody body, HeapBudget.Claim heap) {
        try {
            heap.add(JsonCost.ofStatements(body, stream));
            if (!stream.isInTransaction()) {
                clients.checkCapacity();
            }
        } catch (ReplicaException e) {
            // A portable baton makes a new stream each time, so nobody would take a stream that is kept under it.
            if (baton != null && !PortableBaton.isPortable(baton) && !stream.isExpired()) {
                streams.keep(ClientStreams.withoutSuffix(baton), stream);
            }
            throw e;
        }
    }

    private static int status(RuntimeException failure) {
        if (failure instanceof HranaException known) {
            return known.status();
        }
        return failure instanceof ReplicaException
                ? HttpServletResponse.SC_SERVICE_UNAVAILABLE
                : HttpServletResponse.SC_INTERNAL_SERVER_ERROR;
    }

    /** Runs the request, and then keeps the stream under a new baton or ends it. A failure always ends it. */
    private void answer(
            Registration running,
            HranaRequestBody body,
            ClientStream stream,
            HttpServletRequest request,
            HttpServletResponse response)
            throws IOException {
        boolean closes = !replies.keepsStreams || body.closes() || stream.isExpired();
        String nextBaton = streams.newBaton();
        boolean kept = false;
        long startNanos = System.nanoTime();
        Runnable stopWatching = clients.watch(request, stream::cancel, () -> {
            if (running.hasLeaseExpired()) {
                stream.cancel();
            }
        });
        try {
            response.setContentType(replies.contentType);
            OutputStream out = response.getOutputStream();
            JsonGenerator json = Json.generator(out);
            ReplyWriter reply = replies.kind.to(body, stream, closes ? null : nextBaton, json);
            reply.writeResults();
            stopWatching.run(); // before another request can use the stream
            if (stream.hasOpenTransaction()
                    && (running.blocksOthersForSilentClient() || hasClientLeft(request, startNanos))) {
                response.flushBuffer(); // so that Tomcat breaks the connection, rather than answering 500
                throw new IOException("the client disconnected, and its open transaction would block other writers");
            }
            boolean transactionGoesOn = body.closesStatement() && stream.isInTransaction();
            if (!closes || transactionGoesOn) {
                streams.keep(nextBaton, stream);
                kept = true;
            } else {
                stream.end(); // before the client has the whole reply
            }
            // A client that has closed its stream got no baton in the body, and so needs it in the URL.
            String batonInUrl = closes && transactionGoesOn ? nextBaton : null;
            reply.finish(StreamUrl.next(request, batonInUrl));
            json.close();
            out.close();
        } catch (IOException | RuntimeException e) {
            streams.end(nextBaton); // the client never got this baton
            throw e;
        } finally {
            stopWatching.run();
            if (!kept) {
                stream.end();
            }
        }
    }

    private boolean hasClientLeft(HttpServletRequest request, long startNanos) {
        return System.nanoTime() - startNanos > QUICK_REPLY_NANOS && clients.isGone(request);
    }

    static void refuse(HttpServletResponse response, RuntimeException failure) throws IOException {
        if (failure instanceof BodyReader.BodyTooLongException tooLong) {
            refuse(response, HttpServletResponse.SC_REQUEST_ENTITY_TOO_LARGE, HranaError.tooLong(tooLong));
        } else {
            refuse(response, status(failure), HranaError.of(failure));
        }
    }

    /** Refuses a request. The text is sent as both "message" and "error", as clients differ in which they read. */
    private static void refuse(HttpServletResponse response, int status, HranaError error) throws IOException {
        response.resetBuffer();
        response.setStatus(status);
        response.setContentType("application/json");
        try (JsonGenerator json = Json.generator(response.getOutputStream())) {
            json.writeStartObject();
            json.writeStringProperty("message", error.message());
            json.writeStringProperty("code", error.code());
            json.writeStringProperty("error", error.message());
            json.writeEndObject();
        }
    }
}
