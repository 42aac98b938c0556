package io.lightraft.jdbc.hrana;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.lightraft.jdbc.hrana.NodeException.Reason;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * HTTP/1.1 on one socket, until it is upgraded to {@link Frames}. Written by hand because neither of the JDK's clients
 * fits. {@code HttpURLConnection} silently resends a POST when the node hangs up, which would run an INSERT twice.
 * {@code java.net.http} doesn't, but took ten times as long per call, and starts five threads.
 */
final class NodeSocket implements Closeable {

    /**
     * How long an idle socket is reused. Nodes hang up after a minute, and the network may drop connections silently.
     */
    private static final long MAX_IDLE_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** A socket that was used this recently is taken to be open, without a check. */
    private static final long SURELY_OPEN_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int SWITCHING_PROTOCOLS = 101;
    private static final int BUFFER_BYTES = 16 << 10;

    final InetSocketAddress node;
    final SocketWatch watch = new SocketWatch(this);

    /** The name by which heartbeats ask about the HTTP request on this socket. */
    final String name = UUID.randomUUID().toString();

    private final Route route;
    private final Route.Sockets sockets;
    private final SocketInput input;
    private final SocketOutput output;
    private final LineInput in;

    /** What comes before the path in a request line: the origin if a proxy forwards the request, and the URL's path. */
    private final String prefix;

    /** The end of the request line, and the headers that all requests have. */
    private final String commonHead;

    private long usedNanos = System.nanoTime();
    private volatile long sentNanos = usedNanos;
    private volatile boolean answered = true;
    private boolean upgraded;

    private NodeSocket(Route route, Route.Sockets sockets) throws IOException {
        this.route = route;
        this.sockets = sockets;
        node = route.node;
        input = new SocketInput(node, sockets.socket(), watch);
        output = new SocketOutput(sockets.socket().getOutputStream(), watch);
        in = new LineInput(input, BUFFER_BYTES);
        ClusterAddress.Host host = new ClusterAddress.Host(node.getHostString(), node.getPort());
        prefix = (route.proxyForwardsRequests() ? "http://" + host : "") + route.cluster.path();
        String login = route.cluster.authorization();
        String application = URLEncoder.encode(route.cluster.application(), StandardCharsets.UTF_8);
        commonHead = " HTTP/1.1\r\nHost: " + host + "\r\nLightraft-Client: jdbc\r\n"
                + (application.isEmpty() ? "" : "Lightraft-Application: " + application + "\r\n")
                + (login == null ? "" : "Authorization: " + login + "\r\n");
    }

    static NodeSocket connect(InetSocketAddress node, ClusterAddress cluster, Deadline deadline) throws IOException {
        return connect(node, Proxy.NO_PROXY, cluster, deadline);
    }

    /** Connects through a proxy, which also resolves the node's name. */
    static NodeSocket connect(InetSocketAddress node, Proxy proxy, ClusterAddress cluster, Deadline deadline)
            throws IOException {
        return connect(new Route(node, proxy, cluster), deadline);
    }

    private static NodeSocket connect(Route route, Deadline deadline) throws IOException {
        Route.Sockets sockets = route.open(deadline);
        try {
            return new NodeSocket(route, sockets);
        } catch (IOException | RuntimeException e) {
            hangUp(sockets.raw());
            throw e;
        }
    }

    /**
     * Whether the socket can take another request. Once a request is written, it is too late to find the socket dead.
     */
    boolean isUsable() {
        return isUsable(SURELY_OPEN_NANOS);
    }

