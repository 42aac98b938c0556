package io.lightraft.server.hrana;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.server.hrana.request.Batch;
import io.lightraft.server.hrana.request.Condition;
import io.lightraft.sql.Session;
import io.lightraft.sql.SqlEngine;
import io.lightraft.sql.StatementQueue;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.QueuedStatement;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.SqlTexts;
import io.lightraft.sql.text.TransactionControl.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.exc.JacksonIOException;

/**
 * Runs a Hrana batch: statements, each with a condition. Clients send a transaction as steps that each need only the
 * success of the one before, so these don't have to wait for answers:
 *
 * <pre>
 * BEGIN          INSERT …    INSERT …    COMMIT      ROLLBACK
 *                if ok(0)    if ok(1)    if ok(2)    if not ok(3)
 * └──────────────── one write ─────────────────┘
 * </pre>
 */
final class BatchRun implements Condition.Progress {

    private final ClientStream stream;
    private final Session session;
    private final List<? extends BatchStep> steps;
    private final StepSink sink;
    private final BitSet succeeded = new BitSet();

    /** How many of the first steps {@link #runStepsAtOnce} has run. */
    private int finished;

    BatchRun(ClientStream stream, Batch batch, StepSink sink) {
        this(stream, JsonStep.allOf(stream, batch), sink);
    }

    BatchRun(ClientStream stream, List<? extends BatchStep> steps, StepSink sink) {
        this.steps = steps;
        this.stream = stream;
        this.sink = sink;
        session = stream.session;
    }

    @Override
    public boolean succeeded(int step) {
        return succeeded.get(step);
    }

    @Override
    public boolean isAutocommit() {
        return !session.isInTransaction();
    }

    /**
     * Runs a statement, or BEGIN and a statement, as far as {@link SqlEngine#tryRunAtOnce} can. If that returns false,
     * {@link #runSteps} must follow. Longer batches are left to it entirely, as it may run their steps together.
     */
    boolean runStepsAtOnce() throws IOException {
        if (steps.size() > 2 || (steps.size() == 2 && !isKnownBegin(steps.get(0)))) {
            return false;
        }
        while (finished < steps.size() && new QueuedStep(finished).tryRunAtOnce()) {
            finished++;
        }
        return finished == steps.size();
    }

    private static boolean isKnownBegin(BatchStep step) {
        SqlText text = SqlTexts.cached(step.statement().sql());
        return text != null && text.control().isBegin();
    }

    void runSteps() throws IOException {
        List<QueuedStep> queued = new ArrayList<>(steps.size());
        for (int i = finished; i < steps.size(); i++) {
            queued.add(new QueuedStep(i));
        }
        if (finished == 0 && mayGroup(queued)) {
            new StatementQueue(stream.engine, session, stream.options()::reading).runAll(queued);
        } else {
            for (QueuedStep step : queued) {
                step.runAlone();
            }
        }
    }

    /** Whether any steps could run together. BEGIN and a single statement can't, but a key has to cover both. */
    private boolean mayGroup(List<QueuedStep> queued) {
        for (int i = 1; i < steps.size(); i++) {
            boolean followsBegin = i == 1 && queued.get(0).isBegin() && !stream.hasKey();
            if (steps.get(i).followsSuccess(i) && !followsBegin) {
                return true;
            }
        }
        return false;
    }

    /** A step, which passes its answer on to the sink. */
    private final class QueuedStep implements QueuedStatement {

        private final int index;
        private final BatchStep step;
        private @Nullable Statement given;
        private @Nullable ParsedStatement parsed;
        private boolean answered;

        QueuedStep(int index) {
            this.index = index;
            step = steps.get(index);
        }

        void runAlone() throws IOException {
            try {
                if (takeTurn()) {
                    stream.engine.run(session, given(), stream.options().reading(), this);
                }
            } catch (RuntimeException | OutOfMemoryError e) {
                if (answered) {
                    throw e;
                }
                report(e);
            }
        }

        boolean tryRunAtOnce() throws IOException {
            try {
                return step.isDue(index, BatchRun.this)
                        && stream.engine.tryRunAtOnce(
                                session, given(), stream.options().reading(), this);
            } catch (ReplicaException e) {
                return false; // it is thrown again when the step runs the usual way
            }
        }

        boolean isBegin() {
            return isValid() && parsed().control().isBegin();
        }

        @Override
        public ParsedStatement parsed() {
            if (parsed == null) {
                parsed = ClientStream.parse(given());
            }
            return parsed;
        }

        @Override
        public Statement given() {
            if (given == null) {
                given = step.statement();
            }
            return given;
        }

        @Override
        public Dependency dependency() {
            return step.followsSuccess(index) && isValid() ? Dependency.SUCCESS : Dependency.ANSWER;
        }

        private boolean isValid() {
            try {
                parsed();
                return true;
            } catch (HranaException e) {
                return false; // it is thrown again when the step's turn comes
            }
        }

        @Override
        public boolean takeTurn() throws IOException {
            if (!step.isDue(index, BatchRun.this)) {
                return false;
            }
            if (parsed().control().kind() == Kind.ROLLBACK && stream.isInTransaction() && isAutocommit()) {
                nothing(); // a failure has already rolled the transaction back
                return false;
            }
            return true;
        }

        @Override
        public void columns(List<Column> columns) throws IOException {
            sink.columns(index, columns);
        }

        @Override
        public void row(@Nullable Object[] values) throws IOException {
            if (step.wantsRows()) {
                sink.row(values);
            }
        }

        @Override
        public void endOfRows() throws IOException {
            done(session.rowsAffected());
        }

        @Override
        public void changed(long rowsAffected, long lastInsertRowid) throws IOException {
            sink.columns(index, List.of());
            done(rowsAffected);
        }

        private void done(long rowsAffected) throws IOException {
            stream.succeeded(parsed().control());
            SqlHead head = parsed().text().head();
            Long insertedRowid = head.inserts() ? session.lastInsertRowid() : null;
            sink.done(head.countsRows() ? rowsAffected : 0, insertedRowid);
            succeeded.set(index);
            answered = true;
        }

        @Override
        public void failed(int code, String message) throws IOException {
            sink.failed(index, HranaError.of(code, message));
            answered = true;
        }

        @Override
        public boolean report(Throwable thrown) throws IOException {
            if (thrown instanceof JacksonIOException e) {
                throw e.getCause(); // the client is gone
            }
            if (thrown instanceof RuntimeException e) {
                sink.failed(index, stream.error(e));
            } else {
                String message =
                        "outcome unknown: " + thrown.getMessage() + ". Check what was applied before retrying.";
                sink.failed(index, HranaError.unknown(message));
            }
            return true;
        }
    }
}
