package io.lightraft.sql.transaction.leader;

import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.WriteLock;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.apply.Replay;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.LongCommand;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.TimedResults;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.commit.GroupCommit;
import io.lightraft.sql.transaction.leader.TransactionState.Exclusive;
import io.lightraft.sql.transaction.outcome.Conflict;
import io.lightraft.sql.transaction.outcome.ConflictException;
import io.lightraft.sql.transaction.outcome.EndReason;
import io.lightraft.sql.transaction.outcome.Ending;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.protocol.RequestDeadline;
import io.lightraft.sql.transaction.protocol.TransactionReply;
import io.lightraft.sql.transaction.protocol.TransactionReply.Status;
import io.lightraft.sql.transaction.protocol.TransactionRequest;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.statement.GeneratedRowids;
import java.io.InputStream;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One COMMIT on the leader: with a group, or under the transaction's own write lock. Used by one thread at a time. */
public final class TransactionCommit {

    private static final Logger LOG = LoggerFactory.getLogger(TransactionCommit.class);

    private final LeaderTransaction transaction;
    private final LeaderServices leader;
    private final IdempotencyKey key;

    /** The results of its entry, completed by the thread that learns them. */
    private final CompletableFuture<List<StatementResult>> outcome = new CompletableFuture<>();

    private final CompletableFuture<TransactionReply> reply;

    /** The statements that have yet to be charged for being applied, by their positions in the entry. */
    private Map<Integer, SqlText> uncharged = Map.of();

    public TransactionCommit(LeaderTransaction transaction, LeaderServices leader, TransactionRequest request) {
        this.transaction = transaction;
        this.leader = leader;
        key = Objects.requireNonNull(request.command().key());
        reply = outcome.handle((results, failure) -> failure == null ? applied(results) : failed(failure));
    }

    /**
     * Starts the COMMIT.
     *
     * @param work how long it may take to append a long transaction
     * @param ranNanos how long the transaction has been open
     */
    public void start(RequestDeadline deadline, Duration work, long ranNanos) {
        try {
            uncharged = transaction.record().steps().texts();
            if (transaction.record().state().hasAllItsLocks()) {
                leader.records().lockless().leaveOut(key, outcome);
            }
            if (transaction.state() instanceof Exclusive exclusive) {
                startWithLock(exclusive.held().lock(), work);
            } else {
                transaction.becomeQueued();
                leader.groups()
                        .add(new GroupCommit.Member(
                                transaction,
                                key,
                                deadline,
                                outcome,
                                leader.time().nanoTime(),
                                ranNanos));
            }
        } catch (ConflictException e) {
            leader.stats().conflict(e.conflict());
            outcome.complete(List.of(e.conflict().ofConcurrent()));
        } catch (TransactionEndedException e) {
            outcome.completeExceptionally(e);
        } catch (SQLException | TransactionLost | RuntimeException | Error e) {
            LOG.error("A transaction could not be committed", e);
            outcome.completeExceptionally(EndReason.INTERNAL_ERROR.exception(e));
        }
    }

