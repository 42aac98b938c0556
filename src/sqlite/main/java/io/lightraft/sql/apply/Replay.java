package io.lightraft.sql.apply;

import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.rows.RowApplier;
import io.lightraft.sql.table.AppliedState;
import io.lightraft.sql.table.RunningHash;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Applies a recorded interactive transaction: either all of it, with exactly the results the client saw, or nothing.
 */
public final class Replay {

    public static final StatementResult.Failed CONFLICT = new StatementResult.Failed(
            SqlErrors.BUSY_SNAPSHOT,
            "the transaction was rolled back: the database changed before it was committed. Retry it from BEGIN.");

    /** As SQLite reports it at COMMIT. */
    public static final StatementResult.Failed BROKEN_FOREIGN_KEY =
            new StatementResult.Failed(SqlErrors.FOREIGN_KEY, "FOREIGN KEY constraint failed");

    private Replay() {}

    static StatementResult.Failed conflictOf(RowApplier.Mismatch cause) {
        return new StatementResult.Failed(
                SqlErrors.BUSY_SNAPSHOT,
                "conflict with another write: " + cause.getMessage() + ". The transaction was rolled back; retry it.");
    }

    /** Whether the results of a transaction's entry say that it was not applied, as the database had changed. */
    public static boolean isConflict(List<StatementResult> results) {
        return results.size() == 1
                && results.get(0) instanceof StatementResult.Failed failed
                && failed.code() == SqlErrors.BUSY_SNAPSHOT;
    }

    /**
     * Runs the statements in the open transaction. If the outcome is a conflict, the caller must roll back.
     *
     * @param work its entry
     * @throws CommandExecutor.TransactionLost after refusing the entry, or adding a statement to {@link DecodedEntry#lost}; roll back, and call
     *     this again
     * @throws SQLException on a failure of this node
     */
    static CommandOutcome replay(
            CommandExecutor executor, Command.Transaction transaction, DecodedEntry work, AppliedState from)
            throws SQLException, CommandExecutor.TransactionLost {
        boolean quick = work.isQuick();
        Map<Integer, StatementResult.Failed> failing = work.lost();
        boolean mayHaveRows = executor.rules().hasWriteSets();
        if (mayHaveRows ? !transaction.fits(from.lastSqlIndex()) : transaction.base() != from.lastSqlIndex()) {
            return CommandOutcome.conflict(from);
        }
        executor.start(transaction, from.lastInsertRowid());
        // With a client's own idempotency key, all results are kept in case the request is repeated.
        boolean keepsAll = transaction.key() != null && !transaction.key().isOfTransaction();
        List<StatementResult> results = new ArrayList<>();
        long digest = 0;
        int number = 0;
        try {
            for (RecordedStatement recorded : transaction.statements()) {
                long startNanos = System.nanoTime();
                StatementResult result;
                if (recorded.rows().isPresent() && !mayHaveRows) {
                    return CommandOutcome.conflict(from);
                } else if (work.skipsStatements()) {
                    result = executor.skipSchemaChange();
                } else {
                    result = quick ? executor.redo(recorded) : executor.repeat(recorded, failing.get(number));
                }
                work.ran(number, System.nanoTime() - startNanos);
                digest = RunningHash.fold(digest, number++, List.of(result));
                if (keepsAll) {
                    results.add(result);
                }
            }
        } catch (Inconclusive e) {
            throw e;
        } catch (CommandExecutor.TransactionLost lost) {
            if (lost.failure.code() == SqlErrors.FULL) {
                throw StatementErrors.diskFull();
            }
            if (lost.failure.code() == SqlErrors.BUSY_SNAPSHOT) {
                return CommandOutcome.conflict(lost.failure, from);
            }
            if (executor.failsAlone(lost) && failing.putIfAbsent(number, lost.failure) == null) {
                throw lost;
            }
            return CommandOutcome.conflict(from); // this would have ended the transaction when it was recorded
        }
        if (digest != transaction.digest()) {
            return CommandOutcome.conflict(from);
        }
        if (!executor.foreignKeysHold()) {
            work.refuse(Collections.nCopies(Math.max(1, results.size()), BROKEN_FOREIGN_KEY));
            throw new CommandExecutor.TransactionLost(BROKEN_FOREIGN_KEY);
        }
        StatementResult.Changed last = executor.counted();
        return CommandOutcome.ran(keepsAll ? results : List.of(last), last);
    }
}
