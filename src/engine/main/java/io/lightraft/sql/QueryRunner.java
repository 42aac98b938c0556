package io.lightraft.sql;

import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.connection.CachedStatement;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.Cursor;
import io.lightraft.sql.connection.Parameters;
import io.lightraft.sql.connection.Prepared;
import io.lightraft.sql.connection.ResultColumns;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.StatementCache;
import io.lightraft.sql.function.DateFunctions;
import io.lightraft.sql.guard.LongTexts;
import io.lightraft.sql.schema.AssumedSchema;
import io.lightraft.sql.schema.CurrentSchema;
import io.lightraft.sql.schema.TableList;
import io.lightraft.sql.watchdog.StatementWatch;
import java.io.IOException;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/**
 * Runs queries on a reader, in the caller's read transaction. A query's text is examined and prepared once for each
 * version of the schema. Used by one thread at a time.
 */
final class QueryRunner implements AutoCloseable {

    /**
     * What a query's text means for running it.
     *
     * @param staysPrepared false for EXPLAIN and PRAGMA: preparing them fixes part of their answer
     * @param limitsTexts whether it has calls that are slow on long texts
     */
    private record Facts(boolean staysPrepared, boolean listsTables, boolean limitsTexts) {}

    private static final String SCHEMA_VERSION = "PRAGMA schema_version";

    private final SQLiteConnection connection;
    private final StatementCache statements;
    private final StatementWatch watch;
    private final DateFunctions dates;
    private final CurrentSchema schema;
    private final LongTexts texts;
    private long schemaVersion = Long.MIN_VALUE;

    /** What the sink has got of the current query, which may take several attempts. */
    private boolean columnsSent;

    private long rowsSent;

    QueryRunner(SQLiteConnection connection, StatementCache statements, StatementWatch watch, ClusterLimits limits)
            throws SQLException {
        this.connection = connection;
        this.statements = statements;
        this.watch = watch;
        dates = DateFunctions.ofReader(connection);
        schema = new CurrentSchema(connection);
        int maxValueBytes = Math.max(limits.maxValueBytes(), ClusterLimits.DEFAULT.maxValueBytes());
        texts = LongTexts.of(connection, schema, maxValueBytes, true);
    }

    /** Passes a query's columns and rows to the sink, but not their end. */
    void run(Statement statement, ResultSink sink) throws IOException, SQLException {
        followSchema();
        CachedStatement cached = statements.get(statement.sql());
        Facts facts = facts(cached);
        if (facts.listsTables) {
            TableList.learnViews(connection);
        }
        useTimeOf(statement);
        columnsSent = false;
        rowsSent = 0;
        while (true) {
            boolean limited = facts.limitsTexts && texts.limit(statement.sql());
            try (Prepared query = cached.take()) {
                stream(query, statement, sink);
                if (facts.staysPrepared) {
                    query.keep();
                }
                return;
            } catch (SQLException e) {
                if (texts.isTooComplex(e)) {
                    texts.allowLongPatterns(statement, rowsSent > 0);
                } else if (limited && LongTexts.isTooLong(e)) {
                    texts.replaceFunctions();
                } else {
                    throw e;
                }
            } finally {
                texts.unlimit();
            }
        }
    }

    private void useTimeOf(Statement statement) {
        dates.use(System.currentTimeMillis());
        dates.useSessionOf(statement);
    }

    /** Skips the rows that an earlier attempt has sent, which came in the same order. */
    private void stream(Prepared query, Statement statement, ResultSink sink) throws IOException, SQLException {
        Parameters.bind(query, statement);
        try (Cursor cursor = new Cursor(query, () -> true)) {
            if (!columnsSent) {
                sink.columns(cursor.columns());
                columnsSent = true;
            }
            long number = 0;
            for (@Nullable Object[] row = cursor.next(); row != null; row = cursor.next()) {
                if (watch.stopReason() != null) { // the interrupt may have come while the sink had the last row
                    throw new SQLException("interrupted");
                }
                if (number++ == rowsSent) {
                    sink.row(row);
                    rowsSent++;
                }
            }
        }
    }

    /** The version of the schema that the connection has loaded. */
    long schemaVersion() {
        return schemaVersion;
    }

    /**
     * Makes one attempt at a query that {@link #run} has run before under the same schema. It needs no read transaction,
     * and returns all rows at once.
     */
    QuickResult tryRun(Statement statement, long maxBytes) throws SQLException {
        CachedStatement cached = statements.find(statement.sql());
        if (cached == null
                || !(cached.attachment() instanceof Facts facts)
                || !facts.staysPrepared
                || facts.listsTables) {
            return QuickResult.None.NOT_NOW;
        }
        // While the PRAGMA stays at its row it holds the snapshot, which saves a BEGIN and a ROLLBACK.
        return Objects.requireNonNull(statements.<QuickResult>firstRow(
                SCHEMA_VERSION,
                (database, pragma) -> database.column_long(pragma, 0) == schemaVersion
                        ? collect(cached, facts, statement, maxBytes)
                        : QuickResult.None.NOT_NOW));
    }

    private QuickResult collect(CachedStatement cached, Facts facts, Statement statement, long maxBytes)
            throws SQLException {
        useTimeOf(statement);
        if (facts.limitsTexts) {
            texts.limit(statement.sql());
        }
        try (Prepared query = cached.take()) {
            Parameters.bind(query, statement);
            Cursor cursor = new Cursor(query, () -> true);
            List<@Nullable Object[]> rows = new ArrayList<>();
            long bytes = 0;
            for (@Nullable Object[] row = cursor.next(); row != null; row = cursor.next()) {
                bytes += Cursor.size(row);
                if (bytes > maxBytes) {
                    break;
                }
                rows.add(row);
            }
            query.keep();
            return bytes > maxBytes ? QuickResult.None.NOT_SMALL : new QuickResult.Rows(cursor.columns(), rows);
        } finally {
            texts.unlimit();
        }
    }

    /** Returns the result columns of a statement, without running it. */
    List<Column> columns(String sql) throws SQLException {
        followSchema();
        try (PreparedStatement prepared = connection.prepareStatement(sql)) {
            return ResultColumns.withTables(prepared);
        }
    }

    /** Forgets what is known about queries if the snapshot has another schema than the last one. */
    private void followSchema() throws SQLException {
        long version = statements.number(SCHEMA_VERSION);
        if (version != schemaVersion) {
            statements.clear();
            schema.invalidate();
            SqliteConnections.loadSchema(connection);
            schemaVersion = version;
        }
    }

    private Facts facts(CachedStatement cached) throws SQLException {
        if (cached.attachment() instanceof Facts known) {
            return known;
        }
        String sql = cached.sql();
        Optional<String> refusal = AssumedSchema.refusal(sql, schema);
        if (refusal.isPresent()) {
            throw new SQLiteException(refusal.get(), SQLiteErrorCode.getErrorCode(AssumedSchema.CHANGED));
        }
        Facts facts = new Facts(cached.head().verb().equals("SELECT"), TableList.mayBeIn(sql), texts.hasSlowCalls(sql));
        cached.attach(facts);
        return facts;
    }

    /** Whether a query has replaced SQLite's functions by slower ones, so that the connection should not be reused. */
    boolean hasReplacedFunctions() {
        return texts.isAltered();
    }

    @Override
    public void close() throws SQLException {
        dates.close();
    }
}
