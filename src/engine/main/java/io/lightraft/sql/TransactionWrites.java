package io.lightraft.sql;

import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.Leadership;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.StatementResult.Failed;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.Step;
import io.lightraft.sql.text.Isolation;
import io.lightraft.sql.transaction.TransactionClient;
import io.lightraft.sql.transaction.client.ClientTransaction;
import io.lightraft.sql.transaction.protocol.TransactionReply;
import io.lightraft.sql.transaction.protocol.TransactionReply.Status;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Locking;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Purpose;
import io.lightraft.sql.transaction.protocol.TransactionRequest.RowLocking;
import io.lightraft.sql.transaction.protocol.TransactionStatus;
import io.lightraft.sql.transaction.protocol.WriteOutcome;
import io.lightraft.sql.transaction.rewrite.RedefinedTables;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs a write in auto-commit mode with a transaction on the leader, because it is too heavy for a log entry, or has to wait
 * for locks. Its outcome is the one that an entry would have had. All ways throw {@link ReplicaException.Busy} if nothing
 * was done. Thread-safe.
 */
final class TransactionWrites {

    /** After this many attempts it takes the write lock, so that clients of other modes can't overtake it again. */
    private static final int ATTEMPTS_WITHOUT_LOCK = 2;

    private static final int MAX_PAUSE_MILLIS = 100;

    /** Further on, the mark could be part of a value. */
    private static final Pattern NESTED = Pattern.compile("\\w+\\s*" + Pattern.quote(SessionTransactions.NESTED));

    /** Runs a write. */
    interface Run {
        WriteOutcome run() throws IOException;
    }

    private interface Attempt {
        WriteOutcome run(int earlierAttempts) throws IOException;
    }

    /** Ends an attempt that has changed nothing, and may succeed next time. */
    private static final class Retry extends RuntimeException {
        Retry(String why) {
            super(why, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
        }
    }

    private final TransactionClient client;
    private final ClusterCommands commands;

    TransactionWrites(TransactionClient client, ClusterCommands commands) {
        this.client = client;
        this.commands = commands;
    }

    /**
     * Runs a write first on the leader, where it can be interrupted, and then on all nodes.
     *
     * @param concurrent whether to try it without the write lock first, so that it can share a group commit
     */
    WriteOutcome runHeavy(RequestContext call, Command.Write write, boolean concurrent) {
        WriteOutcome outcome = attempt(call, write, Purpose.HEAVY_WRITE, concurrent ? Locking.AS_NEEDED : Locking.WAIT);
        return concurrent && outcome instanceof WriteOutcome.Conflict ? runHeavy(call, write, false) : outcome;
    }

    /** Whether statements change rows in a READ COMMITTED session, or have FOR UPDATE in any session. */
    boolean needsRowLocks(Session session, Step step) {
        boolean isReadCommitted = session.isolation() == Isolation.READ_COMMITTED;
        boolean needsLocks = false;
        for (ParsedStatement statement : step.statements()) {
            if (step.key() != null && statement.control().isSavepoint()) {
                return false; // the log must keep a result for each statement, and ROLLBACK TO would drop some
            }
            needsLocks |= statement.locks()
                    || (isReadCommitted && statement.text().head().countsRows());
        }
        return needsLocks;
    }

    /** Runs a write as a READ COMMITTED transaction. */
    WriteOutcome runWithRowLocks(RequestContext call, Step step, Command.Write entry) throws IOException {
        call.session().countLockingWrite();
        Command.Write write = withLockingClauses(entry, step);
        boolean needsOneState = call.session().isolation() == Isolation.SERIALIZABLE
                && write.statements().size() > 1;
        return retrying(call, attempts -> {
            boolean locks = needsOneState || attempts >= ATTEMPTS_WITHOUT_LOCK;
            return attempt(call, write, Purpose.AUTO_COMMIT, locks ? Locking.WAIT : Locking.AS_NEEDED);
        });
    }

    private static Command.Write withLockingClauses(Command.Write entry, Step step) {
        IdentityHashMap<Statement, Statement> given = new IdentityHashMap<>();
        step.statements().stream()
                .filter(ParsedStatement::locks)
                .forEach(parsed -> given.put(parsed.statement(), parsed.withLocks()));
        List<Statement> statements = entry.statements().stream()
                .map(statement -> given.getOrDefault(statement, statement))
                .toList();
        return new Command.Write(statements, entry.mode(), entry.session(), entry.key());
    }

