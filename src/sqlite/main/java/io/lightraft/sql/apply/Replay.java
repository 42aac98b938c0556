package io.lightraft.sql.apply;

import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.table.AppliedState;
import io.lightraft.sql.table.RunningHash;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Applies a recorded interactive transaction: either all of it, with exactly the results the client saw, or nothing.
 */
public final class Replay {

    public static final StatementResult.Failed CONFLICT = new StatementResult.Failed(
            SqlErrors.BUSY_SNAPSHOT,
            "the transaction was rolled back: the database changed before it was committed. Retry it from BEGIN.");

    private Replay() {}

    /**
     * Runs the statements in the open transaction. If the outcome is {@link #CONFLICT}, the caller must roll back.
     *
     * @param work its entry
     * @throws CommandExecutor.TransactionLost after adding a statement to {@link DecodedEntry#lost}; roll back, and call
     *     this again
     * @throws SQLException on a failure of this node
     */
    static CommandOutcome replay(
            CommandExecutor executor, Command.Transaction transaction, DecodedEntry work, AppliedState from)
            throws SQLException, CommandExecutor.TransactionLost {
        boolean quick = work.isQuick();
        Map<Integer, StatementResult.Failed> failing = work.lost();
        if (transaction.base() != from.lastSqlIndex()) {
            return CommandOutcome.conflict(from);
        }
        executor.start(transaction.session(), from.lastInsertRowid());
        // With a client's own idempotency key, all results are kept in case the request is repeated.
        boolean keepsAll = transaction.key() != null && !transaction.key().isOfTransaction();
        List<StatementResult> results = new ArrayList<>();
        long digest = 0;
        int number = 0;
        try {
            for (RecordedStatement recorded : transaction.statements()) {
                long startNanos = System.nanoTime();
                StatementResult result;
                if (work.skipsStatements()) {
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
            if (executor.failsAlone(lost) && failing.putIfAbsent(number, lost.failure) == null) {
                throw lost;
            }
            return CommandOutcome.conflict(from); // this would have ended the transaction when it was recorded
        }
        if (digest != transaction.digest()) {
            return CommandOutcome.conflict(from);
        }
        StatementResult.Changed last = executor.counted();
        return CommandOutcome.ran(keepsAll ? results : List.of(last), last);
    }
}
