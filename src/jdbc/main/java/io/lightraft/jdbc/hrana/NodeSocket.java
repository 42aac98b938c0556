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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * HTTP/1.1 on one socket, until it is upgraded to {@link Frames}.
 * Written by hand because neither of the JDK's clients fits. {@code HttpURLConnection} silently
 * resends a POST when the node hangs up, which would run an INSERT twice. {@code java.net.http} doesn't, but took ten
 * times as long per call, and starts five threads.
 */
final class NodeSocket implements Closeable {

    /**
     * How long an idle socket is reused. Nodes hang up after a minute, and the network may drop connections silently.
     */
    private static final long MAX_IDLE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final long SURELY_OPEN_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * How often to probe a node while waiting for its answer. A machine that loses power doesn't close its connections.
     */
    static final int POLL_MILLIS = 10_000;

    /** How often a request that waits for its answer asks whether to give up. */
    private static final int CHECK_MILLIS = 500;

    private static final int SWITCHING_PROTOCOLS = 101;
    private static final int BUFFER_BYTES = 16 << 10;

    final InetSocketAddress node;
    private final Proxy proxy;
    private final ClusterAddress cluster;
    private final Socket socket;

    /**
     * The plain socket under TLS, or {@link #socket} itself without TLS. Closing it doesn't wait for a writing thread.
     */
    private final Socket raw;

    private final PatientInput patient;
    private final LineInput in;

    /** What comes before the path in a request line; empty unless a proxy forwards the request. */
    private final String origin;

    /** The end of the request line, and the headers that all requests have. */
    private final String commonHead;

    private Deadline deadline = Deadline.NONE;
    private long usedNanos = System.nanoTime();
    private boolean answered = true;
    private boolean upgraded;
    private long maxSilenceMillis;

    /** Whether to stop waiting for the response that has not begun yet. Null to wait as long as the node is alive. */
    private @Nullable BooleanSupplier giveUp;

    private NodeSocket(InetSocketAddress node, Proxy proxy, ClusterAddress cluster, Socket socket, Socket raw)
            throws IOException {
        this.node = node;
        this.proxy = proxy;
        this.cluster = cluster;
        this.socket = socket;
        this.raw = raw;
        patient = new PatientInput(socket.getInputStream());
        in = new LineInput(patient, BUFFER_BYTES);
        ClusterAddress.Host host = new ClusterAddress.Host(node.getHostString(), node.getPort());
        origin = forwardsRequests(proxy, cluster) ? "http://" + host : "";
        commonHead = " HTTP/1.1\r\nHost: " + host + "\r\nLightraft-Client: jdbc\r\n"
                + (cluster.authorization() == null ? "" : "Authorization: " + cluster.authorization() + "\r\n");
    }

    static NodeSocket connect(InetSocketAddress node, ClusterAddress cluster, Deadline deadline) throws IOException {
        return connect(node, Proxy.NO_PROXY, cluster, deadline);
    }

