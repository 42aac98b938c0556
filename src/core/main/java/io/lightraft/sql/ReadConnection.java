package io.lightraft.sql;

import io.lightraft.node.api.Deadline;
import io.lightraft.sql.api.ForwardingSink;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.CachedStatement;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.ConnectionSettings;
import io.lightraft.sql.connection.Cursor;
import io.lightraft.sql.connection.Parameters;
import io.lightraft.sql.connection.Prepared;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.StatementCache;
import io.lightraft.sql.connection.ViewColumns;
import io.lightraft.sql.function.DateFunctions;
import io.lightraft.sql.function.OverridingFunction;
import io.lightraft.sql.guard.LongTexts;
import io.lightraft.sql.guard.QueryMemory;
import io.lightraft.sql.stuck.QueryGuard;
import io.lightraft.sql.stuck.StuckReaders;
import java.io.IOException;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteConnection;

/**
 * A read-only connection. Between {@link #begin} and {@link #end} all its statements see one snapshot of the file, and
 * the session's own last_insert_rowid() and changes(). Used by one thread at a time; {@link #expire} may come from any.
 */
final class ReadConnection extends ProgressHandler implements StuckReaders.Reader {

    static final String WRITE_REFUSED = "attempt to change database via query operation";

    private static final String TOO_LARGE =
            "the result needs more memory than this node has available. Select fewer rows or columns.";
    private static final Pattern INTEGRITY_CHECK =
            Pattern.compile("PRAGMA\\s+(main\\.)?(integrity|quick)_check\\b", Pattern.CASE_INSENSITIVE);

    private static final Logger log = LoggerFactory.getLogger(ReadConnection.class);

    /** How many opcodes SQLite runs between calls of the progress handler: about a tenth of a millisecond. */
    private static final int OPCODES = 10_000;

    /** A query that makes SQLite notice a schema change. Merely preparing a statement, as for EXPLAIN, doesn't. */
    private static final String READ_SCHEMA = "SELECT 1 FROM sqlite_schema LIMIT 0";

    /** How long after its deadline a query in the background is given up. */
    private static final Duration INTERRUPT_TIME = Duration.ofMillis(200);

    private final SqliteStateMachine machine;
    private final StuckReaders stuck;
    /** Which version of the database file this is; see {@link ReaderPool#resume}. */
    final int fileNumber;

    final SQLiteConnection connection;
    /** The limits that the connection was opened with. */
    final ClusterLimits limits;

    private final ConnectionSettings settings;
    private final StatementCache statements;
    private final DateFunctions dates;
    private final LongTexts texts;
    private final QueryGuard guard;
    private volatile String whyEnded = QueryGuard.TIMED_OUT;
    /** Since when the reader has waited for its client to take a row or send a statement; 0 if it isn't waiting. */
    private volatile long rowSentNanos;

    /** How many rows of the current statement were sent. */
    private long rowsSent;

    private volatile Deadline deadline = Deadline.in(Duration.ZERO);
    private @Nullable Session session;
    private Settings ofSession = Settings.NONE;

    /** The native memory of the process when the watchdog first saw the current request. */
    private volatile long memoryAtStart = QueryMemory.UNKNOWN;

