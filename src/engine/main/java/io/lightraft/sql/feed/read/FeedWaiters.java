package io.lightraft.sql.feed.read;

import io.lightraft.common.DaemonThreads;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.feed.read.FeedPages.Page;
import io.lightraft.sql.feed.read.FeedPages.Place;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The readers that have caught up. After a commit, one thread reads the new changes once for all who wait at the same
 * place, and wakes only those for whom there are any. Thread-safe.
 */
final class FeedWaiters {

    private static final Logger log = LoggerFactory.getLogger(FeedWaiters.class);

    /**
     * The pause after a round, for each reader woken and each place read. With many readers, changes therefore arrive
     * in larger batches, and the other clients keep their share of the processors.
     */
    private static final long PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

    private static final Duration READER_TIMEOUT = Duration.ofSeconds(5);

    /** One wait of one reader. */
    static final class Waiter {
        private final CompletableFuture<Page> result = new CompletableFuture<>();

        /** How far the feed is known to have nothing for this reader. */
        private volatile Page passed;

        /** @param passed a page without changes */
        Waiter(Page passed) {
            this.passed = passed;
        }

        /** Ends the wait without changes, unless some have just arrived. */
        void end() {
            result.complete(passed);
        }
    }

    private final FeedDatabase database;
    private final Set<Waiter> waiters = ConcurrentHashMap.newKeySet();
    private final AtomicLong commits = new AtomicLong();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final Executor thread = new ThreadPoolExecutor(
            0, 1, 2, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), DaemonThreads.named("change-feed"));
    private volatile boolean stopped;

    FeedWaiters(FeedDatabase database) {
        this.database = database;
    }

    /** Returns a number that grows with each commit. Take it before reading a page. */
    long commits() {
        return commits.get();
    }

    void committed() {
        commits.incrementAndGet();
        if (!waiters.isEmpty()) {
            schedule();
        }
    }

    /** Waits for changes. The page is empty after the timeout, and if the reader has to read for itself. */
    Page await(Waiter waiter, Duration timeout) {
        waiters.add(waiter);
        try {
            if (waiter.passed.commits() != commits()) {
                schedule();
            }
            return waiter.result.get(stopped ? 0 : timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException e) {
            waiter.end();
            return waiter.result.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ReplicaException.Stopped("The wait for changes was interrupted. Retry, or use another node.");
        } finally {
            waiters.remove(waiter);
        }
    }

    boolean isStopped() {
        return stopped;
    }

    void stop() {
        stopped = true;
        waiters.forEach(Waiter::end);
    }

    private void schedule() {
        if (!scheduled.getAndSet(true)) {
            thread.execute(this::round);
        }
    }

    private void round() {
        scheduled.set(false);
        long now = commits();
        Map<Place, List<Waiter>> places = new HashMap<>();
        for (Waiter waiter : waiters) {
            if (waiter.passed.commits() < now && !waiter.result.isDone()) {
                places.computeIfAbsent(waiter.passed.next(), place -> new ArrayList<>())
                        .add(waiter);
            }
        }
        if (places.isEmpty()) {
            return;
        }
        try {
            int woken = database.read(READER_TIMEOUT, connection -> {
                int count = 0;
                for (Map.Entry<Place, List<Waiter>> place : places.entrySet()) {
                    count += serve(connection, place.getKey(), place.getValue(), now);
                }
                return count;
            });
            LockSupport.parkNanos(PAUSE_NANOS * (woken + places.size()));
        } catch (RuntimeException | OutOfMemoryError e) {
            log.debug("Failed to read changes for the waiting readers", e);
            places.values().forEach(FeedWaiters::sendAway);
        }
    }

    /** Returns how many readers were woken. */
    private int serve(Connection connection, Place place, List<Waiter> group, long now) throws SQLException {
        Page page;
        try {
            page = FeedPages.read(connection, place, FeedPages.SMALL_BYTES, now);
        } catch (FeedException e) {
            return sendAway(group);
        }
        if (page.events().isEmpty()) {
            group.forEach(waiter -> waiter.passed = page);
            return 0;
        }
        if (page.more() || page.isLarge()) {
            return sendAway(group);
        }
        group.forEach(waiter -> waiter.result.complete(page));
        return group.size();
    }

    /** Lets readers read for themselves, which gives them the error, or a larger page. */
    private static int sendAway(List<Waiter> group) {
        group.forEach(waiter -> waiter.result.complete(Page.before(waiter.passed.next())));
        return group.size();
    }
}
