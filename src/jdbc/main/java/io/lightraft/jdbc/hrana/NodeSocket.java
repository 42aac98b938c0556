package io.lightraft.jdbc.hrana;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.lightraft.jdbc.hrana.NodeException.Reason;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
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
    private static final int POLL_MILLIS = 10_000;

    /** How often a request that waits for its answer asks whether to give up. */
    private static final int CHECK_MILLIS = 500;

    private static final int SWITCHING_PROTOCOLS = 101;
    private static final int BUFFER_BYTES = 16 << 10;
    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.[01] [0-9]{3}");

    final InetSocketAddress node;
    private final ClusterAddress cluster;
    private final Socket socket;

    /**
     * The plain socket under TLS, or {@link #socket} itself without TLS. Closing it doesn't wait for a writing thread.
     */
    private final Socket raw;

    private final PatientInput patient;
    private final LineInput in;

    /** The end of the request line, and the headers that all requests have. */
    private final String commonHead;

    private Deadline deadline = Deadline.NONE;
    private long usedNanos = System.nanoTime();
    private boolean answered = true;
    private boolean upgraded;

    /** Whether to stop waiting for the response that has not begun yet. Null to wait as long as the node is alive. */
    private @Nullable BooleanSupplier giveUp;

    private NodeSocket(InetSocketAddress node, ClusterAddress cluster, Socket socket, Socket raw) throws IOException {
        this.node = node;
        this.cluster = cluster;
        this.socket = socket;
        this.raw = raw;
        patient = new PatientInput(socket.getInputStream());
        in = new LineInput(patient, BUFFER_BYTES);
        commonHead = " HTTP/1.1\r\nHost: " + new ClusterAddress.Host(node.getHostString(), node.getPort())
                + "\r\nLightraft-Client: jdbc\r\n"
                + (cluster.authorization() == null ? "" : "Authorization: " + cluster.authorization() + "\r\n");
    }

    static NodeSocket connect(InetSocketAddress node, ClusterAddress cluster, Deadline deadline) throws IOException {
        Socket socket = new Socket();
        try {
            socket.setTcpNoDelay(true);
            socket.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
            int millis = (int) Math.max(1, Math.min(cluster.connectMillis(), deadline.remainingMillis()));
            socket.connect(node, millis);
            if (cluster.tls() != null) {
                socket.setSoTimeout(millis);
                SSLSocket encrypted =
                        (SSLSocket) cluster.tls().createSocket(socket, node.getHostString(), node.getPort(), true);
                SSLParameters parameters = encrypted.getSSLParameters();
                parameters.setEndpointIdentificationAlgorithm(
                        "HTTPS"); // check the host name too, not just the signature
                encrypted.setSSLParameters(parameters);
                greet(encrypted);
                return new NodeSocket(node, cluster, encrypted, socket);
            }
            return new NodeSocket(node, cluster, socket, socket);
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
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
        HttpAnswer answer = exchange("GET", Frames.PATH, headers, new byte[0], newDeadline);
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

    HttpAnswer get(String path, Deadline newDeadline) throws IOException {
        return exchange("GET", path, "", new byte[0], newDeadline);
    }

    HttpAnswer post(String path, String headers, byte[] body, Deadline newDeadline) throws IOException {
        return exchange(
                "POST",
                path,
                headers + "Content-Type: application/json\r\nContent-Length: " + body.length + "\r\n",
                body,
                newDeadline);
    }

    private HttpAnswer exchange(String method, String path, String headers, byte[] body, Deadline newDeadline)
            throws IOException {
        byte[] request = (method + " " + path + commonHead + headers + "\r\n").getBytes(ISO_8859_1);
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
            deadline = Deadline.in(cluster.connectMillis()).or(newDeadline);
            try {
                return head.read(); // the node may have refused the rest of the request and said why
            } catch (IOException silent) {
                throw new NodeException(Reason.NOT_SENT, "the node closed the connection: " + e.getMessage(), e);
            }
        }
        deadline = newDeadline;
        T beginning = head.read();
        giveUp = null;
        return beginning;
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

    private HttpAnswer answer() throws IOException {
        String status = in.line();
        if (!STATUS_LINE.matcher(status).lookingAt()) {
            throw new IOException(node + " did not send an HTTP response. " + Advice.PORT);
        }
        boolean chunked = false;
        boolean closes = status.startsWith("HTTP/1.0");
        boolean fromLeader = false;
        long length = -1;
        for (String line = in.line(); !line.isEmpty(); line = in.line()) {
            int colon = line.indexOf(':');
            String name = colon < 0 ? "" : line.substring(0, colon).trim();
            String value = line.substring(colon + 1).trim();
            if (name.equalsIgnoreCase("Content-Length")) {
                length = Long.parseLong(value);
            } else if (name.equalsIgnoreCase("Transfer-Encoding")) {
                chunked = value.equalsIgnoreCase("chunked");
            } else if (name.equalsIgnoreCase("Connection")) {
                closes = value.equalsIgnoreCase("close");
            } else if (name.equalsIgnoreCase("Lightraft-Leader")) {
                fromLeader = value.equals("true");
            }
        }
        return new HttpAnswer(
                Integer.parseInt(status.substring(9, 12)),
                fromLeader,
                new Body(
                        chunked, chunked ? 0 : length < 0 ? Long.MAX_VALUE : length, closes || !chunked && length < 0));
    }

    /** Sets a new deadline for the rest of the answer. */
    void deadline(Deadline newDeadline) {
        deadline = newDeadline;
    }

    @Override
    public void close() {
        hangUp(raw);
    }

    private void probe() throws IOException {
        try (NodeSocket other = connect(node, cluster, Deadline.NONE)) {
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
                    if (deadline.hasPassed()) {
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

    /** The body of a response. Once it is read, the socket is free for the next request. */
    private final class Body extends InputStream {

        private final boolean chunked;
        private final boolean last;
        private long left;
        private boolean done;

        /**
         * Creates a stream for the body.
         *
         * @param last whether the node closes the connection after this body
         */
        Body(boolean chunked, long length, boolean last) {
            this.chunked = chunked;
            this.last = last;
            left = length;
            if (!chunked && length == 0) {
                markDone();
            }
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (!done && left == 0) {
                nextChunk();
            }
            if (done) {
                return -1;
            }
            int count = in.read(bytes, offset, (int) Math.min(length, left));
            if (count < 0 && !chunked && left > Integer.MAX_VALUE) {
                markDone(); // a body without a length ends when the node hangs up
                return -1;
            } else if (count < 0) {
                throw new EOFException("the node closed the connection before the end of its response");
            }
            left -= count;
            if (left == 0 && !chunked) {
                markDone();
            }
            return count;
        }

        private void nextChunk() throws IOException {
            String size = in.line();
            left = Long.parseLong((size.isEmpty() ? in.line() : size).split(";")[0].strip(), 16);
            if (left == 0) {
                while (!in.line().isEmpty()) {
                    // trailers
                }
                markDone();
            }
        }

        private void markDone() {
            done = true;
            markAnswered();
            if (last) {
                NodeSocket.this.close();
            }
        }
    }
}
