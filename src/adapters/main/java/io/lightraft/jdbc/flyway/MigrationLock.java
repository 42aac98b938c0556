package io.lightraft.jdbc.flyway;

import static io.lightraft.jdbc.flyway.LockRow.exists;
import static io.lightraft.jdbc.flyway.LockRow.run;
import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.hrana.ErrorCause;
import io.lightraft.jdbc.keys.SecondConnection;
import io.lightraft.jdbc.value.CompatibilityMode;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.jdbc.ExecutionTemplate;

/**
 * Lets one instance at a time read the history and apply a migration, by a {@link Claim} in a table beside the history. That
 * outlasts a COMMIT in a script, and covers a migration without a transaction. It can't be in the history, for whose locked
 * row a migration would wait after its DDL.
 */
final class MigrationLock {

    private static final String READ_ONLY = "25006";

    private final Connection migrating;
    private final SecondConnection connections;
    private final String history;
    private final String table;

    /** Keeps a serializable migration from conflicts. With SQLite's SQL, a Java migration may write on a second connection. */
    private final boolean takesWriteLock;

    /** Negative for no limit. */
    private final int retries;

    /** Flyway asks for the lock again while it has it. */
    private boolean isHeld;

    MigrationLock(Connection migrating, Configuration configuration) throws SQLException {
        this.migrating = migrating;
        connections = migrating.unwrap(SecondConnection.class);
        takesWriteLock = migrating.unwrap(CompatibilityMode.class).isPostgresql()
                && migrating.getTransactionIsolation() != Connection.TRANSACTION_READ_COMMITTED;
        history = configuration.getTable();
        table = history + "_lock";
        retries = configuration.getLockRetryCount();
    }

    /** Flyway would take the table for a sign that the database is not empty. */
    void dropWithoutHistory() {
        try (Connection second = connections.open()) {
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
        Claim claim = new Claim(connections, table, this::stopMigration);
        if (!acquire(claim)) {
            return transaction.execute(work);
        }
        isHeld = true;
        try {
            return transaction.execute(() -> {
                if (takesWriteLock) {
                    run(migrating, "SELECT 1 FOR UPDATE");
                }
                return work.call();
            });
        } catch (RuntimeException e) {
            if (claim.isLost()) {
                throw new FlywayException(
                        "Another instance has taken over the lock on " + history
                                + ", because this one was cut off or paused. If the migration has no transaction, check"
                                + " whether its statements have run twice.",
                        e);
            }
            throw e;
        } finally {
            isHeld = false;
            claim.release();
        }
    }

    /** Returns false if no lock is needed. */
    private boolean acquire(Claim claim) {
        try (Connection second = connections.open()) {
            if (!exists(second, history)) { // Flyway copes with others that create it at the same time
                return false;
            }
            claim.acquire(retries);
            return true;
        } catch (SQLException e) {
            // No migration can be recorded then, but an application that is up to date must start.
            if (READ_ONLY.equals(e.getSQLState()) || ErrorCause.DISK_FULL.explains(e)) {
                return false;
            }
            throw new FlywayException(
                    "Could not lock " + history + ": " + e.getMessage()
                            + ". If another instance is still migrating, raise lockRetryCount.",
                    e);
        }
    }

    private void stopMigration() {
        try {
            migrating.abort(Runnable::run);
        } catch (SQLException e) {
            // It is closed already.
        }
    }
}
