package io.lightraft.sql;

import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.api.UserLimits;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.Step;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.SqlTexts;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs small queries, and the BEGIN and COMMIT around them, on a thread that the node doesn't own. Such a thread may have
 * a small stack, be virtual, or be interrupted. So nothing here waits, runs the raft loop, opens a connection or loads a
 * schema: it uses only what earlier runs on the node's threads have left in the caches. Whatever else a statement needs,
 * it is left to those threads, before its client has seen anything of it. Thread-safe.
 */
final class QuickStatements {

    /** After this time a hand-over between threads no longer matters, and a virtual thread should free its carrier. */
    private static final Duration MAX_TIME = Duration.ofMillis(1);

    /** A larger result is better streamed. */
    private static final long MAX_BYTES = 64 << 10;

    private final Reads reads;
    private final ReaderPool readers;
    private final SessionTransactions transactions;
    private final RequestLog requests;
    private final LargeQueries largeQueries = new LargeQueries();

    QuickStatements(Reads reads, ReaderPool readers, SessionTransactions transactions, RequestLog requests) {
        this.reads = reads;
        this.readers = readers;
        this.transactions = transactions;
        this.requests = requests;
    }

    /** See {@link SqlEngine#tryRunAtOnce}. */
    boolean tryRun(Session session, Statement given, ReadOptions options, ResultSink sink) throws IOException {
        SqlText text = SqlTexts.cached(given.sql());
        if (text == null || session.hasKey() || session.wantsToOptimize() || session.limits() != UserLimits.NONE) {
            return false;
        }
        ParsedStatement statement = new ParsedStatement(
                        new Statement(text.sql(), given.positional(), given.named()), text)
                .within(readers.limits());
        return switch (statement.kind()) {
            case READ -> tryQuery(session, statement, options, sink);
            case CONTROL -> tryControl(session, statement, options, sink);
            default -> false;
        };
    }

    private boolean tryControl(Session session, ParsedStatement statement, ReadOptions options, ResultSink sink)
            throws IOException {
        if (!SessionTransactions.changesOnlySession(session, statement.control())) {
            return false;
        }
        requests.measure(session, List.of(statement), () -> {
            AnswerCounter answers = new AnswerCounter(sink);
            session.beginStep();
            transactions.control(reads.call(session, options), Step.of(statement), answers);
            return answers.outcome();
        });
        requests.statementStats().addCall(statement.text(), 0, 0, 0); // timing it would take longer than it has
        return true;
    }

    private boolean tryQuery(Session session, ParsedStatement query, ReadOptions options, ResultSink sink)
            throws IOException {
        long startNanos = System.nanoTime();
        OpenTransaction open = session.transaction();
        if (query.locks()
                || query.optimizes()
                || (open != null && !transactions.readsLocally(open, startNanos))
                || largeQueries.skips(query.text().sql())
                || !reads.mayReadAtOnce(session, options, query)) {
            return false;
        }
        ParsedStatement timed = transactions.starts.addTo(query, session);
        QuickResult result = readers.tryRead(session, timed.statement(), MAX_TIME, MAX_BYTES);
        if (!(result instanceof QuickResult.Rows rows)) {
            if (result == QuickResult.None.NOT_SMALL) {
                largeQueries.gaveUp(query.text().sql());
            }
            return false;
        }
        largeQueries.succeeded(query.text().sql());
        sink.columns(rows.columns());
        for (@Nullable Object[] row : rows.rows()) {
            sink.row(row);
        }
        sink.endOfRows();
        long endNanos = System.nanoTime();
        if (open != null) {
            open.markUsed(endNanos);
        }
        requests.addQuery(session, query, endNanos - startNanos, rows.rows().size());
        return true;
    }
}
