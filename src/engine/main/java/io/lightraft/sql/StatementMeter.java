package io.lightraft.sql;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.TimedResults;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.stats.StatementStats;
import java.io.IOException;
import java.util.List;

/**
 * Measures statements that run together, for the {@link StatementStats}. Whoever runs one of them reports how long that
 * took. The rest of their time was spent waiting, and they share it equally. Confined to one request.
 */
final class StatementMeter {

    /** Ignores what it is told. */
    static final StatementMeter NONE = new StatementMeter(List.of(), 0);

    private enum Status {
        NOT_RUN,
        CALLED,
        /** It may be no SQL at all, such as a password in the wrong place, so its text must not be kept. */
        INVALID
    }

    private static final class Call {
        Status status = Status.NOT_RUN;
        long runningNanos;
        long rows;
    }

    private final List<ParsedStatement> statements;
    private final Call[] calls;

    /** The index of the first statement in the request, by which {@link AnswerCounter} knows it. */
    private final int first;

    /** The position in {@link #calls} of the statement whose answer comes next. */
    private int next;

    private StatementMeter(List<ParsedStatement> statements, int first) {
        this.statements = statements;
        this.first = first;
        calls = new Call[statements.size()];
        for (int i = 0; i < calls.length; i++) {
            calls[i] = new Call();
        }
    }

    /** Runs the statements that are to be answered next, and counts them. */
    static void measure(
            StatementStats stats,
            Session session,
            List<ParsedStatement> statements,
            AnswerCounter answers,
            Session.Body run)
            throws IOException {
        StatementMeter meter = new StatementMeter(statements, answers.next());
        session.useMeter(meter);
        answers.useMeter(meter);
        long startNanos = System.nanoTime() - session.waitedNanos();
        try {
            run.run();
        } catch (IOException | ReplicaException e) {
            meter.answered(answers.next(), 0); // such as a timeout, which has cost time like any call
            throw e;
        } finally {
            session.useMeter(NONE);
            answers.useMeter(NONE);
            session.addHeldUp(meter.addTo(stats, System.nanoTime() - session.waitedNanos() - startNanos));
        }
    }

    /** Notes that the statement with this index in the request has run for some time. */
    void ran(int index, long nanos) {
        if (isMeasured(index)) {
            calls[index - first].runningNanos += nanos;
        }
    }

    /** Notes the times of a command that began with the first unanswered statement. Returns its results. */
    List<StatementResult> ran(List<StatementResult> results) {
        long[] nanos = TimedResults.nanosOf(results);
        for (int i = 0; i < nanos.length; i++) {
            ran(first + Math.min(next + i, calls.length - 1), nanos[i]); // a DROP TABLE may come with a PRAGMA
        }
        return results;
    }

    void answered(int index, long rows) {
        end(index, Status.CALLED, rows);
    }

    void failed(int index, int code) {
        boolean isInvalid = SqlErrors.primary(code) == SqlErrors.ERROR || ErrorCode.general(code) == SqlErrors.REFUSED;
        end(index, isInvalid ? Status.INVALID : Status.CALLED, 0);
    }

    /** Notes which statement is answered next. A failure skips the rest of its SQL string. */
    void continueAt(int index) {
        if (isMeasured(index)) {
            next = index - first;
        }
    }

    private void end(int index, Status status, long rows) {
        if (isMeasured(index)) {
            calls[index - first].status = status;
            calls[index - first].rows = rows;
        }
    }

    private boolean isMeasured(int index) {
        return index >= first && index - first < calls.length;
    }

    /** Returns how much of the time was spent waiting. */
    private long addTo(StatementStats stats, long totalNanos) {
        long runningNanos = 0;
        int called = 0;
        for (Call call : calls) {
            runningNanos += call.runningNanos;
            called += call.status == Status.CALLED ? 1 : 0;
        }
        long waitingNanos = Math.max(0, totalNanos - runningNanos);
        for (int i = 0; i < calls.length; i++) {
            Call call = calls[i];
            if (call.status == Status.CALLED) {
                stats.addCall(statements.get(i).text(), call.runningNanos, waitingNanos / called, call.rows);
            }
        }
        return waitingNanos;
    }
}
