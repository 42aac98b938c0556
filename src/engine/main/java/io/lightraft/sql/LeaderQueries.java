package io.lightraft.sql;

import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.StatementResult.Failed;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.Step;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.TransactionClient;
import io.lightraft.sql.transaction.client.ClientTransaction;
import io.lightraft.sql.transaction.protocol.TransactionReply;
import io.lightraft.sql.transaction.protocol.TransactionRequest.RowLocking;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs a query on the leader, for a node that lags behind. It is all that a READ COMMITTED transaction does there, so it
 * takes no lock, and waits only for the writes to its tables. Thread-safe.
 */
final class LeaderQueries {

    private static final Failed CANCELLED = new Failed(SqlErrors.INTERRUPT, "interrupted");

    /** As many as a node runs by itself. The leader's other slots are left to real transactions. */
    private static final int MAX_AT_ONCE = 32;

    private final Semaphore running = new Semaphore(MAX_AT_ONCE, /* fair= */ true);
    private final TransactionClient client;

    LeaderQueries(TransactionClient client) {
        this.client = client;
    }

    /** Several queries need one snapshot, and other reads describe this node's own file. */
    boolean canRun(Step step) {
        return step.statements().size() == 1 && step.statements().get(0).kind() == SqlText.Kind.READ;
    }

    /**
     * Returns false if it has answered nothing, as when the leader has changed, has no room for a transaction, or has other
     * users than this node.
     */
    boolean tryRun(RequestContext call, ParsedStatement query, Settings settings, AnswerCounter answers)
            throws IOException {
        try {
            if (!running.tryAcquire(call.deadline().remaining().toNanos(), TimeUnit.NANOSECONDS)) {
                return false;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        try {
            return run(call, query, settings, answers);
        } finally {
            running.release();
        }
    }

    private boolean run(RequestContext call, ParsedStatement query, Settings settings, AnswerCounter answers)
            throws IOException {
        Session session = call.session();
        Statement statement = query.forSqlite(settings);
        ClientTransaction transaction = client.open(session.values(), session::user);
        transaction.lockRows(RowLocking.ON);
        transaction.beginOnlyIfAdmittedBy(client.admissionDigest());
        transaction.applyTimeoutTo(call.timeoutScope());
        AtomicBoolean isCancelled = new AtomicBoolean();
        session.setCanceller(() -> {
            isCancelled.set(true);
            transaction.close();
        });
        try {
            TransactionReply reply = transaction.run(List.of(statement), true, call.deadline(), call.work());
            List<StatementResult> results = session.meter().ran(reply.results());
            if (results.isEmpty() && !isCancelled.get()) {
                return false;
            }
            StatementResult result = results.isEmpty() ? CANCELLED : results.get(0);
            if (reply.status() == TransactionReply.Status.OPEN
                    && result instanceof Failed failed
                    && failed.code() == SqlErrors.TOO_BIG) {
                endPages(PagedResults.stream(call, transaction, statement, answers), session, answers);
            } else {
                session.deliver(query, result instanceof Failed failed ? asOfRead(failed, session) : result, answers);
            }
            return true;
        } finally {
            session.setCanceller(null);
            transaction.close();
        }
    }

    /** The leader words a timeout for a transaction, and doesn't know the user's limits. */
    private static Failed asOfRead(Failed failed, Session session) {
        return failed.code() == SqlErrors.TIMED_OUT
                ? new Failed(failed.code(), session.limits().explain(ReaderLease.TIMED_OUT))
                : failed;
    }

    private static void endPages(TransactionReply last, Session session, AnswerCounter answers) throws IOException {
        if (last.results().isEmpty()) {
            answers.failed(SqlErrors.NOT_DONE, "the query was ended: " + last.message() + ". Try again.");
        } else if (last.results().get(0) instanceof Failed failed) {
            answers.failed(failed.code(), asOfRead(failed, session).message());
        } else {
            answers.endOfRows();
        }
    }
}
