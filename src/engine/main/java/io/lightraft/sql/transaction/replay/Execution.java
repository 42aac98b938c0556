package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.apply.Counts;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import java.util.concurrent.ThreadLocalRandom;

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

    /** Returns this run with another form of its statement, which does the same. */
    public Execution recordedAs(RecordedStatement other) {
        return new Execution(connection, other, before, result, after, steps, limit);
    }

    /** Gives a statement the current time, and a seed of its own. */
    public static RecordedStatement now(Statement statement) {
        return at(System.currentTimeMillis(), statement);
    }

    public static RecordedStatement at(long clockMillis, Statement statement) {
        return new RecordedStatement(
                statement,
                new RecordedStatement.Moment(
                        clockMillis, ThreadLocalRandom.current().nextLong()));
    }
}
