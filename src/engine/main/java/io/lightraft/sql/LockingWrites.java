package io.lightraft.sql;

import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.Leadership;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.command.Command;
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
import io.lightraft.sql.transaction.protocol.TransactionStatus;
import io.lightraft.sql.transaction.protocol.WriteOutcome;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Runs the writes outside of transactions that have to wait for locked rows. Each is a READ COMMITTED transaction, which
 * is retried here until its deadline: its client has seen nothing of it. Thread-safe.
 */
final class LockingWrites {

    static final Failed NEEDS_UPGRADE = new Failed(
            ErrorCode.UPGRADE_PENDING.refine(SqlErrors.REFUSED),
            "READ COMMITTED is not available while a node of the cluster runs an older release. Upgrade all nodes first");

    /** After this many attempts it takes the write lock, so that clients of other modes can't overtake it again. */
    private static final int ATTEMPTS_WITHOUT_LOCK = 2;

    private static final int MAX_PAUSE_MILLIS = 100;

    /** Further on, the mark could be part of a value. */
    private static final Pattern NESTED = Pattern.compile("\\w+\\s*" + Pattern.quote(SessionTransactions.NESTED));

    /** An attempt that has changed nothing, and may succeed next time. */
    private static final class Retry extends Exception {
        Retry(String why) {
            super(why, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
        }
    }

    private final TransactionClient client;
    private final ClusterCommands commands;

    LockingWrites(TransactionClient client, ClusterCommands commands) {
        this.client = client;
        this.commands = commands;
    }

    /** Whether statements change rows in a READ COMMITTED session, or have FOR UPDATE in any session. */
    boolean isNeededFor(Session session, Step step) {
        boolean isReadCommitted = session.isolation() == Isolation.READ_COMMITTED;
        boolean needsLocks = false;
        for (ParsedStatement statement : step.statements()) {
            if (step.key() != null && statement.control().isSavepoint()) {
                return false; // the log must keep a result for each statement, and ROLLBACK TO would drop some
            }
            needsLocks |= statement.locks()
                    || (isReadCommitted && statement.text().head().countsRows());
        }
        return needsLocks && (isReadCommitted || commands.rules().hasRowLocks());
    }

    /** @throws ReplicaException.Busy if nothing was done */
    WriteOutcome run(RequestContext call, Step step, Command.Write entry) {
        if (!commands.rules().hasRowLocks()) {
            return new WriteOutcome.Answered(List.of(NEEDS_UPGRADE));
        }
        call.session().countLockingWrite();
        Command.Write write = withLockingClauses(entry, step);
        boolean needsOneState = call.session().isolation() == Isolation.SERIALIZABLE
                && write.statements().size() > 1;
        for (int attempts = 0; ; attempts++) {
            try {
                return attempt(
                        call,
                        write,
                        needsOneState || attempts >= ATTEMPTS_WITHOUT_LOCK ? Locking.WAIT : Locking.AS_NEEDED);
            } catch (Retry retry) {
                client.time()
                        .pause(TimeUnit.MILLISECONDS.toNanos(Math.min((long) attempts * attempts, MAX_PAUSE_MILLIS)));
                if (call.deadline().hasPassed()) {
                    throw new ReplicaException.Busy("nothing was done: " + retry.getMessage() + ". Try again.");
                }
            }
        }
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

    private WriteOutcome attempt(RequestContext call, Command.Write write, Locking locking) throws Retry {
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
            TransactionReply trial = transaction.runAutoCommit(write, locking, call.deadline(), call.work());
            session.meter().ran(trial.results());
            checkForRetry(trial, before);
            if (trial.status() != Status.OPEN && trial.status() != Status.ENDED) {
                return HeavyWrites.notDone(call, write, trial);
            }
            Failed last = HeavyWrites.lastFailure(trial.results());
            if (last != null && (trial.status() == Status.ENDED || write.mode() == Command.Mode.ATOMIC)) {
                transaction.close();
                return failed(call, write, trial.results(), last);
            } else if (transaction.status() == TransactionStatus.READING) {
                return withoutEffect(call, write, trial.results());
            }
            TransactionReply commit = transaction.commit(write.key(), call.deadline(), call.commitTime());
            checkForRetry(commit, before);
            return HeavyWrites.outcomeOf(commit, write.key(), trial.results());
        } finally {
            session.setCanceller(null);
            transaction.close();
        }
    }

    private void checkForRetry(TransactionReply reply, Leadership before) throws Retry {
        Failed last = HeavyWrites.lastFailure(reply.results());
        if (reply.status() == Status.ENDED && last != null && last.code() == SqlErrors.BUSY_SNAPSHOT) {
            throw new Retry("it had a conflict with another write");
        }
        if (mayPassNextTime(reply, before, client.leadership())) {
            throw new Retry(reply.message());
        }
    }

    /** Whether a deadlock or a change of the leader has ended the transaction. */
    static boolean mayPassNextTime(TransactionReply reply, Leadership before, Leadership now) {
        boolean isDeadlock = ErrorCode.causeOf(reply.errorCode()) == ErrorCode.DEADLOCK;
        return reply.status() == Status.GONE && (isDeadlock || !now.equals(before));
    }

    /** Returns the outcome of a write that the failure of its last result has undone completely. */
    private WriteOutcome failed(RequestContext call, Command.Write write, List<StatementResult> trial, Failed cause) {
        int statements = write.statements().size();
        if (write.mode() == Command.Mode.ATOMIC) {
            return withoutEffect(call, write, trial);
        }
        return write.key() == null && SqlErrors.isConstraint(cause.code())
                ? new WriteOutcome.RolledBack(cause, statements)
                : withoutEffect(call, write, Collections.nCopies(statements, cause));
    }

    /** With a key the log decides, as the write may have found nothing to do because it was applied before. */
    private WriteOutcome withoutEffect(RequestContext call, Command.Write write, List<StatementResult> results) {
        IdempotencyKey key = write.key();
        return key == null
                ? new WriteOutcome.Answered(results)
                : WriteOutcome.of(commands.propose(
                        new Command.FailedWrite(key, results),
                        Deadline.in(call.options().timeout())));
    }
}