    /** Like {@link #isUsable()}. A socket that was idle for longer than given is checked, which takes a millisecond. */
    boolean isUsable(long surelyOpenNanos) {
        // The node may have finished its answer long before the program read it.
        long idleNanos = System.nanoTime() - sentNanos;
        if (sockets.raw().isClosed() || !answered) {
            return false;
        } else if (idleNanos < surelyOpenNanos) {
            return true;
        }
        try {
            input.setDeadline(Deadline.in(1));
            in.read();
            return false; // end of stream, or data that nobody asked for
        } catch (SocketTimeoutException e) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    boolean wasUsedRecently() {
        return System.nanoTime() - usedNanos <= MAX_IDLE_NANOS;
    }

    /** Whether the network may have seen the socket idle for too long, while the program slowly read an answer. */
    boolean mayHaveIdled() {
        return System.nanoTime() - sentNanos > MAX_IDLE_NANOS;
    }

    /** Whether the socket has been idle for a while, and since before this time. */
    boolean isIdleSince(long nanos) {
        return usedNanos - nanos < 0 && System.nanoTime() - usedNanos > SURELY_OPEN_NANOS;
    }

    /** When the last request began, which also identifies it. */
    long sentNanos() {
        return sentNanos;
    }

    boolean isAnswered() {
        return answered;
    }

    boolean isClosed() {
        return sockets.raw().isClosed();
    }

    /** How many bytes have arrived that nobody has read. May be called from any thread. */
    int unreadBytes() {
        try {
            return sockets.raw().getInputStream().available();
        } catch (IOException e) {
            return 0; // the socket is closed
        }
    }

    /** Begins the handshake: asks whether the node is ready, and refuses one that lacks what the driver needs. */
    NodeResponse askReady(Deadline deadline) throws IOException {
        NodeResponse answer = get("/readyz", deadline);
        if (answer.isOk() && !Features.areAmong(answer.header("Lightraft-Features"))) {
            throw new IOException(
                    node + " runs a release that is too old for this driver, or is not Lightraft."
                            + " Upgrade the cluster first. A proxy must pass on the headers Lightraft-Client and Lightraft-Features");
        }
        return answer;
    }

    /** Asks the node to switch to frames. If it declines, the socket still speaks HTTP, unless it was closed. */
    boolean upgrade(Deadline deadline) throws IOException {
        String headers = "Connection: Upgrade\r\nUpgrade: " + Frames.PROTOCOL + "\r\n";
        NodeResponse answer = exchange("GET", Frames.PATH, headers, new byte[0], deadline);
        upgraded = answer.status() == SWITCHING_PROTOCOLS;
        if (!upgraded) {
            answer.discardBody();
        }
        return upgraded;
    }

    boolean isUpgraded() {
        return upgraded;
    }

    /** Returns the unbuffered input. Nothing is left in HTTP's buffer, since a node only speaks when it is asked. */
    InputStream frameInput() {
        return input;
    }

    /** Makes the next request fail if the condition becomes true before its response begins. */
    void giveUpIf(BooleanSupplier condition) {
        input.giveUpIf(condition);
    }

    NodeResponse get(String path, Deadline deadline) throws IOException {
        return exchange("GET", path, "", new byte[0], deadline);
    }

    NodeResponse post(String path, String headers, byte[] body, Deadline deadline) throws IOException {
        return exchange(
                "POST",
                path,
                headers + "Content-Type: application/json\r\nContent-Length: " + body.length + "\r\n",
                body,
                deadline);
    }

    /**
     * Sends a POST whose body is a stream.
     *
     * @param length the length of the content, or -1 if it is not known
     */
    NodeResponse upload(String path, InputStream content, long length, Deadline deadline) throws IOException {
        beginRequest();
        Upload upload = new Upload(output, length);
        try {
            upload.send(head("POST", path, upload.header()), content);
        } catch (Upload.WriteFailure e) {
            return readRefusal(e, deadline, this::answer);
        }
        input.setDeadline(deadline);
        return answer();
    }

    private String head(String method, String path, String headers) {
        return method + " " + prefix + path + commonHead + headers + "\r\n";
    }

    private NodeResponse exchange(String method, String path, String headers, byte[] body, Deadline deadline)
            throws IOException {
        byte[] request = head(method, path, headers).getBytes(ISO_8859_1);
        byte[] all = new byte[request.length + body.length];
        System.arraycopy(request, 0, all, 0, request.length);
        System.arraycopy(body, 0, all, request.length, body.length);
        return exchange(all, all.length, deadline, this::answer);
    }

    /** Reads the beginning of an answer. */
    interface Head<T> {
        T read() throws IOException;
    }

    /**
     * Sends the first bytes of an array as a request, and waits for its answer to begin.
     *
     * @throws NodeException if the request was not sent completely, so that it had no effect
     */
    <T> T exchange(byte[] request, int length, Deadline deadline, Head<T> head) throws IOException {
        beginRequest();
        try {
            output.write(request, 0, length, deadline);
        } catch (IOException e) {
            return readRefusal(e, deadline, head);
        }
        input.setDeadline(deadline);
        T beginning = head.read();
        input.keepWaiting();
        return beginning;
    }

    /** Reads the answer after a failed write: the node may have refused the rest of the request, and said why. */
    private <T> T readRefusal(IOException failure, Deadline deadline, Head<T> head) throws NodeException {
        input.setDeadline(Deadline.in(route.cluster.connectMillis()).or(deadline));
        try {
            return head.read();
        } catch (IOException silent) {
            throw new NodeException(
                    Reason.NOT_SENT,
                    (isClosed() ? "" : "the node closed the connection: ") + failure.getMessage(),
                    failure);
        }
    }

    /** Records that the answer has been read to its end, so that the socket is free for the next request. */
    void markAnswered() {
        input.allowOvertime(Deadline.PASSED);
        answered = true;
        usedNanos = System.nanoTime();
    }

    private void beginRequest() {
        sentNanos = System.nanoTime();
        answered = false;
        watch.requestBegins();
    }

    /** See {@link SocketOutput#writeUnlessBusy}. */
    void writeUnlessBusy(byte one) throws IOException {
        output.writeUnlessBusy(one);
    }

    private static void hangUp(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // The socket is gone anyway.
        }
    }

    private NodeResponse answer() throws IOException {
        return NodeResponse.read(in, this);
    }

    /** Makes reading fail when the node sends nothing for this long, even if it is alive. 0 means no limit. */
    void limitSilence(long millis) {
        input.limitSilence(millis);
    }

    /** See {@link SocketInput#allowOvertime}. It applies to the next answer. */
    void allowOvertime(Deadline until) {
        input.allowOvertime(until);
    }

    /** Sets a new deadline for the rest of the answer. */
    void deadline(Deadline deadline) {
        input.setDeadline(deadline);
    }

    @Override
    public void close() {
        hangUp(sockets.raw());
    }

    /** Opens a second socket on the same route. */
    NodeSocket connectAgain(Deadline deadline) throws IOException {
        return connect(route, deadline);
    }
}
