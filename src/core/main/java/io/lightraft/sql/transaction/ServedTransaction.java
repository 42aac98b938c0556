package io.lightraft.sql.transaction;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.WriteLock;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.apply.Replay;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.LongCommand;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.StatementShape;
import io.lightraft.sql.transaction.TransactionReport.Mode;
import io.lightraft.sql.transaction.TransactionReport.State;
import io.lightraft.sql.transaction.TransactionReport.Transaction;
import io.lightraft.sql.transaction.protocol.TransactionReply;
import io.lightraft.sql.transaction.protocol.TransactionReply.Status;
import io.lightraft.sql.transaction.protocol.TransactionRequest;
import java.lang.ref.SoftReference;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader's end of a transaction, for a session on any node. Runs its requests in order, each once. A request holds
 * this object's monitor; the volatile fields are for {@link TransactionServer}, which watches all transactions.
 */
final class ServedTransaction {

    private static final Logger LOG = LoggerFactory.getLogger(ServedTransaction.class);

    private static final int MAX_STATEMENT_CHARS = 500;

    /** The id of the session's node. */
    final NodeId origin;

    /** Who uses the session, and from where. */
    final String client;

    final LiveTransaction live;
    final RequestRunner runner;
    final long startNanos;
    private final LeaderServices leader;
    private long sequence;
    /** The last reply, for a repeated request. Hundreds of transactions may each have had megabytes of rows. */
    private SoftReference<@Nullable TransactionReply> lastReply = new SoftReference<>(null);

    private volatile boolean committing;
    /** The outcome of the COMMIT; null until the COMMIT has arrived. */
    private @Nullable CompletableFuture<TransactionReply> committed;
    /** Its place in the queue of the group commit; null if it commits under its own lock. */
    private GroupCommit.@Nullable Member member;

    /** The request that is being answered. */
    private volatile @Nullable TransactionRequest running;

    private volatile String firstStatement = "";
    private volatile long usedNanos;
    private volatile boolean tookTooLong;

    ServedTransaction(NodeId origin, String client, LiveTransaction live, LeaderServices leader) {
        this.origin = origin;
        this.client = client;
        this.live = live;
        this.leader = leader;
        runner = new RequestRunner(live, leader);
        startNanos = leader.time().nanoTime();
        usedNanos = startNanos;
    }

    /** Answers a request. A repeated request is not run again, but gets the same reply. */
    synchronized TransactionReply answer(TransactionRequest request) {
        usedNanos = leader.time().nanoTime(); // asking again for the outcome of a COMMIT counts as use, too
        boolean repeatsCommit = request.sequence() == sequence && committed != null;
        if (request.sequence() == sequence + 1 || repeatsCommit) {
            running = request;
            try {
                TransactionReply reply =
                        request.kind() == TransactionRequest.Kind.COMMIT ? commit(request) : run(request);
                lastReply = new SoftReference<>(reply);
                sequence = request.sequence();
                return reply;
            } finally {
                usedNanos = leader.time().nanoTime();
                running = null;
            }
        }
        if (request.sequence() != sequence) {
            // A duplicate that the network delayed must not run after its successors. Nobody waits for its reply.
            return TransactionReply.of(Status.GONE, "its requests arrived out of order");
        }
        TransactionReply reply = lastReply.get();
        if (reply != null) {
            return reply;
        }
        live.close("a response was lost, and the leader did not have enough memory to keep a copy");
        return reply(Status.GONE, String.valueOf(live.endReason()));
    }

    private TransactionReply run(TransactionRequest request) {
        if (firstStatement.isEmpty()) {
            firstStatement = firstBesidesBegin(request.command().statements());
        }
        return runner.run(request, () -> tookTooLong);
    }

    /** Picks the statement that operators see. No other statement starts with these letters, so none is parsed. */
    private static String firstBesidesBegin(List<Statement> statements) {
        for (Statement statement : statements) {
            String sql = statement.sql();
            if (!sql.regionMatches(true, 0, "BEGIN", 0, "BEGIN".length())) {
                return sql.substring(0, Math.min(sql.length(), MAX_STATEMENT_CHARS));
            }
        }
        return "";
    }

    /** Returns the reply to a request that is still running although the transaction has ended. */
    TransactionReply replyAfterEnd() {
        String reason = String.valueOf(live.endReason());
        return tookTooLong
                ? new TransactionReply(
                        Status.ENDED, "", List.of(new StatementResult.Failed(SqlErrors.TIMED_OUT, reason)), live.term())
                : reply(Status.GONE, reason);
    }

