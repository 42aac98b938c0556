package io.lightraft.sql.feed;

import java.sql.SQLException;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteLimits;
import org.sqlite.core.DB;

/**
 * Lifts a connection's limits on lengths and columns until it is closed. They are meant for users' statements, and the
 * feed must be able to read any row, with its rowid.
 */
final class LiftedLimits implements AutoCloseable {

    private static final int LENGTH = SQLiteLimits.SQLITE_LIMIT_LENGTH.getId();
    private static final int COLUMNS = SQLiteLimits.SQLITE_LIMIT_COLUMN.getId();

    private final DB database;
    private final int length;
    private final int columns;

    LiftedLimits(SQLiteConnection connection) throws SQLException {
        database = connection.getDatabase();
        length = database.limit(LENGTH, Integer.MAX_VALUE);
        columns = database.limit(COLUMNS, Integer.MAX_VALUE);
    }

    @Override
    public void close() throws SQLException {
        database.limit(LENGTH, length);
        database.limit(COLUMNS, columns);
    }
}
