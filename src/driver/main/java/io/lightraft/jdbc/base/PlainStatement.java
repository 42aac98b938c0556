package io.lightraft.jdbc.base;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The methods of {@code Statement} that are the same for all statements. */
public abstract class PlainStatement implements Statement, SelfWrapper {

    @Override
    public int executeUpdate(String sql) throws SQLException {
        return count(executeLargeUpdate(sql));
    }

    @Override
    public int executeUpdate(String sql, int generatedKeys) throws SQLException {
        return count(executeLargeUpdate(sql, generatedKeys));
    }

    @Override
    public int executeUpdate(String sql, int[] columns) throws SQLException {
        return count(executeLargeUpdate(sql, columns));
    }

    @Override
    public int executeUpdate(String sql, String[] columns) throws SQLException {
        return count(executeLargeUpdate(sql, columns));
    }

    protected static int count(long rows) {
        return (int) Math.min(rows, Integer.MAX_VALUE);
    }

    @Override
    public int[] executeBatch() throws SQLException {
        return Arrays.stream(executeLargeBatch())
                .mapToInt(PlainStatement::count)
                .toArray();
    }

    @Override
    public int getUpdateCount() throws SQLException {
        return count(getLargeUpdateCount());
    }

    @Override
    public boolean getMoreResults() throws SQLException {
        return getMoreResults(CLOSE_CURRENT_RESULT);
    }

    @Override
    public int getMaxRows() throws SQLException {
        return count(getLargeMaxRows());
    }

    @Override
    public void setMaxRows(int rows) throws SQLException {
        setLargeMaxRows(rows);
    }

    @Override
    public int getResultSetConcurrency() {
        return ResultSet.CONCUR_READ_ONLY;
    }

    @Override
    public int getResultSetHoldability() {
        return ResultSet.CLOSE_CURSORS_AT_COMMIT;
    }

    @Override
    public int getFetchDirection() {
        return ResultSet.FETCH_FORWARD;
    }

    /** Checks the direction, and otherwise ignores this hint. */
    @Override
    public void setFetchDirection(int direction) throws SQLException {
        if (direction < ResultSet.FETCH_FORWARD || direction > ResultSet.FETCH_UNKNOWN) {
            throw new SQLException("Invalid fetch direction: " + direction + ".", "22023");
        }
    }

    /** Returns 0, which means no limit. */
    @Override
    public int getMaxFieldSize() {
        return 0;
    }

    @Override
    public void setMaxFieldSize(int length) throws SQLException {
        if (length != 0) {
            throw Unsupported.because("A maximum field size is not supported. Use substr() in the query.");
        }
    }

    @Override
    public void setCursorName(String name) throws SQLException {
        throw Unsupported.because("Named cursors are not supported. Use the primary key in an UPDATE.");
    }

    @Override
    public boolean isPoolable() {
        return false;
    }

    /** Ignores this hint. Creating a statement costs next to nothing. */
    @Override
    public void setPoolable(boolean poolable) {}

    @Override
    public @Nullable SQLWarning getWarnings() {
        return null;
    }

    @Override
    public void clearWarnings() {}
}
