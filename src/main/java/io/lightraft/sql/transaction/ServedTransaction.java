package io.lightraft.sql.transaction;

import io.lightraft.id.NodeId;
import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.Replicator;
import io.lightraft.node.api.WriteLock;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.state.CommandExecutor.TransactionLost;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.TransactionReply.Status;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader's end of a transaction, for a session on any node. Runs its requests in order, each once. A request holds
 * this object's monitor; the volatile fields are for {@link TransactionServer}, which watches all transactions.
 */
final class ServedTransaction {

    private static final Logger LOG = LoggerFactory.getLogger(ServedTransaction.class);

    /** The message of an UNKNOWN reply while the COMMIT is under way. The client should ask again. */
    static final String AT_WORK = "it is still being committed";

    /** The id of the session's node. */
    final NodeId origin;

    final LiveTransaction live;
    private final Replicator<List<StatementResult>> replicator;
    private final TransactionTime time;
    private final Executor threads;
    private final long startNanos;
    private boolean fresh;
    private long sequence;
    private TransactionReply reply = TransactionReply.of(Status.NOT_LEADER, "");
    private volatile boolean committing;
    /** The outcome of the COMMIT; null until the COMMIT has arrived. */
    private @Nullable CompletableFuture<TransactionReply> committed;

    /** The request that is being answered. */
    private volatile @Nullable TransactionRequest running;

    /** Whether the request is waiting for others. That doesn't count as work, and ends by itself at the deadline. */
    private volatile boolean waiting;

    private volatile long usedNanos;

    private volatile boolean tookTooLong;

    /**
     * @param threads append long transactions, which may take longer than the session waits for an answer
     */
    ServedTransaction(
            NodeId origin,
            Replicator<List<StatementResult>> replicator,
            LiveTransaction live,
            TransactionTime time,
            Executor threads) {
        this.origin = origin;
        this.replicator = replicator;
        this.live = live;
        this.time = time;
        this.threads = threads;
        startNanos = time.nanoTime();
        usedNanos = startNanos;
    }

    /** Answers a request. A repeated request is not run again, but gets the same reply. */
    synchronized TransactionReply answer(TransactionRequest request) {
        usedNanos = time.nanoTime(); // asking again for the outcome of a COMMIT counts as use, too
        boolean again = request.sequence() == sequence && committed != null;
        if (request.sequence() == sequence + 1 || again) {
            running = request;
            try {
                reply = request.kind() == TransactionRequest.Kind.COMMIT ? commit(request) : runStatements(request);
                sequence = request.sequence();
            } finally {
                usedNanos = time.nanoTime();
                running = null;
            }
        }
        // A duplicate that the network delayed must not run after its successors. Nobody waits for its reply.
        return request.sequence() == sequence
                ? reply
                : TransactionReply.of(Status.GONE, "its requests came out of order");
    }

    private TransactionReply runStatements(TransactionRequest request) {
        Deadline deadline = Deadline.in(request.timeout());
        IdempotencyKey key = request.command().key();
        List<StatementResult> results = new ArrayList<>();
        try {
            for (Statement statement : request.command().statements()) {
                StatementResult result = runStatement(statement, key != null, deadline);
                results.add(result);
                // With the write lock held, nobody else can store the key any more.
                if (key != null && results.size() == 1 && live.lock() != null) {
                    List<StatementResult> known = live.known(key);
                    if (known != null) {
                        live.close("it was done before");
                        return reply(Status.COMMITTED, "", known);
                    }
                }
                if (result instanceof StatementResult.Failed failed
                        && (request.command().mode() != Command.Mode.EACH || SqlErrors.isOfLightraft(failed.code()))) {
                    break; // as in an entry of the log
                }
            }
            return reply(Status.OPEN, "", results);
        } catch (LiveTransaction.TransactionEndedException over) {
            if (tookTooLong) { // a retry would time out too
                results.add(new StatementResult.Failed(SqlErrors.TIMED_OUT, String.valueOf(over.getMessage())));
                return reply(Status.ENDED, "", results);
            }
            return end(String.valueOf(over.getMessage()), results);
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
            LOG.error("A transaction ends, as this node failed at one of its statements", e);
            return end("the leader failed at a statement (" + e + "), and its log says more", results);
        }
    }

    private TransactionReply end(String reason, List<StatementResult> results) {
        live.close(reason);
        return reply(Status.GONE, String.valueOf(live.endReason()), results);
    }