    /** Makes DDL wait for the users of its tables. A transaction that does nothing else holds them while it runs. */
    WriteOutcome withTablesLocked(RequestContext call, Step step, Command.Write write, Run action) throws IOException {
        List<Statement> definitions = step.statements().stream()
                .filter(statement -> RedefinedTables.mayHaveAny(statement.text()))
                .map(ParsedStatement::statement)
                .toList();
        if (definitions.isEmpty()) {
            return action.run();
        }
        return retrying(call, attempts -> {
            Leadership before = client.leadership();
            ClientTransaction holder = client.open(write.session(), call.session()::user);
            try {
                TransactionReply reply = lock(call, holder, definitions);
                checkForRetry(reply, before);
                if (reply.status() == Status.OPEN && reply.results().isEmpty()) {
                    return runAndAwaitLeader(call, holder, action);
                }
                Failed failure = lastFailure(reply.results());
                return failure == null ? notDone(call, write, reply) : failedAsWhole(call, write, failure);
            } finally {
                holder.close();
            }
        });
    }

    private static TransactionReply lock(RequestContext call, ClientTransaction holder, List<Statement> definitions) {
        Session session = call.session();
        if (session.isolation() == Isolation.READ_COMMITTED) {
            holder.lockRows(RowLocking.ON);
        }
        session.setCanceller(holder::close);
        try {
            return holder.lockTablesOf(definitions, call.deadline(), call.work());
        } finally {
            session.setCanceller(null);
        }
    }

    /** This node may apply the write before the leader does, where the waiters must not find the old schema. */
    private static WriteOutcome runAndAwaitLeader(RequestContext call, ClientTransaction holder, Run action)
            throws IOException {
        WriteOutcome outcome = action.run();
        try {
            holder.lockTablesOf(List.of(), call.deadline(), call.work());
        } catch (ReplicaException.Stopped e) {
            // The write is done all the same.
        }
        return outcome;
    }

    /** Retries until the deadline, as the client has seen nothing of the failed attempts. */
    private WriteOutcome retrying(RequestContext call, Attempt attempt) throws IOException {
        for (int attempts = 0; ; attempts++) {
            try {
                return attempt.run(attempts);
            } catch (Retry retry) {
                client.time()
                        .pause(TimeUnit.MILLISECONDS.toNanos(Math.min((long) attempts * attempts, MAX_PAUSE_MILLIS)));
                if (call.deadline().hasPassed()) {
                    throw new ReplicaException.Busy("nothing was done: " + retry.getMessage() + ". Try again.");
                }
            }
        }
    }

    private void checkForRetry(TransactionReply reply, Leadership before) {
        Failed last = lastFailure(reply.results());
        if (reply.status() == Status.ENDED && last != null && last.code() == SqlErrors.BUSY_SNAPSHOT) {
            throw new Retry("it had a conflict with another write");
        }
        boolean isDeadlock = ErrorCode.causeOf(reply.errorCode()) == ErrorCode.DEADLOCK;
        if (reply.status() == Status.GONE && (isDeadlock || !client.leadership().equals(before))) {
            throw new Retry(reply.message());
        }
    }

    /** Runs the write as all that one transaction does. A heavy one is too costly for a {@link Retry}. */
    private WriteOutcome attempt(RequestContext call, Command.Write write, Purpose purpose, Locking locking) {
        boolean isHeavy = purpose == Purpose.HEAVY_WRITE;
        Session session = call.session();
        Leadership before = client.leadership();
        ClientTransaction transaction = client.open(write.session(), session::user);
        transaction.applyTimeoutTo(call.timeoutScope());
        if (write.statements().stream()
                .anyMatch(statement -> NESTED.matcher(statement.sql()).lookingAt())) {
            transaction.markNested();
        }
        session.setCanceller(transaction::close);
        try {
            TransactionReply trial = transaction.runAlone(write, purpose, locking, call.deadline(), call.work());
            session.meter().ran(trial.results());
            if (!isHeavy) {
                checkForRetry(trial, before);
            }
            if (trial.status() == Status.COMMITTED) {
                return WriteOutcome.of(trial.results()); // of an earlier request with the same key
            } else if (trial.status() != Status.OPEN && trial.status() != Status.ENDED) {
                return notDone(call, write, trial);
            }
            Failed last = lastFailure(trial.results());
            if (last != null && (trial.status() == Status.ENDED || write.mode() == Mode.ATOMIC)) {
                transaction.close(); // releases the write lock now, as the failure may need an entry of its own
                return isHeavy && mayBeStale(write, locking, trial, last)
                        ? new WriteOutcome.Conflict(last)
                        : failed(call, write, trial.results(), last, isHeavy);
            } else if (!isHeavy && transaction.status() == TransactionStatus.READING) {
                return withoutEffect(call, write, trial.results());
            }
            TransactionReply commit = transaction.commit(write.key(), call.deadline(), call.commitTime());
            if (!isHeavy) {
                checkForRetry(commit, before);
            }
            return outcomeOf(commit, write.key(), trial.results());
        } finally {
            session.setCanceller(null);
            transaction.close();
        }
    }

