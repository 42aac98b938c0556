package io.lightraft.server.hrana;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.server.hrana.request.Batch;
import io.lightraft.server.hrana.request.Condition;
import io.lightraft.sql.ParsedRequest;
import io.lightraft.sql.ParsedStatement;
import io.lightraft.sql.Session;
import io.lightraft.sql.SqlEngine;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.TransactionControl.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.exc.JacksonIOException;

/**
 * Runs a Hrana batch: statements, each with a condition. Steps whose only condition is that the previous step succeeded
 * go to the engine together:
 *
 * <pre>
 * BEGIN          INSERT …    INSERT …    COMMIT      ROLLBACK
 *                if ok(0)    if ok(1)    if ok(2)    if not ok(3)
 * └──────────────── one write ─────────────────┘
 * </pre>
 */
final class BatchRun implements Condition.Progress {

    private final SqlEngine engine;
    private final ClientStream stream;
    private final Session session;
    private final @Nullable IdempotencyHeader key;
    private final List<Batch.Step> steps;
    private final StepSink sink;
    private final BitSet succeeded = new BitSet();

    BatchRun(ClientStream stream, @Nullable IdempotencyHeader key, Batch batch, StepSink sink) {
        this.stream = stream;
        this.key = key;
        this.sink = sink;
        engine = stream.engine;
        session = stream.session;
        steps = batch.steps();
    }

    @Override
    public boolean succeeded(int step) {
        return succeeded.get(step);
    }

    @Override
    public boolean isAutocommit() {
        return !session.isInTransaction();
    }

    void runSteps() throws IOException {
        int next = 0;
        while (next < steps.size()) {
            Condition condition = steps.get(next).condition();
            next = condition == null || condition.holds(this) ? runFrom(next) : next + 1;
        }
    }

    /** Runs a step and the steps chained to it. Returns the index of the first step that has not been answered. */
    private int runFrom(int begin) throws IOException {
        StepAnswers answers = new StepAnswers(begin);
        try {
            List<ParsedStatement> statements = chain(begin);
            answers.statements = statements;
            Kind first = statements.get(0).control().kind();
            boolean ofTransaction = session.isInTransaction() || first == Kind.COMMIT || first == Kind.ROLLBACK;
            if (first == Kind.ROLLBACK && stream.isInTransaction() && isAutocommit()) {
                answers.nothing(); // a failure has already rolled the transaction back
            } else if (key != null && !ofTransaction) {
                runOnce(key, statements, answers);
            } else {
                boolean commits = statements.stream()
                        .anyMatch(statement -> statement.control().kind() == Kind.COMMIT);
                session.commitOnce(key != null && commits ? key.take() : null);
                try {
                    engine.runLines(session, List.of(statements), stream.options.reading(), answers);
                } finally {
                    session.commitOnce(null);
                }
            }
        } catch (JacksonIOException e) {
            throw e.getCause(); // the client is gone
        } catch (RuntimeException e) {
            answers.failed(stream.error(e));
        } catch (OutOfMemoryError e) { // for example from a long result, after the commit
            answers.failed(HranaError.unknown("outcome unknown: " + e.getMessage() + ". Look what was done."));
        }
        return answers.step;
    }

    /** Returns the statement of a step, and those of the next steps that only depend on their predecessor's success. */
    private List<ParsedStatement> chain(int first) {
        List<ParsedStatement> statements = new ArrayList<>();
        statements.add(stream.statement(steps.get(first).stmt()));
        for (int i = first + 1;
                i < steps.size() && new Condition.Ok(i - 1).equals(steps.get(i).condition());
                i++) {
            try {
                statements.add(stream.statement(steps.get(i).stmt()));
            } catch (HranaException e) {
                break; // the error is reported when that step's turn comes
            }
        }
        return statements;
    }

    /** Runs a write with an idempotency key. The key covers the texts as they were sent, without BEGIN and COMMIT. */
    private void runOnce(IdempotencyHeader header, List<ParsedStatement> statements, StepAnswers answers)
            throws IOException {
        int last = statements.size() - 1;
        boolean transaction = last > 1
                && statements.get(0).control().isBegin()
                && statements.get(last).control().kind() == Kind.COMMIT;
        if (last > 0 && !transaction) {
            throw IdempotencyHeader.notOneWrite();
        }
        WriteOptions options = stream.options.writing(transaction, header.take());
        if (transaction) {
            answers.nothing();
        }
        try {
            List<ParsedStatement> writes = transaction ? statements.subList(1, last) : statements;
            List<Statement> given = steps.subList(answers.step, answers.step + writes.size()).stream()
                    .map(step -> stream.given(step.stmt()))
                    .toList();
            engine.execute(session, new ParsedRequest(given, writes), options, answers);
        } catch (ReplicaException.OutcomeUnknown e) {
            throw ReplicaException.OutcomeUnknown.withKey();
        }
        if (transaction && succeeded(answers.step - 1)) {
            answers.nothing();
        }
    }

    /** Passes the engine's results on to the sink, as results of the steps. */
    private final class StepAnswers implements ResultSink {

        private final int first;
        private int step;
        private List<ParsedStatement> statements = List.of();

        StepAnswers(int first) {
            this.first = first;
            step = first;
        }

        @Override
        public void columns(List<Column> columns) throws IOException {
            sink.columns(step, columns);
        }

        @Override
        public void row(@Nullable Object[] values) throws IOException {
            if (steps.get(step).stmt().wantsRows()) {
                sink.row(values);
            }
        }

        @Override
        public void endOfRows() throws IOException {
            done(session.rowsAffected());
        }

        @Override
        public void changed(long rowsAffected, long lastInsertRowid) throws IOException {
            sink.columns(step, List.of());
            done(rowsAffected);
        }

        private void done(long rowsAffected) throws IOException {
            ParsedStatement statement = statements.get(step - first);
            stream.succeeded(statement.control());
            SqlHead head = statement.text().head();
            boolean inserts = head.verb().equals("INSERT") || head.verb().equals("REPLACE");
            succeeded.set(step++);
            sink.done(head.countsRows() ? rowsAffected : 0, inserts ? session.lastInsertRowid() : null);
        }

        @Override
        public void failed(int code, String message) throws IOException {
            failed(HranaError.of(code, message));
        }

        private void failed(HranaError error) throws IOException {
            sink.failed(step++, error);
        }
    }
}
