package io.lightraft.server.tcp;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.NodeId;
import io.lightraft.common.OpenFiles;
import io.lightraft.common.tls.RefusedCertificates;
import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.server.RequestMemory;
import io.lightraft.server.access.Login;
import io.lightraft.server.dialect.DriverSql;
import io.lightraft.server.format.Ansi;
import io.lightraft.sql.SqlEngine;
import io.lightraft.sql.memory.HeapBudget;
import io.lightraft.sql.memory.HeapCost;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The port for people with nc: SQL in, tables out. Each client has a session of its own, and none can block another,
 * whatever it sends or doesn't read. Call {@link #start} and {@link #stop} from one thread.
 */
public final class QueryListener {

    private static final Logger LOG = LoggerFactory.getLogger(QueryListener.class);

    private static final int BACKLOG = 1024;
    private static final int IDLE_SESSION_BYTES = 48 << 10;

    /** This many are admitted even if other clients have taken the spare file descriptors. */
    private static final int GUARANTEED_SESSIONS = 4;

    private static final long ACCEPT_PAUSE_MILLIS = 100;
    /**
     * The longest pause between two checks for lost clients. A lost client's statement may keep others from writing.
     */
    private static final long MAX_PAUSE_MILLIS = 1_000;

    private static final long MIN_PAUSE_MILLIS = 10;
    private static final int CHECKS_PER_WRITE_TIMEOUT = 8;
    /** How long sessions get, when the listener stops, to tell their clients how the cancelled statements ended. */
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(1);

    private final String bindAddress;
    private final int bindPort;
    private final SqlEngine engine;
    private final DriverSql.Factory drivers;
    private final RequestMemory memory;
    private final Supplier<ReplicaStatus> status;
    private final QueryListenerOptions options;
    private final Login login;
    private final @Nullable SSLSocketFactory tls;
    private final RefusedCertificates refusedCertificates = new RefusedCertificates();
    private final ServerSocket server;
    private final Set<QuerySession> sessions = ConcurrentHashMap.newKeySet();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private @Nullable Thread acceptor;
    private Runnable stopCounting = () -> {};

    /**
     * Where to listen.
     *
     * @param port 0 for any free port; see {@link QueryListener#port}
     * @param tls encrypts the sessions; null for plain TCP
     */
    public record Binding(String host, int port, @Nullable SSLSocketFactory tls) {}

    /**
     * Creates the listener. It doesn't listen until {@link #start}.
     *
     * @param status must know the node's id when {@link #start} is called
     */
    public QueryListener(
            Binding binding,
            SqlEngine engine,
            DriverSql.Factory drivers,
            RequestMemory memory,
            Supplier<ReplicaStatus> status,
            QueryListenerOptions options,
            Login login)
            throws IOException {
        this.bindAddress = binding.host();
        this.bindPort = binding.port();
        this.engine = engine;
        this.drivers = drivers;
        this.memory = memory;
        this.status = status;
        this.options = options;
        this.login = login;
        this.tls = binding.tls();
        this.server = new ServerSocket();
    }

    /** Binds the port and begins to accept clients. */
    public void start() throws IOException {
        server.setReuseAddress(true);
        server.bind(new InetSocketAddress(bindAddress, bindPort), BACKLOG);
        long bytesEach = tls == null ? IDLE_SESSION_BYTES : IDLE_SESSION_BYTES + HeapCost.TLS_BYTES;
        stopCounting = HeapBudget.OF_PROCESS.countClients(() -> bytesEach * sessions.size());
        NodeId nodeId = status.get().nodeId();
        SessionThreads threads = new SessionThreads(nodeId);
        QuerySession.Shared shared =
                new QuerySession.Shared(engine, memory, status, options, login, refusedCertificates, drivers);
        acceptor = startThread(nodeId, "accept", () -> accept(shared, threads));
        Thread unused = startThread(nodeId, "watchdog", this::watch);
        LOG.debug("Listening for nc clients on {}:{}", bindAddress, port());
    }

    private static Thread startThread(NodeId nodeId, String name, Runnable work) {
        Thread thread = new DaemonThreads(nodeId, "nc-" + name).newThread(work);
        thread.start();
        return thread;
    }

    /** The port that clients connect to. */
    public int port() {
        return server.getLocalPort();
    }

    /** How many clients are connected. */
    public int sessions() {
        return sessions.size();
    }

