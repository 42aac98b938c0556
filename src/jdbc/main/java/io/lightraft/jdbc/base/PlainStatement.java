package io.lightraft.jdbc.base;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/** The methods of {@code Statement} that are the same for all statements. */
public abstract class PlainStatement implements Statement {

    @Override
    public int getResultSetType() {
        return ResultSet.TYPE_FORWARD_ONLY;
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
            throw new SQLException(direction + " is not a fetch direction.", "22023");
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
            throw Unsupported.because("Values always come whole. Use substr() in the query.");
        }
    }

    /** Does nothing, since SQLite's SQL needs no JDBC escapes. */
    @Override
    public void setEscapeProcessing(boolean on) {}

    @Override
    public void setCursorName(String name) throws SQLException {
        throw Unsupported.because("SQLite has no named cursors. Use the primary key in an UPDATE.");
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

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        return Wrappers.unwrap(this, type);
    }

    @Override
    public boolean isWrapperFor(Class<?> type) {
        return type.isInstance(this);
    }
}
