package io.lightraft.sql.transaction;

import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.Leadership;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.WriteLock;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.SqlText.Kind;
import io.lightraft.sql.transaction.protocol.TransactionReply;
import io.lightraft.sql.transaction.protocol.TransactionReply.Status;
import io.lightraft.sql.transaction.protocol.TransactionRequest;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Locking;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Purpose;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the statements of one transaction's requests. For each it decides where it runs, and what it waits for first: a
 * read point, the write lock, or its turn on the {@link SharedWriter}. Used by one thread at a time.
 */
final class RequestRunner {

    private static final Logger log = LoggerFactory.getLogger(RequestRunner.class);

    private final LiveTransaction live;
    private final LeaderServices leader;
    /** Whether it has waited for everything that was committed before it began. */
    private boolean fresh;

    private volatile boolean concurrent;

    /** See {@link Purpose#LIKELY_WRITER}. */
    private boolean isLikelyWriter;
    /** Why a deferred transaction can no longer write; null if it may try. */
    private StatementResult.@Nullable Failed stale;

    /** Whether the request is waiting for others. That doesn't count as work, and ends by itself at the deadline. */
    private volatile boolean waiting;

    private volatile long waitEndNanos;

    RequestRunner(LiveTransaction live, LeaderServices leader) {
        this.live = live;
        this.leader = leader;
        waitEndNanos = leader.time().nanoTime();
    }

    /** @param tookTooLong whether the transaction was ended because the request ran for too long */
    TransactionReply run(TransactionRequest request, BooleanSupplier tookTooLong) {
        RequestStatements statements = new RequestStatements(request.command());
        List<StatementResult> results = statements.results();
        try {
            return runStatements(request, statements, Deadline.in(request.timeout()));
        } catch (TransactionEndedException over) {
            if (over.conflict != null) {
                leader.stats().conflict(over.conflict);
                results.add(over.conflict.ofConcurrent());
            } else if (tookTooLong.getAsBoolean()) { // a retry would time out too
                results.add(new StatementResult.Failed(SqlErrors.TIMED_OUT, String.valueOf(over.getMessage())));
            } else {
                return end(String.valueOf(over.getMessage()), results);
            }
            live.close(String.valueOf(over.getMessage()));
            return reply(Status.ENDED, "", results);
        } catch (TransactionLost lost) {
            live.close("a statement rolled it back");
            results.add(lost.failure);
            return reply(Status.ENDED, "", results);
        } catch (ReplicaException.NoLeader | ReplicaException.Stopped e) {
            return end("the leader changed", results);
        } catch (ReplicaException e) {
            return reply(Status.NOT_DONE, String.valueOf(e.getMessage()), results);
        } catch (SQLException e) {
            return end("SQLite failed on the leader: " + SqlErrors.message(e), results);
        } catch (RuntimeException | Error e) {
            // Without an answer the request would be sent again, and its statements would run twice.
            log.error("Rolled back a transaction, because one of its statements caused an internal error", e);
            return end("the leader failed while running a statement (" + e + "); see its log", results);
        }
    }

    private TransactionReply runStatements(TransactionRequest request, RequestStatements statements, Deadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        Locking locking = request.options().locking();
        concurrent |= request.options().concurrent() && stale == null;
        isLikelyWriter = request.options().purpose() == Purpose.LIKELY_WRITER;
        if (locking == Locking.RELEASE) {
            return releaseLock();
        } else if (locking != Locking.AS_NEEDED) {
            Optional<StatementResult.Failed> refusal = takeLock(locking, deadline);
            if (refusal.isPresent()) {
                return reply(Status.OPEN, "", List.of(refusal.get()));
            }
        }
        IdempotencyKey key = request.command().key();
        if (key != null) {
            takeLock(Locking.WAIT, deadline); // then nobody else can store the key any more
            Optional<List<StatementResult>> earlier = live.earlierResults(key);
            if (earlier.isPresent()) {
                live.close("a request with the same idempotency key was already applied");
                return reply(Status.COMMITTED, "", earlier.get());
            }
        }
        boolean isHeavyWrite = request.options().purpose() == Purpose.HEAVY_WRITE;
        if (isHeavyWrite && live.lock() != null && request.command().mode() != Command.Mode.ATOMIC) {
            live.transcript().surviveRollbacks();
        }
        while (statements.hasNext()) {
            runNext(statements, key != null, deadline);
        }
        return reply(Status.OPEN, "", statements.results());
    }

