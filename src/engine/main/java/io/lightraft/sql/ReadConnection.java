package io.lightraft.sql;

import io.lightraft.sql.analysis.AnalyzedSchema;
import io.lightraft.sql.api.ForwardingSink;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.apply.DamageCheck;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.ConnectionSettings;
import io.lightraft.sql.connection.PageCache;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.StatementCache;
import io.lightraft.sql.function.OverridingFunction;
import io.lightraft.sql.text.QueryCost;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.SqlTexts;
import io.lightraft.sql.text.StatementShape;
import io.lightraft.sql.watchdog.LengthLimit;
import io.lightraft.sql.watchdog.OpenSnapshot;
import io.lightraft.sql.watchdog.StatementWatch;
import io.lightraft.sql.watchdog.Watchdog;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.StringUtils;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/**
 * A read-only connection. Between {@link #begin} and {@link #end} all its statements see one snapshot of the file, and
 * the session's own last_insert_rowid() and changes(). Used by one thread at a time, except for its lease.
 */
final class ReadConnection extends ProgressHandler {

    static final String WRITE_REFUSED = "attempt to change database via query operation";

    private static final String TOO_LARGE =
            "the result needs more memory than this node has available. Select fewer rows or columns.";
    private static final List<String> INTEGRITY_CHECKS =
            List.of("integrity_check", "quick_check", "pragma_integrity_check", "pragma_quick_check");
    private static final Logger log = LoggerFactory.getLogger(ReadConnection.class);

    /** How many opcodes SQLite runs between calls of the progress handler: about a tenth of a millisecond. */
    private static final int OPCODES = 10_000;

    private static final String TOO_MANY_STUCK =
            "busy: too many full-text or json_patch queries are stuck on this node and can't be interrupted."
                    + " Retry later, or on another node.";

    private static final int MAX_SHOWN_CHARS = 200;

    private enum Purpose {
        QUERIES,
        /** See {@link SqliteConnections#openChecker}. */
        INTEGRITY_CHECK
    }

    private final SqliteStateMachine machine;
    private final Watchdog watchdog;
    /** Which version of the database file this is; see {@link ReaderPool#resume}. */
    final int fileNumber;

    final SQLiteConnection connection;
    final ReaderLease lease;
    /** The limits that the connection was opened with. */
    final ClusterLimits limits;

    private final ConnectionSettings settings;
    private final StatementCache statements;
    private final QueryRunner queries;
    private final StatementWatch watch;
    private final PageCache cache;

    private @Nullable Session session;
    private Settings sessionSettings = Settings.NONE;

    /** The query that runs, or ran last in this snapshot. */
    private volatile String lastQuery = "";

    ReadConnection(SqliteStateMachine machine, int fileNumber, Watchdog watchdog, PageCache cache) throws SQLException {
        this(machine, fileNumber, watchdog, cache, Purpose.QUERIES);
    }

    private ReadConnection(
            SqliteStateMachine machine, int fileNumber, Watchdog watchdog, PageCache cache, Purpose purpose)
            throws SQLException {
        this.machine = machine;
        this.fileNumber = fileNumber;
        this.watchdog = watchdog;
        this.cache = cache;
        limits = machine.limits();
        machine.openingLock().lock();
        try {
            connection = purpose == Purpose.INTEGRITY_CHECK
                    ? SqliteConnections.openChecker(machine.file(), limits)
                    : SqliteConnections.openReader(machine.file(), limits);
        } finally {
            machine.openingLock().unlock();
        }
        settings = new ConnectionSettings(connection);
        statements = new StatementCache(connection);
        watch = watchdog.watch(connection);
        try {
            cache.applyTo(connection);
            sessionFunction("last_insert_rowid", Session::lastInsertRowid);
            sessionFunction("changes", Session::rowsAffected);
            queries = new QueryRunner(connection, statements, watch, limits);
        } catch (SQLException e) {
            watch.close();
            connection.close();
            throw e;
        }
        lease = new ReaderLease(watch);
        setHandler(connection, OPCODES, this);
    }

    private void sessionFunction(String name, ToLongFunction<Session> value) throws SQLException {
        OverridingFunction.define(
                connection,
                name,
                /* arguments= */ 0,
                /* flags= */ 0,
                arguments -> session == null ? 0 : value.applyAsLong(session));
    }

