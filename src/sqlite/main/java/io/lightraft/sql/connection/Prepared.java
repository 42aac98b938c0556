package io.lightraft.sql.connection;

import io.lightraft.sql.command.Column;
import io.lightraft.sql.text.SqlHead;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;
import org.sqlite.core.DB;
import org.sqlite.core.SafeStmtPtr;
import org.sqlite.jdbc4.JDBC4PreparedStatement;

/**
 * A prepared statement that can go back into its cache when it is closed. It runs without the driver's result sets,
 * which fetch the column names on each execution, and make several calls to SQLite for each value.
 */
public final class Prepared extends JDBC4PreparedStatement {

    /** Converts the current row of SQLite's statement. */
    public interface RowReader<T extends @Nullable Object> extends SafeStmtPtr.SafePtrFunction<T, SQLException> {}

    private final CachedStatement entry;
    private boolean kept;
    /** Whether SQLite's statement has stopped at a row, and so holds its locks. */
    private boolean running;

    /** The columns at the last execution; null before the first. */
    private @Nullable List<Column> columns;

    Prepared(SQLiteConnection connection, CachedStatement entry) throws SQLException {
        super(connection, entry.sql());
        this.entry = entry;
    }

    /** Prepares a statement that belongs to no cache. */
    public static Prepared once(SQLiteConnection connection, String sql) throws SQLException {
        return new CachedStatement(connection, sql, false, SqlHead::of).prepare();
    }

    boolean hasColumns() {
        return columnCount > 0;
    }

    /**
     * Returns the columns of the current execution.
     *
     * @param sameSchema whether the schema is that of the last execution, whose columns then still hold
     */
    List<Column> resultColumns(boolean sameSchema) throws SQLException {
        if (columns == null || !sameSchema) {
            columns = hasColumns() ? Collections.unmodifiableList(ResultColumns.of(this)) : List.of();
        }
        return columns;
    }

    /** Runs the statement up to its first row, and returns whether there is one. */
    boolean start() throws SQLException {
        WorkMeter.of(conn).statement(entry.sql());
        running = getDatabase().execute(this, batch);
        return running;
    }

    /** Runs the statement up to its next row, and returns whether there is one. */
    boolean advance() throws SQLException {
        int code = pointer.<SQLException>safeRunInt(DB::step);
        if (code != SQLITE_ROW && code != SQLITE_DONE) {
            getDatabase().throwex(code);
        }
        return code == SQLITE_ROW;
    }

    <T extends @Nullable Object> T read(RowReader<T> reader) throws SQLException {
        return pointer.safeRun(reader);
    }

    /** Ends the execution, even if rows are left. */
    void stop() throws SQLException {
        if (running && !pointer.isClosed()) {
            running = false;
            pointer.<SQLException>safeRunInt(DB::reset);
        }
    }

    /** Makes the next {@link #close} put the statement into the cache. Call it only after a successful execution. */
    public void keep() throws SQLException {
        stop();
        if (paramCount > 0) {
            clearParameters(); // they may be large
        }
        kept = true;
    }

    @Override
    public void close() throws SQLException {
        boolean cached = kept && entry.offer(this);
        kept = false;
        if (!cached) {
            super.close();
        }
    }
}
