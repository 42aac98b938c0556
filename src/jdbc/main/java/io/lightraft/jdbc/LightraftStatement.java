package io.lightraft.jdbc;

import io.lightraft.jdbc.base.PlainStatement;
import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.Column;
import io.lightraft.jdbc.metadata.ColumnsMetaData;
import io.lightraft.jdbc.text.SqlScanner;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A JDBC statement: runs SQL, and keeps the result of the last run. */
class LightraftStatement extends PlainStatement {

    /**
     * How many rows to wait for if no fetch size is set, so that executeQuery itself throws the errors of a small
     * query.
     */
    private static final int USUAL_ROWS = 1_000;

    private static final List<Column> ROWID = List.of(new Column("last_insert_rowid()", "INTEGER"));

    final LightraftConnection connection;
    final List<BoundStatement> batch = new ArrayList<>();
    private volatile @Nullable Call running;
    private @Nullable ResultSet result;
    private long updateCount = -1;
    private long changedRows;

    /** The outcomes not yet handed to the program, when one SQL string had several statements. */
    private final Deque<Outcome> more = new ArrayDeque<>();

    private GeneratedKeys keysWanted = GeneratedKeys.NONE;
    private @Nullable Rows keys;
    private long maxRows;
    private int fetchSize;
    private int timeoutSeconds;
    private boolean closesOnCompletion;
    private boolean closed;

    LightraftStatement(LightraftConnection connection) {
        this.connection = connection;
    }

    final void checkOpen() throws SQLException {
        if (isClosed()) {
            throw Errors.closed("The statement");
        }
    }

    /**
     * Runs a statement.
     *
     * @return whether it produced a result set
     */
    final boolean run(BoundStatement statement, GeneratedKeys wanted) throws SQLException {
        forget();
        more.clear();
        keysWanted = wanted;
        List<String> statements =
                statement.values().isEmpty() ? SqlScanner.statements(statement.sql()) : List.of(statement.sql());
        if (statements.isEmpty()) {
            updateCount = 0; // there are only comments
            changedRows = 0;
            return false;
        }
        Call call = connection.session().call(timeoutSeconds);
        running = call;
        try {
            if (statements.size() > 1) {
                List<Outcome> all = new MultiStatement(connection.session(), statements, call).run();
                changedRows = all.stream().mapToLong(Outcome::changedRows).sum();
                keys = rowids(all);
                more.addAll(all);
                return nextResult();
            }
            BoundStatement withKeys = wanted.addTo(statement);
            Outcome outcome;
            try {
                outcome = execute(withKeys, call);
            } catch (SQLSyntaxErrorException e) {
                if (wanted.areColumns() || withKeys == statement || e.getErrorCode() != Errors.ERROR) {
                    throw e;
                }
                withKeys = statement; // views, virtual tables and WITHOUT ROWID tables have no rowid to return
                outcome = execute(statement, call);
            }
            Rows rows = outcome.rows();
            changedRows = outcome.changedRows();
            keys = rows == null || withKeys == statement ? rowids(List.of(outcome)) : rows;
            if (rows == null || withKeys != statement) {
                updateCount = changedRows;
                return false;
            }
            result = result(rows, () -> connection.session().origin(statement.sql()));
            return true;
        } finally {
            running = null;
        }
    }

    private Outcome execute(BoundStatement statement, Call call) throws SQLException {
        connection.sequences.lockFor(statement.sql(), connection.session(), call);
        return connection.session().execute(statement, fetchSize > 0 ? fetchSize : USUAL_ROWS, call);
    }

    private ResultSet result(Rows rows, ColumnsMetaData.Origin origin) {
        return new LightraftResultSet(this, rows, origin, connection.moments(), maxRows, this::resultClosed);
    }

    /** Moves to the outcome of the next statement in the same SQL string, and returns whether it is a result set. */
    private boolean nextResult() {
        Outcome next = more.poll();
        Rows rows = next == null ? null : next.rows();
        result = rows == null ? null : result(rows, List::of);
        updateCount = next == null || rows != null ? -1 : next.changedRows();
        return rows != null;
    }

