package io.lightraft.sql;

import io.lightraft.sql.api.Description;
import io.lightraft.sql.api.ForwardingSink;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.plan.ParsedRequest;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.QueuedStatement;
import io.lightraft.sql.schema.SqlDialect;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Forwards to a real engine, records the options that it gets, and lets a test step in around each call. It is for what
 * neither SQL nor a fault of {@link SingleNode} can bring about or show.
 */
public final class HookedEngine implements SqlEngine {

    /** Runs in place of each call that runs statements. */
    public interface Hook {
        void around(Call call) throws IOException;
    }

    /** A call of the real engine. */
    public interface Call {

        /** Makes the call. Before each row is passed on, {@code beforeRow} gets its number in its result, from 1. */
        void run(LongConsumer beforeRow) throws IOException;

        default void run() throws IOException {
            run(number -> {});
        }
    }

    /** The options of all calls but {@link #execute} and {@link #describe}, in order. */
    public final List<ReadOptions> readOptions = new CopyOnWriteArrayList<>();

    /** The options of the calls of {@link #execute}, in order. */
    public final List<WriteOptions> writeOptions = new CopyOnWriteArrayList<>();

    private final SqlEngine engine;
    private volatile Hook hook = Call::run;

    public HookedEngine(SqlEngine engine) {
        this.engine = engine;
    }

    public void hook(Hook newHook) {
        hook = newHook;
    }

    /** Sets a hook that opens the returned latch once a call has ended, in whatever way. */
    public CountDownLatch endOfCall() {
        CountDownLatch ended = new CountDownLatch(1);
        hook(call -> {
            try {
                call.run();
            } finally {
                ended.countDown();
            }
        });
        return ended;
    }

    /** Removes the hook, and forgets the options. */
    public void reset() {
        hook = Call::run;
        readOptions.clear();
        writeOptions.clear();
    }

    public ReadOptions lastReadOptions() {
        return readOptions.get(readOptions.size() - 1);
    }

    public WriteOptions lastWriteOptions() {
        return writeOptions.get(writeOptions.size() - 1);
    }

    @Override
    public void run(Session session, Statement statement, ReadOptions options, ResultSink sink) throws IOException {
        readOptions.add(options);
        hook.around(beforeRow -> engine.run(session, statement, options, new WatchedSink(sink, beforeRow)));
    }

    @Override
    public void runQueued(Session session, Collection<QueuedStatement> queue, ReadOptions options, ResultSink sink)
            throws IOException {
        readOptions.add(options);
        hook.around(beforeRow -> engine.runQueued(session, queue, options, new WatchedSink(sink, beforeRow)));
    }

    @Override
    public void query(Session session, ParsedRequest request, ReadOptions options, ResultSink sink) throws IOException {
        readOptions.add(options);
        hook.around(beforeRow -> engine.query(session, request, options, new WatchedSink(sink, beforeRow)));
    }

    @Override
    public void execute(Session session, ParsedRequest request, WriteOptions options, ResultSink sink)
            throws IOException {
        writeOptions.add(options);
        hook.around(beforeRow -> engine.execute(session, request, options, new WatchedSink(sink, beforeRow)));
    }

    @Override
    public Description describe(Session session, ParsedStatement statement, ReadOptions options) throws IOException {
        return engine.describe(session, statement, options);
    }

    @Override
    public Optional<SqlDialect> dialect() {
        return engine.dialect();
    }

    @Override
    public void awaitSchema(ReadOptions options) {
        engine.awaitSchema(options);
    }

    @Override
    public void close(Session session) {
        engine.close(session);
    }

    private static final class WatchedSink extends ForwardingSink {

        private final ResultSink sink;
        private final LongConsumer beforeRow;
        private long rows;

        WatchedSink(ResultSink sink, LongConsumer beforeRow) {
            this.sink = sink;
            this.beforeRow = beforeRow;
        }

        @Override
        public void columns(List<Column> columns) throws IOException {
            rows = 0;
            sink.columns(columns);
        }

        @Override
        public void row(@Nullable Object[] values) throws IOException {
            beforeRow.accept(++rows);
            sink.row(values);
        }

        @Override
        protected ResultSink target() {
            return sink;
        }
    }
}
