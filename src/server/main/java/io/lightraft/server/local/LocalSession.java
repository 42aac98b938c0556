package io.lightraft.server.local;

import io.lightraft.jdbc.hrana.Step;
import io.lightraft.server.hrana.ClientStream;
import io.lightraft.server.hrana.DriverStep;
import io.lightraft.server.hrana.HranaError;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.memory.HeapBudget;
import io.lightraft.sql.memory.HeapCost;
import io.lightraft.sql.transaction.protocol.TransactionStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One of the driver's sessions on the node. It takes one request at a time. A small query runs on the
 * program's thread. Anything else runs on the node's threads, because SQLite may need a larger stack than the program's
 * thread has, and would pin a virtual thread.
 */
public final class LocalSession {

    private final ClientStream stream;
    private final SqlThreads threads;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    // Guarded by this.
    private boolean running;
    private boolean ending;

    private interface Request {
        void run() throws IOException;
    }

    public LocalSession(ClientStream stream, SqlThreads threads) {
        this.stream = stream;
        this.threads = threads;
    }

    /** Runs the statements that are small, and starts the others without waiting for them. */
    void run(List<Step> steps, ReadOptions reading, @Nullable String key, LocalReply reply) {
        List<DriverStep> batch = new ArrayList<>(steps.size());
        for (Step step : steps) {
            batch.add(new DriverStep(when(step), new Statement(step.sql(), step.values(), Map.of())));
        }
        Optional<ClientStream.Remainder> remainder;
        try {
            remainder = stream.runAtOnce(batch, reading, key, reply);
        } catch (IOException e) {
            return; // the reply was cut off, as its reader will find
        } catch (RuntimeException e) {
            reply.end(stream.error(e), stream.transactionStatus());
            return;
        }
        if (remainder.isEmpty()) {
            reply.end(null, stream.transactionStatus());
            return;
        }
        long heapBytes = batch.stream()
                .map(DriverStep::statement)
                .mapToLong(HeapCost::of)
                .sum();
        submit(reply, withHeap(heapBytes, reading, remainder.get()::run));
    }

    private static DriverStep.When when(Step step) {
        return switch (step.when()) {
            case ALWAYS -> DriverStep.When.ALWAYS;
            case AFTER_SUCCESS -> DriverStep.When.AFTER_SUCCESS;
            case AFTER_FAILURE -> DriverStep.When.AFTER_FAILURE;
        };
    }

    /** Sends the columns of a statement to the reply, without running the statement. */
    void describe(String sql, ReadOptions reading, LocalReply reply) {
        submit(reply, withHeap(HeapCost.ofSql(sql), reading, () -> stream.describe(sql, reading, reply)));
    }

    private static Request withHeap(long bytes, ReadOptions reading, Request request) {
        return () -> {
            try (HeapBudget.Claim heap = HeapBudget.OF_PROCESS.claim()) {
                heap.add(bytes, reading.timeout());
                request.run();
            }
        };
    }

    private void submit(LocalReply reply, Request request) {
        synchronized (this) {
            running = true;
        }
        reply.handOverInBatches();
        threads.run(() -> answer(reply, request));
    }

    private void answer(LocalReply reply, Request request) {
        HranaError refusal = null;
        try {
            request.run();
        } catch (IOException e) {
            stream.cancel(); // the program stopped reading, and will end the session
        } catch (RuntimeException e) {
            refusal = stream.error(e);
        } catch (Error e) { // usually out of memory; the waiting program must be told
            refusal = stream.error(new IllegalStateException(e));
        }
        TransactionStatus status = stream.transactionStatus();
        boolean wasEnded;
        synchronized (this) {
            running = false;
            wasEnded = ending;
        }
        if (wasEnded) {
            finish();
        }
        reply.end(refusal, status);
    }

    private void finish() {
        try {
            stream.end();
        } finally {
            ended.complete(null); // or closing the connection would wait forever
        }
    }

    /** Cancels the running request. May be called from any thread. */
    void cancel() {
        stream.cancel();
    }

    /** Ends the session, and rolls back an open transaction. A request that is under way is cancelled. */
    CompletableFuture<Void> end() {
        boolean wasRunning;
        boolean wasEnding;
        synchronized (this) {
            wasRunning = running;
            wasEnding = ending;
            ending = true;
        }
        if (wasRunning) {
            // The request finishes the session. An earlier cancel() may have come before its statement started.
            stream.abandon();
        } else if (!wasEnding) {
            endIdle();
        }
        return ended;
    }

    private void endIdle() {
        if (stream.isInTransaction()) {
            threads.run(this::finish);
        } else {
            ended.complete(null);
        }
    }
}
