package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.Counts;
import io.lightraft.sql.transaction.connection.TransactionConnection;

/**
 * One run of a statement.
 *
 * @param steps how much work it took, in SQLite's steps
 * @param limit the smallest {@link WorkLimit} that it would have kept, which also counts its time
 */
public record Execution(
        TransactionConnection connection,
        RecordedStatement recorded,
        Counts before,
        StatementResult result,
        Counts after,
        long steps,
        long limit) {
    public boolean hasFailed() {
        return result instanceof StatementResult.Failed;
    }
}
