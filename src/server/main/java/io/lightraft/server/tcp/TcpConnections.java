package io.lightraft.server.tcp;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the state of TCP connections in Linux's /proc, as java.net can't tell it without reading or writing. On
 * other systems every connection is {@link State#OPEN}. The lists are read once, on first use. Confined to one thread.
 */
final class TcpConnections {

    enum State {
        OPEN,
        /** The other side has stopped sending. It may be gone, or be waiting for answers. */
        INPUT_ENDED,
        /** The connection isn't in the system's list. The list is read in pieces, so an open one may be missed. */
        CLOSED
    }

    private static final List<Path> LISTS = List.of(Path.of("/proc/self/net/tcp"), Path.of("/proc/self/net/tcp6"));
    private static final int LOCAL = 1;
    private static final int REMOTE = 2;
    private static final int STATE = 3;
    private static final String CLOSE_WAIT = "08";

    private @Nullable List<String[]> known;

    State of(Socket socket) {
        List<String[]> connections = known;
        if (connections == null) {
            connections = list();
            known = connections;
        }
        String local = procAddress(socket.getLocalAddress(), socket.getLocalPort());
        String remote = procAddress(socket.getInetAddress(), socket.getPort());
        for (String[] connection : connections) {
            if (connection[LOCAL].endsWith(local) && connection[REMOTE].endsWith(remote)) {
                return connection[STATE].equals(CLOSE_WAIT) ? State.INPUT_ENDED : State.OPEN;
            }
        }
        return connections.isEmpty() ? State.OPEN : State.CLOSED;
    }

    /** Reads the system's lists of connections. Empty if the system has none. */
    private static List<String[]> list() {
        List<String[]> connections = new ArrayList<>();
        try {
            for (Path list : LISTS) {
                for (String line : Files.exists(list) ? Files.readAllLines(list) : List.<String>of()) {
                    connections.add(line.strip().split(" +", STATE + 2));
                }
            }
            return connections;
        } catch (IOException e) {
            return List.of();
        }
    }

    /** Formats an address and a port as the lists do: in hex, as 32-bit words in the processor's byte order. */
    private static String procAddress(InetAddress address, int port) {
        StringBuilder place = new StringBuilder();
        ByteBuffer words = ByteBuffer.wrap(address.getAddress()).order(ByteOrder.nativeOrder());
        while (words.hasRemaining()) {
            place.append("%08X".formatted(words.getInt()));
        }
        return place.append(":%04X".formatted(port)).toString();
    }
}