    /** Waits for the outcome. A COMMIT that is still queued at the deadline is rolled back. */
    public TransactionReply await(RequestDeadline deadline) {
        try {
            TransactionReply answer =
                    leader.time().await(reply, deadline.remaining().toNanos());
            charge(TimedResults.nanosOf(answer.results()));
            return answer;
        } catch (TimeoutException e) {
            if (!leader.groups().withdraw(transaction)) {
                return unknown("it is still being committed").whileCommitting();
            }
            outcome.completeExceptionally(EndReason.COMMIT_TIMED_OUT.exception());
            return reply.join();
        } catch (ExecutionException e) {

            throw new IllegalStateException("a COMMIT failed unexpectedly", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return unknown("the leader is shutting down");
        }
    }

    private void charge(long[] applyNanos) {
        uncharged.forEach((position, text) -> {
            if (position < applyNanos.length) {
                leader.stats().replays().addRun(text, applyNanos[position]);
            }
        });
        uncharged = Map.of();
    }

    private void startWithLock(WriteLock<List<StatementResult>> lock, Duration work)
            throws SQLException, TransactionLost, TransactionEndedException {
        TransactionRecord record = transaction.record();
        transaction.onOwnConnection(connection -> {
            new GeneratedRowids(record, connection).reserveUntilApplied();
            return true;
        });
        // With the index as its base, the leader would vouch for a state on which it may not have been replayed.
        long base = record.fitsAnyBase()
                ? record.baseWithoutReplay()
                : leader.machine().lastSqlIndex();
        InputStream command = record.entry(key, base);
        Executor appender = record.entryBytes() >= Command.PART_BYTES ? leader.appenders() : Runnable::run;
        transaction.handOver();
        appender.execute(() -> append(command, new LockedLog(lock), work));
    }

    /** Only a failure before the last entry is appended is sure to have left nothing. After that, the log decides. */
    private void append(InputStream command, LockedLog log, Duration work) {
        try {

            LongCommand.append(command, log, Deadline.in(work)).whenComplete((results, failure) -> {
                if (failure == null) {
                    outcome.complete(results);
                } else {
                    outcome.completeExceptionally(failure);
                }
            });
        } catch (ReplicaException e) {
            outcome.completeExceptionally(e);
        } catch (RuntimeException | Error e) {
            LOG.error("A transaction could not be committed", e);
            outcome.completeExceptionally(
                    log.isComplete
                            ? new ReplicaException.OutcomeUnknown("the leader failed (" + e + ")")
                            : EndReason.INTERNAL_ERROR.exception(e));
        }
    }

    /** Ends the transaction before it replies, so that the client's next one finds no reserved rowids. */
    private TransactionReply applied(@Nullable List<StatementResult> results) {
        if (results != null && Replay.isConflict(results)) {
            leader.stats().conflict(Conflict.WHEN_APPLIED);
        }
        TransactionReply answer = TransactionReply.ofCommit(key, results);
        transaction.finishCommit(endingOf(answer));
        return answer.appliedAt(leader.machine().appliedIndex());
    }

    private static Ending endingOf(TransactionReply answer) {
        if (answer.status() == Status.COMMITTED) {
            return EndReason.COMMITTED.ending();
        } else if (answer.status() == Status.ENDED
                && answer.results().get(0) instanceof StatementResult.Failed failed) {
            return failed.code() == SqlErrors.BUSY_SNAPSHOT
                    ? EndReason.CONFLICT.ending()
                    : EndReason.COMMIT_REFUSED.ending(failed.message());
        }
        return EndReason.COMMIT_REFUSED.ending(answer.message());
    }

    private TransactionReply failed(Throwable failure) {
        Ending ending = endingOf(
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure);
        transaction.finishCommit(ending);
        return ending.reason() == EndReason.OUTCOME_UNKNOWN
                ? unknown(ending.message())
                : TransactionReply.ofRollback(ending, List.of(), transaction.term());
    }

    /** {@link WriteLock#append} did nothing unless it reports an unknown outcome. */
    private static Ending endingOf(Throwable failure) {
        if (failure instanceof TransactionEndedException ended) {
            return ended.ending();
        } else if (failure instanceof ReplicaException.NoLeader) {
            return EndReason.LEADER_CHANGED.ending();
        } else if (failure instanceof ReplicaException.OutcomeUnknown unknown) {
            return EndReason.OUTCOME_UNKNOWN.ending(unknown.reason());
        }
        return (failure instanceof ReplicaException ? EndReason.COMMIT_REFUSED : EndReason.OUTCOME_UNKNOWN)
                .ending(String.valueOf(failure.getMessage()));
    }

    private TransactionReply unknown(String message) {
        return new TransactionReply(Status.UNKNOWN, message, List.of(), transaction.term());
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
}
