package io.lightraft.common.tomcat;

import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.tomcat.util.net.NioEndpoint;
import org.apache.tomcat.util.net.NioEndpoint.NioSocketWrapper;
import org.apache.tomcat.util.threads.ThreadPoolExecutor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes silent connections when a port runs out of connections or threads. Otherwise clients that send nothing would
 * keep out everyone else, including health checks and other nodes. A connection that waits for its answer is never closed.
 */
final class IdleConnections implements Runnable {

    static final int POLL_MILLIS = 100;

    private static final Logger log = LoggerFactory.getLogger(IdleConnections.class);

    private static final int MIN_SILENCE_MILLIS = 500;

    /** The kind of a connection on which a thread waits for the rest of a request. */
    private static final long HOLDS_THREAD = Long.MIN_VALUE;

    private static final long WARNING_PAUSE_MILLIS = 60_000;

    private record Waiting(NioSocketWrapper connection, long kind, long sinceMillis) {}

    private final NioEndpoint endpoint;
    private final UpgradedConnections upgraded;
    private final BooleanSupplier lacksFiles;
    private long warnedMillis;

    IdleConnections(NioEndpoint endpoint, UpgradedConnections upgraded, BooleanSupplier lacksFiles) {
        this.lacksFiles = lacksFiles;
        this.upgraded = upgraded;
        this.endpoint = endpoint;
    }

    @Override
    public void run() {
        if (endpoint.getExecutor() instanceof ThreadPoolExecutor workers
                && workers.getSubmittedCount() >= workers.getMaximumPoolSize()) {
            closeOldest(waitingByKind().getOrDefault(HOLDS_THREAD, List.of()));
        }
        if (endpoint.getConnectionCount() >= endpoint.getMaxConnections() || lacksFiles.getAsBoolean()) {
            // The most common kind is the cause, so a flood of new connections leaves established ones alone.
            waitingByKind().values().stream()
                    .max(Comparator.comparingInt(List::size))
                    .ifPresent(this::closeOldest);
        }
    }

    private Map<Long, List<Waiting>> waitingByKind() {
        // When waiters have filled the port, the only silent client may be the one whose COMMIT they need.
        Set<?> blockers = upgraded.blockers();
        long aliveSinceMillis = System.currentTimeMillis() - endpoint.getConnectionTimeout();
        return endpoint.getConnections().stream()
                .map(NioSocketWrapper.class::cast)
                .filter(connection -> !blockers.contains(connection) || connection.getLastRead() < aliveSinceMillis)
                .filter(connection -> connection.interestOpsHas(SelectionKey.OP_READ))
                .map(connection -> new Waiting(connection, kind(connection), connection.getLastRead()))
                .collect(Collectors.groupingBy(Waiting::kind));
    }

    /** The read timeout tells connections that are between two requests from those that have had none yet. */
    private static long kind(NioSocketWrapper connection) {
        return connection.getLock().isLocked() ? HOLDS_THREAD : connection.getReadTimeout();
    }

    private void closeOldest(List<Waiting> candidates) {
        long now = System.currentTimeMillis(); // Tomcat's clock
        List<Waiting> oldest = candidates.stream()
                .filter(waiting -> now - waiting.sinceMillis >= MIN_SILENCE_MILLIS)
                .sorted(Comparator.comparingLong(Waiting::sinceMillis))
                .limit(candidates.size() / 4 + 1)
                .toList();
        oldest.forEach(waiting -> close(waiting.connection));
        if (!oldest.isEmpty() && now - warnedMillis > WARNING_PAUSE_MILLIS) {
            warnedMillis = now;
            log.warn(
                    "Port {} has reached its limit of {} connections; closing the longest idle ones",
                    endpoint.getLocalPort(),
                    endpoint.getConnectionCount());
        }
    }

    private static void close(NioSocketWrapper connection) {
        boolean locked = connection.getLock().tryLock();
        try {
            if (connection.isClosed() || !connection.interestOpsHas(SelectionKey.OP_READ)) {
                return;
            }
            // Tomcat then ends a request that has begun. It also keeps close() from waiting for more data.
            connection.getSocket().getIOChannel().shutdownInput();
            if (locked && connection.getCurrentProcessor() == null) {
                connection.close();
            }
        } catch (IOException e) {
            log.debug("An idle connection was closed already", e);
        } finally {
            if (locked) {
                connection.getLock().unlock();
            }
        }
    }
}