    /** @param checks whether it is for integrity checks; see {@link SqliteConnections#openChecker} */
    ReadConnection(SqliteStateMachine machine, int fileNumber, StuckReaders stuck, boolean checks) throws SQLException {
        this.machine = machine;
        this.fileNumber = fileNumber;
        this.stuck = stuck;
        limits = machine.limits();
        machine.openingLock().lock();
        try {
            connection = checks
                    ? SqliteConnections.openChecker(machine.file(), limits)
                    : SqliteConnections.openReader(machine.file(), limits);
        } finally {
            machine.openingLock().unlock();
        }
        guard = new QueryGuard(connection, limits, stuck);
        settings = new ConnectionSettings(connection);
        statements = new StatementCache(connection);
        try {
            setHandler(connection, OPCODES, this);
            sessionFunction("last_insert_rowid", Session::lastInsertRowid);
            sessionFunction("changes", Session::rowsAffected);
            dates = DateFunctions.ofReader(connection);
            texts = LongTexts.ofReader(
                    connection, Math.max(limits.maxValueBytes(), ClusterLimits.DEFAULT.maxValueBytes()));
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    private void sessionFunction(String name, ToLongFunction<Session> value) throws SQLException {
        OverridingFunction.define(
                connection, name, 0, 0, arguments -> session == null ? 0 : value.applyAsLong(session));
    }

    /** Interrupts the running statement once the deadline has passed. */
    @Override
    protected int progress() {
        return isOverdue() ? 1 : 0;
    }

    private boolean isOverdue() {
        return isAbandoned() || deadline.hasPassed();
    }

    /**
     * Interrupts SQLite if the deadline has passed. The progress handler alone is too slow when instructions work on
     * long values. Must not be called while the connection is being closed.
     */
    void enforceDeadline() {
        if (isOverdue()) {
            SqliteConnections.interrupt(connection);
        }
    }

    /** Whether the reader is within its time, and not waiting for its client. */
    boolean isWorking() {
        return rowSentNanos == 0 && !isOverdue();
    }

    /** Returns how much the process has grown since this was first called for the current request. */
    long memoryGrowth(long nativeBytes) {
        long start = memoryAtStart;
        if (start == QueryMemory.UNKNOWN) {
            memoryAtStart = nativeBytes;
            return 0;
        }
        return nativeBytes - start;
    }

    /** Tells the reader the {@linkplain ReaderPool#generation generation} of the schema that it is about to read. */
    void useSchema(int generation) {
        guard.costs.useSchema(generation);
    }

    /** Sets how long the statements may run, counted from now. */
    void setWorkLimit(Duration work) {
        rowSentNanos = 0;
        memoryAtStart = QueryMemory.UNKNOWN;
        whyEnded = QueryGuard.TIMED_OUT;
        deadline = Deadline.in(work);
    }

    /**
     * Marks the reader as idle until its session's next statement. It may stay idle for the given time, or less if
     * others are waiting for a reader.
     */
    void markIdle(Duration idle) {
        whyEnded = isAbandoned()
                ? "its last query could not be interrupted"
                : "it was idle for more than " + idle.toMillis() + " ms";
        rowSentNanos = System.nanoTime();
        deadline = Deadline.in(idle);
    }

    String whyEnded() {
        return whyEnded;
    }

    /** Interrupts the running statement. All further ones fail with a timeout until {@link #end}. */
    void expire() {
        interrupt(QueryGuard.TIMED_OUT);
    }

    /** Interrupts the running statement. It and all further ones fail with the given reason until {@link #end}. */
    void interrupt(String reason) {
        if (!deadline.hasPassed()) { // otherwise repeated calls would keep it from ever counting as stuck
            whyEnded = reason;
            deadline = Deadline.in(Duration.ZERO);
        }
    }

    /** Whether the reader has been waiting for its client for longer than the given time. */
    boolean isUnreadFor(Duration time) {
        long since = rowSentNanos;
        return since != 0 && System.nanoTime() - since > time.toNanos();
    }

    /** Whether the deadline passed more than {@code timeout} ago, long enough for the reader's user to notice. */
    boolean isStuck(Duration timeout) {
        return isAbandoned() || new Deadline(deadline.nanoTime() + timeout.toNanos()).hasPassed();
    }

    boolean isAbandoned() {
        return guard.isAbandoned();
    }

    /** Begins a read transaction for a session. The first statement that follows takes the snapshot. */
    void begin(Session forSession, Settings itsSettings) throws SQLException {
        session = forSession;
        ofSession = itsSettings;
        settings.use(ofSession);
        statements.execute("BEGIN");
    }

    /** Switches to the session's new settings, and keeps the snapshot. */
    void use(Settings newSettings, ResultSink sink) throws IOException {
        ofSession = newSettings;
        try {
            checkTime();
            settings.use(ofSession);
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
        try {
            statements.execute("ROLLBACK");
            return !texts.isReplaced() && !settings.needsReopen();
        } catch (SQLException e) {
            return false;
        }
    }

    /** Runs one statement and streams its rows to the sink. */
    void read(Statement statement, ResultSink sink) throws IOException {
        try {
            checkTime();
            guard.run(
                    statement.sql(),
                    rows -> stream(statement, rows),
                    new WatchedSink(sink),
                    () -> isStuck(INTERRUPT_TIME));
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
        rowSentNanos = System.nanoTime(); // some sinks buffer the rows until the end
        try {
            sink.endOfRows();
        } finally {
            rowSentNanos = 0;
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
        public void row(@Nullable Object[] values) throws IOException {
            rowSentNanos = System.nanoTime();
            try {
                client.row(values);
            } finally {
                rowSentNanos = 0;
            }
        }
    }

    private void fail(SQLException e, ResultSink sink) throws IOException {
        if (isOverdue()) { // it was interrupted, or its connection was closed
            sink.failed(
                    SqlErrors.INTERRUPT,
                    session == null || !whyEnded.equals(QueryGuard.TIMED_OUT)
                            ? whyEnded
                            : session.limits().explain(QueryGuard.TIMED_OUT));
        } else if (SqlErrors.isPrimary(e, SqlErrors.READONLY)) {
            sink.failed(SqlErrors.code(e), WRITE_REFUSED);
        } else {
            StatementResult.Failed failure = SqlErrors.failed(e);
            sink.failed(failure.code(), failure.message());
        }
    }

    /** Returns the result columns of a statement, without running it. */
    List<Column> columns(String sql) throws SQLException {
        statements.execute(READ_SCHEMA);
        try (PreparedStatement prepared = connection.prepareStatement(sql)) {
            return Cursor.describe(prepared);
        }
    }

    /** Runs an integrity check on a separate connection that, unlike a reader, knows the CHECK constraints. */
    private void check(Statement statement, ResultSink sink) throws IOException, SQLException {
        ReadConnection checker = new ReadConnection(machine, fileNumber, stuck, true);
        try {
            setHandler(checker.connection, OPCODES, this); // it shares this reader's deadline
            checker.deadline = deadline;
            checker.settings.use(ofSession);
            checker.dates.use(System.currentTimeMillis());
            checker.stream(statement, sink, -1);
        } finally {
            checker.close();
        }
    }

    private void stream(Statement statement, ResultSink sink) throws IOException, SQLException {
        if (!mayBeKept(statement.sql())
                && INTEGRITY_CHECK.matcher(statement.sql()).lookingAt()) {
            check(statement, sink);
            return;
        }
        dates.use(System.currentTimeMillis());
        boolean limited = texts.limit(statement.sql());
        rowsSent = -1;
        while (true) {
            try {
                stream(statement, sink, rowsSent);
                return;
            } catch (SQLException e) {
                if (texts.isTooComplex(e)) {
                    texts.allowLongPatterns(statement, rowsSent > 0);
                } else if (limited && LongTexts.isTooLong(e)) {
                    texts.replaceFunctions();
                    limited = false;
                } else {
                    throw e;
                }
            } finally {
                texts.unlimit();
            }
        }
    }

    /**
     * @param known how many rows to skip, as an earlier attempt sent them in the same order; -1 on the first attempt
     */
    private void stream(Statement statement, ResultSink sink, long known) throws IOException, SQLException {
        boolean mayBeKept = mayBeKept(statement.sql());
        if (!mayBeKept) {
            statements.execute(READ_SCHEMA);
        }
        ViewColumns.learnFor(statement.sql(), connection);
        CachedStatement cached = statements.get(statement.sql());
        try (Prepared query = mayBeKept ? cached.take() : cached.prepare()) {
            Parameters.bind(query, statement);
            try (Cursor cursor = new Cursor(query)) {
                if (known < 0) {
                    sink.columns(cursor.columns());
                    rowsSent = 0;
                }
                long skip = known;
                for (@Nullable Object[] row = cursor.next(); row != null; row = cursor.next()) {
                    checkTime();
                    if (skip-- > 0) {
                        continue;
                    }
                    sink.row(row);
                    rowsSent++;
                }
            }
            if (mayBeKept) {
                query.keep();
            }
        }
    }

    /** Whether a statement may stay prepared. EXPLAIN and PRAGMA may not: preparing them fixes part of their answer. */
    private static boolean mayBeKept(String sql) {
        return StatementCache.accepts(sql) && sql.regionMatches(true, 0, "SELECT", 0, 6);
    }

    private void checkTime() throws SQLException {
        if (isOverdue()) {
            throw new SQLException(QueryGuard.TIMED_OUT);
        }
    }

    /** Closes the reader for good. Waits for SQLite if a statement is running. */
    @Override
    public void discard() {
        try {
            close();
        } catch (SQLException e) {
            log.debug("Failed to close a read connection to SQLite", e);
        }
    }

    private void close() throws SQLException {
        connection.close();
        dates.close();
    }
}