    /** Interrupts the running statement once its lease is over, sooner than the watchdog would. */
    @Override
    protected int progress() {
        return lease.isOver() ? 1 : 0;
    }

    boolean hasLargeCache() {
        return cache == PageCache.LARGE;
    }

    /** Begins a read transaction for a session. The first statement that follows takes the snapshot. */
    void begin(Session forSession, Settings initialSettings, OpenSnapshot.Kind kind) throws SQLException {
        lastQuery = "";
        watch.reads(new OpenSnapshot(kind, () -> describe(forSession, kind)));
        session = forSession;
        sessionSettings = initialSettings;
        settings.use(sessionSettings);
        statements.execute("BEGIN");
    }

    private String describe(Session reading, OpenSnapshot.Kind kind) {
        String shape =
                StatementShape.of(lastQuery, machine.analyzer()::isInSchema).sql();
        return (kind == OpenSnapshot.Kind.QUERY ? "a query of " : "a read-only transaction of ")
                + reading.user()
                + (shape.isEmpty() ? "" : ", " + StringUtils.truncate(shape, MAX_SHOWN_CHARS));
    }

    /** Switches to the session's new settings, and keeps the snapshot. */
    void use(Settings newSettings, ResultSink sink) throws IOException {
        sessionSettings = newSettings;
        try {
            checkLease();
            settings.use(sessionSettings);
            settings.forget(); // SQLite ignores some of them within a transaction
        } catch (SQLException e) {
            fail(e, sink);
            return;
        }
        sink.nothing();
    }

    /** Ends the snapshot. Returns false if the reader can't be used again. */
    boolean end() {
        session = null;
        lastQuery = "";
        watch.reads(null);
        try {
            statements.execute("ROLLBACK");
            return !queries.hasReplacedFunctions() && !settings.needsReopen();
        } catch (SQLException e) {
            return false;
        }
    }

    /** Runs one statement and streams its rows to the sink. */
    void read(Statement statement, ResultSink sink) throws IOException {
        lastQuery = statement.sql();
        try {
            checkLease();
            QueryCost cost = machine.analyzer().schema().cost(statement.sql());
            if (cost.isOrdinary()) {
                stream(statement, new WatchedSink(sink));
            } else {
                streamInBackground(statement, cost, new WatchedSink(sink));
            }
        } catch (SQLException e) {
            fail(e, sink);
            return;
        } catch (OutOfMemoryError e) {
            // The usual cause is a few huge values, which are free again by now. So neither the connection nor the node
            // has to end.
            log.warn("A query ran out of memory: {}", e.getMessage());
            sink.failed(SqlErrors.NO_MEMORY, TOO_LARGE);
            return;
        }
        watch.waitForClient(); // some sinks buffer the rows until the end
        try {
            sink.endOfRows();
        } finally {
            watch.resume();
        }
    }

    /** Attempts a small query in a snapshot of its own, without {@link #begin}. See {@link QuickStatements}. */
    QuickResult tryRead(Session forSession, Settings wanted, Statement query, long maxBytes) {
        AnalyzedSchema schema = machine.analyzer().cachedSchema(queries.schemaVersion());
        QueryCost cost = schema == null ? null : schema.cachedCost(query.sql());
        if (cost == null || !cost.isOrdinary() || !cost.isShallow() || !settings.areInUse(wanted)) {
            return QuickResult.None.NOT_NOW;
        }
        session = forSession;
        try {
            return queries.tryRun(query, maxBytes);
        } catch (SQLException | OutOfMemoryError e) {
            return lease.isOver() ? QuickResult.None.NOT_SMALL : QuickResult.None.NOT_NOW;
        } finally {
            session = null;
        }
    }

    /** Runs a query that may ignore interrupts so that it can be given up, and so that all its values fit into memory. */
    private void streamInBackground(Statement statement, QueryCost cost, ResultSink sink)
            throws IOException, SQLException {
        if (cost.slowCall() && watchdog.areTooManyStuck()) {
            throw new SQLiteException(TOO_MANY_STUCK, SQLiteErrorCode.SQLITE_BUSY);
        }
        BackgroundQuery background = new BackgroundQuery();
        try {
            background.run(
                    watchdog.background(),
                    rows -> streamLimited(statement, cost, rows),
                    sink,
                    lease::isInterruptIgnored);
        } finally {
            if (!background.isFinished()) {
                lease.abandon();
            }
        }
    }

