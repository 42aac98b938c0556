package io.lightraft.embedded;

import io.lightraft.jdbc.hrana.Step;
import io.lightraft.server.hrana.BatchStep;
import io.lightraft.server.hrana.ClientStream;
import io.lightraft.server.hrana.HranaError;
import io.lightraft.server.hrana.request.Condition;
import io.lightraft.sql.SqlEngine;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.command.Statement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One of the application's sessions on the node. It takes one request at a time, and runs it on the node's threads,
 * because SQLite may need a larger stack than the program's thread has, and would pin a virtual thread.
 */
final class LocalSession {

    private final ClientStream stream;
    private final SqlThreads threads;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private boolean running;
    private boolean ending;

    private interface Request {
        void run() throws IOException;
    }

    LocalSession(SqlEngine engine, SqlThreads threads) {
        this.threads = threads;
        stream = new ClientStream(engine, "this application");
    }

    /** Starts running statements, and returns without waiting for them. */
    void run(List<Step> steps, ReadOptions reading, @Nullable String key, LocalReply reply) {
        submit(reply, () -> {
            List<BatchStep> batch = new ArrayList<>(steps.size());
            for (Step step : steps) {
                batch.add(new BatchStep(condition(step.when(), batch.size() - 1), () -> statement(step), true));
            }
            stream.run(batch, reading, key, reply);
        });
    }

    private Statement statement(Step step) {
        List<@Nullable Object> values = new ArrayList<>(step.values());
        values.replaceAll(value -> value instanceof Double number && number.isNaN() ? null : value);
        Integer stored = step.storedId();
        return new Statement(stored == null ? step.sql() : stream.text(null, stored), values, Map.of());
    }

    private static @Nullable Condition condition(Step.When when, int before) {
        return switch (when) {
            case ALWAYS -> null;
            case AFTER_SUCCESS -> new Condition.Ok(before);
            case AFTER_FAILURE -> new Condition.Not(new Condition.Ok(before));
            case OUTSIDE_TRANSACTION -> new Condition.IsAutocommit();
        };
    }

    /** Sends the columns of a statement to the reply, without running the statement. */
    void describe(String sql, ReadOptions reading, LocalReply reply) {
        submit(reply, () -> {
            try {
                reply.columns(0, stream.describe(sql, reading).columns());
                reply.done(0, null);
            } catch (RuntimeException e) {
                reply.failed(0, stream.error(e));
            }
        });
    }

    private void submit(LocalReply reply, Request request) {
        synchronized (this) {
            running = true;
        }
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
        boolean last;
        synchronized (this) {
            running = false;
            last = ending;
        }
        if (last) {
            finish();
        }
        reply.end(refusal);
    }

    private void finish() {
        stream.end();
        ended.complete(null);
    }

    void store(int id, String sql) {
        stream.store(id, sql);
    }

    /** Cancels the running request. May be called from any thread. */
    void cancel() {
        stream.cancel();
    }

    /** Ends the session, and rolls back an open transaction. A request that is under way is cancelled. */
    CompletableFuture<Void> end() {
        boolean busy;
        boolean now;
        synchronized (this) {
            busy = running;
            now = !running && !ending;
            ending = true;
        }
        if (busy) {
            stream.abandon(); // an earlier cancel() may have come before the statement started
        }
        if (now && stream.isInTransaction()) {
            threads.run(this::finish);
        } else if (now) {
            ended.complete(null);
        }
        return ended;
    }
}
