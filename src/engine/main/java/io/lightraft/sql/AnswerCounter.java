package io.lightraft.sql;

import io.lightraft.sql.RequestLog.Outcome;
import io.lightraft.sql.api.ForwardingSink;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.plan.StatementPlan;
import java.io.IOException;
import java.util.function.IntUnaryOperator;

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

    /** Creates a counter for statements that were each sent as a string of their own. */
    AnswerCounter(ResultSink sink) {
        this.sink = sink;
        endOfString = statement -> statement + 1;
    }

    AnswerCounter(ResultSink sink, StatementPlan plan) {
        this.sink = sink;
        endOfString = plan::endOfString;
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
    protected void answered() {
        lastFailed = false;
        last = next++;
    }

    @Override
    public void failed(int code, String message) throws IOException {
        lastFailed = true;
        last = next;
        next = endOfString.applyAsInt(next);
        outcome = Outcome.of(code);
        ownFailure |= SqlErrors.isOfLightraft(code);
        sink.failed(code, message);
    }
}
