package io.lightraft.sql.transaction.rows;

import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.connection.TransactionConnections;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads what is committed, while the caller's connection has uncommitted writes. It borrows a reader when it needs one. */
public final class CommittedRows implements RowSource, AutoCloseable {
    private final TransactionConnections connections;
    private final SessionValues session;
    private @Nullable TransactionConnection reader;

    public CommittedRows(TransactionConnections connections, SessionValues session) {
        this.connections = connections;
        this.session = session;
    }

    @Override
    public List<@Nullable Object> row(String query, List<@Nullable Object> values)
            throws SQLException, TransactionEndedException {
        return reader().rowIfDefined(query, values.toArray());
    }

    /** Like {@link #row}, for at most a number of rows. */
    List<List<@Nullable Object>> rows(String query, List<@Nullable Object> values, int limit)
            throws SQLException, TransactionEndedException {
        return reader().rowsIfDefined(query, limit, values.toArray());
    }

    private TransactionConnection reader() throws SQLException, TransactionEndedException {
        if (reader == null) {
            reader = connections.beginReading(session);
        }
        return reader;
    }

    @Override
    public void close() {
        if (reader != null) {
            connections.release(reader);
        }
    }
}
