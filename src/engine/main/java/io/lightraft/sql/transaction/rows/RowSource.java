package io.lightraft.sql.transaction.rows;

import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads single rows from some state of the database. */
public interface RowSource {
    /** Returns the first row of a query. Empty if it has none, or doesn't fit that state's schema. */
    List<@Nullable Object> row(String query, List<@Nullable Object> values)
            throws SQLException, TransactionEndedException;

    static RowSource of(TransactionConnection connection) {
        return (query, values) -> connection.rowIfDefined(query, values.toArray());
    }
}