    /** Unless a heavy write had the write lock from its start, only a COMMIT proves that it saw the latest state. */
    private static boolean mayBeStale(Command.Write write, Locking locking, TransactionReply trial, Failed cause) {
        boolean hadLock =
                locking == Locking.WAIT || (trial.locked() && write.statements().size() == 1);
        return cause.code() == SqlErrors.BUSY_SNAPSHOT || (!hadLock && !wasStopped(cause));
    }

    private static boolean wasStopped(Failed cause) {
        return cause.code() == SqlErrors.TIMED_OUT || cause.code() == SqlErrors.NO_MEMORY;
    }

    /** Returns the outcome of a write that the failure of its last result has undone completely. */
    private WriteOutcome failed(
            RequestContext call, Command.Write write, List<StatementResult> trial, Failed cause, boolean isHeavy) {
        boolean atomic = write.mode() == Mode.ATOMIC;
        List<StatementResult> results =
                atomic ? trial : Collections.nCopies(write.statements().size(), cause);
        if (isHeavy && wasStopped(cause)) {
            return cutShort(call, write, results); // running the statements one by one would only take longer
        }
        return !atomic && write.key() == null && (isHeavy || SqlErrors.isConstraint(cause.code()))
                ? new WriteOutcome.RolledBack(cause, results.size())
                : withoutEffect(call, write, results);
    }

    /** With a key the log decides, as the write may have found nothing to do because it was applied before. */
    private WriteOutcome withoutEffect(RequestContext call, Command.Write write, List<StatementResult> results) {
        Failed last = lastFailure(results);
        if (needsFinalResult(write) && last != null && SqlErrors.primary(last.code()) == SqlErrors.BUSY) {
            throw new ReplicaException.Busy(last.message()); // clients retry this, so the key must not keep it
        }
        IdempotencyKey key = write.key();
        return key == null
                ? new WriteOutcome.Answered(results)
                : WriteOutcome.of(commands.propose(
                        new Command.FailedWrite(key, results),
                        Deadline.in(call.options().timeout())));
    }

    /** Returns the outcome of an attempt that was stopped. That says nothing about other attempts with its key. */
    private WriteOutcome cutShort(RequestContext call, Command.Write write, List<StatementResult> results) {
        return needsFinalResult(write) ? withoutEffect(call, write, results) : new WriteOutcome.Answered(results);
    }

    /** A client with a key takes any result as final. Only the driver knows which ones hold for just one attempt. */
    private static boolean needsFinalResult(Command.Write write) {
        IdempotencyKey key = write.key();
        return key != null && !key.isOfDriver();
    }

    /** Returns the outcome of a write that the leader has not run to its end. */
    private WriteOutcome notDone(RequestContext call, Command.Write write, TransactionReply trial) {
        checkDiskSpace(trial);
        boolean timedOut = call.options().endsWork() && call.deadline().hasPassed();
        int code = timedOut && !needsFinalResult(write) ? SqlErrors.TIMED_OUT : trial.errorCode();
        if (code == SqlErrors.NOT_DONE) {
            boolean hasAdvice = trial.status() == Status.NOT_DONE;
            throw new ReplicaException.Busy("nothing was done: " + trial.message() + (hasAdvice ? "" : ". Try again."));
        }
        return failedAsWhole(call, write, new Failed(code, "nothing was done: " + trial.message()));
    }

    private static void checkDiskSpace(TransactionReply reply) {
        if (ErrorCode.causeOf(reply.errorCode()) == ErrorCode.DISK_FULL) {
            throw new ReplicaException.DiskFull(reply.message() + ". Nothing was done.");
        }
    }

    /** Returns the outcome of a write of which no statement has run. */
    private WriteOutcome failedAsWhole(RequestContext call, Command.Write write, Failed failure) {
        int results = write.mode() == Mode.EACH ? write.statements().size() : 1;
        return cutShort(call, write, Collections.nCopies(results, failure));
    }

    static @Nullable Failed lastFailure(List<StatementResult> results) {
        return !results.isEmpty() && results.get(results.size() - 1) instanceof Failed failed ? failed : null;
    }

    /** Returns the outcome of a write from the reply to its COMMIT. */
    private static WriteOutcome outcomeOf(
            TransactionReply reply, @Nullable IdempotencyKey key, List<StatementResult> trial) {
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
}
