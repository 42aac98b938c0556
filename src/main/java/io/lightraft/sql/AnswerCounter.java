package io.lightraft.sql;

import io.lightraft.sql.RequestLog.Outcome;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.SqlErrors;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the answers to a plan's statements, and passes one answer per SQL string on to a sink. That is the answer of
 * the string's last statement, or of its first failed one, which ends the string. Confined to one request.
 */
final class AnswerCounter implements ResultSink {

    private static final ResultSink UNWANTED = (code, message) -> {};

    private final ResultSink sink;
    private final StatementPlan plan;
    private int next;
    private int last;
    private Outcome outcome = Outcome.DONE;
    private boolean ownFailure;
    private boolean lastFailed;

    AnswerCounter(ResultSink sink, StatementPlan plan) {
        this.sink = sink;
        this.plan = plan;
    }

    /** The index in the plan of the statement whose answer comes next. */
    int next() {
        return next;
    }

    /** The index of the statement that was answered last. */
    int last() {
        return last;
    }

    boolean lastFailed() {
        return lastFailed;
    }

    /** The outcome of the last failed statement, or {@code DONE} if none failed. */
    Outcome outcome() {
        return outcome;
    }

    /** Whether a statement failed with one of Lightraft's own errors, not one of SQLite's. */
    boolean hasOwnFailure() {
        return ownFailure;
    }

    private ResultSink wanted() {
        return plan.answersString(next) ? sink : UNWANTED;
    }

    private void succeeded() {
        lastFailed = false;
        last = next++;
    }

    @Override
    public void columns(List<Column> columns) throws IOException {
        wanted().columns(columns);
    }

    @Override
    public void row(@Nullable Object[] values) throws IOException {
        wanted().row(values);
    }

    @Override
    public void endOfRows() throws IOException {
        wanted().endOfRows();
        succeeded();
    }

    @Override
    public void changed(long rowsAffected, long lastInsertRowid) throws IOException {
        wanted().changed(rowsAffected, lastInsertRowid);
        succeeded();
    }

    @Override
    public void failed(int code, String message) throws IOException {
        lastFailed = true;
        last = next;
        next = plan.endOfString(next);
        outcome = Outcome.of(code);
        ownFailure |= SqlErrors.isOfLightraft(code);
        sink.failed(code, message);
    }
}
