package io.lightraft.jdbc.flyway;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.keys.ConnectionQuery;
import io.lightraft.jdbc.keys.SecondConnection;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.sql.Statement;
import java.util.concurrent.Callable;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.jdbc.ExecutionTemplate;

/**
 * Lets one instance at a time read the history and apply a migration. A serializable transaction takes the write lock for
 * that. Under READ COMMITTED, where it would give that up while it waits, there are two locks. Each ends with its instance.
 *
 * <p>A second connection locks the row of a table beside the history. That outlasts a COMMIT in a script, and covers a
 * migration without a transaction. It can't be a row of the history, for which a migration would wait after its DDL.
 *
 * <p>The migration's own transaction locks the history. If a failover takes the first lock, that transaction fails too.
 */
final class MigrationLock {

    private static final String READ_ONLY = "25006";

    private interface Attempt {
        void run() throws SQLException;
    }

    private final Connection migrating;
    private final boolean hasRowLocks;
    private final String history;
    private final String table;

    /** Negative for no limit. */
    private final int retries;

    /** Flyway asks for the lock again while it has it. */
    private boolean isHeld;

    MigrationLock(Connection migrating, Configuration configuration) throws SQLException {
        this.migrating = migrating;
        hasRowLocks = migrating.getTransactionIsolation() == Connection.TRANSACTION_READ_COMMITTED;
        history = configuration.getTable();
        table = history + "_lock";
        retries = configuration.getLockRetryCount();
    }

    /** Flyway would take the table for a sign that the database is not empty. */
    void dropWithoutHistory() {
        if (!hasRowLocks) {
            return;
        }
        try (Connection second = migrating.unwrap(SecondConnection.class).open()) {
            if (exists(second, table) && !exists(second, history)) {
                run(second, "DROP TABLE IF EXISTS " + quote(table));
            }
        } catch (SQLException e) {
            throw new FlywayException("Could not drop " + table + ": " + e.getMessage(), e);
        }
    }

    <T> T around(ExecutionTemplate transaction, Callable<T> work) {
        if (isHeld) {
            return transaction.execute(work);
        }
        isHeld = true;
        try {
            if (hasRowLocks) {
                return withRowLocks(transaction, work);
            }
            return transaction.execute(() -> {
                acquire(migrating, () -> run(migrating, "SELECT 1 FOR UPDATE"));
                return work.call();
            });
        } catch (SQLException e) {
            throw failure(e);
        } finally {
            isHeld = false;
        }
    }

    private <T> T withRowLocks(ExecutionTemplate transaction, Callable<T> work) throws SQLException {
        try (Connection second = migrating.unwrap(SecondConnection.class).open()) {
            // Flyway copes with others that create the history at the same time.
            if (!exists(second, history) || !acquire(second, () -> lockRow(second))) {
                return transaction.execute(work);
            }
            return transaction.execute(() -> {
                run(migrating, "SELECT count(*) FROM " + quote(history) + " FOR UPDATE");
                return work.call();
            });
        }
    }

    private void lockRow(Connection second) throws SQLException {
        second.setAutoCommit(false);
        if (!exists(second, table)) {
            run(second, "CREATE TABLE IF NOT EXISTS " + quote(table) + " AS SELECT 1 AS migration_lock");
            second.commit();
        }
        run(second, "SELECT migration_lock FROM " + quote(table) + " FOR UPDATE");
    }

    /** Returns false for a user who may only read, and so can't migrate. Each attempt waits as long as a statement may. */
    private boolean acquire(Connection connection, Attempt locking) throws SQLException {
        for (int attempt = 0; ; attempt++) {
            try {
                locking.run();
                return true;
            } catch (SQLTransientException e) {
                connection.rollback();
                if (attempt == retries) {
                    throw failure(e);
                }
            } catch (SQLException e) {
                if (READ_ONLY.equals(e.getSQLState())) {
                    connection.rollback();
                    return false;
                }
                throw e;
            }
        }
    }

    private FlywayException failure(SQLException cause) {
        return new FlywayException(
                "Could not lock " + history + ": " + cause.getMessage()
                        + ". If another instance is still migrating, raise lockRetryCount.",
                cause);
    }

    private static boolean exists(Connection connection, String name) throws SQLException {
        return !new ConnectionQuery(connection)
                .run("SELECT 1 FROM sqlite_schema WHERE type = 'table' AND name = ? COLLATE NOCASE", name)
                .isEmpty();
    }

    private static void run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
