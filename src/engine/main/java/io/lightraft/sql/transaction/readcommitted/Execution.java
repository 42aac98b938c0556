package io.lightraft.sql.transaction.readcommitted;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.apply.Counts;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.transaction.replay.TransactionConnection;
import io.lightraft.sql.transaction.replay.WorkLimit;
import java.sql.SQLException;

/**
 * One run of a statement.
 *
 * @param steps how much work it took
 */
record Execution(
        TransactionConnection connection,
        RecordedStatement recorded,
        Counts before,
        StatementResult result,
        Counts after,
        long steps) {

    static Execution read(TransactionConnection connection, RecordedStatement query, Counts counts)
            throws SQLException, TransactionLost {
        connection.continueFrom(counts);
        WorkLimit work = connection.measureWork();
        StatementResult result = connection.read(query);
        return new Execution(connection, query, counts, result, counts, work.usedSteps());
    }

    static Execution write(TransactionConnection connection, RecordedStatement write, Counts counts)
            throws SQLException, TransactionLost {
        connection.continueFrom(counts);
        WorkLimit work = connection.measureWork();
        StatementResult result = connection.write(write);
        return new Execution(connection, write, counts, result, connection.counts(), work.usedSteps());
    }

    boolean hasFailed() {
        return result instanceof StatementResult.Failed;
    }
}
