package io.lightraft.sql.watchdog;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.guard.LongTexts;
import java.sql.SQLException;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;
import org.sqlite.SQLiteLimits;

/**
 * Lowers a connection's length limit, until it is closed, for a query that may hold many values at once. SQLite can't
 * be interrupted while it computes one row, so the watchdog would come too late.
 */
public final class LengthLimit implements AutoCloseable {

    private static final int ID = SQLiteLimits.SQLITE_LIMIT_LENGTH.getId();
    private static final int MIN_VALUE_BYTES = 256 << 10;

    private final SQLiteConnection connection;
    private final int values;
    private final int usual;
    private final int lower;

    public LengthLimit(SQLiteConnection connection, ClusterLimits limits, int values) throws SQLException {
        this.connection = connection;
        this.values = values;
        usual = connection.getDatabase().limit(ID, -1);
        // Twice the budget, because the estimate also counts values that are short or freed early.
        long share = 2 * MemoryBudget.bytes(limits) / Math.max(1, values);
        lower = (int) Math.min(usual, Math.max(MIN_VALUE_BYTES, share));
        connection.getDatabase().limit(ID, lower);
    }

    /** Returns the error to report instead of SQLite's. */
    public SQLException explain(SQLException e) {
        return lower < usual && LongTexts.isTooLong(e)
                ? new SQLiteException(message(), SQLiteErrorCode.SQLITE_TOOBIG)
                : e;
    }

    /** Returns the result to report instead of SQLite's. */
    public StatementResult explain(StatementResult result) {
        return lower < usual && result instanceof StatementResult.Failed failed && failed.code() == SqlErrors.TOO_BIG
                ? new StatementResult.Failed(failed.code(), message())
                : result;
    }

    private String message() {
        return "string or blob too big: this query may hold " + values + " values at once, so each is limited to "
                + lower + " bytes. Split the query, or raise -Xmx.";
    }

    @Override
    public void close() throws SQLException {
        connection.getDatabase().limit(ID, usual);
    }
}
