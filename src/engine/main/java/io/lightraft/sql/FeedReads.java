package io.lightraft.sql;

import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.Replicator;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.feed.read.ChangeFeed;
import io.lightraft.sql.feed.read.Claims;
import io.lightraft.sql.feed.read.FeedClient;
import io.lightraft.sql.feed.read.FeedDatabase;
import io.lightraft.sql.feed.read.FeedEvent;
import io.lightraft.sql.feed.read.FeedException;
import io.lightraft.sql.feed.read.FeedQuery;
import io.lightraft.sql.feed.read.FeedReader;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.text.SqlText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Connects the change feed's readers to this node's file, and runs {@code PRAGMA changes} for sessions. Thread-safe. */
final class FeedReads implements FeedDatabase {

    private static final int DEFAULT_LIMIT = 1_000;
    private static final int ATTEMPTS = 3;
    private static final Duration READ_TIME = Duration.ofSeconds(30);

    /** How long a snapshot may hold its reader. The write-ahead log grows meanwhile. */
    private static final Duration SNAPSHOT_TIME = Duration.ofHours(1);

    private final ChangeFeed feed;
    private final Replicator<?> replicator;
    private final ReaderPool readers;
    private final ClusterCommands commands;

    FeedReads(Replicator<?> replicator, ReaderPool readers, ClusterCommands commands, Claims claims) {
        this.replicator = replicator;
        this.readers = readers;
        this.commands = commands;
        feed = new ChangeFeed(this, claims, Runtime.getRuntime().maxMemory());
        readers.onApplied(feed::committed);
    }

    ChangeFeed changeFeed() {
        return feed;
    }

    /** Runs {@code PRAGMA changes} outside a transaction. */
    void run(RequestContext call, ParsedStatement statement, ResultSink sink) throws IOException {
        Session session = call.session();
        Rows rows = new Rows(session, sink);
        long start = System.nanoTime();
        // A wait is no work: it is neither slow nor one of the user's running statements.
        session.limits().end();
        try {
            FeedQuery query = FeedQuery.parse(SqlText.argumentOfChanges(statement.text()));
            ChangeFeed.checkRole(query, !session.isReadOnly());
            FeedClient client = session.feedClient(feed);
            if (query.release()) {
                rows.accept(feed.release(client, query));
            } else {
                read(call, client, query, rows);
            }
            sink.endOfRows();
        } catch (FeedException e) {
            sink.failed(e.code(), String.valueOf(e.getMessage()));
        } catch (ReplicaException e) {
            if (!rows.begun) {
                throw e;
            }
            sink.failed(SqlErrors.NOT_DONE, String.valueOf(e.getMessage()));
        } finally {
            session.setCanceller(null);
            session.limits().resume();
            session.addWait(System.nanoTime() - start);
        }
    }

    private void read(RequestContext call, FeedClient client, FeedQuery query, Rows rows) throws IOException {
        ReadOptions options = call.options();
        Duration wait = Objects.requireNonNullElse(query.waitTime(), Duration.ZERO);
        Deadline end = Deadline.in(allowedWait(wait, options));
        try (FeedReader reader = feed.open(client, query, !wait.isZero(), options.timeout())) {
            call.session().setCanceller(reader::cancel);
            boolean started = reader.start(end.remaining(), rows);
            if (started && !query.isSnapshot()) {
                int limit = Objects.requireNonNullElse(query.limit(), DEFAULT_LIMIT);
                List<FeedEvent.TableChange> changes = reader.next(end.remaining(), limit);
                call.session().checkLogin();
                for (FeedEvent change : changes) {
                    rows.accept(change);
                }
            }
            rows.accept(reader.progress());
        }
    }

    /** If the client has a timeout for the whole request, the wait leaves a fifth of it for the answer. */
    private static Duration allowedWait(Duration wait, ReadOptions options) {
        Duration longest = options.timeout().multipliedBy(4).dividedBy(5);
        return options.endsWork() && wait.compareTo(longest) > 0 ? longest : wait;
    }

    /** Sends the columns with the first row, so that an earlier failure is the whole answer. */
    private static final class Rows implements FeedEvent.Sink {
        private final Session session;
        private final ResultSink sink;
        private boolean begun;

        Rows(Session session, ResultSink sink) {
            this.session = session;
            this.sink = sink;
        }

        @Override
        public void accept(FeedEvent event) throws IOException {
            if (!begun) {
                session.checkLogin();
                begun = true;
                sink.columns(FeedEvent.COLUMNS);
            }
            sink.row(event.row());
        }
    }

    @Override
    public void awaitCurrent(Duration timeout) {
        commands.admit(timeout);
        Reads.await(replicator.readIndex(timeout), Deadline.in(timeout));
    }

    @Override
    public void register(String name, @Nullable String value, Duration timeout) {
        commands.register(name, value, timeout);
    }

    @Override
    public <T> T read(Duration timeout, Query<T> query) {
        for (int attempt = 1; ; attempt++) {
            try {
                return run(RequestContext.ofNode(timeout, READ_TIME), query);
            } catch (Interrupted e) {
                if (attempt == ATTEMPTS) {
                    throw e.asBusy();
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public <T> T stream(Duration timeout, Query<T> query) throws IOException {
        try {
            return run(RequestContext.ofNode(timeout, SNAPSHOT_TIME), query);
        } catch (Interrupted e) {
            throw e.asBusy();
        }
    }

    private <T> T run(RequestContext call, Query<T> query) throws IOException {
        commands.admit(call.deadline().remaining());
        return readers.read(call, reader -> {
            try {
                return query.run(reader.connection);
            } catch (SQLException e) {
                if (!reader.lease.isOver()) {
                    throw e;
                }
                throw new Interrupted(reader.lease.whyEnded());
            }
        });
    }

    /** The pool has ended a read, usually to replace the file. */
    private static final class Interrupted extends IOException {
        Interrupted(String reason) {
            super(reason);
        }

        ReplicaException asBusy() {
            return new ReplicaException.Busy(String.valueOf(getMessage()));
        }
    }
}
