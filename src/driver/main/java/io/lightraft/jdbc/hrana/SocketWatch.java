package io.lightraft.jdbc.hrana;

import io.lightraft.jdbc.hrana.TimeoutPolicy.Report;
import io.lightraft.jdbc.hrana.TimeoutPolicy.Verdict;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Sends a socket's heartbeats, and closes it when {@link TimeoutPolicy} says so. That ends a blocked write as well as a
 * blocked read, with or without TLS. The socket's user only sets fields; all else happens on the {@link Ticker}.
 */
final class SocketWatch implements Ticker.Listener {

    /** The cluster, for a socket whose user can continue on another node. */
    interface Alternatives {
        /** Whether a new socket has just found a node that is ready. Starts to find out, but doesn't wait. */
        boolean exist();

        void gaveUp(InetSocketAddress node);
    }

    private record Plan(Heartbeat heartbeat, @Nullable Alternatives alternatives) {}

    private final NodeSocket socket;
    private final Ticker ticker = new Ticker(this);

    /** Null during the handshake, whose steps have short deadlines. */
    private volatile @Nullable Plan plan;

    /** The deadline of the read or write that the socket's user is in; null outside of those. */
    private volatile @Nullable Deadline blocked;

    /** The latest sign of life that no tick has seen yet. */
    private final AtomicReference<@Nullable Report> sign = new AtomicReference<>();

    private volatile boolean holdsTransaction;
    private volatile boolean nodeWorks = true;
    private volatile @Nullable String whyClosed;

    // Confined to the ticker.
    private final TimeoutPolicy policy = new TimeoutPolicy();
    private long seenRequest;
    private int seenUnreadBytes;
    private int millisSinceBeat;

    SocketWatch(NodeSocket socket) {
        this.socket = socket;
    }

    /** Ends the handshake. Without alternatives, only a long silence closes the socket. */
    void use(Heartbeat heartbeat, @Nullable Alternatives alternatives) {
        plan = new Plan(heartbeat, alternatives);
    }

    void requestBegins() {
        heard(Report.WORKING);
        ticker.start();
    }

    /** @param deadline when to close the socket, for an operation that has no timeout of its own */
    void beginWait(Deadline deadline) {
        blocked = deadline;
    }

    void endWait() {
        blocked = null;
    }

    void heard(Report report) {
        sign.lazySet(report);
    }

    /** A transaction that ends with the socket needs heartbeats between its requests too, or proxies would close it. */
    void holdsTransaction(boolean holds) {
        holdsTransaction = holds;
    }

    /** Whether the node's heartbeats are on time, and say that it works on the request. */
    boolean isNodeWorking() {
        return nodeWorks;
    }

    /** Returns the exception for a failed read or write, which says why if this watch has closed the socket. */
    IOException explain(IOException failure) {
        String why = whyClosed;
        return why == null ? failure : new IOException(socket.node + " " + why, failure);
    }

    @Override
    public boolean needsTicks() {
        return (!socket.isAnswered() || holdsTransaction) && !socket.isClosed();
    }

    @Override
    public void tick() {
        Plan now = plan;
        if (now == null || !needsTicks()) {
            return;
        }
        Report report = takeSign();
        beatIfDue(now.heartbeat, report);
        Deadline deadline = blocked;
        if (deadline == null) { // the program is busy, so nobody listens to the node
            policy.heard(Report.WORKING);
        } else if (deadline.hasPassed()) {
            close("did not take the request in time");
            return;
        } else if (report != null) {
            policy.heard(report);
        }
        judge(now);
    }

    private @Nullable Report takeSign() {
        Report report = sign.getAndSet(null);
        // A thread that is blocked in a write reads no heartbeats, but they pile up.
        int unread = socket.unreadBytes();
        boolean arrived = unread > seenUnreadBytes;
        seenUnreadBytes = unread;
        return report == null && arrived ? Report.WORKING : report;
    }

    private void beatIfDue(Heartbeat heartbeat, @Nullable Report report) {
        long request = socket.sentNanos();
        boolean needsNoProbe = heartbeat == Heartbeat.PROBE && (report != null || blocked == null);
        if (request != seenRequest || needsNoProbe) {
            seenRequest = request;
            millisSinceBeat = 0;
        }
        millisSinceBeat += Ticker.TICK_MILLIS;
        if (millisSinceBeat >= heartbeat.intervalMillis) {
            millisSinceBeat = 0;
            ticker.offer(() -> {
                try {
                    heartbeat.send(socket);
                } catch (IOException e) {
                    // The node's silence decides, not one heartbeat.
                }
            });
        }
    }

    private void judge(Plan now) {
        Alternatives others = now.alternatives;
        // Probes are too rare for a short silence to mean anything.
        Verdict verdict = policy.tick(() -> now.heartbeat != Heartbeat.PROBE && others != null && others.exist());
        nodeWorks = policy.isNodeWorking();
        if (verdict != Verdict.WAIT) {
            if (others != null) {
                others.gaveUp(socket.node);
            }
            close(verdict == Verdict.SILENT ? "stopped responding" : "is not ready, while another node is");
        }
    }

    private void close(String why) {
        whyClosed = why;
        socket.close();
    }
}
