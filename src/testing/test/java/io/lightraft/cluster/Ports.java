package io.lightraft.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** Finds free ports that stay free while a node is down: they are below the range for outgoing connections. */
public final class Ports {

    private static final int LOWEST = 10_000;
    private static final int MAX_PORT = 32_000;
    private static final int BLOCKED_BY_BROWSERS = 10_080;

    /** How many ports each test process has. Processes run in parallel, and must not take a stopped node's port. */
    private static final int RANGE = 2_000;

    private static final int FIRST =
            LOWEST + (int) (ProcessHandle.current().pid() % ((MAX_PORT - LOWEST) / RANGE)) * RANGE;

    private Ports() {}

    public static List<Integer> free(int count) {
        List<Integer> ports = new ArrayList<>();
        while (ports.size() < count) {
            int port = ThreadLocalRandom.current().nextInt(FIRST, FIRST + RANGE);
            if (port != BLOCKED_BY_BROWSERS && !ports.contains(port) && isFree(port)) {
                ports.add(port);
            }
        }
        return ports;
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getByName("127.0.0.1"))) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }
}
