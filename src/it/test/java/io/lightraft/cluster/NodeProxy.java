package io.lightraft.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntSupplier;
import java.util.function.UnaryOperator;

/** A TCP proxy in front of an http port. It records the requests, and can act like a machine that is frozen. */
final class NodeProxy implements Closeable {

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> clients = new CopyOnWriteArrayList<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();

    /** While set, connections are accepted and all their traffic is dropped. */
    volatile boolean frozen;

    /** A new connection is closed when its client sends nothing for this long. 0 means never. */
    volatile int idleMillis;

    private final Set<Socket> forgotten = ConcurrentHashMap.newKeySet();
    private final Set<Socket> withQueries = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    volatile UnaryOperator<String> rewritesRequests = UnaryOperator.identity();

    /**
     * @param port gives the port for each new connection
     */
    NodeProxy(IntSupplier port) throws IOException {
        inBackground(() -> {
            while (true) {
                Socket client = server.accept();
                clients.add(client);
                client.setSoTimeout(idleMillis);
                Socket node = new Socket(InetAddress.getLoopbackAddress(), port.getAsInt());
                inBackground(() -> copy(client, node, request -> record(client, request)));
                inBackground(() -> copy(node, client, UnaryOperator.identity()));
            }
        });
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    int connections() {
        return clients.size();
    }

    /** Leaves out the connections that only asked about a node or a request. */
    int connectionsWithQueries() {
        return withQueries.size();
    }

    /** Acts like a firewall that has lost its table: open connections are no longer read, and new ones work. */
    void forgetConnections() {
        forgotten.addAll(clients);
    }

    boolean hasOpenConnections() {
        return clients.stream().anyMatch(client -> !client.isClosed());
    }

    boolean hasSeen(String text) {
        return requests.stream().anyMatch(request -> request.contains(text));
    }

    /** The driver sends a small request in one write, so it arrives in one piece. */
    private String record(Socket client, String request) {
        if (request.contains("SELECT")) {
            withQueries.add(client);
        }
        requests.add(request);
        return rewritesRequests.apply(request);
    }

    private void copy(Socket from, Socket to, UnaryOperator<String> filter) throws IOException {
        try (from;
                to) {
            byte[] bytes = new byte[1 << 16];
            for (int count; (count = from.getInputStream().read(bytes)) >= 0; ) {
                if (forgotten.contains(from) || forgotten.contains(to)) {
                    closed.join();
                } else if (!frozen) {
                    String text = filter.apply(new String(bytes, 0, count, ISO_8859_1));
                    to.getOutputStream().write(text.getBytes(ISO_8859_1));
                }
            }
        }
    }

    private interface Work {
        void run() throws IOException;
    }

    private static void inBackground(Work work) {
        Thread thread = new Thread(
                () -> {
                    try {
                        work.run();
                    } catch (IOException e) {
                        // Somebody hung up, or the test is over.
                    }
                },
                "node-proxy");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        server.close();
        closed.complete(null);
        disconnectClients();
    }

    void disconnectClients() {
        for (Socket client : clients) {
            try {
                client.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