    private TransactionReply end(String reason, List<StatementResult> results) {
        live.close(reason);
        return reply(Status.GONE, String.valueOf(live.endReason()), results);
    }

    private TransactionReply reply(Status status, String message, List<StatementResult> results) {
        return new TransactionReply(status, message, results, live.term());
    }

    /**
     * Runs the next statement, and on the shared writer also those after it.
     *
     * @param logsReads whether the log keeps the results of statements that only read as well
     */
    private void runNext(RequestStatements statements, boolean logsReads, Deadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        Statement statement = statements.next();
        SqlText text = statements.nextText();
        if (text.kind() == Kind.NOTHING) {
            statements.answer(StatementResult.NOTHING);
            return;
        }
        boolean isLogged = logsReads || text.kind() == Kind.WRITE || text.kind() == Kind.TEMPORARY;
        boolean writes = RequestStatements.isControl(text) ? text.control().isBegin() : isLogged;
        boolean needsWriter = writes || live.isParked();
        if (needsWriter && live.lock() == null) {
            boolean mayShare = concurrent && !logsReads && !statements.needsLock();
            if (mayShare && RequestStatements.canShare(statement, text, live.transcript())) {
                runWithoutLock(statements, text, deadline);
                return;
            }
            Optional<StatementResult.Failed> refusal = takeLock(Locking.WAIT, deadline);
            if (refusal.isPresent()) {
                statements.answer(refusal.get());
                return;
            }
        }
        awaitFreshness(isLikelyWriter, deadline);
        if (text.control().isBegin()) {
            statements.answer(StatementResult.NOTHING);
        } else if (RequestStatements.isControl(text)) {
            statements.answerWithoutCounts(live.write(statement, text));
            fresh = live.lock() != null; // it may not have taken the snapshot, so the next statement waits again
        } else {
            statements.answer(writes ? live.write(statement, text) : live.read(statement, text));
        }
    }

    /** Runs the next statement of a concurrent transaction, unless it turns out to need the write lock. */
    private void runWithoutLock(RequestStatements statements, SqlText text, Deadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        try {
            boolean mayAvoidReplay = live.isParked() && text.kind() == Kind.READ;
            Optional<StatementResult> result = mayAvoidReplay
                    ? live.readWithoutReplay(statements.next(), text, RequestStatements.MAX_SHARED_WORK)
                    : Optional.empty();
            if (result.isPresent()) {
                statements.answer(result.get());
            } else {
                runShared(statements, deadline);
            }
        } catch (SQLException e) {
            if (!SqlErrors.isPrimary(e, SqlErrors.INTERRUPT)) {
                throw e;
            }
            statements.requireLock(); // it is heavy
        }
    }

    private void runShared(RequestStatements statements, Deadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        if (!live.isParked()) {
            // Its COMMIT goes through the log, which proves that this node led. So a round of heartbeats only keeps a
            // deposed leader from showing old data to a transaction that will fail, and a recent proof does as well.
            long term = leader.replicator().leadership().term();
            awaitFreshness(leader.groups().wasJustConfirmed(term), deadline);
            Leadership leadership = leader.replicator().leadership();
            if (!leadership.isLeader()) {
                throw new TransactionEndedException("the leader changed");
            }
            live.transcript().inheritRowid(leader.machine().lastInsertRowid());
            live.park(leadership.term());
        }
        waiting = true;
        Runnable endTiming = leader.stats().timeSharedRequest();
        try {
            leader.writer().run(live, statements, deadline);
            live.checkSize();
        } finally {
            endTiming.run();
            endWait();
        }
    }

