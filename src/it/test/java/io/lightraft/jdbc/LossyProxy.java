package io.lightraft.jdbc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A proxy between the driver and a node. It drops the answer to one request that the node has executed. */
final class LossyProxy implements Closeable {

    /** The response of a gateway whose node went away before answering. */
    static final String BAD_GATEWAY =
            "HTTP/1.1 502 Bad Gateway\r\nContent-Type: text/html\r\nContent-Length: 11\r\n\r\nBad Gateway";

    /** The timeout response of API gateways such as Kong and Amazon's. */
    static final String GATEWAY_TIMEOUT = "HTTP/1.1 504 Gateway Timeout\r\nContent-Type: application/json\r\n"
            + "Content-Length: 49\r\n\r\n{\"message\":\"The upstream server is timing out\"}  ";

    /** A text that is in no request. */
    static final String NOTHING = "no request has this text";

    private static final String BAD_REQUEST = "HTTP/1.1 400 Bad Request\r\nContent-Length: 0\r\n\r\n";

    /** What proxies do with a request for an upgrade. */
    enum Upgrade {
        PASSES,
        STRIPS,
        REFUSES,
        HANGS_UP,
        STALLS
    }

    volatile Upgrade upgrade = Upgrade.PASSES;

    /** How often a client has asked for an upgrade. */
    final AtomicInteger upgrades = new AtomicInteger();

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final int node;

    /** The next request that contains this text gets no answer. */
    volatile String loses = NOTHING;

    /** What an HTTP client gets instead of the answer. The connection breaks in any case. */
    volatile String instead = "";

    /** Whether the proxy refuses all connections after it has dropped the answer. */
    volatile boolean dies;

    /** The answer to every other request, as from a load balancer with one dead node of two. Null passes all on. */
    volatile @Nullable String forDeadNode;

    /** Gets all bytes that clients send, before the node does. */
    volatile Consumer<byte[]> listener = bytes -> {};

    private final AtomicInteger turn = new AtomicInteger();

    LossyProxy(String nodeUrl) throws IOException {
        node = Integer.parseInt(nodeUrl.replaceAll(".*:(\\d+)/", "$1"));
        run(() -> {
            while (true) {
                Socket client = server.accept();
                if (server.isClosed()) { // a pending accept may still return a client
                    client.close();
                    return;
                }
                run(() -> pass(client));
            }
        });
    }

    private interface Work {
        void run() throws IOException;
    }

    private static void run(Work work) {
        Thread thread = new Thread(
                () -> {
                    try {
                        work.run();
                    } catch (IOException e) {
                        // somebody hung up, or the test is over
                    }
                },
                "lossy-proxy");
        thread.setDaemon(true);
        thread.start();
    }

    String url() {
        return "jdbc:lightraft://127.0.0.1:" + server.getLocalPort() + "/";
    }

    /** Forwards a client's traffic. Requests are small, and the driver sends each in one write. */
    private void pass(Socket client) throws IOException {
        AtomicBoolean dropsAnswer = new AtomicBoolean();
        try (client;
                Socket to = new Socket(InetAddress.getLoopbackAddress(), node)) {
            run(() -> {
                try (client) {
                    answer(to.getInputStream(), client, dropsAnswer);
                }
            });
            InputStream in = client.getInputStream();
            byte[] bytes = new byte[1 << 16];
            boolean upgraded = false;
            for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
                String request = new String(bytes, 0, count, ISO_8859_1);
                listener.accept(request.getBytes(ISO_8859_1));
                String dead = forDeadNode;
                if (dead != null && turn.getAndIncrement() % 2 == 0) {
                    client.getOutputStream().write(dead.getBytes(ISO_8859_1));
                    continue;
                }
                if (request.contains("Upgrade: lightraft")) {
                    upgrades.incrementAndGet();
                    switch (upgrade) {
                        case PASSES -> upgraded = true;
                        case STRIPS -> request = request.replaceAll("(Connection|Upgrade): .*\r\n", "");
                        case REFUSES -> {
                            client.getOutputStream().write(BAD_REQUEST.getBytes(ISO_8859_1));
                            continue;
                        }
                        case HANGS_UP -> {
                            return;
                        }
                        case STALLS -> {
                            continue;
                        }
                    }
                } else if (request.contains(loses)) {
                    loses = NOTHING;
                    if (!upgraded) {
                        lose(request, client);
                        return;
                    }
                    dropsAnswer.set(true);
                }
                to.getOutputStream().write(request.getBytes(ISO_8859_1));
            }
        }
    }

    /** Forwards the node's traffic. A short answer begins only when the node is done with the request. */
    private void answer(InputStream in, Socket client, AtomicBoolean dropsAnswer) throws IOException {
        byte[] bytes = new byte[1 << 16];
        for (int count = in.read(bytes); count >= 0 && !dropsAnswer.get(); count = in.read(bytes)) {
            client.getOutputStream().write(bytes, 0, count);
        }
        if (dropsAnswer.get() && dies) {
            server.close();
        }
    }

    /** Sends the request on a separate connection and drops the answer. The node is done when that connection ends. */
    private void lose(String request, Socket client) throws IOException {
        try (Socket to = new Socket(InetAddress.getLoopbackAddress(), node)) {
            to.getOutputStream()
                    .write(request.replace("Lightraft-Client: jdbc", "Connection: close")
                            .getBytes(ISO_8859_1));
            to.getInputStream().readAllBytes();
        }
        if (dies) {
            server.close();
        }
        client.getOutputStream().write(instead.getBytes(ISO_8859_1));
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
