package io.lightraft.jdbc;

import io.lightraft.jdbc.GeneratedKeys.Executed;
import io.lightraft.jdbc.base.PlainStatement;
import io.lightraft.jdbc.base.Unsupported;
import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.metadata.ColumnsMetaData;
import io.lightraft.jdbc.metadata.ColumnsMetaData.Origin;
import io.lightraft.jdbc.postgres.NodeRefusals;
import io.lightraft.jdbc.postgres.Refusal;
import io.lightraft.jdbc.postgres.UniqueViolations;
import io.lightraft.jdbc.postgres.Untranslated;
import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.text.Insert;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.text.SqlKind;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A JDBC statement: runs SQL, and keeps the result of the last run. */
class LightraftStatement extends PlainStatement {

    /**
     * How many rows to wait for if no fetch size is set, so that executeQuery itself throws the errors of a small
     * query.
     */
    private static final int USUAL_ROWS = 1_000;

    /** JDBC's update count for a result set, and for the end of the results. */
    private static final long NO_UPDATE_COUNT = -1;

    private record Result(Outcome outcome, Origin origin) {}

    final LightraftConnection connection;
    final List<BoundStatement> batch = new ArrayList<>();
    private final boolean scrolls;
    private boolean escapes = true;
    private volatile @Nullable Call running;
    private @Nullable ResultSet result;
    private long updateCount = NO_UPDATE_COUNT;

    /** How many rows all statements of the last run have changed. */
    private long changedRows;

    /** The outcomes not yet handed to the program, when one SQL string had several statements. */
    private final Deque<Result> more = new ArrayDeque<>();

