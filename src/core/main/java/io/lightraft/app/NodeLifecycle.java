package io.lightraft.app;

import io.lightraft.backup.save.ContinuousBackup;
import io.lightraft.node.Replica;
import io.lightraft.node.api.Deadline;
import io.lightraft.node.transport.HttpTransport;
import io.lightraft.node.transport.RpcListener;
import io.lightraft.server.http.HttpListener;
import io.lightraft.server.tcp.QueryListener;
import io.lightraft.sql.ReaderPool;
import io.lightraft.sql.UnfinishedWork;
import io.lightraft.sql.Upkeep;
import io.lightraft.sql.feed.read.ChangeFeed;
import io.lightraft.sql.transaction.TransactionDrain;
import io.lightraft.sql.transaction.TransactionServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/** Starts a node once all its beans exist, and stops it in an order that lets clients get their answers. */
final class NodeLifecycle implements SmartLifecycle {

    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(3);
    /** How long a stop waits for the last save of the backup. A follower leaves that save to the leader. */
    private static final Duration BACKUP_TIMEOUT = Duration.ofSeconds(2);
    /** How long a read may still run when the node is told to stop. */
    private static final long READ_GRACE_SECONDS = 3;
    /** How long a stop waits for answers to requests that are still under way. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(4);

    private final HttpTransport transport;
    private final Replica<?> replica;
    private final @Nullable RpcListener rpcListener;
    private final @Nullable HttpListener httpListener;
    private final @Nullable QueryListener queryListener;
    private final TransactionServer transactions;
    private final UnfinishedWork unfinished;
    private final ReaderPool readers;
    private final ChangeFeed feed;
    private final Upkeep upkeep;
    private final @Nullable ContinuousBackup backup;
    private volatile boolean running;

    /** A listener is null if the node doesn't open that port. */
    NodeLifecycle(
            HttpTransport transport,
            Replica<?> replica,
            @Nullable RpcListener rpcListener,
            @Nullable HttpListener httpListener,
            @Nullable QueryListener queryListener,
            TransactionServer transactions,
            UnfinishedWork unfinished,
            ReaderPool readers,
            ChangeFeed feed,
            Upkeep upkeep,
            @Nullable ContinuousBackup backup) {
        this.backup = backup;
        this.transactions = transactions;
        this.unfinished = unfinished;
        this.readers = readers;
        this.feed = feed;
        this.upkeep = upkeep;
        this.transport = transport;
        this.replica = replica;
        this.rpcListener = rpcListener;
        this.httpListener = httpListener;
        this.queryListener = queryListener;
    }

    @Override
    public void start() {
        running = true;
        try {
            if (rpcListener != null) {
                rpcListener.start();
            }
            if (httpListener != null) {
                httpListener.start();
            }
            replica.start();
            transport.start(replica.frames());
            if (queryListener != null) {
                queryListener.start();
            }
            if (backup != null) {
                backup.start();
            }
            upkeep.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void stop() {
        running = false;
        upkeep.stop();
        if (httpListener != null) {
            httpListener.stopAccepting();
        }
        feed.stop();
        if (backup != null) {
            backup.prepareStop();
        }
        handOver();
        // The http port waits for its requests at the end of the stop. A long query would hold it up for minutes.
        CompletableFuture.delayedExecutor(READ_GRACE_SECONDS, TimeUnit.SECONDS).execute(readers::close);
        try {
            if (queryListener != null) {
                queryListener.stop();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            transactions.close();
            replica.drain(DRAIN_TIMEOUT);
            if (backup != null) {
                backup.finish(BACKUP_TIMEOUT);
                backup.close();
            }
            replica.close();
            if (httpListener != null) {
                httpListener.stop(ANSWER_TIMEOUT);
            }
        }
    }

    /**
     * Transfers leadership while this node still answers, so that its clients' work finishes under the next leader. A node
     * that is not ready waits for no transaction, as it could hardly finish any.
     */
    private void handOver() {
        boolean isReady = replica.status().ready();
        Deadline ofOpenWork = Deadline.in(TransactionDrain.GRACE);
        Duration drainTime = isReady ? TransactionDrain.LIMIT : Duration.ZERO;
        try (TransactionDrain drain = transactions.newDrain(drainTime)) {
            replica.handOver(drain, drainTime);
        }
        if (isReady) {
            unfinished.await(ofOpenWork, TransactionDrain.GRACE);
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