    private void accept(QuerySession.Shared shared, SessionThreads threads) {
        boolean failing = false;
        while (!isStopped()) {
            try {
                Socket socket = server.accept();
                failing = false;
                admit(socket, shared, threads);
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                // Usually out of file descriptors or threads. Sessions that end will free some.
                if (!isStopped() && !failing) {
                    LOG.warn("Failed to accept a client, continuing: {}", e.toString());
                }
                failing = true;
                pause();
            }
        }
    }

    private void admit(Socket socket, QuerySession.Shared shared, SessionThreads threads) throws IOException {
        if (sessions.size() >= options.maxSessions()) {
            refuse(socket, "this node's limit is " + options.maxSessions());
            return;
        } else if (sessions.size() >= GUARANTEED_SESSIONS && !OpenFiles.OF_PROCESS.tryTake(1)) {
            refuse(socket, "this node has reached its limit on open files (ulimit -n)");
            return;
        }
        try {
            // The session does the handshake, so that a client that stalls in it holds up nobody else.
            Socket layered = tls == null ? socket : tls.createSocket(socket, null, false);
            QuerySession session = new QuerySession(socket, layered, shared, threads);
            startSession(session, threads);
            if (isStopped()) {
                session.stop();
            }
        } catch (IOException e) {
            LOG.debug("A client disconnected before its session began", e);
            socket.close();
        } catch (RuntimeException | Error e) {
            socket.close();
            throw e;
        }
    }

    private void startSession(QuerySession session, SessionThreads threads) {
        sessions.add(session);
        try {
            threads.start(() -> {
                try {
                    session.run();
                } finally {
                    sessions.remove(session);
                }
            });
        } catch (RuntimeException | Error e) {
            sessions.remove(session);
            throw e;
        }
    }

    /** Refuses a client with one line. That fits into the socket's empty buffer, so the client can't block this thread. */
    private void refuse(Socket socket, String why) throws IOException {
        LOG.debug("Refusing {}: {}", socket.getRemoteSocketAddress(), why);
        if (tls != null) {
            socket.close();
            return;
        }
        String message = "too many sessions: " + why + ". Try again later, or use another node.";
        try (socket) {
            socket.getOutputStream().write(Ansi.error(message).getBytes(StandardCharsets.UTF_8));
            socket.shutdownOutput();
        } catch (IOException e) {
            LOG.trace("A refused client had already disconnected", e);
        }
    }

    private void awaitSessionsEnd(Deadline deadline) throws InterruptedException {
        for (QuerySession session : sessions) {
            session.awaitEnd(deadline.remaining().toNanos());
        }
    }

    private void watch() {
        long timeoutNanos = TimeUnit.MILLISECONDS.toNanos(options.writeTimeoutMillis());
        long wantedMillis = options.writeTimeoutMillis() / CHECKS_PER_WRITE_TIMEOUT;
        long periodMillis = Math.min(MAX_PAUSE_MILLIS, Math.max(MIN_PAUSE_MILLIS, wantedMillis));
        while (!isStoppedAfter(periodMillis)) {
            TcpConnections connections = new TcpConnections();
            sessions.forEach(session -> session.watch(timeoutNanos, connections));
        }
    }

    /** Like {@link #stop}, but cancels running statements at once. */
    public void close() throws IOException {
        stop(Duration.ZERO);
    }

    /**
     * Accepts no more clients, and lets running statements finish within the grace period. Then it cancels them, and
     * closes all connections as soon as their clients have been told. Afterwards nobody can connect.
     */
    public void stop(Duration grace) throws IOException {
        if (isStopped()) {
            return;
        }
        stopped.countDown();
        stopCounting.run();
        server.close();
        sessions.forEach(QuerySession::stop);
        Deadline deadline = Deadline.in(grace);
        try {
            awaitAcceptorsEnd();
            awaitSessionsEnd(deadline);
            sessions.forEach(QuerySession::cancel);
            awaitSessionsEnd(Deadline.in(SHUTDOWN_TIMEOUT));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        sessions.forEach(QuerySession::abort);
    }

    /** Waits for the acceptor thread. The kernel keeps a closed port open while a thread is blocked in accept. */
    private void awaitAcceptorsEnd() throws InterruptedException {
        if (acceptor != null) {
            acceptor.join(SHUTDOWN_TIMEOUT.toMillis());
        }
    }

    private boolean isStopped() {
        return stopped.getCount() == 0;
    }

    private boolean isStoppedAfter(long millis) {
        try {
            return stopped.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            return true;
        }
    }

    private void pause() {
        isStoppedAfter(ACCEPT_PAUSE_MILLIS);
    }
}
