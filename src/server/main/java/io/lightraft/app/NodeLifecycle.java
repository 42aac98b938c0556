package io.lightraft.app;

import io.lightraft.app.StopSchedule.Step;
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
        StopSchedule schedule = new StopSchedule(System::nanoTime);
        upkeep.stop();
        if (httpListener != null) {
            httpListener.stopAccepting();
        }
        feed.stop();
        if (backup != null) {
            backup.prepareStop();
        }
        handOver(schedule);
        Duration ofStatements = schedule.timeFor(Step.STATEMENTS);
        // The http port waits for its requests at the end of the stop. A long query would hold it up for minutes.
        CompletableFuture.delayedExecutor(ofStatements.toMillis(), TimeUnit.MILLISECONDS)
                .execute(readers::close);
        try {
            if (queryListener != null) {
                queryListener.stop(ofStatements);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            transactions.close();
            replica.drain(schedule.timeFor(Step.WRITES));
            if (backup != null) {
                backup.finish(schedule.timeFor(Step.BACKUP));
                backup.close();
            }
            replica.close();
            if (httpListener != null) {
                httpListener.stop(schedule.timeFor(Step.ANSWERS));
            }
        }
    }

    /**
     * Transfers leadership while this node still answers, so that its clients' work finishes under the next leader. A node
     * that is not ready waits for no transaction, as it could hardly finish any.
     */
    private void handOver(StopSchedule schedule) {
        boolean isReady = replica.status().ready();
        Deadline ofOpenWork = Deadline.in(TransactionDrain.GRACE);
        Duration drainTime = isReady ? TransactionDrain.LIMIT : Duration.ZERO;
        try (TransactionDrain drain = transactions.newDrain(drainTime)) {
            replica.handOver(drain, drainTime, schedule.timeFor(Step.HANDOVER));
        }
        if (isReady) {
            unfinished.await(ofOpenWork, TransactionDrain.GRACE, schedule.timeFor(Step.TRANSACTIONS));
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
