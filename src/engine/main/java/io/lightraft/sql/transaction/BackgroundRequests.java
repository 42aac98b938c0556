package io.lightraft.sql.transaction;

import io.lightraft.sql.analysis.AnalyzedSchema;
import io.lightraft.sql.analysis.StatementAnalyzer;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.transaction.outcome.EndReason;
import io.lightraft.sql.transaction.protocol.TransactionReply;
import io.lightraft.sql.transaction.protocol.TransactionRequest;
import io.lightraft.sql.watchdog.Watchdog;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs a request that may ignore interrupts on another thread, so that its client gets an answer when the transaction
 * ends. Thread-safe.
 */
final class BackgroundRequests {

    private static final int POLL_MILLIS = 200;

    private final StatementAnalyzer analyzer;
    private final Watchdog watchdog;

    BackgroundRequests(StatementAnalyzer analyzer, Watchdog watchdog) {
        this.analyzer = analyzer;
        this.watchdog = watchdog;
    }

    TransactionReply answer(ServedTransaction served, TransactionRequest request) {
        if (!mayGetStuck(request)) {
            return served.answer(request);
        }
        if (watchdog.areTooManyStuck()) {
            served.transaction.abort(EndReason.TOO_MANY_STUCK.ending());
        }
        try {
            return await(served, CompletableFuture.supplyAsync(() -> served.answer(request), watchdog.background()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            served.transaction.abort(EndReason.LEADER_STOPPING.ending());
            return served.replyAfterEnd();
        }
    }

    private boolean mayGetStuck(TransactionRequest request) {
        AnalyzedSchema schema = analyzer.schema();
        for (Statement statement : request.command().statements()) {
            if (schema.hasSlowTriggers() || schema.cost(statement.sql()).slowCall()) {
                return true;
            }
        }
        return false;
    }

    private static TransactionReply await(ServedTransaction served, CompletableFuture<TransactionReply> reply)
            throws InterruptedException {
        while (true) {
            boolean wasOver = served.hasEnded();
            try {
                return reply.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
            } catch (ExecutionException e) {
                throw new IllegalStateException("a statement failed unexpectedly", e.getCause());
            } catch (TimeoutException e) {
                if (wasOver) {
                    return served.replyAfterEnd();
                }
            }
        }
    }
}
