package io.lightraft.server;

import io.lightraft.common.RepeatedTask;
import io.lightraft.node.api.ReplicaException;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.Iterator;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.apache.coyote.ActionCode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cancels statements whose clients have disconnected: they could run for minutes and keep others from writing. The
 * servlet API can't detect a disconnect, so this is a Tomcat valve. A client that has closed its sending side counts as
 * gone, too. Thread-safe.
 */
public final class ClientWatch extends ValveBase implements AutoCloseable {

    private static final String ATTRIBUTE = ClientWatch.class.getName();
    private static final long POLL_MILLIS = 1_000;
    /**
     * How many requests may be watched at once. It is less than the port has threads, so that a node that waits for a
     * leader can still report its status.
     */
    public static final int MAX_REQUESTS = 900;

    /**
     * What Tomcat reports as available when the connection has ended after a complete request. More bytes would be the
     * next request of a client that doesn't wait for answers.
     */
    private static final int END_OF_CONNECTION = 1;

    private static final Logger log = LoggerFactory.getLogger(ClientWatch.class);

    /** The requests that are being answered. Most end before the first check, so adding one must cost next to nothing. */
    private final Set<WatchedRequest> watched = ConcurrentHashMap.newKeySet();

    private final ScheduledThreadPoolExecutor poller = new ScheduledThreadPoolExecutor(1, task -> {
        Thread thread = new Thread(task, "http-client-watch");
        thread.setDaemon(true);
        thread.setContextClassLoader(null); // Tomcat would take it for one that the web application forgot
        return thread;
    });

    private final int maxRequests;

    public ClientWatch() {
        this(MAX_REQUESTS);
    }

    /**
     * Creates a watch with a custom limit.
     *
     * @param maxRequests how many requests may be watched at once
     */
    public ClientWatch(int maxRequests) {
        super(true);
        this.maxRequests = maxRequests;
        RepeatedTask.start(poller, this::checkClients, POLL_MILLIS, POLL_MILLIS);
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        request.setAttribute(ATTRIBUTE, request.getCoyoteRequest());
        getNext().invoke(request, response);
    }

    /**
     * Watches the client while its request is being answered. Call this after the body has been read.
     *
     * @param onDisconnect called on the watch's thread once the client is gone, repeatedly until the request is answered
     * @return an action that ends the watching; run it when the request is answered
     */
    public Runnable watch(HttpServletRequest request, Runnable onDisconnect) {
        return watch(request, onDisconnect, () -> {});
    }

    /**
     * Watches the client, and also runs a periodic check.
     *
     * @param onPoll called on the watch's thread once a second, to check what else may hold up the answer
     */
    public Runnable watch(HttpServletRequest request, Runnable onDisconnect, Runnable onPoll) {
        if (!(request.getAttribute(ATTRIBUTE) instanceof org.apache.coyote.Request connection)) {
            return () -> {};
        }
        return watch(new WatchedRequest(() -> isGone(connection), onDisconnect, onPoll));
    }

    /**
     * Watches the client of a connection that no longer speaks HTTP.
     *
     * @param isGone called on the watch's thread, and never after the watching has ended
     */
    public Runnable watch(BooleanSupplier isGone, Runnable onDisconnect) {
        return watch(new WatchedRequest(isGone, onDisconnect, () -> {}));
    }

    private Runnable watch(WatchedRequest request) {
        watched.add(request);
        return () -> {
            watched.remove(request);
            request.end();
        };
    }

    /**
     * Checks that this node can take one more request. Call this only before starting new work: work that has begun
     * must go on, as others wait for it.
     *
     * @throws ReplicaException.Busy if too many requests are being answered; nothing was done
     */
    public void checkCapacity() {
        if (watched.size() >= maxRequests) {
            throw new ReplicaException.Busy("busy: this node is already handling " + maxRequests
                    + " requests. Nothing was done; retry, or use another node.");
        }
    }

    /** Whether the client of a request has hung up. Call this on the thread that answers the request. */
    public boolean isGone(HttpServletRequest request) {
        if (!(request.getAttribute(ATTRIBUTE) instanceof org.apache.coyote.Request connection)) {
            return false;
        }
        try {
            // On one of Tomcat's own threads this check would wait a moment for the next request.
            return poller.submit(() -> isGone(connection)).get();
        } catch (CancellationException | RejectedExecutionException e) {
            return false; // the watch is closed
        } catch (ExecutionException e) {
            log.warn("Failed to watch a client for disconnects", e.getCause());
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static boolean isGone(org.apache.coyote.Request connection) {
        connection.action(ActionCode.AVAILABLE, true);
        return connection.getAvailable() == END_OF_CONNECTION;
    }

    private void checkClients() {
        for (Iterator<WatchedRequest> requests = watched.iterator(); requests.hasNext(); ) {
            try {
                requests.next().poll();
            } catch (RuntimeException e) {
                log.warn("Failed to watch a client for disconnects", e);
                requests.remove();
            }
        }
    }

    /** A request that is being answered. */
    private static final class WatchedRequest {

        private final BooleanSupplier isGone;
        private final Runnable onDisconnect;
        private final Runnable onPoll;
        private final long startNanos = System.nanoTime();
        private boolean ended;

        WatchedRequest(BooleanSupplier isGone, Runnable onDisconnect, Runnable onPoll) {
            this.isGone = isGone;
            this.onDisconnect = onDisconnect;
            this.onPoll = onPoll;
        }

        void poll() {
            onPoll.run();
            if (hasLostClient()) {
                onDisconnect.run();
            }
        }

        private synchronized boolean hasLostClient() {
            if (ended || System.nanoTime() - startNanos < TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS)) {
                return false;
            }
            return isGone.getAsBoolean();
        }

        /** Stops the checks, as the connection belongs to Tomcat again. */
        synchronized void end() {
            ended = true;
        }
    }

    @Override
    public void close() {
        for (Runnable queued : poller.shutdownNow()) {
            if (queued instanceof Future<?> check) {
                check.cancel(false); // or a request would wait for it forever
            }
        }
    }
}
