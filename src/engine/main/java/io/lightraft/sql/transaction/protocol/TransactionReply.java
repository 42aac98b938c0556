package io.lightraft.sql.transaction.protocol;

import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.TimedResults;
import io.lightraft.sql.transaction.outcome.EndReason;
import io.lightraft.sql.transaction.outcome.Ending;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The leader's reply to a transaction's request. The session's node creates one itself if the leader is silent.
 *
 * @param message the reason, for a status that has one; otherwise empty
 * @param results the results of the statements that were run, in order
 * @param term the term of the transaction's first write; 0 as long as it only reads
 * @param index after a COMMIT, an index up to which the log contains it; 0 if that is not known
 * @param committing whether the outcome is UNKNOWN only because the COMMIT is under way, so that asking again will tell
 * @param locked whether the transaction holds the write lock
 * @param errorCode the code that goes with the message
 */
public record TransactionReply(
        Status status,
        String message,
        List<StatementResult> results,
        long term,
        long index,
        boolean committing,
        boolean locked,
        int errorCode) {

    /** The leader soon forgets why it ended a transaction, so this is what a long pause in a debugger leads to. */
    public static final String FORGOTTEN =
            "it is no longer open on the leader. Probably it was idle for too long (transactionIdleMs), or the leader changed";

    public enum Status {
        /** The transaction goes on. */
        OPEN,
        /** The transaction stays open, and more pages of rows follow this one. */
        MORE_ROWS,
        /** SQLite or a conflict rolled the transaction back. The last result is the failure that caused it. */
        ENDED,
        /** The transaction was rolled back; the message says why. */
        GONE,
        /** The next statement was not run, and the transaction goes on; the message says why. */
        NOT_DONE,
        /** This node doesn't lead, or can't serve yet, which the message then explains. Nothing was begun. */
        NOT_LEADER,
        /** This node doesn't know the transaction, or not any more. */
        NOT_KNOWN,
        /** The transaction is committed. */
        COMMITTED,
        /** The transaction may or may not be committed. */
        UNKNOWN
    }

    public TransactionReply(Status status, String message, List<StatementResult> results, long term) {
        this(status, message, results, term, 0, /* committing= */ false, /* locked= */ false, SqlErrors.NOT_DONE);
    }

    public TransactionReply appliedAt(long appliedIndex) {
        return new TransactionReply(status, message, results, term, appliedIndex, committing, locked, errorCode);
    }

    public TransactionReply whileCommitting() {
        return new TransactionReply(status, message, results, term, index, /* committing= */ true, locked, errorCode);
    }

    public TransactionReply withLock() {
        return new TransactionReply(status, message, results, term, index, committing, /* locked= */ true, errorCode);
    }

    /** Adds how long each statement of the request ran. */
    public TransactionReply timed(long[] runNanos) {
        List<StatementResult> timed = new TimedResults(results, runNanos);
        return new TransactionReply(status, message, timed, term, index, committing, locked, errorCode);
    }

    private TransactionReply withErrorCode(int code) {
        return new TransactionReply(status, message, results, term, index, committing, locked, code);
    }

    /** Creates the reply of a transaction that was rolled back after the statements with these results. */
    public static TransactionReply ofRollback(Ending ending, List<StatementResult> results, long term) {
        int code = ending.reason().errorCode();
        if (ending.reason() != EndReason.STATEMENT_TIMED_OUT) {
            return new TransactionReply(Status.GONE, ending.message(), results, term).withErrorCode(code);
        }
        List<StatementResult> withTimeout = new ArrayList<>(results);
        withTimeout.add(new StatementResult.Failed(code, ending.message()));
        return new TransactionReply(Status.ENDED, "", withTimeout, term);
    }

    public static TransactionReply of(Status status, String message) {
        return new TransactionReply(status, message, List.of(), 0);
    }

    /**
     * Creates the reply to a COMMIT from the results of its entry.
     *
     * @param key the key that the COMMIT was sent with
     * @param results the results of applying its command; null if an operator had its entry skipped
     */
    public static TransactionReply ofCommit(IdempotencyKey key, @Nullable List<StatementResult> results) {
        if (results == null) {
            return of(Status.GONE, "an operator skipped its log entry");
        }
        return key.isOfTransaction() ? ofInteractive(results) : ofKeyedWrite(results);
    }

    /** Such an entry has one result: the session's counts if it was committed, and otherwise the failure. */
    private static TransactionReply ofInteractive(List<StatementResult> results) {
        if (results.isEmpty()) {
            return of(Status.GONE, "a retry checked its outcome before the COMMIT arrived");
        }
        if (!(results.get(0) instanceof StatementResult.Failed failed)) {
            return new TransactionReply(Status.COMMITTED, "", results, 0);
        }
        boolean refusedBySqlite = failed.code() > 0;
        return refusedBySqlite ? new TransactionReply(Status.ENDED, "", results, 0) : of(Status.GONE, failed.message());
    }

    /** Such an entry has the results of all statements, and a failed one doesn't undo the others. */
    private static TransactionReply ofKeyedWrite(List<StatementResult> results) {
        WriteOutcome outcome = WriteOutcome.of(results);
        if (outcome instanceof WriteOutcome.KeyReused reused) {
            return of(Status.GONE, reused.message());
        }
        if (outcome instanceof WriteOutcome.Answered
                && !results.isEmpty()
                && results.get(0) instanceof StatementResult.Failed failed
                && SqlErrors.isOfLightraft(failed.code())) {
            return of(Status.GONE, failed.message()); // nothing of it was run
        }
        boolean committed = outcome instanceof WriteOutcome.Answered || outcome instanceof WriteOutcome.NotKept;
        return new TransactionReply(committed ? Status.COMMITTED : Status.ENDED, "", results, 0);
    }
}
