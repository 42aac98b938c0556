package io.lightraft.node.transport;

import io.lightraft.common.PendingAnswer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link CallConnection}s to one path of one peer. No caller waits for a connection: one that finds none idle sends a
 * {@code POST} instead, while another is opened in the background. Thread-safe.
 */
final class CallConnections implements AutoCloseable {

    /** Half of the time after which the peer closes a connection. */
    private static final Duration MAX_IDLE = CallSession.IDLE_TIMEOUT.dividedBy(2);

    private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofSeconds(10);
    private static final Logger log = LoggerFactory.getLogger(CallConnections.class);

    interface Opener {
        CallConnection open() throws IOException;
    }

    private record Idle(CallConnection connection, long sinceNanos) {}

    private final Opener opener;
    private final ThreadFactory threads;

    /** Most recently used first. */
    private final Deque<Idle> idle = new ArrayDeque<>();

    private boolean isOpening;
    private long nextOpeningNanos = System.nanoTime();
    private boolean isClosed;

    CallConnections(Opener opener, ThreadFactory threads) {
        this.opener = opener;
        this.threads = threads;
    }

    /** See {@link HttpTransport#trySend}. */
    Optional<PendingAnswer<byte[]>> trySend(byte[] request) {
        Optional<CallConnection> connection =
                request.length <= CallConnection.MAX_REQUEST_BYTES ? take() : Optional.empty();
        if (connection.isEmpty()) {
            return Optional.empty();
        }
        try {
            connection.get().send(request);
            return Optional.of(new Answer(connection.get()));
        } catch (IOException e) {
            connection.get().close(); // the peer can't have got the whole request
            return Optional.empty();
        }
    }

    private synchronized Optional<CallConnection> take() {
        long now = System.nanoTime();
        while (!idle.isEmpty() && now - idle.getLast().sinceNanos > MAX_IDLE.toNanos()) {
            idle.removeLast().connection.close();
        }
        if (!idle.isEmpty()) {
            return Optional.of(idle.removeFirst().connection);
        }
        if (!isOpening && !isClosed && now - nextOpeningNanos >= 0) {
            threads.newThread(this::open).start();
            isOpening = true;
        }
        return Optional.empty();
    }

    private void open() {
        Duration pause = PAUSE_AFTER_REFUSAL;
        try {
            giveBack(opener.open());
            pause = Duration.ZERO;
        } catch (IOException e) {
            log.debug("Can't open a connection for calls to a peer: {}", e.toString());
        } finally {
            synchronized (this) {
                isOpening = false;
                nextOpeningNanos = System.nanoTime() + pause.toNanos();
            }
        }
    }

    private synchronized void giveBack(CallConnection connection) {
        if (isClosed) {
            connection.close();
        } else {
            idle.addFirst(new Idle(connection, System.nanoTime()));
        }
    }

    /** Closes the idle connections now, and the others once they have their answers. */
    @Override
    public synchronized void close() {
        isClosed = true;
        idle.forEach(one -> one.connection.close());
        idle.clear();
    }

    private final class Answer implements PendingAnswer<byte[]> {

        private final CallConnection connection;
        private boolean hasArrived;

        Answer(CallConnection connection) {
            this.connection = connection;
        }

        @Override
        public Optional<byte[]> await(Duration time) throws IOException, InterruptedException {
            if (Thread.interrupted()) { // reading a socket ignores it
                throw new InterruptedException();
            }
            Optional<byte[]> answer = connection.receive(time);
            hasArrived = answer.isPresent();
            return answer;
        }

        @Override
        public void close() {
            if (hasArrived) {
                giveBack(connection);
            } else {
                connection.close(); // the next caller would get this answer
            }
        }
    }
}
