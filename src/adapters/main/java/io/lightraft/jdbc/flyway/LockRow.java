package io.lightraft.jdbc.flyway;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.keys.ConnectionQuery;
import io.lightraft.jdbc.keys.SecondConnection;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A connection of its own to the one row of the table beside Flyway's history. The row has the number of a {@link Claim}, or
 * {@link #FREE}. Its transactions lock rows, whatever the URL's mode is. Closing it rolls back.
 */
final class LockRow implements AutoCloseable {

    static final int FREE = 1;

    private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED WITH LEASE";

    private final Connection connection;
    private final String table;

    LockRow(SecondConnection connections, String table) throws SQLException {
        connection = connections.open();
        this.table = table;
    }

    /** Waits for the row as long as a statement may, and returns its number. It stays locked. */
    int lock() throws SQLException {
        if (!exists(connection, table) || rows("").isEmpty()) { // tests tend to empty all tables but the history
            create();
        }
        run(connection, BEGIN);
        List<@Nullable Object[]> rows = rows(" FOR UPDATE");
        if (rows.size() == 1 && rows.get(0)[0] instanceof Number number) {
            return number.intValue();
        }
        throw new SQLException("The table " + table + " must have one row with a number. Drop it", "55000");
    }

    private List<@Nullable Object[]> rows(String locking) throws SQLException {
        return new ConnectionQuery(connection).run("SELECT migration_lock FROM " + quote(table) + locking);
    }

    private void create() throws SQLException {
        run(connection, "BEGIN IMMEDIATE");
        run(connection, "CREATE TABLE IF NOT EXISTS " + quote(table) + "(migration_lock INTEGER)");
        if (rows("").isEmpty()) {
            run(connection, "INSERT INTO " + quote(table) + " VALUES (" + FREE + ")");
        }
        run(connection, "COMMIT");
    }

    /** Stores a number in the locked row, and unlocks it. */
    void commit(int number) throws SQLException {
        run(connection, "UPDATE " + quote(table) + " SET migration_lock = " + number);
        run(connection, "COMMIT");
    }

    /** Fails if the row is no longer locked. Unlike a query, this doesn't wait for a migration's write lock. */
    void requireLocked() throws SQLException {
        run(connection, "RENEW LEASE");
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }

    static boolean exists(Connection connection, String table) throws SQLException {
        return !new ConnectionQuery(connection)
                .run("SELECT 1 FROM sqlite_schema WHERE type = 'table' AND name = ? COLLATE NOCASE", table)
                .isEmpty();
    }

    static void run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
