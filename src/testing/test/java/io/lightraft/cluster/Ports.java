package io.lightraft.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds free ports that stay free while a node is down: they are below the range for outgoing connections, and no other
 * test gets them.
 */
public final class Ports {

    private static final String LOOPBACK = "127.0.0.1";

    /** Above all ports that browsers block. */
    private static final int LOWEST = 11_000;

    private static final int MAX_PORT = 32_000;
    private static final int RANGE = 3_000;

    /** Holds the first port of this process's range, so that other test processes take another range. */
    private static final ServerSocket CLAIM = claimRange();

    private static int handedOut;

    private Ports() {}

    public static synchronized List<Integer> free(int count) {
        List<Integer> ports = new ArrayList<>();
        while (ports.size() < count) {
            int port = CLAIM.getLocalPort() + 1 + handedOut++ % (RANGE - 1);
            // It must not listen: a child process that starts right now would hold the port for a moment.
            try (Socket socket = new Socket()) {
                socket.setReuseAddress(true);
                socket.bind(new InetSocketAddress(LOOPBACK, port));
                ports.add(port);
            } catch (IOException taken) {
                // Try the next one.
            }
        }
        return ports;
    }

    private static ServerSocket claimRange() {
        for (int first = LOWEST; first + RANGE <= MAX_PORT; first += RANGE) {
            try {
                return new ServerSocket(first, 1, InetAddress.getByName(LOOPBACK));
            } catch (IOException taken) {
                // Try the next one.
            }
        }
        throw new IllegalStateException("other test processes hold all port ranges");
    }
}