    private TransactionReply reply(Status status, String message, List<StatementResult> results) {
        WriteLock<?> lock = live.lock();
        return new TransactionReply(status, message, results, lock == null ? 0 : lock.term());
    }

    /** @param kept whether the log keeps the results of statements that only read as well */
    private StatementResult runStatement(Statement statement, boolean kept, Deadline deadline)
            throws SQLException, TransactionLost, LiveTransaction.TransactionEndedException {
        SqlText text = SqlText.parse(statement.sql());
        return switch (text.kind()) {
            case NOTHING -> StatementResult.NOTHING;
            case CONTROL, SETTING -> {
                @Nullable StatementResult result;
                if (text.control().isBegin()) {
                    result = prepareToWrite(deadline);
                } else {
                    awaitFreshness(deadline); // the statement may take the snapshot
                    result = live.write(statement);
                    fresh = live.lock() != null; // but it may not, so the next one waits again
                }
                yield result instanceof StatementResult.Failed ? result : StatementResult.NOTHING;
            }
            case WRITE, TEMPORARY -> write(statement, deadline);
            default -> {
                if (kept) {
                    yield write(statement, deadline);
                }
                awaitFreshness(deadline);
                yield live.read(statement);
            }
        };
    }

    private StatementResult write(Statement statement, Deadline deadline)
            throws SQLException, TransactionLost, LiveTransaction.TransactionEndedException {
        StatementResult failure = prepareToWrite(deadline);
        return failure != null ? failure : live.write(statement);
    }

    private StatementResult.@Nullable Failed prepareToWrite(Deadline deadline)
            throws SQLException, TransactionLost, LiveTransaction.TransactionEndedException {
        if (live.lock() != null) {
            return null;
        }
        waiting = true;
        CompletableFuture<WriteLock<List<StatementResult>>> granted = replicator.lockWrites(deadline.remaining());
        boolean writes = false;
        try {
            CompletableFuture<Long> point = freshness(deadline); // in parallel, as the lock holds others up
            WriteLock<List<StatementResult>> lock = await(granted, deadline);
            await(point, deadline);
            live.begin(); // only now, or its snapshot would miss the writes before the lock was granted
            StatementResult.Failed failure = live.startWriting(lock, deadline);
            writes = failure == null;
            fresh |= writes;
            return failure;
        } finally {
            if (!writes) {
                granted.thenAccept(WriteLock::release); // even if it is granted later
            }
            goOn();
        }
    }

    /** Waits so that the first statement sees everything committed before it arrived, then begins the transaction. */
    private void awaitFreshness(Deadline deadline)
            throws SQLException, TransactionLost, LiveTransaction.TransactionEndedException {
        if (!fresh) {
            waiting = true;
            try {
                await(freshness(deadline), deadline);
                fresh = true;
            } finally {
                goOn();
            }
        }
        live.begin();
    }

    private void goOn() {
        usedNanos = time.nanoTime();
        waiting = false;
    }

    private CompletableFuture<Long> freshness(Deadline deadline) {
        return fresh ? CompletableFuture.completedFuture(0L) : replicator.readIndex(deadline.remaining());
    }

    private static <T> T await(CompletableFuture<T> future, Deadline deadline) {
        return deadline.await(
                future,
                () -> new ReplicaException.Busy("busy: the deadline passed. The statement was not run; retry it."),
                () -> new ReplicaException.Stopped("the leader is shutting down"));
    }

