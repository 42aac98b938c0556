package io.lightraft.jdbc;

import io.lightraft.jdbc.GeneratedKeys.Executed;
import io.lightraft.jdbc.base.PlainStatement;
import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.metadata.ColumnsMetaData.Origin;
import io.lightraft.jdbc.text.IdentityColumns;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.text.SqlKind;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A JDBC statement: runs SQL, and keeps the result of the last run. */
class LightraftStatement extends PlainStatement {

    /**
     * How many rows to wait for if no fetch size is set, so that executeQuery itself throws the errors of a small
     * query.
     */
    private static final int USUAL_ROWS = 1_000;

    final LightraftConnection connection;
    final List<BoundStatement> batch = new ArrayList<>();
    private final boolean scrolls;
    private boolean escapes = true;
    private volatile @Nullable Call running;
    private @Nullable ResultSet result;
    private long updateCount = -1;
    private long changedRows;

    /** The outcomes not yet handed to the program, when one SQL string had several statements. */
    private final Deque<Outcome> more = new ArrayDeque<>();

    private GeneratedKeys keysWanted = GeneratedKeys.NONE;

    /** The statements of the last run, until the program has taken their generated keys. */
    private List<Executed> executed = List.of();

    private long maxRows;
    private int fetchSize;
    private int timeoutSeconds;
    private boolean closesOnCompletion;
    private boolean closed;

    LightraftStatement(LightraftConnection connection, boolean scrolls) {
        this.scrolls = scrolls;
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
        List<String> statements = split(statement);
        if (statements.isEmpty()) {
            updateCount = 0; // there are only comments
            changedRows = 0;
            return false;
        }
        Call call = connection.session().call(timeoutSeconds);
        running = call;
        try {
            return statements.size() > 1 ? runSeveral(statements, call) : runOne(statement, call);
        } finally {
            running = null;
        }
    }

    private static List<String> split(BoundStatement statement) {
        return statement.values().isEmpty() ? statement.parsed().statements() : List.of(statement.sql());
    }

    private boolean runOne(BoundStatement statement, Call call) throws SQLException {
        BoundStatement translated = translate(statement);
        String sql = translated.sql();
        String withKeys = keysWanted.addTo(translated.parsed(), table -> connection.keyOf(table, call));
        boolean returnsKeys = !withKeys.equals(sql);
        DriverSession session = connection.session();
        connection.sequences.lockFor(sql, session, call);
        Outcome outcome;
        try {
            outcome = session.execute(translated.withSql(withKeys), fetchSize > 0 ? fetchSize : USUAL_ROWS, call);
        } finally {
            noteSchemaChange(translated);
        }
        executed = List.of(new Executed(translated.parsed(), returnsKeys, outcome));
        changedRows = outcome.changedRows();
        Rows rows = outcome.rows();
        if (rows == null || returnsKeys) {
            updateCount = changedRows;
            return false;
        }
        result = result(rows, connection.origins.of(sql));
        return true;
    }

    private static BoundStatement translate(BoundStatement statement) throws SQLException {
        boolean creates = statement.parsed().firstWord().equals("CREATE");
        return creates ? statement.withSql(IdentityColumns.translate(statement.sql())) : statement;
    }

    private boolean runSeveral(List<String> given, Call call) throws SQLException {
        List<BoundStatement> statements = new ArrayList<>();
        for (String statement : given) {
            statements.add(translate(new BoundStatement(statement)));
        }
        List<Outcome> all;
        try {
            all = new Batch(connection.session(), statements, call).runScript();
        } finally {
            statements.forEach(this::noteSchemaChange);
        }
        changedRows = all.stream().mapToLong(Outcome::changedRows).sum();
        executed = IntStream.range(0, all.size())
                .mapToObj(i -> new Executed(statements.get(i).parsed(), false, all.get(i)))
                .toList();
        more.addAll(all);
        return nextResult();
    }

    private void noteSchemaChange(BoundStatement statement) {
        DriverSession session = connection.session();
        switch (statement.parsed().firstWord()) {
            case "CREATE", "ALTER", "DROP" -> session.tableKeys.schemaChanged(session.transaction.isOpen());
            case "ROLLBACK" -> session.tableKeys.partlyRolledBack();
            default -> {}
        }
    }

    private ResultSet result(Rows rows, Origin origin) {
        return new LightraftResultSet(this, rows, origin, connection.moments(), maxRows, scrolls, this::resultClosed);
    }

    /** Moves to the outcome of the next statement in the same SQL string, and returns whether it is a result set. */
    private boolean nextResult() {
        Outcome next = more.poll();
        Rows rows = next == null ? null : next.rows();
        result = rows == null ? null : result(rows, Origin.UNKNOWN);
        updateCount = next == null || rows != null ? -1 : next.changedRows();
        return rows != null;
    }