    private TransactionReply reply(Status status, String message) {
        return new TransactionReply(status, message, List.of(), live.term());
    }

    /** Starts the COMMIT and waits for it, up to the request's timeout. A repeated request waits for the same one. */
    private TransactionReply commit(TransactionRequest request) {
        Deadline deadline = Deadline.in(request.timeout());
        long timeoutNanos = request.timeout().toNanos();
        CompletableFuture<TransactionReply> answer = committed;
        if (answer == null) {
            if (live.isParked() && isExpensive()) { // too slow to replay in a group
                Optional<TransactionReply> refusal = runner.lockForCommit(request);
                if (refusal.isPresent()) {
                    return refusal.get();
                }
            }
            answer = startCommit(request, deadline);
            committed = answer;
            timeoutNanos = runner.isConcurrent() ? deadline.remaining().toNanos() : timeoutNanos;
        }
        try {
            return leader.time().await(answer, timeoutNanos);
        } catch (TimeoutException e) {
            if (member == null || !leader.groups().withdraw(member)) {
                return reply(Status.UNKNOWN, "it is still being committed").whileCommitting();
            }
            member.outcome()
                    .completeExceptionally(new TransactionEndedException("it timed out waiting for other writers"));
            return answer.join();
        } catch (ExecutionException e) {
            throw new IllegalStateException("a COMMIT failed unexpectedly", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return reply(Status.UNKNOWN, "the leader is shutting down");
        }
    }

    private boolean isExpensive() {
        try {
            return live.transcript().isExpensive();
        } catch (TransactionEndedException over) {
            return false; // the COMMIT reports that
        }
    }

    private CompletableFuture<TransactionReply> startCommit(TransactionRequest request, Deadline deadline) {
        IdempotencyKey key = Objects.requireNonNull(request.command().key());
        CompletableFuture<List<StatementResult>> outcome = new CompletableFuture<>();
        committing = true;
        CompletableFuture<TransactionReply> answer = outcome.handle((results, failure) -> {
            live.close("it was committed"); // before the reply, so that the next transaction finds no reserved rowids
            committing = false;
            if (results != null && results.contains(Replay.CONFLICT)) {
                leader.stats().conflict(Conflict.WHEN_APPLIED);
            }
            return failure == null
                    ? TransactionReply.ofCommit(key, results)
                            .appliedAt(leader.machine().appliedIndex())
                    : afterFailure(failure);
        });
        if (live.isParked()) {
            member = new GroupCommit.Member(live, key, deadline, outcome, System.nanoTime(), usedNanos - startNanos);
            leader.groups().add(member);
        } else if (live.isLong()) {
            leader.appenders().execute(() -> append(key, request.work(), outcome));
        } else {
            append(key, request.work(), outcome);
        }
        return answer;
    }

    /**
     * Rolls the connection back and appends the recorded transaction to the log, in turns of the Raft loop in which the
     * write lock is still held. Only a failure before the last entry is appended is sure to have left nothing. After
     * that, the log decides.
     *
     * @param outcome completed by the thread that learns it
     */
    private void append(IdempotencyKey key, Duration work, CompletableFuture<List<StatementResult>> outcome) {
        LockedLog log = new LockedLog(Objects.requireNonNull(live.lock(), "the write lock is not held"));
        try {
            LongCommand.append(live.finish(key), log, Deadline.in(work)).whenComplete((results, failure) -> {
                if (failure == null) {
                    outcome.complete(results);
                } else {
                    outcome.completeExceptionally(failure);
                }
            });
        } catch (ReplicaException | TransactionEndedException e) {
            outcome.completeExceptionally(e);
        } catch (SQLException | TransactionLost | RuntimeException | Error e) {
            LOG.error("A transaction could not be committed", e);
            String message = "it could not be committed: " + e.getMessage();
            outcome.completeExceptionally(
                    log.isComplete
                            ? new ReplicaException.OutcomeUnknown(message)
                            : new TransactionEndedException(message));
        }
    }

    /** Turns a failure into a reply. {@link WriteLock#append} did nothing unless it reports an unknown outcome. */
    private TransactionReply afterFailure(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof TransactionEndedException) {
            return reply(Status.GONE, String.valueOf(cause.getMessage()));
        } else if (cause instanceof ReplicaException.NoLeader) {
            return reply(Status.GONE, "the leader changed");
        }
        boolean notDone = cause instanceof ReplicaException && !(cause instanceof ReplicaException.OutcomeUnknown);
        return notDone
                ? reply(Status.GONE, "it could not be committed: " + cause.getMessage())
                : reply(Status.UNKNOWN, String.valueOf(cause.getMessage()));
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

    /** Whether the transaction is over, and no request or COMMIT of it is under way. */
    boolean isSettled() {
        return isOver() && !committing && running == null;
    }

    boolean isCommitting() {
        return committing;
    }

    /** Describes the transaction for operators. */
    Transaction describe(UUID id, TransactionStats.@Nullable Holder holder) {
        State state = state();
        long idleSinceNanos = usedNanos;
        long now = leader.time().nanoTime();
        long idleMillis = state == State.IDLE ? TimeUnit.NANOSECONDS.toMillis(now - idleSinceNanos) : 0;
        Long lockMillis = holder != null && holder.live() == live ? holder.heldMillis() : null;
        return new Transaction(
                id,
                client,
                origin.index(),
                runner.isConcurrent() ? Mode.CONCURRENT : Mode.DEFAULT,
                state,
                StatementShape.of(firstStatement).sql(),
                TimeUnit.NANOSECONDS.toMillis(now - startNanos),
                idleMillis,
                lockMillis);
    }

    private State state() {
        if (committing) {
            return State.COMMITTING;
        } else if (running == null) {
            return State.IDLE;
        }
        return runner.isWaiting() ? State.WAITING : State.RUNNING;
    }

    /** When its last request came or was answered. */
    long usedNanos() {
        return usedNanos;
    }

    boolean holdsLock() {
        return live.lock() != null && !isOver();
    }

    boolean holdsOthersUp() {
        WriteLock<?> lock = live.lock();
        return lock != null
                && !committing
                && !isOver()
                && (lock.isContended() || leader.writer().hasWaiting());
    }

    /** How long the current request has run since it last waited for others; 0 if none is running. */
    long workedMillis(long nowNanos) {
        return isWorking() && !runner.isWaiting() ? millisSinceProgress(nowNanos) : 0;
    }

    /** The time since a request came, was answered, or stopped waiting for others. */
    private long millisSinceProgress(long nowNanos) {
        return TimeUnit.NANOSECONDS.toMillis(Math.min(nowNanos - usedNanos, nowNanos - runner.waitEndNanos()));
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
     * @param awaited whether the apply worker is waiting to apply an entry. While a transaction has the write lock, that
     *     happens only for membership changes
     */
    @Nullable
    String overdue(long nowNanos, TransactionLimits limits, BooleanSupplier awaited) {
        TransactionRequest request = running;
        boolean works = !committing && !runner.isWaiting();
        String obstacle = obstacleToCommit(awaited);
        if (obstacle != null) {
            return obstacle;
        }
        long millis = millisSinceProgress(nowNanos);
        if (request == null) {
            return exceededLimit(nowNanos, millis, limits);
        }
        long workMillis = request.work().toMillis();
        tookTooLong |= works && millis > workMillis;
        return tookTooLong
                ? "execute timeout: nothing was done, as it took longer than " + workMillis
                        + " ms (workMs, or the client's timeout)"
                : null;
    }

    /** Returns why a COMMIT that has yet to start could not succeed, or null if it could. */
    private @Nullable String obstacleToCommit(BooleanSupplier awaited) {
        WriteLock<?> lock = live.lock();
        if (lock != null && !committing) {
            boolean mustGiveUpLock = awaited.getAsBoolean() || lock.isOver();
            // Checked last, as the transaction may have released its lock meanwhile.
            if (mustGiveUpLock && lock == live.lock()) {
                return lock.isOver()
                        ? "the leader changed"
                        : "another log entry, such as a membership change, had to be applied first";
            }
        }
        boolean isTermOver = live.isParked()
                && !committing
                && !leader.replicator().leadership().leadsIn(live.term());
        return isTermOver ? "the leader changed" : null;
    }

    /** Returns the limit that a transaction between two requests has exceeded, or null if there is none. */
    private @Nullable String exceededLimit(long nowNanos, long idleMillis, TransactionLimits limits) {
        if (idleMillis > limits.idleMillis()) {
            return "it was idle for more than " + limits.idleMillis() + " ms (transactionIdleMs)";
        }
        if (TimeUnit.NANOSECONDS.toMillis(nowNanos - startNanos) > limits.totalMillis()) {
            return "it lasted longer than " + limits.totalMillis() + " ms (transactionMs)";
        }
        return idleMillis > limits.contendedIdleMillis() && holdsOthersUp()
                ? "it was idle for more than " + limits.contendedIdleMillis()
                        + " ms while others waited to write (transactionIdleContendedMs). With BEGIN CONCURRENT, or"
                        + " begin=concurrent in a JDBC URL, a write doesn't make others wait"
                : null;
    }
}