    /** Takes the write lock. If that is refused, returns the failure of the statement that needs it. */
    private Optional<StatementResult.Failed> takeLock(Locking locking, Deadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        if (live.lock() != null || stale != null) {
            return Optional.ofNullable(stale);
        }
        if (locking == Locking.NOWAIT && leader.isLocked().getAsBoolean()) {
            return Optional.of(new StatementResult.Failed(
                    ErrorCode.LOCK_NOT_AVAILABLE.refine(SqlErrors.BUSY),
                    "database is locked: another transaction holds the write lock (NOWAIT)"));
        }
        waiting = true;
        long startNanos = System.nanoTime();
        CompletableFuture<WriteLock<List<StatementResult>>> granted =
                leader.replicator().lockWrites(deadline.remaining());
        try {
            CompletableFuture<Long> point = freshness(deadline); // in parallel, as the lock holds others up
            WriteLock<List<StatementResult>> lock;
            try {
                lock = await(granted, deadline);
            } finally {
                leader.stats().lockWaits().add(System.nanoTime() - startNanos);
            }
            await(point, deadline);
            Optional<Conflict> conflict = live.takeLock(lock, deadline);
            if (conflict.isEmpty()) {
                fresh = true;
                leader.stats().tookLock(live, lock);
            } else if (concurrent) {
                throw new TransactionEndedException(conflict.get());
            } else {
                leader.stats().conflict(conflict.get());
                stale = conflict.get().ofSnapshot();
            }
            return Optional.ofNullable(stale);
        } finally {
            if (live.lock() == null || live.endReason() != null) {
                granted.thenAccept(WriteLock::release); // even if it is granted later
            }
            endWait();
        }
    }

    /** Takes the write lock for a COMMIT. If that is refused, returns the reply to the COMMIT. */
    Optional<TransactionReply> lockForCommit(TransactionRequest request) {
        TransactionReply reply = run(request.forLock(), () -> false);
        return switch (reply.status()) {
            case OPEN -> Optional.empty();
            case NOT_DONE -> Optional.of(end("it could not be committed: " + reply.message(), List.of()));
            default -> Optional.of(reply);
        };
    }

    private TransactionReply releaseLock() throws SQLException, TransactionLost, TransactionEndedException {
        if (live.lock() != null) {
            if (!live.transcript().isRepeatable()) {
                return reply(
                        Status.NOT_DONE,
                        "can't switch the transaction to CONCURRENT mode: it has changed the schema, or is"
                                + " too large to replay. It keeps the write lock.",
                        List.of());
            }
            live.park(live.term());
        }
        concurrent |= stale == null;
        return reply(Status.OPEN, "", List.of());
    }

    /**
     * Waits so that the first statement sees everything committed before it arrived.
     *
     * @param leads whether this node may assume that it still leads
     */
    private void awaitFreshness(boolean leads, Deadline deadline) {
        if (!fresh) {
            waiting = true;
            try {
                CompletableFuture<Long> point = leads
                        ? leader.replicator().awaitCommitted(deadline.remaining())
                        : leader.readPoints().await(deadline);
                await(point, deadline);
                fresh = true;
            } finally {
                endWait();
            }
        }
    }

    private void endWait() {
        waitEndNanos = leader.time().nanoTime();
        waiting = false;
    }

    private CompletableFuture<Long> freshness(Deadline deadline) {
        return fresh
                ? CompletableFuture.completedFuture(0L)
                : leader.replicator().readIndex(deadline.remaining());
    }

    private static <T> T await(CompletableFuture<T> future, Deadline deadline) {
        return deadline.await(
                future,
                () -> new ReplicaException.Busy("busy: the deadline passed. The statement was not run; retry it."),
                () -> new ReplicaException.Stopped("the leader is shutting down"));
    }

    boolean isConcurrent() {
        return concurrent;
    }

    boolean isWaiting() {
        return waiting;
    }

    /** When the last wait ended. Read it after {@link #isWaiting}. */
    long waitEndNanos() {
        return waitEndNanos;
    }
}
