package io.lightraft.bench;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;

/**
 * One connection, used as an application uses it: one round trip per statement, and a retry after a conflict. A pause
 * before each round trip stands for the network and the application's own work.
 */
final class AppSession implements AutoCloseable {

    private static final Set<String> RETRIED = Set.of("40001", "40P01");

    /** The statements of a transaction, without its COMMIT. */
    interface Body {
        void run(AppSession session, SplittableRandom random) throws SQLException;
    }

    /** The application's own optimistic lock has failed. That is not a retry that the database has asked for. */
    static final class StaleVersion extends SQLException {
        private static final long serialVersionUID = 1;
    }

    long commits;
    long retries;

    /** Its number among the sessions of a measurement. */
    final int number;

    private final Connection connection;
    private final long pauseNanos;

    AppSession(Connection connection, int number, long pauseMicros) {
        this.number = number;
        this.connection = connection;
        this.pauseNanos = pauseMicros * 1_000;
    }

    /** Runs a transaction until it commits. Each attempt has the same input, so retries don't change the mix. */
    void transact(Body body, long seed) throws SQLException {
        connection.setAutoCommit(false);
        while (true) {
            try {
                body.run(this, new SplittableRandom(seed));
                if (!connection.getAutoCommit()) {
                    beforeRoundTrip();
                    connection.commit();
                }
                commits++;
                return;
            } catch (StaleVersion e) {
                connection.rollback();
            } catch (SQLException e) {
                if (connection.getAutoCommit() || !RETRIED.contains(String.valueOf(e.getSQLState()))) {
                    throw e;
                }
                connection.rollback();
                retries++;
            }
        }
    }

    void transactReadOnly(Body body, long seed) throws SQLException {
        connection.setReadOnly(true);
        transact(body, seed);
        connection.setReadOnly(false);
    }

    /** Lets each statement of the current body commit by itself. */
    void useAutoCommit() throws SQLException {
        connection.setAutoCommit(true);
    }

    /** Returns the first column of the first row, or 0 if it is NULL or there is no row. */
    long select(String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql);
                ResultSet rows = bind(statement, values).executeQuery()) {
            return rows.next() ? rows.getLong(1) : 0;
        }
    }

    /** Reads a value to compute a write from. READ COMMITTED would lose updates without the row lock. */
    long selectToUpdate(String sql, Object... values) throws SQLException {
        return select(sql + " FOR UPDATE", values);
    }

    int update(String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            return bind(statement, values).executeUpdate();
        }
    }

    /** Runs a statement with several sets of values, in one round trip. */
    void batch(String sql, List<Object[]> rows) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (Object[] values : rows) {
                setValues(statement, values);
                statement.addBatch();
            }
            beforeRoundTrip();
            statement.executeBatch();
        }
    }

    /** Inserts a row, and returns its generated key. */
    long insert(String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql, Statement.RETURN_GENERATED_KEYS)) {
            bind(statement, values).executeUpdate();
            try (ResultSet keys = statement.getGeneratedKeys()) {
                keys.next();
                return keys.getLong(1);
            }
        }
    }

    /** Fills a table with rows whose ids count from 0. */
    void fill(String table, int rows) throws SQLException {
        update("WITH RECURSIVE ids(id) AS (VALUES(0) UNION ALL SELECT id + 1 FROM ids WHERE id < " + (rows - 1)
                + ") INSERT INTO " + table + "(id) SELECT id FROM ids");
    }

    /** Fails unless the two queries give the same number. */
    void checkEqual(String query, String other) throws SQLException {
        long first = select(query);
        long second = select(other);
        if (first != second) {
            throw new IllegalStateException(query + " gives " + first + ", but " + other + " gives " + second);
        }
    }

    private PreparedStatement bind(PreparedStatement statement, Object... values) throws SQLException {
        setValues(statement, values);
        beforeRoundTrip();
        return statement;
    }

    private static void setValues(PreparedStatement statement, Object... values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
    }

    private void beforeRoundTrip() {
        LockSupport.parkNanos(pauseNanos);
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
