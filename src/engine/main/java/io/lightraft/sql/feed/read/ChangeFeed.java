package io.lightraft.sql.feed.read;

import io.lightraft.node.api.ReplicaException;
import java.time.Duration;

/** A node's entry point for reading the change feed. Thread-safe. */
public final class ChangeFeed {

    final FeedDatabase database;
    final Claims claims;
    final FeedWaiters waiters;
    final ReaderLimits limits;

    /** @param heapBytes the size of the heap, which limits the readers */
    public ChangeFeed(FeedDatabase database, Claims claims, long heapBytes) {
        this.database = database;
        this.claims = claims;
        waiters = new FeedWaiters(database);
        limits = new ReaderLimits(heapBytes);
    }

    public Claims claims() {
        return claims;
    }

    public FeedClient newClient() {
        return new FeedClient(claims);
    }

    /**
     * Checks that a client may make a query.
     *
     * @throws FeedException if it names a consumer, and the client may not write
     */
    public static void checkRole(FeedQuery query, boolean mayWrite) {
        if (query.consumer() != null && !mayWrite) {
            throw new FeedException(
                    FeedException.Reason.FORBIDDEN,
                    "this user may only read, but consumer= needs the role write. Use after=POSITION instead");
        }
    }

    /**
     * Opens a reader, which the caller must close.
     *
     * @param waits whether it is going to wait for changes or for its name
     * @param timeout how long it waits for a leader or a read connection
     */
    public FeedReader open(FeedClient client, FeedQuery query, boolean waits, Duration timeout) {
        if (waiters.isStopped()) {
            throw stopping();
        }
        return new FeedReader(this, query, holder(client, query), timeout, limits.admit(waits));
    }

    /** Ends the claim that a query names, and returns the event that confirms it. */
    public FeedEvent release(FeedClient client, FeedQuery query) {
        claims.release(String.valueOf(query.consumer()), holder(client, query));
        return FeedEvent.Progress.RELEASED;
    }

    private static String holder(FeedClient client, FeedQuery query) {
        String consumer = query.consumer();
        if (consumer == null) {
            return ""; // there is nothing to claim
        }
        String holder = query.holder();
        return holder == null ? client.holderOf(consumer) : holder;
    }

    public static ReplicaException stopping() {
        return new ReplicaException.Stopped("This node is shutting down. Read the changes from another node.");
    }

    /** Wakes the waiting readers. Called after entries were applied, or the file was replaced; returns at once. */
    public void committed() {
        waiters.committed();
    }

    /** Ends all waits, so that they don't hold up a shutdown, and accepts no more readers. */
    public void stop() {
        waiters.stop();
    }

    /** Reports on the feed, with everything that was committed before the call. */
    public FeedReport report(Duration timeout) {
        database.awaitCurrent(timeout);
        return localReport(timeout);
    }

    /** Reports on the feed as far as this node has applied it. Needs no leader. */
    public FeedReport localReport(Duration timeout) {
        return database.read(timeout, connection -> FeedReport.read(connection, System.currentTimeMillis()));
    }

    /** How many streams and waiting reads are open on this node. */
    public int waitingReaders() {
        return limits.waiting();
    }
}
