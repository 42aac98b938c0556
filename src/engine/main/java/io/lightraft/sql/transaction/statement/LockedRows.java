package io.lightraft.sql.transaction.statement;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.rows.RowChange;
import io.lightraft.sql.rows.StoredTable;
import io.lightraft.sql.transaction.capture.ChangeWriter;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.lock.LockMode;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.replay.Execution;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.rewrite.QueryPlan;
import io.lightraft.sql.transaction.rewrite.RowId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records the rows that FOR UPDATE has locked, so that a COMMIT fails if a write without locks has changed them. */
final class LockedRows {

    private LockedRows() {}

    /**
     * Adds the rows' hashes to the write set.
     *
     * @param connection has just found the rows
     * @return the sources whose rows a write set can't describe, as of most virtual tables; see {@link #addChecks}
     */
    static List<Integer> record(
            TransactionRecord record, TransactionConnection connection, QueryPlan plan, StatementResult.Rows found)
            throws SQLException {
        ChangeWriter out = new ChangeWriter(record.writeSet().spool());
        List<Integer> undescribed = new ArrayList<>(0);
        for (int i = 0; i < plan.sources().size(); i++) {
            QueryPlan.Source source = plan.sources().get(i);
            StoredTable table = connection
                    .privateSchema()
                    .describe(source.table().name())
                    .filter(stored -> !stored.takesCommands())
                    .orElse(null);
            if (source.mode() == LockMode.KEY_SHARE) { // others may update such a row
                continue;
            } else if (table == null) {
                undescribed.add(i);
                continue;
            }
            record.writeSet().noteLockedRowsIn(source.table().name());
            for (RowId id : plan.rows(found, i)) {
                List<@Nullable Object> row = table.read(connection.rawStatements(), id.key());
                try {
                    if (!row.isEmpty()) {
                        out.write(table, new RowChange.Lock(row.subList(0, table.keyLength()), table.hashOf(row)));
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        }
        return undescribed;
    }

    /** Reads a source's rows as the statement has left them, so that a replay before the COMMIT notices a change. */
    static void addChecks(Attempt attempt, QueryPlan plan, StatementResult.Rows found, int source)
            throws SQLException, TransactionLost, TransactionEndedException {
        if (!tryChecks(attempt, plan.checksOf(found, source, /* withValues= */ true))) {
            // A full-text index without content has only keys.
            tryChecks(attempt, plan.checksOf(found, source, /* withValues= */ false));
        }
    }

    private static boolean tryChecks(Attempt attempt, List<Statement> checks)
            throws SQLException, TransactionLost, TransactionEndedException {
        for (Statement check : checks) {
            Execution run = attempt.read(check);
            if (run.hasFailed()) {
                return false;
            }
            attempt.addCheck(run);
        }
        return true;
    }
}
