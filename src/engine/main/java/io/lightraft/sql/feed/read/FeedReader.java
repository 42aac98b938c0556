package io.lightraft.sql.feed.read;

import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.feed.ConsumerTables;
import io.lightraft.sql.feed.Position;
import io.lightraft.sql.feed.read.FeedEvent.Progress;
import io.lightraft.sql.feed.read.FeedEvent.TableChange;
import io.lightraft.sql.feed.read.FeedPages.Page;
import io.lightraft.sql.feed.read.FeedPages.Place;
import io.lightraft.sql.feed.read.FeedWaiters.Waiter;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One request's way through the feed: {@link #start}, then {@link #next} any number of times. Methods fail with a
 * {@link FeedException} or a {@code ReplicaException}. Used by one thread; {@link #cancel} may come from any.
 */
public final class FeedReader implements AutoCloseable {

    /** How long a reader that has started waits for a leader. An election takes less. */
    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration ANNOUNCE_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration STANDBY_POLL = Duration.ofMillis(500);
    private static final Duration RENEWAL_PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_UNRENEWED_WAIT = Claims.LIFETIME.dividedBy(3);

    /** What clients get as the stored position of a consumer that has none. */
    private static final String NO_POSITION = "-";

    private final ChangeFeed feed;
    private final FeedQuery query;
    private final String holder;
    private final Duration timeout;
    private final ReaderLimits.Share share;
    private final CountDownLatch cancelled = new CountDownLatch(1);

    private volatile @Nullable Waiter waiter;
    private @Nullable Page lastPage;
    private @Nullable Position stored;
    private Deadline renewal = Deadline.in(Duration.ZERO);
    private boolean standby;

    FeedReader(ChangeFeed feed, FeedQuery query, String holder, Duration timeout, ReaderLimits.Share share) {
        this.feed = feed;
        this.query = query;
        this.holder = holder;
        this.timeout = timeout;
        this.share = share;
    }

    /**
     * Claims the consumer's name, if there is one, and finds the position to read from.
     *
     * @param wait how long to wait for a name that somebody else holds
     * @param snapshot gets the rows of the tables, if the query asks for them
     * @return false if the name is still held; this method may then be called again
     */
    public boolean start(Duration wait, FeedEvent.Sink snapshot) throws IOException {
        Deadline end = Deadline.in(wait);
        if (!claim(timeout) && !awaitClaim(end)) {
            return false;
        }
        // After the claim, so that it sees what the previous holder has consumed.
        feed.database.awaitCurrent(timeout);
        FeedPages.Start start = query.isSnapshot()
                ? snapshot(snapshot)
                : feed.database.read(timeout, connection -> FeedPages.start(connection, query));
        stored = start.stored();
        lastPage = Page.before(start.place());
        if (start.hasOtherTables()) {
            announceTables(
                    Objects.requireNonNull(query.consumer()), start.place().tables());
        }
        return true;
    }

    /** Waits for the consumer's name to become free, and claims it. Returns false if somebody else still holds it. */
    private boolean awaitClaim(Deadline end) {
        // A query for the wrong tables should fail now, not when the standby takes over.
        feed.database.awaitCurrent(timeout);
        feed.database.read(timeout, connection -> FeedPages.requireWatched(connection, query.tables()));
        do {
            if (end.hasPassed() || isStopping()) {
                return false;
            }
            pause(min(end.remaining(), STANDBY_POLL));
        } while (!claim(LEADER_TIMEOUT));
        return true;
    }

    private void announceTables(String consumer, List<String> tables) {
        try {
            feed.database.register(
                    ConsumerTables.registryName(consumer), ConsumerTables.encode(tables), ANNOUNCE_TIMEOUT);
        } catch (ReplicaException e) {
            // Only reports need it, and the consumer's next request tries again.
        }
    }

    private FeedPages.Start snapshot(FeedEvent.Sink sink) throws IOException {
        return feed.limits.snapshot(
                timeout,
                () -> feed.database.stream(timeout, connection -> {
                    FeedPages.Start start = FeedPages.start(connection, query);
                    FeedPages.snapshot(connection, start.place().tables(), row -> {
                        checkNotCancelled();
                        renewClaim();
                        sink.accept(row);
                    });
                    return start;
                }));
    }

    /**
     * Returns the next changes. There are none after the wait, if the node is stopping, or if the claim was lost.
     *
     * @param limit the most changes to return
     */
    public List<TableChange> next(Duration wait, int limit) {
        Deadline end = Deadline.in(wait);
        Page page = Objects.requireNonNull(lastPage).passed(limit);
        lastPage = page;
        share.releasePage();
        while (true) {
            checkNotCancelled();
            page = page.more() ? read(page.next()) : await(page, min(end.remaining(), MAX_UNRENEWED_WAIT));
            renewClaim();
            if (standby) {
                return List.of();
            }
            lastPage = page;
            if (!page.events().isEmpty() || isStopping()) {
                return page.events();
            }
            if (!page.more() && end.hasPassed()) {
                if (!wait.isZero()) { // on a node that is cut off, the feed would seem quiet forever
                    feed.database.awaitCurrent(min(timeout, LEADER_TIMEOUT));
                }
                return List.of();
            }
        }
    }

    private Page read(Place place) {
        long commits = feed.waiters.commits();
        return share.readPage(
                timeout,
                bytes -> feed.database.read(timeout, connection -> FeedPages.read(connection, place, bytes, commits)));
    }

    private Page await(Page page, Duration wait) {
        Waiter next = new Waiter(page);
        waiter = next;
        checkNotCancelled();
        Page found = feed.waiters.await(next, wait);
        waiter = null;
        checkNotCancelled();
        return found;
    }

    /** Returns the position reached, with the consumer's stored position as of the start; or that it is on standby. */
    public Progress progress() {
        if (standby) {
            return Progress.STANDBY;
        }
        String from = query.consumer() == null ? null : Objects.toString(stored, NO_POSITION);
        return Progress.reached(position().toString(), from);
    }

    /** Returns the position up to which the feed has been read. */
    public Position position() {
        return Objects.requireNonNull(lastPage).next().after();
    }

    /** Reads the consumer's stored position again, for {@link #progress} too. Null if it has none. */
    public @Nullable Position refreshStored() {
        stored = feed.database
                .read(timeout, connection -> Optional.ofNullable(FeedPages.stored(connection, query.consumer())))
                .orElse(null);
        return stored;
    }

    /** Whether somebody else holds the consumer's name. */
    public boolean isStandby() {
        return standby;
    }

    /** Whether the node is shutting down, so that nothing waits any more. */
    public boolean isStopping() {
        return feed.waiters.isStopped();
    }

    private void renewClaim() {
        if (!standby && renewal.hasPassed() && !isStopping()) {
            claim(LEADER_TIMEOUT);
        }
    }

    private boolean claim(Duration leaderTimeout) {
        String consumer = query.consumer();
        standby = consumer != null && !feed.claims.claim(consumer, holder, leaderTimeout);
        renewal = Deadline.in(RENEWAL_PAUSE);
        return !standby;
    }

    private void pause(Duration time) {
        try {
            if (!cancelled.await(time.toNanos(), TimeUnit.NANOSECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            cancel();
        }
        checkNotCancelled();
    }

    private void checkNotCancelled() {
        if (cancelled.getCount() == 0) {
            throw new FeedException(FeedException.Reason.CANCELLED, "interrupted: the read of changes was cancelled");
        }
    }

    /** Ends the current wait, and makes all further calls fail. */
    public void cancel() {
        cancelled.countDown();
        Waiter current = waiter;
        if (current != null) {
            current.end();
        }
    }

    private static Duration min(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    @Override
    public void close() {
        share.close();
    }
}
