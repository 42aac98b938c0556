package io.lightraft.common.tomcat;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.OpenFiles;
import io.lightraft.common.RepeatedTask;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.apache.coyote.Processor;
import org.apache.coyote.http11.Http11NioProtocol;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.NioEndpoint;
import org.apache.tomcat.util.net.SecureNioChannel;
import org.apache.tomcat.util.net.SocketBufferHandler;
import org.apache.tomcat.util.threads.TaskQueue;
import org.apache.tomcat.util.threads.TaskThread;
import org.apache.tomcat.util.threads.ThreadPoolExecutor;

/**
 * Tomcat's HTTP connector, except that a thread waits for a moment for the next request on its connection. Tomcat would
 * have one thread wait for all connections and wake another one, which costs as much as a short statement.
 */
public final class StayingProtocol extends Http11NioProtocol {

    private static final int DEFAULT_STAY_MILLIS = 20;
    private static final int IDLE_TIMEOUT_SECONDS = 60;
    private static final int FILES_POLL_MILLIS = 20;

    /** Enough for health checks. */
    private static final int DEFAULT_GUARANTEED_CONNECTIONS = 16;

    private final Endpoint endpoint;

    /** Creates the protocol. Tomcat calls this when it is given the name of the class. */
    public StayingProtocol() {
        this(new Endpoint());
    }

    private StayingProtocol(Endpoint endpoint) {
        super(endpoint);
        this.endpoint = endpoint;
    }

    @Override
    protected Processor createProcessor() {
        return new UnderscoreHostProcessor(this, getAdapter());
    }

    /** Sets how long a thread waits on its connection for the next request. */
    public void setStayMillis(int millis) {
        endpoint.stayMillis = millis;
    }

    /** Sets how many connections it takes even if other clients have taken the spare file descriptors. */
    public void setGuaranteedConnections(int connections) {
        endpoint.guaranteedConnections = connections;
    }

    /**
     * Sets the listener for failed TLS handshakes.
     *
     * @param listener receives the client's address and the failure, which is not an {@link SSLException} if the client
     *     received the certificate and then disconnected without an alert
     */
    public void setFailedHandshakes(BiConsumer<String, IOException> listener) {
        endpoint.failedHandshakes = listener;
    }

    public UpgradedConnections upgraded() {
        return endpoint.upgraded;
    }

    /** Sets whether to delay closing a connection until its client has had time to read the response. */
    void setLingering(boolean lingering) {
        endpoint.lingering = lingering;
    }

    private static final class Endpoint extends NioEndpoint {

        private final UpgradedConnections upgraded = new UpgradedConnections(this);
        private volatile int stayMillis = DEFAULT_STAY_MILLIS;
        private volatile boolean lingering;
        private volatile boolean lacksFiles;
        private volatile int guaranteedConnections = DEFAULT_GUARANTEED_CONNECTIONS;
        private volatile BiConsumer<String, IOException> failedHandshakes = (client, failure) -> {};

        @Override
        public void startInternal() throws Exception {
            super.startInternal();
            // The tasks end with Tomcat's executor.
            int pause = IdleConnections.POLL_MILLIS;
            RepeatedTask.start(
                    getUtilityExecutor(), new IdleConnections(this, upgraded, () -> lacksFiles), pause, pause);
            int sweep = UpgradedConnections.SWEEP_MILLIS;
            RepeatedTask.start(getUtilityExecutor(), upgraded::sweep, sweep, sweep);
        }

        /** Leaves new connections in the backlog while file descriptors are short, as at the limit on connections. */
        @Override
        protected void countUpOrAwaitConnection() throws InterruptedException {
            while (isRunning()
                    && !isPaused()
                    && getConnectionCount() >= guaranteedConnections
                    && !OpenFiles.OF_PROCESS.tryTake(1)) {
                lacksFiles = true;
                Thread.sleep(FILES_POLL_MILLIS);
            }
            lacksFiles = false;
            super.countUpOrAwaitConnection();
        }