    /** Discards the result set and the generated keys of the previous execution. */
    private void forget() throws SQLException {
        closeResult();
        keys = null;
    }

    private void closeResult() throws SQLException {
        checkOpen();
        ResultSet last = result;
        result = null;
        updateCount = -1;
        if (last != null) {
            last.close();
        }
    }

    private static Rows rowids(List<Outcome> outcomes) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (Outcome outcome : outcomes) {
            if (outcome.insertedRowid() != null && outcome.changedRows() > 0) { // otherwise the rowid is stale
                rows.add(new Object[] {outcome.insertedRowid()});
            }
        }
        return new Rows(ROWID, rows);
    }

    final ResultSet query(BoundStatement statement) throws SQLException {
        run(statement, GeneratedKeys.NONE);
        while (result == null && !more.isEmpty()) {
            nextResult();
        }
        ResultSet rows = result;
        if (rows == null) {
            throw new SQLException(
                    "The statement was run, and gives no rows. Use execute() or executeUpdate().", "02000");
        }
        return rows;
    }

    final long update(BoundStatement statement, GeneratedKeys wanted) throws SQLException {
        if (run(statement, wanted)) {
            closeResult();
        }
        return changedRows;
    }

    @Override
    public ResultSet executeQuery(String sql) throws SQLException {
        return query(new BoundStatement(sql));
    }

    @Override
    public boolean execute(String sql) throws SQLException {
        return run(new BoundStatement(sql), GeneratedKeys.NONE);
    }

    @Override
    public boolean execute(String sql, int generatedKeys) throws SQLException {
        return run(new BoundStatement(sql), GeneratedKeys.of(generatedKeys));
    }

    @Override
    public boolean execute(String sql, int[] columns) throws SQLException {
        return run(new BoundStatement(sql), GeneratedKeys.of(columns));
    }

    @Override
    public boolean execute(String sql, String[] columns) throws SQLException {
        return run(new BoundStatement(sql), GeneratedKeys.of(columns));
    }

    @Override
    public long executeLargeUpdate(String sql) throws SQLException {
        return update(new BoundStatement(sql), GeneratedKeys.NONE);
    }

    @Override
    public long executeLargeUpdate(String sql, int generatedKeys) throws SQLException {
        return update(new BoundStatement(sql), GeneratedKeys.of(generatedKeys));
    }

    @Override
    public long executeLargeUpdate(String sql, int[] columns) throws SQLException {
        return update(new BoundStatement(sql), GeneratedKeys.of(columns));
    }

    @Override
    public long executeLargeUpdate(String sql, String[] columns) throws SQLException {
        return update(new BoundStatement(sql), GeneratedKeys.of(columns));
    }

    @Override
    public int executeUpdate(String sql) throws SQLException {
        return count(executeLargeUpdate(sql));
    }

    @Override
    public int executeUpdate(String sql, int generatedKeys) throws SQLException {
        return count(executeLargeUpdate(sql, generatedKeys));
    }

    @Override
    public int executeUpdate(String sql, int[] columns) throws SQLException {
        return count(executeLargeUpdate(sql, columns));
    }

    @Override
    public int executeUpdate(String sql, String[] columns) throws SQLException {
        return count(executeLargeUpdate(sql, columns));
    }

    static int count(long rows) {
        return (int) Math.min(rows, Integer.MAX_VALUE);
    }

    @Override
    public void addBatch(String sql) throws SQLException {
        checkOpen();
        batch.add(new BoundStatement(sql));
    }

    @Override
    public void clearBatch() throws SQLException {
        checkOpen();
        batch.clear();
    }

    @Override
    public int[] executeBatch() throws SQLException {
        return Arrays.stream(executeLargeBatch())
                .mapToInt(LightraftStatement::count)
                .toArray();
    }

    @Override
    public long[] executeLargeBatch() throws SQLException {
        forget();
        List<BoundStatement> statements = new ArrayList<>();
        for (BoundStatement statement : batch) {
            statements.add(keysWanted.areColumns() ? keysWanted.addTo(statement) : statement);
        }
        batch.clear();
        Call call = connection.session().call(timeoutSeconds);
        running = call;
        try {
            List<Outcome> outcomes = new Batch(connection.session(), statements, call).run();
            keys = keysWanted.areColumns() ? Batch.rows(outcomes) : rowids(outcomes);
            return outcomes.stream().mapToLong(Outcome::changedRows).toArray();
        } finally {
            running = null;
        }
    }

    /** Sets which generated keys the batch of a prepared statement should return. */
    final void wantKeys(GeneratedKeys wanted) {
        keysWanted = wanted;
    }

    /** Returns the keys that the last INSERT generated, whether or not they were asked for. */
    @Override
    public ResultSet getGeneratedKeys() throws SQLException {
        checkOpen();
        Rows generated = keys;
        keys = null;
        return new LightraftResultSet(
                this,
                generated == null ? new Rows(ROWID, List.of()) : generated,
                List::of,
                connection.moments(),
                0,
                () -> {});
    }

    @Override
    public @Nullable ResultSet getResultSet() throws SQLException {
        checkOpen();
        return result;
    }

    @Override
    public long getLargeUpdateCount() throws SQLException {
        checkOpen();
        return updateCount;
    }

    @Override
    public int getUpdateCount() throws SQLException {
        return count(getLargeUpdateCount());
    }

    @Override
    public boolean getMoreResults() throws SQLException {
        return getMoreResults(CLOSE_CURRENT_RESULT);
    }

    /** Moves to the next result. If one SQL string had several statements, each of them has a result. */
    @Override
    public boolean getMoreResults(int current) throws SQLException {
        checkOpen();
        if (current == KEEP_CURRENT_RESULT) {
            result = null;
        } else if (current != CLOSE_CURRENT_RESULT && current != CLOSE_ALL_RESULTS) {
            throw new SQLException(current + " says nothing about the current result.", "22023");
        }
        closeResult();
        return nextResult();
    }

    private void resultClosed() {
        if (closesOnCompletion) {
            closed = true;
        }
    }

    @Override
    public void close() throws SQLException {
        if (!isClosed()) {
            forget();
        }
        closed = true;
    }

    @Override
    public boolean isClosed() {
        return closed || connection.isClosed();
    }

    /** Cancels the running statement by closing its connection to the node. May be called from any thread. */
    @Override
    public void cancel() throws SQLException {
        checkOpen();
        Call call = running;
        if (call != null) {
            call.cancel();
        }
    }

    @Override
    public Connection getConnection() throws SQLException {
        checkOpen();
        return connection;
    }

    @Override
    public int getQueryTimeout() throws SQLException {
        checkOpen();
        return timeoutSeconds;
    }

    @Override
    public void setQueryTimeout(int seconds) throws SQLException {
        timeoutSeconds = (int) notNegative(seconds, "A timeout");
    }

    private long notNegative(long number, String what) throws SQLException {
        checkOpen();
        if (number < 0) {
            throw new SQLException(what + " can't be negative.", "22023");
        }
        return number;
    }

    @Override
    public int getFetchSize() throws SQLException {
        checkOpen();
        return fetchSize;
    }

    /** Sets how many rows a query waits for before it returns its result set. The other rows arrive afterwards. */
    @Override
    public void setFetchSize(int rows) throws SQLException {
        fetchSize = (int) notNegative(rows, "A fetch size");
    }

    @Override
    public long getLargeMaxRows() throws SQLException {
        checkOpen();
        return maxRows;
    }

    @Override
    public void setLargeMaxRows(long rows) throws SQLException {
        maxRows = notNegative(rows, "A number of rows");
    }

    @Override
    public int getMaxRows() throws SQLException {
        return count(getLargeMaxRows());
    }

    @Override
    public void setMaxRows(int rows) throws SQLException {
        setLargeMaxRows(rows);
    }

    @Override
    public void closeOnCompletion() throws SQLException {
        checkOpen();
        closesOnCompletion = true;
    }

    @Override
    public boolean isCloseOnCompletion() throws SQLException {
        checkOpen();
        return closesOnCompletion;
    }
}
