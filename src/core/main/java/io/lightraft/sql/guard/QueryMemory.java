package io.lightraft.sql.guard;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;
import org.sqlite.SQLiteLimits;

/**
 * Limits the native memory of queries. The driver's SQLite doesn't count its allocations, and its own limit would fail
 * the apply worker too. So a watchdog measures how much the process has grown while a query runs.
 */
public final class QueryMemory {

    /** The size of the process when a query has not been measured yet, or the system doesn't tell. */
    public static final long UNKNOWN = -1;

    public static final String EXCEEDED = "the query was stopped because this node's memory grew too much while it ran."
            + " Compute fewer or shorter values at once, or raise -Xmx";

    private static final long MIN_BUDGET = 256L << 20;
    private static final int VALUES_IN_BUDGET = 8;

    /** What any query may need for its page cache and for sorting. */
    private static final long CACHE_BYTES = 32L << 20;

    private static final int MIN_VALUE_BYTES = 256 << 10;
    private static final Pattern RESIDENT = Pattern.compile("RssAnon:\\s*(\\d+) kB");

    private QueryMemory() {}

    /** Returns how much the process may grow while the given number of queries run. */
    public static long budget(ClusterLimits limits, int queries) {
        long ofValues = (long) VALUES_IN_BUDGET * limits.maxValueBytes();
        return Math.max(Math.max(MIN_BUDGET, ofValues), Runtime.getRuntime().maxMemory() / 2) + queries * CACHE_BYTES;
    }

    /** Lowers a connection's length limit, until it is closed, for a query that may hold many values at once. */
    public static final class LengthLimit implements AutoCloseable {

        private static final int ID = SQLiteLimits.SQLITE_LIMIT_LENGTH.getId();

        private final SQLiteConnection connection;
        private final int values;
        private final int usual;
        private final int lower;

        public LengthLimit(SQLiteConnection connection, ClusterLimits limits, int values) throws SQLException {
            this.connection = connection;
            this.values = values;
            usual = connection.getDatabase().limit(ID, -1);
            // Twice the budget, because the estimate also counts values that are short or freed early.
            long share = 2 * budget(limits, 0) / Math.max(1, values);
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
            return lower < usual
                            && result instanceof StatementResult.Failed failed
                            && failed.code() == SqlErrors.TOO_BIG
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

    /** Returns the resident memory of this process beyond Java's heap, or {@link #UNKNOWN} except on Linux. */
    public static long nativeBytes() {
        try (InputStream status = new FileInputStream("/proc/self/status")) {
            Matcher resident = RESIDENT.matcher(new String(status.readAllBytes(), StandardCharsets.ISO_8859_1));
            return resident.find()
                    ? Math.max(
                            0,
                            (Long.parseLong(resident.group(1)) << 10)
                                    - Runtime.getRuntime().totalMemory())
                    : UNKNOWN;
        } catch (IOException e) {
            return UNKNOWN;
        }
    }
}