        /** Creates the threads as Tomcat does, with a larger stack, because requests run SQL. */
        @Override
        public void createExecutor() {
            AtomicInteger number = new AtomicInteger();
            TaskQueue queue = new TaskQueue();
            ThreadPoolExecutor workers = new ThreadPoolExecutor(
                    getMinSpareThreads(), getMaxThreads(), IDLE_TIMEOUT_SECONDS, TimeUnit.SECONDS, queue, task -> {
                        Thread thread = new TaskThread(
                                null, task, getName() + "-exec-" + number.incrementAndGet(), DaemonThreads.STACK_BYTES);
                        thread.setDaemon(getDaemon());
                        return thread;
                    });
            queue.setParent(workers);
            setExecutor(workers);
            internalExecutor = true; // setExecutor() marks the executor as external
        }

        @Override
        protected NioChannel createChannel(SocketBufferHandler buffers) {
            return isSSLEnabled() ? new EncryptedChannel(buffers, this) : new PlainChannel(buffers, this);
        }

        /** Whether there is something to read, now or soon. */
        boolean isReadable(SocketChannel channel, ConnectionSelector selector) {
            if (!mayStay()) {
                selector.close();
                return false;
            }
            // Don't read a request that arrives while the port is paused. The connection closes, and the client tries
            // another node.
            return selector.await(channel, stayMillis) && !isPaused();
        }

        void linger(SocketChannel channel, ConnectionSelector selector) throws IOException {
            if (lingering) {
                LingeringClose.read(channel, selector, this::mayStay);
            }
        }

        /**
         * Whether this thread may wait on its connection. Only workers may, and a quarter of them stay free for other
         * connections.
         */
        private boolean mayStay() {
            return Thread.currentThread() instanceof TaskThread
                    && !isPaused()
                    && getExecutor() instanceof ThreadPoolExecutor workers
                    && workers.getSubmittedCount() * 4 <= workers.getMaximumPoolSize() * 3;
        }
    }

    private static final class PlainChannel extends NioChannel {

        private final Endpoint endpoint;
        private final ConnectionSelector selector = new ConnectionSelector();

        /** Whether the last thing done was to write. The client has not had time to answer that. */
        private volatile boolean hasJustWritten;

        PlainChannel(SocketBufferHandler buffers, Endpoint endpoint) {
            super(buffers);
            this.endpoint = endpoint;
        }

        @Override
        public int write(ByteBuffer source) throws IOException {
            hasJustWritten = true;
            return super.write(source);
        }

        @Override
        public int read(ByteBuffer target) throws IOException {
            boolean waitsFirst = hasJustWritten && endpoint.mayStay(); // saves a system call that would find nothing
            hasJustWritten = false;
            int count = waitsFirst ? 0 : super.read(target);
            return count == 0 && endpoint.isReadable(sc, selector) ? super.read(target) : count;
        }

        @Override
        public void close(boolean force) throws IOException {
            try {
                endpoint.linger(sc, selector);
            } finally {
                try {
                    super.close(force);
                } finally {
                    selector.close();
                }
            }
        }
    }

    private static final class EncryptedChannel extends SecureNioChannel {

        private final Endpoint endpoint;
        private final ConnectionSelector selector = new ConnectionSelector();

        EncryptedChannel(SocketBufferHandler buffers, Endpoint endpoint) {
            super(buffers, endpoint);
            this.endpoint = endpoint;
        }

        @Override
        public int handshake(boolean read, boolean write) throws IOException {
            try {
                return super.handshake(read, write);
            } catch (IOException e) {
                if (e instanceof SSLException || hasLeftWithTheCertificate(e)) {
                    endpoint.failedHandshakes.accept(
                            sc.socket().getInetAddress().getHostAddress(), e);
                }
                throw e;
            }
        }

        /**
         * Whether the client disconnected after receiving the certificate, as Java's client does when it refuses it. A
         * client that only probes the port doesn't get that far.
         */
        private boolean hasLeftWithTheCertificate(IOException failure) {
            SSLEngine engine = getSslEngine(); // null until the ClientHello has arrived
            return !(failure instanceof ClosedChannelException)
                    && engine != null
                    && engine.getHandshakeSession() != null;
        }

        @Override
        public int read(ByteBuffer target) throws IOException {
            int count = super.read(target);
            return count == 0 && endpoint.isReadable(sc, selector) ? super.read(target) : count;
        }

        @Override
        public void close(boolean force) throws IOException {
            try {
                close(); // closes only the TLS layer
                endpoint.linger(sc, selector);
            } finally {
                try {
                    super.close(force);
                } finally {
                    selector.close();
                }
            }
        }
    }
}
