package io.lightraft.sql.transaction.readcommitted;

import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.transaction.lock.LockKey;
import io.lightraft.sql.transaction.lock.LockMode;
import io.lightraft.sql.transaction.outcome.Conflict;
import io.lightraft.sql.transaction.outcome.ConflictException;
import io.lightraft.sql.transaction.replay.TransactionConnection;
import io.lightraft.sql.transaction.rewrite.QueryPlan;
import io.lightraft.sql.transaction.rewrite.TableShape;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The rows that a transaction has locked, each with a hash of what was committed at that time. */
final class RowHashes {

    /** @param query selects the row by its rowid */
    record Row(LockKey key, String query, long hash) {

        static Row of(TableShape table, long rowid, List<@Nullable Object> values) {
            return new Row(LockKey.ofRow(table.name(), rowid), table.rowQuery(), ValueHashes.ofRow(values));
        }
    }

    private static final long ABSENT = ValueHashes.ofRow(List.of());

    private final List<Row> inOrder = new ArrayList<>();
    private final Map<LockKey, Row> rows = new HashMap<>();

    boolean contains(LockKey row) {
        return rows.containsKey(row);
    }

    /** Whether the transaction has created that row. */
    boolean isNew(LockKey row) {
        Row known = rows.get(row);
        return known != null && known.hash == ABSENT;
    }

    void add(Row row) {
        if (rows.putIfAbsent(row.key, row) == null) {
            inOrder.add(row);
        }
    }

    /** Hashes the rows of a query that have no hash yet. The transaction has not locked them, and so not changed them. */
    List<Row> missingFor(QueryPlan plan, StatementResult.Rows found, TransactionConnection connection)
            throws SQLException {
        List<Row> hashes = new ArrayList<>();
        for (int i = 0; i < plan.sources().size(); i++) {
            TableShape table = plan.sources().get(i).table();
            boolean mayBeUpdated = plan.sources().get(i).mode() == LockMode.KEY_SHARE;
            for (long rowid : plan.rowids(found, i)) {
                if (!mayBeUpdated && !contains(LockKey.ofRow(table.name(), rowid))) {
                    hashes.add(Row.of(table, rowid, connection.rowIfDefined(table.rowQuery(), rowid)));
                }
            }
        }
        return hashes;
    }

    int size() {
        return inOrder.size();
    }

    void truncate(int size) {
        while (inOrder.size() > size) {
            rows.remove(inOrder.remove(inOrder.size() - 1).key);
        }
    }

    /** Compares the rows on a connection that has none of the transaction's writes. */
    void verify(TransactionConnection connection) throws SQLException, ConflictException {
        for (Row row : inOrder) {
            if (ValueHashes.ofRow(connection.rowIfDefined(row.query, row.key.id())) != row.hash) {
                throw new ConflictException(Conflict.ofLockedRow(row.key.table()));
            }
        }
    }
}
