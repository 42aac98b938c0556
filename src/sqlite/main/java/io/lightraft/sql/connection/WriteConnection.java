package io.lightraft.sql.connection;

import io.lightraft.sql.command.SqlErrors;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteUpdateListener;

/**
 * A connection that writes: the apply worker's, or that of an interactive transaction. Its transactions are begun here,
 * not by the driver. Used by one thread at a time.
 */
public final class WriteConnection implements AutoCloseable {

    /** Begins the names of the tables that only a connection has. Listeners hear nothing of their rows. */
    public static final String ALIAS_PREFIX = "_lightraft_alias_";

    private final Path file;
    private final SQLiteConnection connection;
    private final JdbcTemplate jdbc;
    private final ConnectionSettings settings;
    private final StatementCache cache;
    private final List<SQLiteUpdateListener> updateListeners = new ArrayList<>();
    /** The driver copies its set of listeners for each row, so it gets only this one. */
    private final SQLiteUpdateListener allListeners = this::tellUnlessHidden;

    private ClusterLimits limits;
    private BooleanSupplier isSchemaUnchanged = () -> false;
    private Predicate<String> needsRows = table -> false;
    private Map<String, Long> hiddenAbove = Map.of();
    private boolean writing;
    private boolean markedForReopen;
    private long rollbacks;
    private long transactions;

    public WriteConnection(Path file, ClusterLimits limits) throws SQLException {
        this.file = file;
        connection = SqliteConnections.openWriter(file, limits);
        jdbc = SqliteConnections.jdbc(connection);
        cache = new StatementCache(connection);
        settings = new ConnectionSettings(connection, cache::closePrepared);
        this.limits = limits;
    }

    public SQLiteConnection connection() {
        return connection;
    }

    public Path file() {
        return file;
    }

    /** Reports its work from now on. Opening it counts as a load of the schema. */
    public void reportTo(WorkMeter meter) {
        ((MeteredConnection) connection).meter = meter;
        meter.schemaLoad();
    }

    public WorkMeter meter() {
        return WorkMeter.of(connection);
    }

    public ClusterLimits limits() {
        return limits;
    }

    public void use(ClusterLimits newLimits) throws SQLException {
        limits = newLimits;
        cache.clear();
        SqliteConnections.setLengthLimits(connection, limits);
    }

    public ConnectionSettings settings() {
        return settings;
    }

    public StatementCache cache() {
        return cache;
    }

    /** Whether this connection plans statements differently from a fresh one. If so, close it after its transaction. */
    public boolean needsReopen() {
        return markedForReopen || settings.needsReopen();
    }

    /** Marks the connection as planning statements differently from a fresh one; see {@link #needsReopen}. */
    public void markForReopen() {
        markedForReopen = true;
    }

    /** Tells a listener the table and rowid of each row that is inserted or updated. It must not run SQL. */
    public void onRowWritten(ObjLongConsumer<String> listener) {
        addUpdateListener((type, schema, table, rowid) -> {
            if (type != SQLiteUpdateListener.Type.DELETE && schema.equals("main")) {
                listener.accept(table, rowid);
            }
        });
    }

    public void addUpdateListener(SQLiteUpdateListener listener) {
        updateListeners.add(listener);
        connection.addUpdateListener(allListeners);
    }

    /** Keeps the listeners from hearing of rows above these rowids, by table, until it is called again. */
    public void hideRowsAbove(Map<String, Long> rowids) {
        hiddenAbove = rowids;
    }

    /** Tells the listeners of a row that was inserted while it was hidden. */
    public void reportInserted(String table, long rowid) {
        tellListeners(SQLiteUpdateListener.Type.INSERT, "main", table, rowid);
    }

    private void tellUnlessHidden(SQLiteUpdateListener.Type type, String schema, String table, long rowid) {
        if (table.startsWith(ALIAS_PREFIX)) {
            return;
        }
        if (hiddenAbove.isEmpty()
                || !schema.equals("main")
                || rowid <= hiddenAbove.getOrDefault(table, Long.MAX_VALUE)) {
            tellListeners(type, schema, table, rowid);
        }
    }

    private void tellListeners(SQLiteUpdateListener.Type type, String schema, String table, long rowid) {
        for (SQLiteUpdateListener listener : updateListeners) {
            listener.onUpdate(type, schema, table, rowid);
        }
    }

    /** Sets the tables of which a listener needs every row now. It may miss those of an INSERT ... SELECT into others. */
    public void requireRowsOf(Predicate<String> tables) {
        needsRows = tables;
    }

    public boolean needsRowsOf(String table) {
        return needsRows.test(table);
    }

    /** Pauses or resumes the listeners that were added here. Without any, SQLite doesn't call Java for each row. */
    public void pauseUpdateListeners(boolean paused) {
        if (paused) {
            connection.removeUpdateListener(allListeners);
        } else {
            connection.addUpdateListener(allListeners);
        }
    }

    public JdbcTemplate jdbc() {
        return jdbc;
    }

    public void begin() throws SQLException {
        transactions++;
        execute("BEGIN IMMEDIATE");
        writing = true;
    }

    /** Whether {@link #begin} has taken the write lock, so that no other connection can change the schema. */
    public boolean isWriting() {
        return writing;
    }

    /** Sets what tells, without the write lock, that no other connection has changed the schema since this was opened. */
    public void trustSchemaWhile(BooleanSupplier isUnchanged) {
        isSchemaUnchanged = isUnchanged;
    }

    /** Whether the schema is known to be that of this connection's earlier statements. Ask once the snapshot is taken. */
    public boolean hasSameSchema() {
        return writing || isSchemaUnchanged.getAsBoolean();
    }

    public void commit() throws SQLException {
        writing = false;
        execute("COMMIT");
    }

    /** Rolls back the open transaction, if there is one. */
    public void rollback() throws SQLException {
        rollbacks++;
        writing = false;
        try {
            execute("ROLLBACK");
        } catch (SQLException e) {
            if (!SqlErrors.isMissingTransaction(e)) {
                throw e;
            }
        }
    }

    /** Marks the state to which {@link #rollbackToMark} returns. */
    public void mark() throws SQLException {
        execute("SAVEPOINT _lightraft_mark");
    }

    /** Undoes all since the {@link #mark}, which stays. Unlike a rollback, it keeps the file's locks and cached pages. */
    public void rollbackToMark() throws SQLException {
        rollbacks++;
        execute("ROLLBACK TO _lightraft_mark");
        // An old savepoint would restore the pages of all earlier calls again.
        execute("RELEASE _lightraft_mark");
        mark();
    }

    /** Counts the rollbacks, after each of which a cache of written values is stale. */
    public long rollbacks() {
        return rollbacks;
    }

    /** Counts the calls of {@link #begin}, before each of which other connections may have written. */
    public long transactions() {
        return transactions;
    }

    /** Runs one of Lightraft's own statements. */
    public void execute(String sql, @Nullable Object... parameters) throws SQLException {
        cache.execute(sql, parameters);
    }

    /** The first value of one of Lightraft's own queries; 0 if it has no row. */
    public long number(String sql, @Nullable Object... parameters) throws SQLException {
        return cache.number(sql, parameters);
    }

    /** Closes without a checkpoint; the last connection to close the file makes one. */
    @Override
    public void close() throws SQLException {
        SqliteConnections.close(connection);
    }
}
