package io.lightraft.server.changes;

import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.feed.Position;
import io.lightraft.sql.feed.read.ChangeFeed;
import io.lightraft.sql.feed.read.FeedEvent;
import io.lightraft.sql.feed.read.FeedQuery;
import io.lightraft.sql.feed.read.FeedReader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Sends a reader's changes to one client, with a heartbeat whenever a wait ends without any. */
final class ChangeStream {

    private static final int PAGE_CHANGES = 1_000;
    private static final int SNAPSHOT_ROWS_PER_LOGIN_CHECK = 1_000;

    private final FeedReader reader;
    private final FeedQuery query;
    private final Duration wait;
    private final Duration stallTime;
    private final EventWriter out;
    private final Runnable checkLogin;

    private long snapshotRows;

    /** The last change sent, while the consumer is not known to have consumed it. */
    private @Nullable Position unconsumed;

    /** The consumer's position when {@link #stall} began. */
    private @Nullable Position stored;

    /** When the stream ends, unless the consumer has stored another position by then. */
    private Deadline stall = Deadline.in(Duration.ZERO);

    /** @param wait the time between heartbeats; zero ends the stream once it has caught up */
    ChangeStream(
            FeedReader reader,
            FeedQuery query,
            Duration wait,
            Duration stallTime,
            EventWriter out,
            Runnable checkLogin) {
        this.reader = reader;
        this.query = query;
        this.wait = wait;
        this.stallTime = stallTime;
        this.out = out;
        this.checkLogin = checkLogin;
    }

    void run() throws IOException {
        boolean started = reader.start(Duration.ZERO, this::sendRow);
        while (!started) {
            if (!heartbeat()) {
                return;
            }
            started = reader.start(wait, this::sendRow);
        }
        // Without this position, a client that reconnects before its first change would skip some.
        sendProgress();
        long left = query.limit() == null ? Long.MAX_VALUE : query.limit();
        while (left > 0) {
            int sent = sendNext((int) Math.min(left, PAGE_CHANGES));
            left -= sent;
            checkConsumer(sent > 0);
            if (sent == 0 && (!heartbeat() || reader.isStandby())) {
                return;
            }
        }
    }

    private void sendRow(FeedEvent row) throws IOException {
        if (snapshotRows++ % SNAPSHOT_ROWS_PER_LOGIN_CHECK == 0) {
            checkLogin.run();
        }
        out.write(row);
    }

    private int sendNext(int limit) throws IOException {
        List<FeedEvent.TableChange> changes = reader.next(wait, limit);
        checkLogin.run();
        for (FeedEvent change : changes) {
            out.write(change);
        }
        out.flush();
        if (query.consumer() != null && !changes.isEmpty()) {
            expectConsumed(changes.get(changes.size() - 1));
        }
        return changes.size();
    }

    /** Reports progress, and returns whether the stream continues. */
    private boolean heartbeat() throws IOException {
        sendProgress();
        if (reader.isStopping()) {
            throw ChangeFeed.stopping();
        }
        return !wait.isZero();
    }

    private void sendProgress() throws IOException {
        checkLogin.run();
        out.write(reader.progress());
        out.flush();
    }

    private void expectConsumed(FeedEvent.TableChange change) {
        if (unconsumed == null) {
            stall = Deadline.in(stallTime);
            stored = reader.refreshStored();
        }
        unconsumed = Position.parse(change.position());
    }

    /** Ends the stream of a frozen consumer. Its socket still takes data, so it would keep its claim forever. */
    private void checkConsumer(boolean hasSent) {
        boolean isDue = !hasSent || stall.hasPassed();
        if (query.consumer() == null || !isDue) {
            return;
        }
        Position now = reader.refreshStored();
        if (hasConsumedAll(now)) {
            unconsumed = null;
        } else if (!Objects.equals(now, stored)) {
            stored = now;
            stall = Deadline.in(stallTime);
        } else if (stall.hasPassed()) {
            throw new ReplicaException.Busy("the consumer " + query.consumer() + " has stored no position for "
                    + stallTime.toSeconds() + " s. Connect again, and run PRAGMA consumed after handling changes.");
        }
    }

    private boolean hasConsumedAll(@Nullable Position consumed) {
        Position sent = unconsumed;
        if (sent == null) {
            return true;
        }
        return consumed != null && consumed.number() >= sent.number();
    }
}