    /** Connects through a proxy, which also resolves the node's name. */
    static NodeSocket connect(InetSocketAddress node, Proxy proxy, ClusterAddress cluster, Deadline deadline)
            throws IOException {
        boolean forwarded = forwardsRequests(proxy, cluster);
        Socket socket = forwarded || proxy.type() == Proxy.Type.DIRECT ? new Socket() : new Socket(proxy);
        try {
            int millis = (int) Math.max(1, Math.min(cluster.connectMillis(), deadline.remainingMillis()));
            socket.setSoTimeout(millis); // for the handshakes
            socket.connect(forwarded ? resolve(proxy) : node, millis);
            socket.setTcpNoDelay(true);
            socket.setKeepAlive(true);
            if (cluster.tls() != null) {
                SSLSocket encrypted =
                        (SSLSocket) cluster.tls().createSocket(socket, node.getHostString(), node.getPort(), true);
                SSLParameters parameters = encrypted.getSSLParameters();
                parameters.setEndpointIdentificationAlgorithm(
                        "HTTPS"); // check the host name too, not just the signature
                encrypted.setSSLParameters(parameters);
                greet(encrypted);
                return new NodeSocket(node, proxy, cluster, encrypted, socket);
            }
            return new NodeSocket(node, proxy, cluster, socket, socket);
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    /** An HTTP proxy gets plain requests with their whole URL. Many allow a tunnel only for TLS. */
    private static boolean forwardsRequests(Proxy proxy, ClusterAddress cluster) {
        return proxy.type() == Proxy.Type.HTTP && cluster.tls() == null;
    }

    private static InetSocketAddress resolve(Proxy proxy) {
        InetSocketAddress address = (InetSocketAddress) proxy.address();
        return new InetSocketAddress(address.getHostString(), address.getPort());
    }

    private static void greet(SSLSocket encrypted) throws IOException {
        try {
            encrypted.startHandshake();
        } catch (SocketTimeoutException e) {
            throw new SSLException("the TLS handshake timed out", e); // a non-TLS port may wait for a whole line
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
        long idleNanos = System.nanoTime() - usedNanos;
        if (raw.isClosed() || !answered) {
            return false;
        } else if (idleNanos < surelyOpenNanos) {
            return true;
        }
        try {
            deadline = Deadline.in(1);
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

    /** Asks the node to switch to frames. If it declines, the socket still speaks HTTP, unless it was closed. */
    boolean upgrade(Deadline newDeadline) throws IOException {
        String headers = "Connection: Upgrade\r\nUpgrade: " + Frames.PROTOCOL + "\r\n";
        NodeResponse answer = exchange("GET", Frames.PATH, headers, new byte[0], newDeadline);
        upgraded = answer.status() == SWITCHING_PROTOCOLS;
        if (!upgraded) {
            answer.text();
        }
        return upgraded;
    }

    boolean isUpgraded() {
        return upgraded;
    }

    /** Returns the unbuffered input. Nothing is left in HTTP's buffer, since a node only speaks when it is asked. */
    InputStream frameInput() {
        return patient;
    }

    /** Makes the next request fail if the condition becomes true before its response begins. */
    void giveUpIf(BooleanSupplier condition) {
        giveUp = condition;
    }

    NodeResponse get(String path, Deadline newDeadline) throws IOException {
        return exchange("GET", path, "", new byte[0], newDeadline);
    }

    NodeResponse post(String path, String headers, byte[] body, Deadline newDeadline) throws IOException {
        return exchange(
                "POST",
                path,
                headers + "Content-Type: application/json\r\nContent-Length: " + body.length + "\r\n",
                body,
                newDeadline);
    }

    /**
     * Sends a POST whose body is a stream.
     *
     * @param length the length of the content, or -1 if it is not known
     */
    NodeResponse upload(String path, InputStream content, long length, Deadline newDeadline) throws IOException {
        answered = false;
        Upload upload = new Upload(this, socket.getOutputStream(), length);
        try {
            upload.send(head("POST", path, upload.header()), content);
        } catch (Upload.WriteFailure e) {
            return readRefusal(e, newDeadline, this::answer);
        }
        deadline = newDeadline;
        return answer();
    }

    private String head(String method, String path, String headers) {
        return method + " " + origin + path + commonHead + headers + "\r\n";
    }

    private NodeResponse exchange(String method, String path, String headers, byte[] body, Deadline newDeadline)
            throws IOException {
        byte[] request = head(method, path, headers).getBytes(ISO_8859_1);
        byte[] all = new byte[request.length + body.length];
        System.arraycopy(request, 0, all, 0, request.length);
        System.arraycopy(body, 0, all, request.length, body.length);
        return exchange(all, all.length, newDeadline, this::answer);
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
    <T> T exchange(byte[] request, int length, Deadline newDeadline, Head<T> head) throws IOException {
        answered = false;
        try {
            write(request, length, newDeadline);
        } catch (IOException e) {
            return readRefusal(e, newDeadline, head);
        }
        deadline = newDeadline;
        T beginning = head.read();
        giveUp = null;
        return beginning;
    }

    /** Reads the answer after a failed write: the node may have refused the rest of the request, and said why. */
    private <T> T readRefusal(IOException failure, Deadline newDeadline, Head<T> head) throws NodeException {
        deadline = Deadline.in(cluster.connectMillis()).or(newDeadline);
        try {
            return head.read();
        } catch (IOException silent) {
            throw new NodeException(
                    Reason.NOT_SENT, "the node closed the connection: " + failure.getMessage(), failure);
        }
    }

    /** Records that the answer has been read to its end, so that the socket is free for the next request. */
    void markAnswered() {
        answered = true;
        usedNanos = System.nanoTime();
    }

    /**
     * Writes a request, and closes the socket at the deadline. Socket writes have no timeout of their own, and block if
     * the node doesn't read.
     */
    private void write(byte[] request, int length, Deadline newDeadline) throws IOException {
        if (newDeadline.isNone() || length <= BUFFER_BYTES) { // a small request fits in the OS buffer
            socket.getOutputStream().write(request, 0, length);
            return;
        }
        AtomicReference<@Nullable Socket> writing = new AtomicReference<>(raw);
        CompletableFuture.delayedExecutor(newDeadline.remainingMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> hangUp(writing.get()));
        try {
            socket.getOutputStream().write(request, 0, length);
        } finally {
            writing.set(null);
        }
    }

    private static void hangUp(@Nullable Socket late) {
        try {
            if (late != null) {
                late.close();
            }
        } catch (IOException e) {
            // The socket is gone anyway.
        }
    }

    private NodeResponse answer() throws IOException {
        return NodeResponse.read(in, this);
    }

    /** Makes reading fail when the node sends nothing for this long, even if it is alive. 0 means no limit. */
    void limitSilence(long millis) {
        maxSilenceMillis = millis;
    }

    /** Sets a new deadline for the rest of the answer. */
    void deadline(Deadline newDeadline) {
        deadline = newDeadline;
    }

    @Override
    public void close() {
        hangUp(raw);
    }

    /** Checks on a second connection that the node is alive. */
    void probe() throws IOException {
        try (NodeSocket other = connect(node, proxy, cluster, Deadline.NONE)) {
            other.get("/readyz?noleader", Deadline.in(Math.min(cluster.connectMillis(), POLL_MILLIS)))
                    .text();
        } catch (IOException e) {
            throw new IOException(node + " stopped responding", e);
        }
    }

    /** Socket input that waits until the deadline, as long as the node answers probes. */
    private final class PatientInput extends InputStream {

        private final InputStream raw;

        PatientInput(InputStream raw) {
            this.raw = raw;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            for (int checks = 1; ; checks++) {
                socket.setSoTimeout((int) Math.max(1, Math.min(deadline.remainingMillis(), CHECK_MILLIS)));
                try {
                    return raw.read(bytes, offset, length);
                } catch (SocketTimeoutException e) {
                    boolean silentTooLong = maxSilenceMillis > 0 && (long) checks * CHECK_MILLIS >= maxSilenceMillis;
                    if (deadline.hasPassed() || silentTooLong) {
                        throw e;
                    } else if (giveUp != null && giveUp.getAsBoolean()) {
                        throw new IOException(node + " is not responding, and another node has become the leader", e);
                    } else if (checks % (POLL_MILLIS / CHECK_MILLIS) == 0) {
                        probe();
                    }
                }
            }
        }
    }
}