    /** Discards the result set and the generated keys of the previous execution. */
    private void forget() throws SQLException {
        closeResult();
        executed = List.of();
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

    final ResultSet query(BoundStatement statement) throws SQLException {
        if (!statement.kind().isRead() && split(statement).stream().allMatch(SqlKind::givesNoRows)) {
            forget();
            throw new SQLException(
                    "The statement was not run, because it returns no result set. Use execute() or executeUpdate().",
                    "02000");
        }
        run(statement, GeneratedKeys.NONE);
        while (result == null && !more.isEmpty()) {
            nextResult();
        }
        ResultSet rows = result;
        if (rows == null) {
            throw new SQLException(
                    "The statement was run, but returned no result set. Use execute() or executeUpdate().", "02000");
        }
        return rows;
    }

    final long update(BoundStatement statement, GeneratedKeys wanted) throws SQLException {
        if (run(statement, wanted)) {
            closeResult();
        }
        return changedRows;
    }

    private BoundStatement plain(String sql) throws SQLException {
        checkOpen();
        return new BoundStatement(ParsedSql.ofProgram(escapes ? connection.nativeSQL(sql) : sql), List.of());
    }

    @Override
    public void setEscapeProcessing(boolean on) throws SQLException {
        checkOpen();
        escapes = on;
    }

    @Override
    public int getResultSetType() {
        return scrolls ? ResultSet.TYPE_SCROLL_INSENSITIVE : ResultSet.TYPE_FORWARD_ONLY;
    }

    @Override
    public ResultSet executeQuery(String sql) throws SQLException {
        return query(plain(sql));
    }

    @Override
    public boolean execute(String sql) throws SQLException {
        return run(plain(sql), GeneratedKeys.NONE);
    }

    @Override
    public boolean execute(String sql, int generatedKeys) throws SQLException {
        return run(plain(sql), GeneratedKeys.of(generatedKeys));
    }

    @Override
    public boolean execute(String sql, int[] columns) throws SQLException {
        return run(plain(sql), GeneratedKeys.of(columns));
    }

    @Override
    public boolean execute(String sql, String[] columns) throws SQLException {
        return run(plain(sql), GeneratedKeys.of(columns));
    }

    @Override
    public long executeLargeUpdate(String sql) throws SQLException {
        return update(plain(sql), GeneratedKeys.NONE);
    }

    @Override
    public long executeLargeUpdate(String sql, int generatedKeys) throws SQLException {
        return update(plain(sql), GeneratedKeys.of(generatedKeys));
    }

    @Override
    public long executeLargeUpdate(String sql, int[] columns) throws SQLException {
        return update(plain(sql), GeneratedKeys.of(columns));
    }

    @Override
    public long executeLargeUpdate(String sql, String[] columns) throws SQLException {
        return update(plain(sql), GeneratedKeys.of(columns));
    }

    @Override
    public void addBatch(String sql) throws SQLException {
        batch.add(plain(sql));
    }

    @Override
    public void clearBatch() throws SQLException {
        checkOpen();
        batch.clear();
    }

    @Override
    public long[] executeLargeBatch() throws SQLException {
        return runBatch(GeneratedKeys.NONE);
    }

    final long[] runBatch(GeneratedKeys wanted) throws SQLException {
        forget();
        keysWanted = wanted;
        List<BoundStatement> given = List.copyOf(batch);
        batch.clear();
        Call call = connection.session().call(timeoutSeconds);
        running = call;
        try {
            List<BoundStatement> statements = translateBatch(given, call);
            List<Outcome> outcomes = new Batch(connection.session(), statements, call).runBatch();
            executed = new ArrayList<>();
            for (int i = 0; i < outcomes.size(); i++) {
                ParsedSql sql = given.get(i).parsed();
                boolean returnsKeys = !sql.text().equals(statements.get(i).sql());
                executed.add(new Executed(sql, returnsKeys, outcomes.get(i)));
            }
            return outcomes.stream().mapToLong(Outcome::changedRows).toArray();
        } catch (BatchUpdateException e) {
            throw e;
        } catch (SQLException e) { // before anything was sent
            throw new BatchUpdateException(e.getMessage(), e.getSQLState(), e.getErrorCode(), new long[0], e);
        } finally {
            running = null;
            given.forEach(this::noteSchemaChange);
        }
    }

    private List<BoundStatement> translateBatch(List<BoundStatement> given, Call call) throws SQLException {
        Map<String, String> toSend = new HashMap<>(); // a batch has few different statements
        List<BoundStatement> statements = new ArrayList<>();
        for (BoundStatement statement : given) {
            String sql = toSend.get(statement.sql());
            if (sql == null) {
                sql = keysWanted.addTo(translate(statement).parsed(), table -> connection.keyOf(table, call));
                toSend.put(statement.sql(), sql);
            }
            statements.add(statement.withSql(sql));
        }
        return statements;
    }

    /** Returns the keys that the last INSERT generated, whether or not they were asked for. */
    @Override
    public ResultSet getGeneratedKeys() throws SQLException {
        checkOpen();
        Rows keys = keysWanted.collect(
                executed, table -> connection.keyOf(table, connection.session().call(timeoutSeconds)));
        executed = List.of();
        return new LightraftResultSet(this, keys, connection.moments());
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

    /** Moves to the next result. If one SQL string had several statements, each of them has a result. */
    @Override
    public boolean getMoreResults(int current) throws SQLException {
        checkOpen();
        if (current == KEEP_CURRENT_RESULT) {
            result = null;
        } else if (current != CLOSE_CURRENT_RESULT && current != CLOSE_ALL_RESULTS) {
            throw new SQLException("Invalid argument for getMoreResults(): " + current + ".", "22023");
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
        timeoutSeconds = (int) notNegative(seconds, "The query timeout");
    }

    private long notNegative(long number, String what) throws SQLException {
        checkOpen();
        if (number < 0) {
            throw new SQLException(what + " cannot be negative.", "22023");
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
        fetchSize = (int) notNegative(rows, "The fetch size");
    }

    @Override
    public long getLargeMaxRows() throws SQLException {
        checkOpen();
        return maxRows;
    }

    @Override
    public void setLargeMaxRows(long rows) throws SQLException {
        maxRows = notNegative(rows, "The maximum number of rows");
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
