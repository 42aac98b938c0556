package io.lightraft.sql;

import io.lightraft.sql.RequestLog.Outcome;
import io.lightraft.sql.api.ForwardingSink;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.plan.StatementPlan;
import java.io.IOException;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the answers to a plan's statements, and passes one answer per SQL string on to a sink. That is the answer of
 * the string's last statement, or of its first failed one, which ends the string. Confined to one request.
 */
final class AnswerCounter extends ForwardingSink {

    private static final ResultSink UNWANTED = (code, message) -> {};

    private final ResultSink sink;
    private final IntUnaryOperator endOfString;
    private int next;
    private int last;
    private Outcome outcome = Outcome.DONE;
    private boolean ownFailure;
    private boolean lastFailed;
    private StatementMeter meter = StatementMeter.NONE;

    /** How many rows the current statement has returned or changed. */
    private long rows;

    /** Creates a counter for statements that were each sent as a string of their own. */
    AnswerCounter(ResultSink sink) {
        this.sink = sink;
        endOfString = statement -> statement + 1;
    }

    AnswerCounter(ResultSink sink, StatementPlan plan) {
        this.sink = sink;
        endOfString = plan::endOfString;
    }

    /** Sets who is told of the answers that follow. */
    void useMeter(StatementMeter newMeter) {
        meter = newMeter;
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

    /** Fails every statement before index {@code end} that has no answer yet. */
    void failUpTo(int end, int code, String message) throws IOException {
        while (next < end) {
            failed(code, message);
        }
    }

    @Override
    protected ResultSink target() {
        return endOfString.applyAsInt(next) == next + 1 ? sink : UNWANTED;
    }

    @Override
    public void row(@Nullable Object[] values) throws IOException {
        rows++;
        super.row(values);
    }

    @Override
    public void changed(long rowsAffected, long lastInsertRowid) throws IOException {
        rows = rowsAffected;
        super.changed(rowsAffected, lastInsertRowid);
    }

    @Override
    protected void answered() {
        meter.answered(next, rows);
        lastFailed = false;
        continueAt(next + 1);
    }

    private void continueAt(int index) {
        rows = 0;
        last = next;
        next = index;
        meter.continueAt(index);
    }

    @Override
    public void failed(int code, String message) throws IOException {
        meter.failed(next, code);
        lastFailed = true;
        continueAt(endOfString.applyAsInt(next));
        outcome = Outcome.of(code);
        ownFailure |= SqlErrors.isOfLightraft(code);
        sink.failed(code, message);
    }
}
