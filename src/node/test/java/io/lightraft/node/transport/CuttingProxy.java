package io.lightraft.node.transport;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/** A proxy that counts the bytes sent to a port, and breaks all connections once they exceed a limit. */
final class CuttingProxy implements AutoCloseable {

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final int target;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final Set<Socket> silenced = ConcurrentHashMap.newKeySet();
    private final AtomicLong bytes = new AtomicLong();
    private final List<AtomicLong> perConnection = new CopyOnWriteArrayList<>();
    private volatile long limit = Long.MAX_VALUE;

    CuttingProxy(int target) throws IOException {
        this.target = target;
        run(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Resets the count and sets a new limit. Bytes over the old limit don't break connections opened from now on. */
    synchronized void cutAfter(long newLimit) {
        bytes.set(0);
        perConnection.clear();
        limit = newLimit;
    }

    /** Silently drops all that is sent over the existing connections. */
    void silence() {
        silenced.addAll(sockets);
    }

    long bytes() {
        return bytes.get();
    }

    /** Returns how many connections carried at least this many bytes. */
    long connectionsWith(long least) {
        return perConnection.stream().filter(count -> count.get() >= least).count();
    }

    private void accept() throws IOException {
        while (true) {
            Socket client = listener.accept();
            Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
            sockets.add(client);
            sockets.add(server);
            AtomicLong own = new AtomicLong();
            perConnection.add(own);
            run(() -> pump(client, server, own));
            run(() -> pump(server, client, null));
        }
    }

    private void pump(Socket from, Socket to, AtomicLong own) throws IOException {
        try {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            byte[] buffer = new byte[1 << 14];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                if (own != null) {
                    own.addAndGet(count);
                    if (bytes.addAndGet(count) > limit && cutIfOver()) {
                        return;
                    }
                }
                if (!silenced.contains(from)) {
                    out.write(buffer, 0, count);
                }
            }
        } finally {
            // A silenced connection doesn't pass on the close either.
            if (!silenced.contains(from)) {
                from.close();
                to.close();
                sockets.remove(from);
                sockets.remove(to);
            }
        }
    }

    /**
     * Breaks all connections if the limit is exceeded. Checks under the lock, because several connections may hit the
     * limit at once, and the last of them may get here late.
     */
    private synchronized boolean cutIfOver() throws IOException {
        boolean over = bytes.get() > limit;
        if (over) {
            cut();
        }
        return over;
    }

    private void cut() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    private interface Work {
        void run() throws IOException;
    }

    private static void run(Work work) {
        Thread thread = new Thread(
                () -> {
                    try {
                        work.run();
                    } catch (IOException closed) {
                        // Either side may hang up at any time.
                    }
                },
                "proxy");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        cut();
    }
}
