package io.lightraft.server.hrana;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.ReplicaStatus.MemberStatus;
import io.lightraft.server.ClientWatch;
import io.lightraft.server.NodeClient;
import io.lightraft.server.access.ApplicationName;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.URI;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLHandshakeException;
import okhttp3.Call;
import okhttp3.Headers;
import okhttp3.Response;

/** Forwards requests to the node that has their stream, and returns the replies. Thread-safe. */
record StreamForwarding(Supplier<ReplicaStatus> status, NodeClient client, ClientWatch clients) {

    static final String FORWARDED = "Lightraft-Forwarded";

    private static final int PIECE_BYTES = 8192;

    /**
     * Forwards a request to a node, and copies its reply to the response.
     *
     * @throws HranaException if the node gives no answer
     */
    void forward(NodeId node, byte[] body, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        if (request.getHeader(FORWARDED) != null) {
            throw ClientStreams.expired(); // the nodes don't agree on who is who
        }
        URI seen = URI.create(StreamUrl.ofServer(request).toUriString());
        Headers.Builder headers = new Headers.Builder()
                .add(FORWARDED, "1")
                .add("X-Forwarded-Proto", seen.getScheme())
                .addUnsafeNonAscii("X-Forwarded-Host", seen.getRawAuthority());
        for (String name : List.of(
                RequestOptions.KEY_HEADER,
                RequestOptions.CLIENT_HEADER,
                HttpHeartbeats.REQUEST_HEADER,
                ApplicationName.HEADER)) {
            String value = request.getHeader(name);
            if (value != null) {
                headers.addUnsafeNonAscii(name, value);
            }
        }
        Call call = client.forward(address(node), request, headers, body);
        Thread waiting = Thread.currentThread(); // interrupted at shutdown, which doesn't end a read from a socket
        Runnable answered = clients.watch(request, call::cancel, () -> {
            if (isLost(node) || waiting.isInterrupted()) {
                call.cancel();
            }
        });
        try (Response reply = execute(node, call)) {
            response.setStatus(reply.code());
            response.setContentType(reply.header("Content-Type"));
            passOn(node, reply.body().byteStream(), response);
        } finally {
            answered.run();
        }
    }

    private static Response execute(NodeId node, Call call) {
        try {
            return call.execute();
        } catch (IOException e) {
            throw failure(node, e);
        }
    }

    private static void passOn(NodeId node, InputStream body, HttpServletResponse response) throws IOException {
        OutputStream out = response.getOutputStream();
        byte[] piece = new byte[PIECE_BYTES];
        try (body) {
            for (int count = read(node, body, piece, response); count >= 0; count = read(node, body, piece, response)) {
                out.write(piece, 0, count);
            }
        }
    }

    private static int read(NodeId node, InputStream body, byte[] piece, HttpServletResponse response)
            throws IOException {
        try {
            return body.read(piece);
        } catch (IOException e) {
            if (response.isCommitted()) {
                throw e; // this cuts the connection
            }
            response.resetBuffer(); // the error takes the place of what was copied so far
            response.setStatus(HttpServletResponse.SC_OK);
            throw failure(node, e);
        }
    }

    /**
     * Whether the cluster reports a node as unreachable. A machine that has lost its power or its network closes no
     * connection, so there is no other sign.
     */
    private boolean isLost(NodeId node) {
        return status.get().members().stream()
                .anyMatch(some -> some.member().nodeId().equals(node) && Boolean.FALSE.equals(some.reachable()));
    }

    private String address(NodeId node) {
        return status.get().members().stream()
                .map(MemberStatus::member)
                .filter(member -> member.nodeId().equals(node))
                .findFirst()
                .orElseThrow(ClientStreams::expired)
                .httpAddress();
    }

    private static HranaException failure(NodeId node, IOException cause) {
        String named = "node " + node + ", which holds this connection's stream, ";
        HranaError error;
        if (cause instanceof ConnectException) {
            error = HranaError.busy(named + "can't be reached. Nothing was done, and the stream's transaction is"
                    + " rolled back; open a new stream.");
        } else if (cause instanceof SSLHandshakeException refused) {
            error = HranaError.busy(
                    named + "is not trusted: " + NodeClient.reason(refused) + ". Nothing was done; open a new stream.");
        } else {
            error = HranaError.unknown(
                    "outcome unknown: " + named + "did not answer. Check what was applied before retrying.");
        }
        return new HranaException(HttpServletResponse.SC_BAD_GATEWAY, error);
    }
}
