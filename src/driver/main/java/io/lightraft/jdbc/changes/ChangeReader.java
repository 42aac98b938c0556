package io.lightraft.jdbc.changes;

import io.lightraft.jdbc.changes.FeedPragmas.Page;
import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.value.DateTimes;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the change feed, on a connection of its own that fails over like any other. One thread polls; {@link #close}
 * and {@link #keepName} may be called from others.
 */
public final class ChangeReader implements AutoCloseable {

    private static final int DEFAULT_LIMIT = 1_000;

    /** A long wait is split into several requests, so that a frozen node is noticed before a consumer loses its name. */
    private static final long MAX_WAIT_MILLIS = 4_000;

    private static final int TIMEOUT_SECONDS = 8;
    private static final int CLOSE_TIMEOUT_MILLIS = 2_000;
    private static final long RETRY_PAUSE_MILLIS = 100;

    /** How often to store a position that has only passed the changes of other tables, so that those can be trimmed. */
    Duration storeInterval = Duration.ofMinutes(1);

    private final Connection connection;
    private final Statement statement;
    private final DateTimes moments;
    private final @Nullable String consumer;
    private final List<String> tables;
    private final String holder = UUID.randomUUID().toString();
    private final ReentrantLock lock = new ReentrantLock();
    private final CountDownLatch closed = new CountDownLatch(1);

    /** Where the next request reads. For a consumer, the feed has none of its changes between {@link #stored} and here. */
    private volatile String position;

    /** The consumer's stored position if this reader knows it; null if a batch is out, or another reader has the name. */
    private @Nullable String stored;

    private long storedNanos = System.nanoTime();

    ChangeReader(Connection connection, DateTimes moments, @Nullable String consumer, String after, List<String> tables)
            throws SQLException {
        this.connection = connection;
        this.moments = moments;
        this.consumer = consumer;
        this.tables = tables;
        connection.setNetworkTimeout(Runnable::run, 0); // the URL's socketTimeout may be shorter than a wait
        statement = connection.createStatement();
        Page first = request("limit=1&after=" + FeedPragmas.encode(after)).orElseThrow();
        position = first.changes().isEmpty() || after.equals("now") ? first.reached() : after;
    }

    /** Stores the present position, unless the name has one. */
    void register(String name) throws SQLException {
        store(name, FeedPragmas.NONE);
    }

    /** Returns how far this reader has read. */
    public String position() {
        return position;
    }

    /** Calls {@link #poll(Duration, int)} with a limit of 1,000 changes. */
    public ChangeBatch poll(Duration wait) throws SQLException {
        return poll(wait, DEFAULT_LIMIT);
    }

    /**
     * Returns the next changes, as soon as there are any. A batch ends with a transaction, unless that alone is too
     * large. A named consumer gets the same changes again until they are {@linkplain ChangeBatch#consumed consumed}.
     * After an exception nothing is lost, and the reader can be polled again.
     *
     * @return an empty batch if the time is up, or the reader is closed meanwhile
     * @throws PositionLostException if changes were trimmed before they were read
     * @throws SQLTransientException if no node could answer until the time was up
     */
    public ChangeBatch poll(Duration wait, int limit) throws SQLException {
        if (isClosed()) {
            throw new SQLException("The change reader is closed.", "24000");
        } else if (wait.isNegative() || limit < 1) {
            throw new SQLException("The wait cannot be negative, and the limit must be at least 1.", "22023");
        }
        Deadline deadline = new Deadline(System.nanoTime(), TimeUnit.NANOSECONDS.convert(wait));
        lock.lock();
        try {
            ChangeBatch batch;
            do {
                batch = attempt(deadline, limit);
            } while (batch.isEmpty() && !deadline.hasPassed() && !isClosed());
            return batch;
        } finally {
            lock.unlock();
        }
    }

    private ChangeBatch attempt(Deadline deadline, int limit) throws SQLException {
        try {
            checkInterrupt();
            String arguments =
                    "limit=" + limit + "&wait=" + Math.min(MAX_WAIT_MILLIS, deadline.remainingMillis()) + "ms";
            return consumer == null ? next(arguments) : nextOfConsumer(consumer, arguments);
        } catch (SQLException e) {
            boolean retry = e instanceof SQLTransientException && !deadline.hasPassed();
            if (!retry && !isClosed()) {
                throw e;
            }
            pause();
            return empty();
        }
    }

    private ChangeBatch next(String arguments) throws SQLException {
        String from = position;
        Page page = request(arguments + "&after=" + from).orElseThrow();
        position = page.reached();
        return new ChangeBatch(null, from, page.reached(), page.changes());
    }

    private ChangeBatch nextOfConsumer(String name, String arguments) throws SQLException {
        String expected = stored;
        stored = null;
        Optional<Page> answer;
        try {
            answer = request(arguments + claim() + (expected == null ? "" : "&after=" + position));
        } catch (PositionLostException e) {
            if (expected == null) {
                throw e;
            }
            return nextOfConsumer(name, arguments); // another reader may have moved on meanwhile
        }
        if (answer.isEmpty()) {
            return empty();
        }
        Page page = answer.get();
        if (expected != null && !expected.equals(page.stored())) {
            return nextOfConsumer(name, arguments);
        }
        position = page.reached();
        if (page.stored().equals(FeedPragmas.NONE)) {
            return new ChangeBatch(name, FeedPragmas.NONE, position, resets());
        } else if (page.changes().isEmpty()) {
            stored = page.stored();
            if (System.nanoTime() - storedNanos >= storeInterval.toNanos()) {
                storeQuietPosition(name);
            }
        }
        return new ChangeBatch(name, page.stored(), position, page.changes());
    }

    /** The name is new, or an operator has removed it. It begins now, and has missed what came before. */
    private List<Change> resets() throws SQLException {
        return (tables.isEmpty() ? FeedPragmas.watched(connection) : tables)
                .stream().map(table -> Change.reset(table, position)).toList();
    }

    private void storeQuietPosition(String name) throws SQLException {
        String from = stored;
        if (from != null && !from.equals(position)) {
            stored = null;
            store(name, from);
            storedNanos = System.nanoTime();
        }
    }

    private void store(String name, String from) throws SQLException {
        try {
            FeedPragmas.consumed(connection, name, from, position);
        } catch (PositionMovedException e) {
            // The next request finds out where it is.
        }
    }

    /**
     * Keeps a consumer's name for another 15 seconds, as each poll does. Call it while a batch takes longer than that,
     * or another reader will get the same changes.
     */
    public void keepName() throws SQLException {
        if (consumer != null && lock.tryLock()) {
            try {
                if (!isClosed()) {
                    request("limit=1&after=now" + claim());
                }
            } finally {
                lock.unlock();
            }
        }
    }

    private String claim() {
        return "&consumer=" + consumer + "&holder=" + holder;
    }

    /** Returns empty only if the arguments claim the consumer's name, and another reader holds it. */
    private Optional<Page> request(String arguments) throws SQLException {
        String filter = tables.stream().map(FeedPragmas::encode).collect(Collectors.joining(","));
        statement.setQueryTimeout(TIMEOUT_SECONDS);
        return FeedPragmas.changes(statement, arguments + (tables.isEmpty() ? "" : "&tables=" + filter), moments);
    }

    private ChangeBatch empty() {
        return new ChangeBatch(consumer, position, position, List.of());
    }

    private void pause() throws SQLException {
        try {
            boolean unused = closed.await(RETRY_PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            checkInterrupt();
        }
    }

    private static void checkInterrupt() throws SQLException {
        if (Thread.currentThread().isInterrupted()) {
            throw new SQLException("The thread was interrupted while waiting for changes.", "57014");
        }
    }

    private boolean isClosed() {
        return closed.getCount() == 0;
    }

    /** Ends a poll that is waiting, and lets another reader take over a consumer's name at once. */
    @Override
    public synchronized void close() {
        if (isClosed()) {
            return;
        }
        closed.countDown();
        boolean interrupted = Thread.interrupted();
        try (Connection own = connection) {
            while (!lock.tryLock(RETRY_PAUSE_MILLIS / 10, TimeUnit.MILLISECONDS)) {
                statement.cancel();
            }
            try {
                if (consumer != null) {
                    own.setNetworkTimeout(Runnable::run, CLOSE_TIMEOUT_MILLIS);
                    storeQuietPosition(consumer);
                    FeedPragmas.changes(statement, "release=true" + claim(), moments);
                }
            } finally {
                lock.unlock();
            }
        } catch (SQLException e) {
            // The name expires by itself.
        } catch (InterruptedException e) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
