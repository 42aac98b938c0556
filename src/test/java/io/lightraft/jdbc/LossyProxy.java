package io.lightraft.jdbc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Stands between the driver and a node, and loses the answer to one request, which the node has done. */
final class LossyProxy implements Closeable {

    /** Of a gateway whose node went away with the answer. */
    static final String BAD_GATEWAY =
            "HTTP/1.1 502 Bad Gateway\r\nContent-Type: text/html\r\nContent-Length: 11\r\n\r\nBad Gateway";

    /** As gateways for APIs say it, Kong and Amazon's among them. */
    static final String GATEWAY_TIMEOUT = "HTTP/1.1 504 Gateway Timeout\r\nContent-Type: application/json\r\n"
            + "Content-Length: 49\r\n\r\n{\"message\":\"The upstream server is timing out\"}  ";

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final int node;

    /** The next request that has these words gets no answer. */
    volatile String loses = "\0";

    /** What comes in its place; the connection breaks in any case. */
    volatile String instead = "";

    /** Whether nobody can connect any more afterwards. */
    volatile boolean dies;

    LossyProxy(String nodeUrl) throws IOException {
        node = Integer.parseInt(nodeUrl.replaceAll(".*:(\\d+)/", "$1"));
        run(() -> {
            while (true) {
                Socket client = server.accept();
                if (server.isClosed()) { // an accept that was waiting may still get one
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

    /** Requests are small, and the driver writes each at once. */
    private void pass(Socket client) throws IOException {
        try (client;
                Socket to = new Socket(InetAddress.getLoopbackAddress(), node)) {
            run(() -> {
                try (client) {
                    to.getInputStream().transferTo(client.getOutputStream());
                }
            });
            InputStream in = client.getInputStream();
            byte[] bytes = new byte[1 << 16];
            for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
                String request = new String(bytes, 0, count, ISO_8859_1);
                if (request.contains(loses)) {
                    loses = "\0";
                    lose(request, client);
                    return;
                }
                to.getOutputStream().write(bytes, 0, count);
            }
        }
    }

    /** On a connection of its own, at whose end the node has done it. */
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
