package io.lightraft.sql.transaction.statement;

import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.rows.RowChange;
import io.lightraft.sql.rows.StoredTable;
import io.lightraft.sql.transaction.capture.ChangeWriter;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.lock.LockMode;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.rewrite.QueryPlan;
import io.lightraft.sql.transaction.rewrite.RowId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records the rows that FOR UPDATE has locked, so that a COMMIT fails if a write without locks has changed them. */
final class LockedRows {

    private LockedRows() {}

    /** @param connection has just found the rows */
    static void record(
            TransactionRecord record, TransactionConnection connection, QueryPlan plan, StatementResult.Rows found)
            throws SQLException {
        ChangeWriter out = new ChangeWriter(record.writeSet().spool());
        for (int i = 0; i < plan.sources().size(); i++) {
            QueryPlan.Source source = plan.sources().get(i);
            StoredTable table = connection
                    .privateSchema()
                    .describe(source.table().name())
                    .filter(stored -> !stored.takesCommands())
                    .orElse(null);
            if (table == null || source.mode() == LockMode.KEY_SHARE) { // others may update such a row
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
    }
}
