package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Column;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The rows of a result, in order: first those in memory, then those that the node still sends. Thread-safe. */
final class Rows {

    static final int ALL = Integer.MAX_VALUE;

    /** How many fetches, of about a megabyte each, {@link #readAhead} makes. */
    private static final int READ_AHEAD_FETCHES = 8;

    /** Supplies the rows that are not in memory yet. */
    interface Source {

        /**
         * Adds more rows to the queue: at least one, unless none are left.
         *
         * @param wanted how many rows to add, as long as they don't take too much memory. {@link #ALL} adds all rows,
         *     whatever their size.
         * @return whether there may be more
         */
        boolean fetch(Queue<@Nullable Object[]> rows, int wanted) throws SQLException;

        /** Discards the remaining rows. */
        void stop() throws SQLException;
    }

    private final List<Column> columns;
    private final Queue<@Nullable Object[]> ready = new ArrayDeque<>();
    private final ReentrantLock lock;
    private @Nullable Source source;
    private int fetchesAhead;
    private Consumer<SQLException> onFailure = failure -> {};

    /**
     * Creates rows that are still arriving from a node.
     *
     * @param lock the session's lock. The session may read the remaining rows into memory when it needs the stream.
     */
    Rows(List<Column> columns, Source source, ReentrantLock lock) {
        this.columns = columns;
        this.source = source;
        this.lock = lock;
    }

    /** Creates rows that are all in memory. */
    Rows(List<Column> columns, Collection<@Nullable Object[]> rows) {
        this.columns = columns;
        this.lock = new ReentrantLock();
        ready.addAll(rows);
    }

    /** Sets who learns that the query has failed while its rows were arriving. */
    void onFailure(Consumer<SQLException> listener) {
        onFailure = listener;
    }

    List<Column> columns() {
        return columns;
    }

    /** Whether no more rows will come from the node. */
    boolean areComplete() {
        return source == null;
    }

    /** Reads up to this many more rows into memory, or {@link #ALL} of them. */
    void read(int wanted) throws SQLException {
        lock.lock();
        try {
            Source more = source;
            if (more != null) {
                source = null; // if fetch throws, there are no more rows
                source = more.fetch(ready, wanted) ? more : null;
            }
        } catch (SQLException e) {
            onFailure.accept(e);
            throw e;
        } finally {
            lock.unlock();
        }
    }

    /** Returns the next row without consuming it, or null after the last row. */
    @Nullable
    Object @Nullable [] peek() throws SQLException {
        lock.lock();
        try {
            if (ready.isEmpty()) {
                read(1);
            }
            return ready.peek();
        } finally {
            lock.unlock();
        }
    }

    /** Returns the next row, or null after the last row. */
    @Nullable
    Object @Nullable [] next() throws SQLException {
        lock.lock();
        try {
            return peek() == null ? null : ready.poll();
        } finally {
            lock.unlock();
        }
    }

    /** Consumes all rows that are left, and returns them. */
    List<@Nullable Object[]> drain() throws SQLException {
        List<@Nullable Object[]> all = new ArrayList<>();
        for (@Nullable Object[] row = next(); row != null; row = next()) {
            all.add(row);
        }
        return all;
    }

    /**
     * Reads the remaining rows into memory to free the stream. An error is thrown later, when the program reaches it.
     */
    void takeRest() {
        try {
            read(ALL);
        } catch (SQLException e) {
            endWith(e);
        }
    }

    /** Reads the remaining rows into memory, up to a limit. An error is thrown later, when the program reaches it. */
    void readAhead() {
        try {
            while (!areComplete() && fetchesAhead < READ_AHEAD_FETCHES) {
                fetchesAhead++;
                read(ALL - 1);
            }
        } catch (SQLException e) {
            endWith(e);
        }
    }

    /** Returns the rows that are in memory, without consuming them. */
    List<@Nullable Object[]> buffered() {
        lock.lock();
        try {
            return new ArrayList<>(ready);
        } finally {
            lock.unlock();
        }
    }

    /** Records that the remaining rows will never come, because the transaction has ended. */
    void cutOff() {
        endWith(new SQLException("The result set was closed because its transaction ended.", "24000"));
    }

    private void endWith(SQLException failure) {
        source = new Source() {
            @Override
            public boolean fetch(Queue<@Nullable Object[]> rows, int wanted) throws SQLException {
                throw failure;
            }

            @Override
            public void stop() {}
        };
    }

    /** Closes the rows and ignores errors. Used when their connection is closed. */
    void abandon() {
        try {
            close();
        } catch (SQLException e) {
            // The stream is gone anyway.
        }
    }

    void close() throws SQLException {
        lock.lock();
        try {
            Source more = source;
            source = null;
            ready.clear();
            if (more != null) {
                more.stop();
            }
        } finally {
            lock.unlock();
        }
    }
}