    /** The open result sets of the last run: the current one, and those that {@link #getMoreResults} has kept. */
    private final Queue<LightraftResultSet> openResults = new ConcurrentLinkedQueue<>();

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
        discardLastRun();
        keysWanted = wanted;
        List<String> statements = split(statement);
        if (statements.isEmpty()) {
            updateCount = 0; // there are only comments
            changedRows = 0;
            return false;
        }
        long transaction = connection.session().transaction.number();
        try {
            return runStatements(statements, statement);
        } catch (SQLException e) {
            SQLException failure = withNameOfKey(e);
            if (!isProbe(statement.parsed())) {
                abortAfter(failure, transaction);
            }
            throw failure;
        }
    }

    /** Adds the key's name to a unique violation, in PostgreSQL's mode. Any other failure is returned as it is. */
    private SQLException withNameOfKey(SQLException failure) {
        if (connection.compatibility.isEmpty() || !SqlStates.UNIQUE_VIOLATION.equals(failure.getSQLState())) {
            return failure;
        }
        try {
            Call call = connection.session().call(timeoutSeconds);
            return UniqueViolations.explain(String.valueOf(failure.getMessage()), connection.queries(call))
                    .map(message -> Errors.reworded(failure, message))
                    .orElse(failure);
        } catch (SQLException e) {
            failure.addSuppressed(e);
            return failure;
        }
    }

    /** Whether it is a query whose failure is an answer to its sender. */
    final boolean isProbe(ParsedSql sql) {
        return sql.kind() == SqlKind.READ
                && sql.statements().size() == 1
                && connection
                        .compatibility
                        .filter(option -> option.variables.servesLiquibase())
                        .isPresent();
    }

    /** @param transaction the one in which the run began. A text may have gone on to another */
    private void abortAfter(SQLException failure, long transaction) {
        connection.transactions.ifPresent(rules -> {
            rules.failedIn(transaction, failure);
            rules.failed(failure);
        });
    }

    private boolean runStatements(List<String> statements, BoundStatement statement) throws SQLException {
        try {
            return statements.size() > 1 ? runSeveral(attributed(statements, statement)) : runOne(statement);
        } catch (Refusal refusal) {
            throw refusal.within(statement.sql());
        } catch (SQLSyntaxErrorException e) {
            boolean isSqlites = e.getErrorCode() == Errors.ERROR; // the driver's own errors have their advice
            throw isSqlites && connection.compatibility.isPresent() ? explained(e, statement) : e;
        } finally {
            running = null;
        }
    }

    private static SQLException explained(SQLSyntaxErrorException e, BoundStatement statement) {
        return Errors.isUnknownSql(e)
                ? Untranslated.explain(e, statement.sql(), Errors.missingFunction(e))
                : NodeRefusals.explain(e);
    }

    /** Starts the query timeout, and lets {@link #cancel} find the call. The caller clears {@link #running}. */
    private Runner startExecution() {
        Call call = connection.session().call(timeoutSeconds);
        running = call;
        Execution execution = new Execution(connection, keysWanted, call);
        return connection.compatibility.isPresent()
                ? new PostgresExecution(connection, connection.compatibility.get(), execution, call)
                : execution;
    }

    private static List<String> split(BoundStatement statement) {
        return statement.values().isEmpty() ? statement.parsed().statements() : List.of(statement.sql());
    }

    private boolean runOne(BoundStatement statement) throws SQLException {
        Executed ran = startExecution().runOne(statement, fetchSize > 0 ? fetchSize : USUAL_ROWS);
        executed = List.of(forKeys(ran));
        changedRows = ran.outcome().changedRows();
        Rows rows = ran.outcome().rows();
        if (rows == null || ran.returnedKeys()) {
            updateCount = changedRows;
            return false;
        }
        result = resultSet(rows, origin(ran.sql().text(), statement));
        return true;
    }

    private Executed forKeys(Executed ran) {
        return connection.compatibility.isPresent() ? keysWanted.withOwnReturning(ran) : ran;
    }

    /** Returns where the columns of a statement come from, which was sent with this text. */
    ColumnsMetaData.Origin origin(String sent, BoundStatement statement) {
        return connection.origins.of(sent, statement.sql(), List.of());
    }

    /** Pairs the statements of a script with those that the program wrote, which may have had JDBC's escapes, and with their values. */
    private static List<BoundStatement> attributed(List<String> statements, BoundStatement script) throws SQLException {
        List<String> written = script.attribution().written().equals(script.sql())
                ? statements
                : ParsedSql.of(script.attribution().written()).statements();
        List<BoundStatement> all = new ArrayList<>(statements.size());
        List<Argument> unbound = script.unbound();
        for (String sql : statements) {
            int count = script.unbound().isEmpty() ? 0 : ParsedSql.of(sql).parameterCount(Dialect.POSTGRESQL);
            if (count > unbound.size()) {
                throw Unsupported.because("Several statements can't share a parameter. Write ? for each value.");
            }
            String source = written.size() == statements.size() ? written.get(all.size()) : sql;
            all.add(new BoundStatement(sql).attributed(Attribution.of(source)).toBeBoundTo(unbound.subList(0, count)));
            unbound = unbound.subList(count, unbound.size());
        }
        return all;
    }

    private boolean runSeveral(List<BoundStatement> statements) throws SQLException {
        executed = startExecution().runScript(statements);
        for (Executed ran : executed) {
            BoundStatement written = statements.get(more.size());
            Origin origin = connection.compatibility.isPresent()
                    ? connection.origins.of(ran.sql().text(), written.sql(), givenValues(written.unbound()))
                    : Origin.UNKNOWN;
            more.add(new Result(ran.outcome(), origin));
        }
        changedRows =
                executed.stream().mapToLong(ran -> ran.outcome().changedRows()).sum();
        return nextResult();
    }

    private static List<@Nullable Object> givenValues(List<Argument> arguments) {
        List<@Nullable Object> values = new ArrayList<>(arguments.size());
        arguments.forEach(argument -> values.add(argument.given()));
        return values;
    }

    private ResultSet resultSet(Rows rows, Origin origin) {
        long transaction = connection.session().transaction.number();
        connection.transactions.ifPresent(rules -> rows.onFailure(failure -> rules.failedIn(transaction, failure)));
        LightraftResultSet opened = new LightraftResultSet(
                this, rows, origin, connection.dateTimes(), maxRows, scrolls, this::resultClosed);
        openResults.add(opened);
        return opened;
    }

    /** Moves to the outcome of the next statement in the same SQL string, and returns whether it is a result set. */
    private boolean nextResult() {
        result = null;
        updateCount = NO_UPDATE_COUNT;
        Result next = more.poll();
        if (next == null) {
            return false;
        }
        Rows rows = next.outcome.rows();
        if (rows == null) {
            updateCount = next.outcome.changedRows();
            return false;
        }
        result = resultSet(rows, next.origin);
        return true;
    }

    /** Discards the results and the generated keys of the previous execution. */
    private void discardLastRun() throws SQLException {
        checkOpen();
        more.clear();
        executed = List.of();
        discardResultSets();
    }

    /** Closes the open result sets. Each leaves the queue first, so that {@link #resultClosed} ignores it. */
    private void discardResultSets() throws SQLException {
        result = null;
        updateCount = NO_UPDATE_COUNT;
        for (ResultSet rows = openResults.poll(); rows != null; rows = openResults.poll()) {
            rows.close();
        }
    }

    final ResultSet query(BoundStatement statement) throws SQLException {
        if (!statement.kind().isRead() && split(statement).stream().allMatch(SqlKind::givesNoRows)) {
            discardLastRun();
            throw new SQLException(
                    "The statement was not run, because it returns no result set. Use execute() or executeUpdate().",
                    SqlStates.NO_DATA);
        }
        run(statement, GeneratedKeys.NONE);
        while (result == null && !more.isEmpty()) {
            nextResult();
        }
        ResultSet rows = result;
        if (rows == null) {
            throw new SQLException(
                    "The statement was run, but returned no result set. Use execute() or executeUpdate().",
                    SqlStates.NO_DATA);
        }
        return rows;
    }

    final long update(BoundStatement statement, GeneratedKeys wanted) throws SQLException {
        if (run(statement, wanted)) {
            discardResultSets();
        }
        return changedRows;
    }

    private BoundStatement withoutParameters(String sql) throws SQLException {
        checkOpen();
        String written = connection.standardized(sql);
        return new BoundStatement(connection.parse(escapes ? connection.withoutEscapes(written) : written), List.of())
                .attributed(Attribution.of(written));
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
        return query(withoutParameters(sql));
    }

    @Override
    public boolean execute(String sql) throws SQLException {
        return run(withoutParameters(sql), GeneratedKeys.NONE);
    }

    @Override
    public boolean execute(String sql, int generatedKeys) throws SQLException {
        return run(withoutParameters(sql), GeneratedKeys.of(generatedKeys));
    }

    @Override
    public boolean execute(String sql, int[] columns) throws SQLException {
        return run(withoutParameters(sql), GeneratedKeys.of(columns));
    }

    @Override
    public boolean execute(String sql, String[] columns) throws SQLException {
        return run(withoutParameters(sql), GeneratedKeys.of(columns));
    }

    @Override
    public long executeLargeUpdate(String sql) throws SQLException {
        return update(withoutParameters(sql), GeneratedKeys.NONE);
    }

    @Override
    public long executeLargeUpdate(String sql, int generatedKeys) throws SQLException {
        return update(withoutParameters(sql), GeneratedKeys.of(generatedKeys));
    }

    @Override
    public long executeLargeUpdate(String sql, int[] columns) throws SQLException {
        return update(withoutParameters(sql), GeneratedKeys.of(columns));
    }

    @Override
    public long executeLargeUpdate(String sql, String[] columns) throws SQLException {
        return update(withoutParameters(sql), GeneratedKeys.of(columns));
    }

    @Override
    public void addBatch(String sql) throws SQLException {
        batch.add(withoutParameters(sql));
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
        discardLastRun();
        keysWanted = wanted;
        List<BoundStatement> given = List.copyOf(batch);
        batch.clear();
        long transaction = connection.session().transaction.number();
        try {
            executed =
                    startExecution().runBatch(given).stream().map(this::forKeys).toList();
        } catch (SQLException e) {
            SQLException failure = withNameOfKey(e);
            abortAfter(failure, transaction);
            throw failure;
        } finally {
            running = null;
        }
        return executed.stream().mapToLong(ran -> ran.outcome().changedRows()).toArray();
    }

    /** Returns the keys that the last INSERT generated, whether or not they were asked for. */
    @Override
    public ResultSet getGeneratedKeys() throws SQLException {
        checkOpen();
        Rows keys = keysWanted.collect(
                executed,
                table -> connection.keyOf(table, connection.session().call(timeoutSeconds)),
                /* namesRowid= */ connection.compatibility.isPresent());
        LightraftResultSet result =
                new LightraftResultSet(this, keys, originOfKeys(keys), connection.dateTimes(), 0, false, () -> {});
        executed = List.of();
        if (connection.compatibility.isPresent()) {
            result.alsoLabel(GeneratedKeys.ROWID_LABEL);
        }
        return result;
    }

    /** Lets keys have the classes that a query gives to their columns. */
    private Origin originOfKeys(Rows keys) {
        Insert insert = executed.isEmpty() || !connection.compatibilityMode().isPostgresql()
                ? null
                : executed.get(0).sql().insert();
        if (insert == null) {
            return Origin.UNKNOWN;
        }
        String query = keys.columns().stream()
                .map(column -> SqlNames.quote(column.name()))
                .collect(Collectors.joining(", ", "SELECT ", " FROM " + SqlNames.quote(insert.table())));
        return connection.origins.of(query, query, List.of());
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
        List<ResultSet> toClose = switch (current) {
            case KEEP_CURRENT_RESULT -> List.of();
            case CLOSE_CURRENT_RESULT -> result == null ? List.of() : List.of(result);
            case CLOSE_ALL_RESULTS -> List.copyOf(openResults);
            default ->
                throw new SQLException(
                        "Invalid argument for getMoreResults(): " + current + ".", SqlStates.INVALID_ARGUMENT);
        };
        for (ResultSet rows : toClose) {
            rows.close();
        }
        return nextResult();
    }

    /** Closes the statement on completion: when the program has closed the last result set of a run. */
    private void resultClosed() {
        boolean byProgram = openResults.removeIf(LightraftResultSet::isClosed);
        if (closesOnCompletion && byProgram && openResults.isEmpty()) {
            closed |= more.stream().allMatch(next -> next.outcome.rows() == null);
        }
    }

    @Override
    public void close() throws SQLException {
        try {
            if (!isClosed()) {
                discardLastRun();
            }
        } finally {
            closed = true;
        }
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
            throw new SQLException(what + " cannot be negative.", SqlStates.INVALID_ARGUMENT);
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
