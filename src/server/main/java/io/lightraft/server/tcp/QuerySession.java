package io.lightraft.server.tcp;

import io.lightraft.common.tls.RefusedCertificates;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.server.RequestMemory;
import io.lightraft.server.access.Login;
import io.lightraft.server.dialect.DriverSql;
import io.lightraft.server.dialect.EngineDatabase;
import io.lightraft.server.dialect.SessionDialect;
import io.lightraft.server.format.Ansi;
import io.lightraft.server.shell.DialectBackend;
import io.lightraft.server.shell.QueryShell;
import io.lightraft.server.shell.ShellOutput;
import io.lightraft.server.shell.ShellSettings;
import io.lightraft.server.shell.StatementReader;
import io.lightraft.sql.Session;
import io.lightraft.sql.SqlEngine;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client's session on the nc port. {@link #run} belongs to the session's thread; the other methods may be called
 * from any thread.
 */
final class QuerySession implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(QuerySession.class);

    private static final int CHUNK_BYTES = 16 * 1024;
    private static final long IDLE_BEFORE_PROBE_NANOS = TimeUnit.SECONDS.toNanos(1);

    // A socket that is closed with unread input is reset, and the client may then lose our last output.
    private static final int LINGER_MILLIS = 1000;

    // A blocked writer is woken when a third of the buffer is free. If the buffer grew to megabytes, a client that
    // reads slowly would look like one that doesn't read.
    private static final int SEND_BUFFER_BYTES = 128 * 1024;

    private static final int HANDSHAKE_TIMEOUT_MILLIS = 10_000;

    private final Socket wire;
    private final Socket socket;
    private final RefusedCertificates refusedCertificates;
    private final SessionThreads threads;
    private final SqlEngine engine;
    private final Session session = new Session();
    private final DriverSql driver;
    private final Supplier<ReplicaStatus> status;
    private final StatementReader reader;
    private final WatchedOutput watchedOutput;
    private final Writer out;
    private final SessionLogin login;
    private final QueryShell shell;
    private final CountDownLatch ended = new CountDownLatch(1);

    /** Whether input is being run, rather than awaited. */
    private volatile boolean working;

    /** Whether the client was sent a probe byte, to see whether it is still there. Used only by the watchdog. */
    private boolean probed;

    private volatile boolean stopping;

    /** What all sessions of a listener share. */
    record Shared(
            SqlEngine engine,
            RequestMemory memory,
            Supplier<ReplicaStatus> status,
            QueryListenerOptions options,
            Login login,
            RefusedCertificates refusedCertificates,
            DriverSql.Factory drivers) {}

    /**
     * Creates the session of an accepted connection.
     *
     * @param wire the TCP socket; it is closed when the session ends
     * @param socket the TLS socket on top of {@code wire}, or {@code wire} itself without TLS
     */
    QuerySession(Socket wire, Socket socket, Shared shared, SessionThreads threads) throws IOException {
        socket.setTcpNoDelay(true);
        socket.setKeepAlive(true);
        socket.setSendBufferSize(SEND_BUFFER_BYTES);
        this.wire = wire;
        this.socket = socket;
        this.refusedCertificates = shared.refusedCertificates();
        this.threads = threads;
        this.engine = shared.engine();
        this.watchedOutput = new WatchedOutput(socket.getOutputStream(), wire);
        this.out = new BufferedWriter(new OutputStreamWriter(watchedOutput, StandardCharsets.UTF_8));
        Duration timeout = Duration.ofMillis(shared.options().statementTimeoutMillis());
        ShellSettings settings = new ShellSettings(timeout);
        this.status = shared.status();
        this.driver = shared.drivers().open(session, settings::readOptions);
        this.login = new SessionLogin(
                shared.login(), session, driver, socket.getInetAddress().getHostAddress());
        this.shell = new QueryShell(
                new DialectBackend(
                        new EngineBackend(engine, session, status, settings::readOptions),
                        driver,
                        new SessionDialect(new EngineDatabase(engine, settings::readOptions))),
                new NodeHost(this.login, out, () -> stopping),
                settings,
                new ShellOutput(out, out, true));
        this.reader = new StatementReader(shared.options().maxStatementBytes(), shared.memory(), timeout, shell);
    }

    @Override
    public void run() {
        try (wire) {
            shakeHands();
            work(() -> out.write(Banner.of(status.get(), shell.describeDialect(), login.isMissing())));
            runInput();
            out.flush();
            hangUp(socket);
        } catch (IOException e) {
            LOG.debug("Connection to {} was lost: {}", socket.getRemoteSocketAddress(), e.toString());
        } catch (RuntimeException e) {
            LOG.error("Session with {} failed", socket.getRemoteSocketAddress(), e);
        } finally {
            reader.close();
            close();
            ended.countDown();
        }
    }

    /** Does the TLS handshake. A client without TLS gets a line that says what to do. */
    private void shakeHands() throws IOException {
        if (socket instanceof SSLSocket encrypted) {
            try {
                // A stalled handshake would hold a session forever, as the watchdog only watches output.
                wire.setSoTimeout(HANDSHAKE_TIMEOUT_MILLIS);
                encrypted.startHandshake();
                wire.setSoTimeout(0);
            } catch (SSLException e) {
                refusedCertificates.handshakeFailed(wire.getInetAddress().getHostAddress(), e);
                String message = "this port is encrypted. Connect with ncat --ssl";
                wire.getOutputStream().write(Ansi.error(message).getBytes(StandardCharsets.UTF_8));
                hangUp(wire);
                throw e;
            }
        }
    }

    /** Reads and runs the client's input to its end. What has arrived is run before the session waits for more. */
    private void runInput() throws IOException {
        InputStream in = socket.getInputStream();
        byte[] bytes = new byte[CHUNK_BYTES];
        shell.lineEnded(false);
        try {
            while (!shell.isOver()) {
                if (in.available() == 0) {
                    work(shell::runPending);
                    out.flush();
                }
                if (shell.isOver()) {
                    break;
                }
                int count = in.read(bytes);
                if (count < 0) {
                    endInput();
                    break;
                }
                work(() -> reader.take(bytes, count));
            }
            work(this::endShell);
        } catch (StatementReader.UnusableInputException e) {
            work(this::endShell);
            out.write("\n" + Ansi.error(e.getMessage() + " The session ends."));
        }
        if (stopping) {
            out.write("\n" + Ansi.error("this node is shutting down. Connect to another one."));
        }
    }

    /** Runs a last statement that lacks its semicolon, unless {@link #stop} has cut the input short. */
    private void endInput() throws IOException {
        if (!stopping) {
            out.write('\n');
            work(reader::end);
        }
    }

    private void endShell() throws IOException {
        shell.end();
        if (shell.hasBailed()) {
            out.write(Ansi.error("ending the session after an error, because .bail is on."));
        }
    }

    private void work(SessionThreads.Work work) throws IOException {
        working = true;
        try {
            threads.runOnSessionThread(work);
        } finally {
            working = false;
        }
    }

    private void close() {
        try {
            driver.close();
            engine.close(session);
        } catch (RuntimeException e) {
            LOG.debug("Failed to end a session's transaction: {}", e.toString());
        }
    }

    private static void hangUp(Socket socket) throws IOException {
        socket.shutdownOutput();
        socket.setSoTimeout(LINGER_MILLIS);
        long startNanos = System.nanoTime();
        byte[] discarded = new byte[CHUNK_BYTES];
        try {
            while (socket.getInputStream().read(discarded) >= 0) {
                if (System.nanoTime() - startNanos > TimeUnit.MILLISECONDS.toNanos(LINGER_MILLIS)) {
                    return;
                }
            }
        } catch (SocketTimeoutException e) {
            LOG.trace("{} has not closed its side of the connection", socket.getRemoteSocketAddress());
        }
    }

    /** Ends the session after the statement that runs now, if any. */
    void stop() {
        stopping = true;
        try {
            // Wakes up a read that waits for the client.
            wire.shutdownInput();
        } catch (IOException e) {
            LOG.trace("Session with {} is already closed", socket.getRemoteSocketAddress());
        }
    }

    /** Ends the statement that runs now, if any. Its client is told what became of it. */
    void cancel() {
        session.cancel();
        driver.cancel();
    }

    boolean awaitEnd(long nanos) throws InterruptedException {
        return ended.await(nanos, TimeUnit.NANOSECONDS);
    }

    /** Ends the session now: whatever reads or writes its socket fails. */
    void abort() {
        try {
            wire.close();
        } catch (IOException e) {
            LOG.debug("Closing the socket of {} failed", socket.getRemoteSocketAddress(), e);
        }
    }

    /**
     * Ends the session if its client has read nothing for the write timeout, or is gone while a statement runs. Called
     * only by the watchdog.
     */
    void watch(long writeTimeoutNanos, TcpConnections connections) {
        if (wire.isClosed()) {
            return;
        }
        if (watchedOutput.isStuckFor(writeTimeoutNanos)) {
            LOG.info(
                    "Closing the session with {}: the client has not read any output for {} ms",
                    socket.getRemoteSocketAddress(),
                    TimeUnit.NANOSECONDS.toMillis(writeTimeoutNanos));
            abort();
        } else if (working && watchedOutput.isSilentFor(IDLE_BEFORE_PROBE_NANOS) && hasLostClient(connections)) {
            LOG.debug("{} disconnected; cancelling its statement", socket.getRemoteSocketAddress());
            stopping = true;
            cancel();
        }
    }

    /** Whether the client is gone. The end of the input doesn't prove it: {@code nc -N} ends it and goes on reading. */
    private boolean hasLostClient(TcpConnections connections) {
        boolean needsProbe = switch (connections.of(wire)) {
            case OPEN -> false;
            case INPUT_ENDED -> !probed; // only once, as further probes could show in the client's text
            case CLOSED -> true;
        };
        if (!needsProbe) {
            return false;
        }
        probed = true;
        return !watchedOutput.reachesClient();
    }
}
