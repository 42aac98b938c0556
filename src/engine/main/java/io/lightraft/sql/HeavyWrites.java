package io.lightraft.sql;

import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.StatementResult.Failed;
import io.lightraft.sql.transaction.TransactionClient;
import io.lightraft.sql.transaction.client.ClientTransaction;
import io.lightraft.sql.transaction.protocol.TransactionReply;
import io.lightraft.sql.transaction.protocol.TransactionReply.Status;
import io.lightraft.sql.transaction.protocol.WriteOutcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs a write that can't be one log entry: first as a transaction on the leader, where it can be interrupted, and then
 * on all nodes. Its outcome is the one that the entry would have had. Thread-safe.
 */
final class HeavyWrites {

    private final TransactionClient client;
    private final ClusterCommands commands;

    HeavyWrites(TransactionClient client, ClusterCommands commands) {
        this.client = client;
        this.commands = commands;
    }

    /**
     * @param concurrent whether to try it without the write lock first, so that it can share a group commit
     * @throws ReplicaException.Busy if nothing was done
     */
    WriteOutcome run(RequestContext call, Command.Write write, boolean concurrent) {
        if (concurrent) {
            WriteOutcome outcome = attempt(call, write, true);
            if (!(outcome instanceof WriteOutcome.Conflict)) {
                return outcome;
            }
        }
        return attempt(call, write, false);
    }

    private WriteOutcome attempt(RequestContext call, Command.Write write, boolean concurrent) {
        Session session = call.session();
        ClientTransaction transaction = client.open(write.session(), session::user);
        transaction.applyTimeoutTo(call.timeoutScope());
        session.setCanceller(transaction::close);
        try {
            TransactionReply trial = transaction.runHeavy(write, concurrent, call.deadline(), call.work());
            session.meter().ran(trial.results());
            if (trial.status() == Status.COMMITTED) {
                return WriteOutcome.of(trial.results()); // of an earlier request with the same key
            }
            if (trial.status() != Status.OPEN && trial.status() != Status.ENDED) {
                return notDone(call, write, trial);
            }
            Failed last = lastFailure(trial.results());
            boolean keepsEarlierStatements = trial.status() == Status.OPEN && write.mode() != Mode.ATOMIC;
            if (last == null || keepsEarlierStatements) {
                return outcomeOf(
                        transaction.commit(write.key(), call.deadline(), call.commitTime()),
                        write.key(),
                        trial.results());
            }
            transaction.close(); // releases the write lock now, as the failure may need an entry of its own
            return failed(call, write, trial.results(), last, concurrent && !hasRunWithLock(write, trial));
        } finally {
            session.setCanceller(null);
            transaction.close();
        }
    }

    /** A single statement that has taken the write lock has seen the latest state. */
    private static boolean hasRunWithLock(Command.Write write, TransactionReply trial) {
        return trial.locked() && write.statements().size() == 1;
    }

    /**
     * Returns the outcome of a write that the leader has not run to its end.
     *
     * @throws ReplicaException.Busy if a retry may succeed
     */
    static WriteOutcome notDone(RequestContext call, Command.Write write, TransactionReply trial) {
        checkDiskSpace(trial);
        boolean timedOut = call.options().endsWork() && call.deadline().hasPassed();
        int code = timedOut ? SqlErrors.TIMED_OUT : trial.errorCode();
        if (code == SqlErrors.NOT_DONE) {
            throw new ReplicaException.Busy("nothing was done: " + trial.message() + ". Try again.");
        }
        return failedAsWhole(write, new Failed(code, "nothing was done: " + trial.message()));
    }

    private static void checkDiskSpace(TransactionReply reply) {
        if (ErrorCode.causeOf(reply.errorCode()) == ErrorCode.DISK_FULL) {
            throw new ReplicaException.DiskFull(reply.message() + ". Nothing was done.");
        }
    }

    /** Returns the outcome of a write of which no statement has run. */
    static WriteOutcome failedAsWhole(Command.Write write, Failed failure) {
        return new WriteOutcome.Answered(Collections.nCopies(
                write.mode() == Mode.EACH ? write.statements().size() : 1, failure));
    }

    static @Nullable Failed lastFailure(List<StatementResult> results) {
        return !results.isEmpty() && results.get(results.size() - 1) instanceof Failed failed ? failed : null;
    }

    /** Returns the outcome of a write from the reply to its COMMIT. */
    static WriteOutcome outcomeOf(TransactionReply reply, @Nullable IdempotencyKey key, List<StatementResult> trial) {
        checkDiskSpace(reply);
        if (reply.status() != Status.COMMITTED && reply.status() != Status.ENDED) {
            throw new ReplicaException.Busy(SessionTransactions.refusal(reply).message());
        }
        WriteOutcome applied = WriteOutcome.of(reply.results());
        if (key != null && !reply.results().isEmpty()) { // a COMMIT without an entry has none
            return applied instanceof WriteOutcome.Answered logged ? withUnlogged(logged, trial) : applied;
        }
        if (reply.status() == Status.COMMITTED) {
            return new WriteOutcome.Answered(trial);
        }
        return applied instanceof WriteOutcome.Conflict
                ? applied
                : new WriteOutcome.RolledBack((Failed) reply.results().get(0), trial.size());
    }

    /** Adds the result of a last statement that the leader refused, and therefore kept out of the log. */
    private static WriteOutcome withUnlogged(WriteOutcome.Answered logged, List<StatementResult> trial) {
        List<StatementResult> results = new ArrayList<>(logged.results());
        trial.stream().skip(results.size()).filter(Failed.class::isInstance).forEach(results::add);
        return new WriteOutcome.Answered(results);
    }

    /** Returns the outcome of a write that the failure of its last result has undone completely. */
    private WriteOutcome failed(
            RequestContext call, Command.Write write, List<StatementResult> trial, Failed cause, boolean concurrent) {
        boolean stopped = cause.code() == SqlErrors.TIMED_OUT || cause.code() == SqlErrors.NO_MEMORY;
        // Without the lock, only a COMMIT proves that the statements saw the latest state.
        boolean mayBeStale = concurrent && !stopped;
        if (cause.code() == SqlErrors.BUSY_SNAPSHOT || mayBeStale) {
            return new WriteOutcome.Conflict(cause);
        }
        boolean atomic = write.mode() == Mode.ATOMIC;
        List<StatementResult> results =
                atomic ? trial : Collections.nCopies(write.statements().size(), cause);
        if (stopped) {
            return new WriteOutcome.Answered(results); // running the statements one by one would only take longer
        }
        IdempotencyKey key = write.key();
        if (key != null && commands.rules().treatsHeavyFailuresAlike()) {
            return WriteOutcome.of(commands.propose(
                    new Command.FailedWrite(key, results),
                    Deadline.in(call.options().timeout())));
        }
        return atomic ? new WriteOutcome.Answered(results) : new WriteOutcome.RolledBack(cause, results.size());
    }
}
