package io.lightraft.bench;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;

/** Relays TCP connections with a delay, as between availability zones. Only the relayed connections are slow. */
final class Network implements AutoCloseable {

    private static final int PINGS = 301;

    /** Bytes on their way. There are none at the end of the stream. */
    private record Packet(byte[] bytes, long arrivalNanos) {}

    private interface Task {
        void run() throws IOException, InterruptedException;
    }

    private final long oneWayNanos;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<ServerSocket> listeners = new CopyOnWriteArrayList<>();

    Network(Duration roundTrip) {
        oneWayNanos = roundTrip.toNanos() / 2;
    }

    /** Returns a new port of this machine, through which the given one is a round trip away. */
    int distant(int port) throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        return relay(new InetSocketAddress(loopback, 0), new InetSocketAddress(loopback, port));
    }

    /** Relays the connections to one address to another. Returns the port on which it listens. */
    int relay(InetSocketAddress from, InetSocketAddress to) throws IOException {
        ServerSocket listener = new ServerSocket();
        listeners.add(listener);
        listener.bind(from);
        start(() -> {
            while (!listener.isClosed()) {
                Socket client = listener.accept();
                start(() -> serve(client, to));
            }
        });
        return listener.getLocalPort();
    }

    private void serve(Socket client, InetSocketAddress to) throws IOException, InterruptedException {
        try (client;
                Socket server = new Socket(to.getAddress(), to.getPort())) {
            start(() -> carry(client, server));
            carry(server, client);
        }
    }

    /** One thread reads and another writes, so that a packet's delay doesn't add to that of the next. */
    private void carry(Socket from, Socket to) throws IOException, InterruptedException {
        BlockingQueue<Packet> wire = new LinkedBlockingQueue<>();
        start(() -> receive(from, wire));
        try (to) {
            to.setTcpNoDelay(true);
            for (Packet packet = wire.take(); packet.bytes.length > 0; packet = wire.take()) {
                while (packet.arrivalNanos - System.nanoTime() > 0) {
                    LockSupport.parkNanos(packet.arrivalNanos - System.nanoTime());
                }
                to.getOutputStream().write(packet.bytes);
            }
        }
    }

    private void receive(Socket from, BlockingQueue<Packet> wire) throws IOException {
        byte[] buffer = new byte[64 << 10];
        try {
            InputStream input = from.getInputStream();
            for (int count = input.read(buffer); count > 0; count = input.read(buffer)) {
                wire.add(new Packet(Arrays.copyOf(buffer, count), System.nanoTime() + oneWayNanos));
            }
        } finally {
            wire.add(new Packet(new byte[0], 0));
        }
    }

    private void start(Task task) {
        threads.execute(() -> {
            try {
                task.run();
            } catch (IOException | InterruptedException e) {
                // One side has closed its connection, or has yet to start. The other side notices.
            }
        });
    }

    /** Measures a round trip, which takes longer than was asked for by the time that the relay's threads need to wake. */
    String describeRoundTrip() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket echo = new ServerSocket(0, 1, loopback);
                Socket client = new Socket(loopback, distant(echo.getLocalPort()));
                Socket server = echo.accept()) {
            long[] nanos = new long[PINGS];
            OutputStream answers = server.getOutputStream();
            for (int i = 0; i < PINGS; i++) {
                long start = System.nanoTime();
                client.getOutputStream().write(1);
                answers.write(server.getInputStream().read());
                client.getInputStream().readNBytes(1);
                nanos[i] = System.nanoTime() - start;
            }
            Arrays.sort(nanos);
            return String.format(
                    Locale.ROOT, "A round trip through the delaying relay took %.2f ms.", nanos[PINGS / 2] / 1e6);
        }
    }

    @Override
    public void close() throws IOException {
        for (ServerSocket listener : listeners) {
            listener.close();
        }
        threads.shutdownNow();
    }
}
