package io.lightraft.cli.remote;

import static java.net.HttpURLConnection.HTTP_BAD_REQUEST;
import static java.net.HttpURLConnection.HTTP_MULT_CHOICE;

import io.lightraft.common.HostPort;
import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.ClusterAddress;
import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.hrana.JsonReader;
import io.lightraft.jdbc.hrana.NodeException;
import io.lightraft.jdbc.hrana.SingleNodeStream;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** A node with the login for it. All requests go through the driver's client. */
public final class NodeClient {

    /** A node that can't be connected to for this long, or doesn't answer the driver's probe, counts as lost. */
    private static final int CONNECT_MILLIS = 5_000;

    /** Longer, because a load keeps a node busy, and giving it up leaves its outcome unknown. */
    private static final int TRANSFER_CONNECT_MILLIS = 10_000;

    private static final long PROBE_MILLIS = 3_000;
    private static final int OK = 200;

    /** What a node says about itself at {@code /readyz}. */
    public enum State {
        READY,
        NOT_READY,
        UNREACHABLE
    }

    /** A node's answer with a status other than 200. */
    public static final class ErrorResponse extends IOException {

        private final int status;

        ErrorResponse(int status, String message) {
            super(message);
            this.status = status;
        }

        public int status() {
            return status;
        }
    }

    private final HostPort address;
    private final Transport transport;
    private final @Nullable String authorization;

    NodeClient(HostPort address, Transport transport, @Nullable String authorization) {
        this.address = address;
        this.transport = transport;
        this.authorization = authorization;
    }

    public HostPort address() {
        return address;
    }

    /** Returns the path of the user's URL, without a final slash. */
    public String path() {
        return transport.path();
    }

    /** Returns the value of the Authorization header, or null if there is no login. */
    public @Nullable String authorization() {
        return authorization;
    }

    /** Returns a client for another node, with the same login. */
    NodeClient at(HostPort other) {
        return new NodeClient(other, transport, authorization);
    }

    /** Returns a client for the same node, with another login. */
    public NodeClient as(@Nullable String otherAuthorization) {
        return new NodeClient(address, transport, otherAuthorization);
    }

    /** Returns a connection for SQL, which connects on first use. */
    public SingleNodeStream open() {
        return open(CONNECT_MILLIS);
    }

    private SingleNodeStream open(int connectMillis) {
        ClusterAddress.Host host = new ClusterAddress.Host(address.host(), address.port());
        return new SingleNodeStream(
                new ClusterAddress(List.of(host), transport.tls(), authorization, connectMillis, null)
                        .below(transport.path()));
    }

    /** Returns a connection for uploads and downloads, which may take any time as long as the node is alive. */
    public Transfers transfers() {
        return transfers(() -> new Call(Deadline.NONE));
    }

    /** Like {@link #transfers()}, with calls that another thread may cancel. */
    public Transfers transfers(Supplier<Call> calls) {
        return new Transfers(open(TRANSFER_CONNECT_MILLIS), calls);
    }

    /** Returns a call for a request that a working node answers at once. */
    public static Call brief() {
        return new Call(Deadline.in(PROBE_MILLIS));
    }

    public State state() {
        try {
            return probe();
        } catch (IOException e) {
            return State.UNREACHABLE;
        }
    }

    /** Asks without the login, which the node doesn't need, and which a wrong address shouldn't get. */
    State probe() throws IOException {
        return as(null).send("/readyz", brief()).status() == OK ? State.READY : State.NOT_READY;
    }

    /**
     * Sends a GET, and returns the body of the response.
     *
     * @throws ErrorResponse if the status is not 200
     * @throws ConnectException if the node can't be reached
     */
    public byte[] get(String path, Call call) throws IOException {
        SingleNodeStream.Page response = send(path, call);
        if (response.status() != OK) {
            throw errorResponse(response.status(), response.body());
        }
        return response.body();
    }

    /** Like {@link #get}, for a response that is a JSON object. */
    public Map<?, ?> getJson(String path, Call call) throws IOException {
        Map<?, ?> json = parseObject(get(path, call));
        if (json == null) {
            throw new IOException("the response is incomplete, or not from a Lightraft node. Check the URL.");
        }
        return json;
    }

    private SingleNodeStream.Page send(String path, Call call) throws IOException {
        try (SingleNodeStream node = open()) {
            return node.get(path, call);
        } catch (NodeException e) {
            throw explain(e);
        }
    }

    /** Turns a failure to connect into the exception that {@link RemoteCommand} gives advice for. */
    static IOException explain(NodeException e) {
        if (e.reason() != NodeException.Reason.NOT_SENT) {
            return e;
        }
        if (e.getCause() instanceof SSLException refused) {
            return refused;
        }
        return (ConnectException) new ConnectException(e.getMessage()).initCause(e.getCause());
    }

    static ErrorResponse errorResponse(int status, byte[] body) {
        Map<?, ?> json = parseObject(body);
        if (json != null && json.get("error") instanceof String message) {
            return new ErrorResponse(status, message);
        }
        String text = new String(body, StandardCharsets.UTF_8).strip();
        if (status >= HTTP_MULT_CHOICE && status < HTTP_BAD_REQUEST) {
            return new ErrorResponse(
                    status, "HTTP " + status + ": a redirect is not followed. Give the URL that it leads to.");
        }
        // A node explains itself in a line of text, except for a path that it doesn't have.
        return new ErrorResponse(
                status,
                text.isEmpty() || text.startsWith("<")
                        ? "HTTP " + status + ". Check the URL and its path, and that the node is running."
                        : text);
    }

    private static @Nullable Map<?, ?> parseObject(byte[] body) {
        try {
            return JsonReader.parse(body) instanceof Map<?, ?> object ? object : null;
        } catch (IOException e) {
            return null;
        }
    }
}
