package io.lightraft.sql;

import io.lightraft.sql.api.ForwardingSink;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.plan.QueuedStatement;
import io.lightraft.sql.plan.StepPlanner;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Queue;
import java.util.function.Supplier;

/**
 * The statements of a session that have arrived and are not answered yet. The more of them wait, the more {@link
 * io.lightraft.sql.plan.StepPlanner} can send together; each is answered as if it had come alone. Confined to its session.
 */
public final class StatementQueue {

    private final SqlEngine engine;
    private final Session session;
    private final Supplier<ReadOptions> options;
    private final Queue<QueuedStatement> waiting = new ArrayDeque<>();
    private final ResultSink answers = new HeadSink();
    private int length;

    public StatementQueue(SqlEngine engine, Session session, Supplier<ReadOptions> options) {
        this.engine = engine;
        this.session = session;
        this.options = options;
    }

    public boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Adds the next statement of a stream of any length. Once a step's worth is waiting, all of them are run. */
    public void add(QueuedStatement statement) throws IOException {
        waiting.add(statement);
        length += statement.parsed().text().sql().length();
        if (StepPlanner.isFull(waiting.size(), length)) {
            flush();
        }
    }

    /** Runs statements that have all arrived, so that a transaction among them is planned whole, however long. */
    public void runAll(Collection<? extends QueuedStatement> statements) throws IOException {
        waiting.addAll(statements);
        flush();
    }

    /** Runs what is waiting. Call this before waiting for more. */
    public void flush() throws IOException {
        length = 0;
        while (!waiting.isEmpty()) {
            try {
                if (waiting.element().takeTurn()) {
                    engine.runQueued(session, waiting, options.get(), answers);
                } else {
                    waiting.remove();
                }
            } catch (RuntimeException | OutOfMemoryError e) {
                if (waiting.isEmpty() || !waiting.remove().report(e)) {
                    throw e;
                }
            }
        }
    }

    /** Passes each answer to the statement at the head, and takes that off once its answer is complete. */
    private final class HeadSink extends ForwardingSink {

        @Override
        protected ResultSink target() {
            return waiting.element();
        }

        @Override
        protected void answered() {
            waiting.remove();
        }
    }
}
