package io.lightraft.sql.watchdog;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.guard.LongTexts;
import java.sql.SQLException;
import java.util.Optional;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;
import org.sqlite.SQLiteLimits;

/**
 * Lowers a connection's length limit until it is closed. SQLite can't be interrupted while it computes one row, so for
 * some statements the watchdog would come too late.
 */
public final class LengthLimit implements AutoCloseable {

    private static final int ID = SQLiteLimits.SQLITE_LIMIT_LENGTH.getId();

    /** Given a negative value, SQLite only returns the current limit. */
    private static final int UNCHANGED = -1;

    private static final int MIN_VALUE_BYTES = 256 << 10;

    private final SQLiteConnection connection;
    private final int usual;
    private final boolean isLowered;
    private final String message;

    private LengthLimit(SQLiteConnection connection, long maxBytes, String reason) throws SQLException {
        this.connection = connection;
        usual = connection.getDatabase().limit(ID, UNCHANGED);
        isLowered = maxBytes < usual;
        message = "string or blob too big: " + reason;
        connection.getDatabase().limit(ID, (int) Math.min(usual, maxBytes));
    }

    /** Limits a query that may hold that many values at once, so that they fit into memory. */
    public static LengthLimit forValues(SQLiteConnection connection, ClusterLimits limits, int values)
            throws SQLException {
        // Twice the budget, because the estimate also counts values that are short or freed early.
        long share = Math.max(MIN_VALUE_BYTES, 2 * MemoryBudget.bytes(limits) / Math.max(1, values));
        return new LengthLimit(
                connection,
                share,
                "this query may hold " + values + " values at once, so each is limited to " + share
                        + " bytes. Split the query, or raise -Xmx.");
    }

    /** Returns the error to report instead of SQLite's. */
    public SQLException explain(SQLException e) {
        return isLowered && LongTexts.isTooLong(e) ? new SQLiteException(message, SQLiteErrorCode.SQLITE_TOOBIG) : e;
    }

    /** Returns the failure to report instead of a result, if the statement has exceeded this limit. */
    public Optional<StatementResult.Failed> violation(StatementResult result) {
        if (isLowered && result instanceof StatementResult.Failed failed && failed.code() == SqlErrors.TOO_BIG) {
            return Optional.of(new StatementResult.Failed(failed.code(), message));
        }
        return Optional.empty();
    }

    @Override
    public void close() throws SQLException {
        connection.getDatabase().limit(ID, usual);
    }
}
