package io.lightraft.embedded;

import io.lightraft.jdbc.hrana.Column;
import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.hrana.LocalNode;
import io.lightraft.jdbc.hrana.ServerError;
import io.lightraft.jdbc.hrana.Step;
import io.lightraft.server.hrana.ClientStream;
import io.lightraft.server.hrana.HranaError;
import io.lightraft.server.hrana.StepSink;
import io.lightraft.server.hrana.request.Batch;
import io.lightraft.server.hrana.request.Condition;
import io.lightraft.server.hrana.request.Stmt;
import io.lightraft.server.hrana.request.Value;
import io.lightraft.sql.SqlEngine;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects the JDBC driver to the node in this process: passes the driver's requests to the node's Hrana streams, without
 * HTTP or JSON.
 */
final class EmbeddedDriverNode implements LocalNode {

    private final Supplier<@Nullable SqlEngine> engine;
    private final SqlThreads threads;
    private final NodeReadiness readiness;
    private final BooleanSupplier changesSchema;

    /**
     * Creates the driver's view of the node.
     *
     * @param engine supplies the node's SQL engine, or null while the node is not running
     * @param changesSchema whether the application is changing its schema right now
     */
    EmbeddedDriverNode(
            Supplier<@Nullable SqlEngine> engine,
            SqlThreads threads,
            NodeReadiness readiness,
            BooleanSupplier changesSchema) {
        this.changesSchema = changesSchema;
        this.engine = engine;
        this.threads = threads;
        this.readiness = readiness;
    }

    @Override
    public @Nullable String awaitReady(boolean anew, Deadline deadline) {
        if (anew) {
            readiness.invalidate();
        }
        return readiness.await(Duration.ofMillis(deadline.remainingMillis()));
    }

    @Override
    public boolean changesSchema() {
        return changesSchema.getAsBoolean();
    }

    @Override
    public @Nullable Session open() {
        SqlEngine now = engine.get();
        return now == null ? null : new Stream(now);
    }

    private static ReadOptions reading(String level, long timeoutMillis) {
        ReadLevel fresh = ReadLevel.valueOf(level.toUpperCase(Locale.ROOT));
        return timeoutMillis == 0
                ? new ReadOptions(fresh, null, ReadOptions.DEFAULT.timeout(), false)
                : new ReadOptions(fresh, null, Duration.ofMillis(timeoutMillis), true);
    }

    private static Batch batch(List<Step> steps) {
        List<Batch.Step> batch = new ArrayList<>(steps.size());
        for (Step step : steps) {
            List<Value> values = new ArrayList<>(step.values().size());
            for (Object value : step.values()) {
                values.add(Value.ofProgram(value instanceof Double number && number.isNaN() ? null : value));
            }
            Integer stored = step.storedId();
            Stmt stmt = new Stmt(stored == null ? step.sql() : null, stored, values, List.of(), null);
            batch.add(new Batch.Step(condition(step.when(), batch.size() - 1), stmt));
        }
        return new Batch(batch);
    }

    private static @Nullable Condition condition(Step.When when, int before) {
        return switch (when) {
            case ALWAYS -> null;
            case AFTER_SUCCESS -> new Condition.Ok(before);
            case AFTER_FAILURE -> new Condition.Not(new Condition.Ok(before));
            case OUTSIDE_TRANSACTION -> new Condition.IsAutocommit();
        };
    }

    private static ServerError error(HranaError error) {
        return new ServerError(error.message(), error.code(), error.extendedCode());
    }

    private static List<Column> columns(List<io.lightraft.sql.command.Column> columns) {
        return columns.stream()
                .map(column -> new Column(column.name(), column.declaredType(), column.table()))
                .toList();
    }

    private interface Request {
        void run() throws IOException;
    }

    /** One of the application's sessions on the node. */
    private final class Stream implements Session {

        private final ClientStream stream;
        private boolean running;
        private boolean ending;
        private final CompletableFuture<Void> ended = new CompletableFuture<>();

        Stream(SqlEngine engine) {
            stream = new ClientStream(engine, "this application");
        }

        private void submit(Sink sink, Request request) {
            synchronized (this) {
                running = true;
            }
            threads.run(() -> answer(sink, request));
        }

        private void answer(Sink sink, Request request) {
            ServerError refusal = null;
            try {
                request.run();
            } catch (IOException e) {
                stream.cancel(); // the program stopped reading, and will end the session
            } catch (RuntimeException e) {
                refusal = error(stream.error(e));
            } catch (Error e) { // usually out of memory; the waiting program must be told
                refusal = error(stream.error(new IllegalStateException(e)));
            }
            free();
            sink.end(refusal);
        }

        private void free() {
            boolean last;
            synchronized (this) {
                running = false;
                last = ending;
            }
            if (last) {
                finish();
            }
        }

        private void finish() {
            stream.end();
            ended.complete(null);
        }

        @Override
        public void run(List<Step> steps, String level, long timeoutMillis, @Nullable String key, Sink sink) {
            submit(sink, () -> stream.run(batch(steps), reading(level, timeoutMillis), key, new Steps(sink)));
        }

        @Override
        public void describe(String sql, String level, long timeoutMillis, Sink sink) {
            submit(sink, () -> {
                try {
                    sink.columns(
                            0,
                            columns(stream.describe(sql, reading(level, timeoutMillis))
                                    .columns()));
                    sink.done(0, null);
                } catch (RuntimeException e) {
                    sink.failed(0, error(stream.error(e)));
                }
            });
        }

        @Override
        public void store(int id, String sql) {
            stream.store(id, sql);
        }

        @Override
        public void cancel() {
            stream.cancel();
        }

        @Override
        public CompletableFuture<Void> end() {
            boolean now;
            synchronized (this) {
                now = !running && !ending;
                ending = true;
            }
            if (now && stream.isInTransaction()) {
                threads.run(this::finish);
            } else if (now) {
                ended.complete(null);
            }
            return ended;
        }
    }

    /** Translates the node's answers into the driver's types. */
    private record Steps(LocalNode.Sink sink) implements StepSink {

        @Override
        public void columns(int step, List<io.lightraft.sql.command.Column> columns) throws IOException {
            sink.columns(step, EmbeddedDriverNode.columns(columns));
        }

        @Override
        public void row(@Nullable Object[] values) throws IOException {
            sink.row(values);
        }

        @Override
        public void done(long rowsAffected, @Nullable Long insertedRowid) throws IOException {
            sink.done(rowsAffected, insertedRowid);
        }

        @Override
        public void failed(int step, HranaError error) throws IOException {
            sink.failed(step, EmbeddedDriverNode.error(error));
        }
    }
}
