package io.lightraft.sql.transaction;

import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.transaction.protocol.TransactionReply;
import io.lightraft.sql.transaction.protocol.TransactionRequest;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Limits the time of statements in transactions where an interrupt is not enough. Thread-safe. */
final class QueryWatch {

    private static final Logger log = LoggerFactory.getLogger(QueryWatch.class);

    private static final int POLL_MILLIS = 200;
    private static final int MAX_STUCK = 4;

    private final Executor threads;
    private final Set<ServedTransaction> stuck = ConcurrentHashMap.newKeySet();

    /** @param threads must have a stack that is large enough for SQL */
    QueryWatch(Executor threads) {
        this.threads = threads;
    }

    /** Returns how many statements are still running although their transactions have ended. */
    int stuckCount() {
        return stuck.size();
    }

    /** Answers a request. One that may ignore interrupts runs on another thread, so that it can be given up. */
    TransactionReply answer(ServedTransaction served, TransactionRequest request) {
        if (!mayGetStuck(request)) {
            return served.answer(request);
        }
        if (stuck.size() >= MAX_STUCK) {
            served.live.close(
                    "too many full-text or json_patch statements are stuck on the leader and can't be interrupted");
        }
        try {
            return await(served, CompletableFuture.supplyAsync(() -> served.answer(request), threads));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RejectedExecutionException e) {
            log.debug("The transaction server has stopped", e);
        }
        served.live.close("the leader is shutting down");
        return served.replyAfterEnd();
    }

    /** Judges by the text alone, because every request of every transaction passes here. */
    private static boolean mayGetStuck(TransactionRequest request) {
        return request.command().statements().stream()
                .anyMatch(one -> AsciiCase.contains(one.sql(), "snippet") || AsciiCase.contains(one.sql(), "_patch"));
    }

    private TransactionReply await(ServedTransaction served, CompletableFuture<TransactionReply> reply)
            throws InterruptedException {
        while (true) {
            boolean wasOver = served.isOver();
            try {
                return reply.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
            } catch (ExecutionException e) {
                throw new IllegalStateException("a statement failed unexpectedly", e.getCause());
            } catch (TimeoutException e) {
                if (wasOver) {
                    if (stuck.add(served)) {
                        log.warn(
                                "SQLite can't interrupt a statement of {}; it uses a core until it ends",
                                served.client);
                        reply.whenComplete((late, failure) -> stuck.remove(served));
                    }
                    return served.replyAfterEnd();
                }
            }
        }
    }
}