    /** Starts the COMMIT and waits for it, up to the request's timeout. A repeated request waits for the same one. */
    private TransactionReply commit(TransactionRequest request) {
        CompletableFuture<TransactionReply> answer = committed;
        if (answer == null) {
            CompletableFuture<TransactionReply> told = new CompletableFuture<>();
            answer = told;
            committed = told;
            committing = true;
            told.whenComplete((reply, failure) -> {
                committing = false;
                live.close("it was committed");
            });
            if (live.isLong()) {
                threads.execute(() -> append(request, told));
            } else {
                append(request, told);
            }
        }
        try {
            return time.await(answer, request.timeout().toNanos());
        } catch (TimeoutException e) {
            return reply(Status.UNKNOWN, AT_WORK, List.of());
        } catch (ExecutionException e) {
            throw new IllegalStateException("a COMMIT has no answer", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return reply(Status.UNKNOWN, "the leader is shutting down", List.of());
        }
    }

    /**
     * Rolls the connection back and appends the recorded transaction to the log, in turns of the Raft loop in which the
     * write lock is still held. Only a failure before the last entry is appended is sure to have left nothing. After
     * that, the log decides.
     *
     * @param told completed with the outcome, by the thread that learns it
     */
    private void append(TransactionRequest request, CompletableFuture<TransactionReply> told) {
        IdempotencyKey key = Objects.requireNonNull(request.command().key());
        LockedLog log = new LockedLog(Objects.requireNonNull(live.lock(), "it has only read"));
        try {
            LongCommand.append(live.finish(key), log, Deadline.in(request.work()))
                    .whenComplete((results, failure) -> told.complete(
                            failure == null ? TransactionReply.ofCommit(key, results) : afterFailure(failure)));
        } catch (ReplicaException e) {
            told.complete(afterFailure(e));
        } catch (LiveTransaction.TransactionEndedException over) {
            told.complete(reply(Status.GONE, String.valueOf(over.getMessage()), List.of()));
        } catch (SQLException | TransactionLost | RuntimeException | Error e) {
            LOG.error("A transaction could not be committed", e);
            told.complete(reply(
                    log.isComplete ? Status.UNKNOWN : Status.GONE,
                    "it could not be committed: " + e.getMessage(),
                    List.of()));
        }
    }

    /** Turns a failure into a reply. {@link WriteLock#append} did nothing unless it reports an unknown outcome. */
    private TransactionReply afterFailure(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof ReplicaException.NoLeader) {
            return reply(Status.GONE, "the leader changed", List.of());
        }
        boolean notDone = cause instanceof ReplicaException && !(cause instanceof ReplicaException.OutcomeUnknown);
        return notDone
                ? reply(Status.GONE, "it could not be committed: " + cause.getMessage(), List.of())
                : reply(Status.UNKNOWN, String.valueOf(cause.getMessage()), List.of());
    }

    /** The log, for as long as this transaction holds the write lock. */
    private static final class LockedLog implements LongCommand.Log<List<StatementResult>> {

        private final WriteLock<List<StatementResult>> lock;
        /** Whether the transaction's last entry may be in the log. */
        private boolean isComplete;

        LockedLog(WriteLock<List<StatementResult>> lock) {
            this.lock = lock;
        }

        @Override
        public CompletableFuture<List<StatementResult>> append(byte[] command, boolean last) {
            isComplete |= last;
            return lock.append(command, last);
        }

        @Override
        public boolean isOver() {
            return lock.isOver();
        }
    }

    boolean isOver() {
        return live.endReason() != null;
    }

    /**
     * Whether the transaction is over and nobody has asked about it for the given time. A forgotten transaction is
     * never appended; its session's node relies on that.
     */
    boolean isForgettable(long nowNanos, Duration memory) {
        return isOver() && !committing && running == null && nowNanos - usedNanos > memory.toNanos();
    }

    boolean holdsOthersUp() {
        WriteLock<?> lock = live.lock();
        return lock != null && lock.isContended() && !committing;
    }

    boolean isAnswering() {
        return running != null;
    }

    boolean isWorking() {
        return running != null && !committing && !isOver();
    }

    /**
     * Returns why the transaction must end now, or null if it may continue.
     *
     * @param awaited whether the apply worker is waiting to apply an entry. While this node leads, that happens only
     *     for membership changes
     */
    @Nullable
    String overdue(long nowNanos, TransactionLimits limits, boolean awaited) {
        TransactionRequest request = running;
        boolean works = !committing && !waiting; // read before usedNanos, which is reset after a wait
        WriteLock<?> lock = live.lock();
        if (lock != null && !committing && (awaited || lock.isOver())) {
            return lock.isOver()
                    ? "the leader changed"
                    : "another entry of the log had to be applied, as a change of the members";
        }
        long idleMillis = (nowNanos - usedNanos) / 1_000_000;
        if (request != null) {
            tookTooLong |= works && idleMillis > request.work().toMillis();
            return tookTooLong
                    ? "execute timeout: nothing was done, as it took longer than "
                            + request.work().toMillis() + " ms (workMs, or the client's own limit)"
                    : null;
        }
        if (idleMillis > limits.idleMillis()) {
            return "it was idle for more than " + limits.idleMillis() + " ms (transactionIdleMs)";
        }
        if ((nowNanos - startNanos) / 1_000_000 > limits.totalMillis()) {
            return "it lasted longer than " + limits.totalMillis() + " ms (transactionMs)";
        }
        return lock != null && lock.isContended() && idleMillis > limits.contendedIdleMillis()
                ? "it was idle for more than " + limits.contendedIdleMillis()
                        + " ms while others waited to write (transactionIdleContendedMs)"
                : null;
    }
}
