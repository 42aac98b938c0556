package io.lightraft.sql.transaction;

import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.file.ClusterLimits;
import io.lightraft.sql.file.WriteConnection;
import io.lightraft.sql.file.WriteGate;
import io.lightraft.sql.state.CommandExecutor;
import io.lightraft.sql.state.ShadowTables;
import io.lightraft.sql.state.SqliteStateMachine;
import io.lightraft.sql.table.IdempotencyStore;
import io.lightraft.sql.text.SqlHead;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A connection that runs interactive transactions, one after the other. It is set up like the writer's. */
final class TransactionConnection {

    /** A statement that takes SQLite's write lock and changes nothing. */
    private static final String UPGRADE = "UPDATE main._lightraft_state SET id = id WHERE 0";

    private final SqliteStateMachine machine;
    private final WriteConnection writer;
    private final CommandExecutor executor;
    private final ClusterLimits limits;
    private final WriteGate gate;
    private final int generation;
    private final Consumer<TransactionConnection> giveBack;
    private volatile boolean broken;

    /**
     * @param giveBack receives the connection when its transaction is over
     */
    TransactionConnection(SqliteStateMachine machine, Consumer<TransactionConnection> giveBack) throws SQLException {
        this.machine = machine;
        this.giveBack = giveBack;
        gate = machine.writeGate();
        limits = machine.limits();
        generation = gate.generation();
        writer = new WriteConnection(machine.file(), limits);
        try {
            executor = new CommandExecutor(writer);
        } catch (SQLException e) {
            writer.close();
            throw e;
        }
    }

    /**
     * Returns this connection, or a fresh replacement if the writer now plans statements differently. SQLite tells
     * other connections about a new schema, but not about new statistics.
     */
    TransactionConnection current() throws SQLException {
        if (!isOutdated()) {
            return this;
        }
        TransactionConnection fresh = new TransactionConnection(machine, giveBack);
        close();
        return fresh;
    }

    void begin(SessionValues session) throws SQLException {
        Settings settings = session.settings();
        writer.settings().use(settings != null ? settings : limits.settings());
        writer.execute("BEGIN");
        // Reading the rowid takes the snapshot, so do it only for a session without a rowid of its own.
        executor.start(
                session,
                session.rowid() != null ? 0 : writer.number("SELECT last_insert_rowid FROM main._lightraft_state"));
    }

    /** Takes SQLite's write lock. Returns false if the snapshot is stale. */
    boolean takeWriteLock() throws SQLException {
        if (generation != gate.generation()) {
            return false; // the generation changed between the check in current() and the snapshot
        }
        try {
            writer.execute(UPGRADE);
            return true;
        } catch (SQLException e) {
            if (SqlErrors.isPrimary(e, SqlErrors.BUSY)) {
                return false;
            }
            throw e;
        }
    }

    long lastSqlIndex() throws SQLException {
        return writer.number("SELECT last_sql_index FROM main._lightraft_state");
    }

    /** The results of an earlier write with that key, null if there was none. */
    @Nullable
    List<StatementResult> known(IdempotencyKey key) throws SQLException {
        return IdempotencyStore.find(writer.connection(), key);
    }

    /** Checks a write against the transaction's schema. Returns why it is refused, or null if it may run. */
    @Nullable
    String complaint(String sql) throws SQLException {
        return ShadowTables.complaint(writer.connection(), sql);
    }

    StatementResult write(RecordedStatement recorded) throws SQLException, CommandExecutor.TransactionLost {
        // After a schema change, the connection's cached schema is no good for the next transaction.
        broken |= SqlHead.of(recorded.statement().sql()).changesSchema();
        return executor.step(recorded);
    }

    /** Runs a read, which sees the transaction's snapshot and its own writes. */
    StatementResult read(RecordedStatement recorded) throws SQLException {
        return executor.read(recorded);
    }

    /** Whether this connection plans statements differently from a fresh one. */
    boolean needsReopen() {
        return writer.needsReopen();
    }

    /** Interrupts the running statement, if any. May be called by any thread. */
    void interrupt() {
        broken = true; // never reuse it: a late interrupt could hit the next transaction
        try {
            writer.connection().getDatabase().interrupt();
        } catch (SQLException e) {
            // It is closed, so nothing runs.
        }
    }

    /** Rolls back the transaction, if it has begun, and gives the connection back. */
    void release(boolean begun) {
        try {
            if (begun) {
                writer.rollback();
                writer.settings().forget();
            }
        } catch (SQLException e) {
            broken = true;
        }
        giveBack.accept(this);
    }

    /** Whether the connection must not be reused: it was interrupted, or no longer behaves like the writer's. */
    boolean isOutdated() {
        return broken || writer.needsReopen() || generation != gate.generation();
    }

    void close() {
        try {
            executor.close();
            writer.close();
        } catch (SQLException e) {
            broken = true;
        }
    }
}
