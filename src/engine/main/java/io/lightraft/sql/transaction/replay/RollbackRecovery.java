package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs the statements of a heavy write, each of which is a transaction of its own to the client. When one rolls back the
 * SQLite transaction that they share (OR ROLLBACK, RAISE(ROLLBACK)), those before it run again. The apply worker does the
 * same. Needs the write lock.
 */
final class RollbackRecovery {

    /** @param rollback the failure with which it rolled back the SQLite transaction; null if it didn't */
    private record Done(RecordedStatement statement, StatementResult.@Nullable Failed rollback) {}

    private final List<Done> done = new ArrayList<>();

    StatementResult write(TransactionConnection connection, RecordedStatement statement, SessionValues session)
            throws SQLException, TransactionLost {
        try {
            StatementResult result = connection.write(statement);
            done.add(new Done(statement, null));
            return result;
        } catch (TransactionLost loss) {
            if (!connection.failsAlone(loss)) {
                throw loss;
            }
            done.add(new Done(statement, loss.failure));
            connection.restart(session);
            for (Done earlier : done) {
                connection.repeat(earlier.statement, earlier.rollback);
            }
            return loss.failure;
        }
    }
}
