package io.lightraft.jdbc.base;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The methods of {@code ResultSet} that move the cursor. A scrollable result keeps the rows that it has fetched. */
public abstract class NavigableResultSet extends ResultSetByLabel {

    private final boolean scrolls;
    private final long maxRows;

    /** All fetched rows if the result scrolls, otherwise the last one. */
    private final List<@Nullable Object[]> kept = new ArrayList<>();

    private long fetched;

    /** 0 before the first row, and above {@link #fetched} after the last. */
    private long position;

    private int direction = FETCH_FORWARD;

    /** Creates a cursor before the first row. A {@code maxRows} of 0 means no limit. */
    protected NavigableResultSet(boolean scrolls, long maxRows) {
        this.scrolls = scrolls;
        this.maxRows = maxRows == 0 ? Long.MAX_VALUE : maxRows;
    }

    protected abstract void checkOpen() throws SQLException;

    /** Consumes the next row, or returns null if there is none. */
    protected abstract @Nullable Object @Nullable [] fetchRow() throws SQLException;

    protected abstract boolean canFetchRow() throws SQLException;

    /** Says that no more rows will be fetched. */
    protected abstract void endOfRows() throws SQLException;

    protected final List<@Nullable Object[]> keptRows() {
        return kept;
    }

    /** Returns the current row, and throws if there is none. */
    protected final @Nullable Object[] row() throws SQLException {
        checkOpen();
        if (!isOnRow()) {
            throw new SQLException(
                    position > 0
                            ? "No current row: the cursor is after the last row."
                            : "No current row: call next() first.",
                    "24000");
        }
        return kept.get(scrolls ? (int) position - 1 : 0);
    }

    private boolean isOnRow() {
        return position > 0 && position <= fetched;
    }

    private void fetchUpTo(long number) throws SQLException {
        while (fetched < number) {
            @Nullable Object @Nullable [] row = fetched == maxRows ? null : fetchRow();
            if (row == null) {
                endOfRows();
                return;
            } else if (!scrolls) {
                kept.clear();
            }
            kept.add(row);
            fetched++;
        }
    }

    private boolean moveTo(long number) throws SQLException {
        fetchUpTo(number);
        position = Math.max(0, Math.min(number, fetched + 1));
        return isOnRow();
    }

    private void checkScrolls() throws SQLException {
        checkOpen();
        if (!scrolls) {
            throw Unsupported.because(
                    "The result set is forward-only. Create the statement with ResultSet.TYPE_SCROLL_INSENSITIVE.");
        }
    }

    @Override
    public boolean next() throws SQLException {
        checkOpen();
        return moveTo(position + 1);
    }

    @Override
    public boolean previous() throws SQLException {
        return relative(-1);
    }

    @Override
    public boolean relative(int count) throws SQLException {
        checkScrolls();
        return moveTo(position + count);
    }

    @Override
    public boolean absolute(int number) throws SQLException {
        checkScrolls();
        if (number >= 0) {
            return moveTo(number);
        }
        fetchUpTo(Long.MAX_VALUE);
        return moveTo(fetched + 1 + number);
    }

    @Override
    public boolean first() throws SQLException {
        return absolute(1);
    }

    @Override
    public boolean last() throws SQLException {
        return absolute(-1);
    }

    @Override
    public void beforeFirst() throws SQLException {
        absolute(0);
    }

    @Override
    public void afterLast() throws SQLException {
        checkScrolls();
        moveTo(Long.MAX_VALUE);
    }

    @Override
    public boolean isBeforeFirst() throws SQLException {
        checkOpen();
        return position == 0 && (fetched > 0 || canFetchRow());
    }

    @Override
    public boolean isAfterLast() throws SQLException {
        checkOpen();
        return fetched > 0 && position > fetched;
    }

    @Override
    public boolean isFirst() throws SQLException {
        return getRow() == 1;
    }

    @Override
    public boolean isLast() throws SQLException {
        checkOpen();
        return isOnRow() && position == fetched && (fetched == maxRows || !canFetchRow());
    }

    @Override
    public int getRow() throws SQLException {
        checkOpen();
        return isOnRow() ? (int) position : 0;
    }

    @Override
    public int getType() {
        return scrolls ? TYPE_SCROLL_INSENSITIVE : TYPE_FORWARD_ONLY;
    }

    @Override
    public int getFetchDirection() {
        return direction;
    }

    /** Checks and remembers this hint, and otherwise ignores it. */
    @Override
    public void setFetchDirection(int newDirection) throws SQLException {
        if (newDirection < FETCH_FORWARD || newDirection > FETCH_UNKNOWN) {
            throw new SQLException("Invalid fetch direction: " + newDirection + ".", "22023");
        } else if (newDirection != FETCH_FORWARD) {
            checkScrolls();
        }
        direction = newDirection;
    }
}