    private void streamLimited(Statement statement, QueryCost cost, ResultSink sink) throws IOException, SQLException {
        try (LengthLimit limit = LengthLimit.forValues(connection, limits, cost.values())) {
            try {
                stream(statement, sink);
            } catch (SQLException e) {
                throw limit.explain(e);
            }
        }
    }

    /** Notes how long the client takes to accept each row. */
    private final class WatchedSink extends ForwardingSink {

        private final ResultSink client;

        WatchedSink(ResultSink client) {
            this.client = client;
        }

        @Override
        protected ResultSink target() {
            return client;
        }

        @Override
        public void columns(List<Column> columns) throws IOException {
            Objects.requireNonNull(session).checkLogin(); // the query has taken its first step
            client.columns(columns);
        }

        @Override
        public void row(@Nullable Object[] values) throws IOException {
            watch.waitForClient();
            try {
                client.row(values);
            } finally {
                watch.resume();
            }
        }
    }

    private void fail(SQLException e, ResultSink sink) throws IOException {
        if (lease.isOver()) { // it was interrupted, or its connection was closed
            sink.failed(SqlErrors.INTERRUPT, explain(lease.ending()));
        } else if (SqlErrors.isPrimary(e, SqlErrors.READONLY)) {
            sink.failed(SqlErrors.code(e), WRITE_REFUSED);
        } else {
            machine.damage().divertIfDamaged(e);
            StatementResult.Failed failure = SqlErrors.failed(e);
            sink.failed(failure.code(), failure.message());
        }
    }

    /** A timeout may be due to the limits of the session's user. */
    private String explain(ReaderLease.Ending ending) {
        return ending.isTimeout() && session != null ? session.limits().explain(ending.message()) : ending.message();
    }

    /** Returns the result columns of a statement, without running it. */
    List<Column> columns(String sql) throws SQLException {
        try {
            return queries.columns(sql);
        } catch (SQLException e) {
            machine.damage().divertIfDamaged(e);
            throw e;
        }
    }

    /** Runs an integrity check on a separate connection that, unlike a reader, knows the CHECK constraints. */
    private void runIntegrityCheck(Statement statement, ResultSink sink) throws IOException, SQLException {
        ReadConnection checker =
                new ReadConnection(machine, fileNumber, watchdog, PageCache.MEDIUM, Purpose.INTEGRITY_CHECK);
        try {
            setHandler(checker.connection, OPCODES, this); // it shares this reader's lease
            checker.settings.use(sessionSettings);
            checker.queries.run(statement, new ForwardingSink() {
                @Override
                protected ResultSink target() {
                    return sink;
                }

                @Override
                public void row(@Nullable Object[] values) throws IOException {
                    if (DamageCheck.reportsDamagedPages(values)) {
                        machine.damage().check();
                    }
                    sink.row(values);
                }
            });
        } finally {
            checker.close();
        }
    }

    private void stream(Statement statement, ResultSink sink) throws IOException, SQLException {
        if (mayCheckIntegrity(statement.sql())) {
            runIntegrityCheck(statement, sink);
        } else {
            queries.run(statement, sink);
        }
    }

    private static boolean mayCheckIntegrity(String sql) {
        return SqlTexts.one(sql).kind() == SqlText.Kind.LOCAL_READ
                && SqlLexer.tokens(sql).stream()
                        .anyMatch(
                                token -> INTEGRITY_CHECKS.contains(token.text().toLowerCase(Locale.ROOT)));
    }

    private void checkLease() throws SQLException {
        if (lease.isOver()) {
            throw new SQLException(lease.whyEnded());
        }
    }

    /** Closes the reader on another thread, because that waits for SQLite's current call, which may run for minutes. */
    void discardInBackground(Runnable afterwards) {
        watch.stopForClose();
        watchdog.background().execute(() -> {
            discard();
            afterwards.run();
        });
    }

    boolean isStuck() {
        return watch.isStuck();
    }

    /** Closes the reader for good. Waits for SQLite if a statement is running. */
    void discard() {
        try {
            close();
        } catch (SQLException e) {
            log.debug("Failed to close a read connection to SQLite", e);
        }
    }

    private void close() throws SQLException {
        try {
            connection.close();
            queries.close();
        } finally {
            watch.close();
        }
    }
}
