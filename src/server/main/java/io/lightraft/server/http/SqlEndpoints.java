package io.lightraft.server.http;

import static io.lightraft.server.http.CommonParameters.DB_TIMEOUT;
import static io.lightraft.server.http.CommonParameters.FORMAT;
import static io.lightraft.server.http.CommonParameters.REDIRECT;
import static io.lightraft.server.http.CommonParameters.TIMEOUT;
import static io.lightraft.server.http.CommonParameters.hasTimeout;
import static io.lightraft.server.http.CommonParameters.timeout;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.server.ClientWatch;
import io.lightraft.server.RequestMemory;
import io.lightraft.server.access.User;
import io.lightraft.server.http.result.ReplyFormat;
import io.lightraft.server.http.result.ResultWriter;
import io.lightraft.server.parameter.Arguments;
import io.lightraft.server.parameter.Parameter;
import io.lightraft.server.parameter.Parameters;
import io.lightraft.sql.Session;
import io.lightraft.sql.SqlEngine;
import io.lightraft.sql.api.KeyReusedException;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult.Failed;
import io.lightraft.sql.memory.HeapCost;
import io.lightraft.sql.plan.ParsedRequest;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code /db/execute}, {@code /db/query} and {@code /db/request}: SQL over HTTP, each request with a session of its
 * own.
 *
 * <p>A write that may or may not have been done is answered with 200 and an error in each result. Any other status
 * would invite clients to do it twice: rqlite-js sends a POST again after 408, 413, 429 and all 5xx, and gorqlite after
 * everything but 200. Every client treats an error in a result as an error, and none of them retries. So a write gets
 * an error status only if it is known not to have been done.
 *
 * <p>With an {@code Idempotency-Key} a retry is safe and wanted, so then the answer is 503. A key that was used for
 * another request before is answered with 422.
 *
 * <p>With {@code queue}, rqlite answers before it writes. Here the write is done before the answer, with or without
 * {@code wait}; the client just gets the sequence number that it expects.
 */
final class SqlEndpoints {

    private static final Logger log = LoggerFactory.getLogger(SqlEndpoints.class);
    private static final String KEY_HEADER = "Idempotency-Key";
    private static final int UNPROCESSABLE = 422;

    private static final Parameter<String> SQL = Parameter.text("q");
    private static final Parameter<Boolean> TRANSACTION = Parameter.flag("transaction");

    /** The other name that rqlite-js has for a transaction. */
    private static final Parameter<Boolean> ATOMIC = Parameter.flag("atomic");

    private static final Parameter<Boolean> QUEUE = Parameter.flag("queue");
    private static final Parameter<Boolean> WAIT = Parameter.flag("wait");
    private static final Parameter<Duration> FRESHNESS = Parameter.rqliteDuration("freshness");
    private static final Parameter<Boolean> FRESHNESS_STRICT = Parameter.flag("freshness_strict");
    private static final List<Parameter<?>> READING = List.of(Parameter.LEVEL, FRESHNESS, FRESHNESS_STRICT);

    /** What rqlite's clients send with any statement, whether or not it means something there. */
    private static final List<Parameter<?>> OF_RQLITE = List.of(
            QUEUE,
            WAIT,
            Parameter.LEVEL,
            FRESHNESS,
            FRESHNESS_STRICT,
            REDIRECT,
            Parameter.rqliteDuration("linearizable_timeout"),
            Parameter.count("retries"),
            Parameter.flag("raft_index"),
            Parameter.flag("noleader"),
            Parameter.flag("noparse"),
            Parameter.flag("norwrandom"),
            Parameter.flag("norwtime"));

    private static final Parameters OF_STATEMENTS = Parameters.of(
                    TRANSACTION, ATOMIC, TIMEOUT, DB_TIMEOUT, QualifiedColumns.PARAMETER)
            .and(FORMAT)
            .ignoring(OF_RQLITE);

    static final Parameters EXECUTE = OF_STATEMENTS.and(List.of(QUEUE, WAIT));
    static final Parameters REQUEST = OF_STATEMENTS.and(READING);
    static final Parameters QUERY = REQUEST.and(CsvReply.PARAMETERS);
    static final Parameters QUERY_IN_URL = QUERY.and(List.of(SQL));

    private interface Work {
        void callEngine(Session session, ResultSink sink) throws IOException;
    }

    private final SqlEngine engine;
    private final RequestBody body;
    private final ClientWatch clients;

    /** Where long results wait until they are complete. */
    private final Path spool;
    /** The last sequence number given to a {@code queue} request. The numbers increase, also across restarts. */
    private final AtomicLong lastSequenceNumber =
            new AtomicLong(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));

    SqlEndpoints(SqlEngine engine, RequestBody body, ClientWatch clients, Path spool) {
        this.spool = spool;
        this.clients = clients;
        this.engine = engine;
        this.body = body;
    }

    /** {@code POST /db/execute}: statements that write, as one entry of the log. */
    void execute(HttpServletRequest request, Arguments query, HttpServletResponse response) throws IOException {
        try (RequestMemory.Share memory = body.share(timeout(query))) {
            // Clients of rqlite's queue send an empty list to wait until all earlier writes are done.
            boolean mayBeEmpty = query.isOn(QUEUE) && query.isOn(WAIT);
            write(new ParsedRequest(body.statements(request, memory, mayBeEmpty)), request, query, response);
        }
    }

    /** {@code GET /db/query?q=SQL} and {@code POST /db/query}: statements that read, all in one snapshot. */
    void query(HttpServletRequest request, Arguments query, HttpServletResponse response) throws IOException {
        try (RequestMemory.Share memory = body.share(timeout(query))) {
            String sql = query.get(SQL);
            if (sql != null && sql.isEmpty()) {
                throw HttpError.badRequest("query parameter not set");
            }
            memory.heap().add(sql == null ? 0 : HeapCost.ofSql(sql), timeout(query));
            List<Statement> statements = request.getMethod().equals("POST")
                    ? body.statements(request, memory, false)
                    : Stream.ofNullable(sql).map(Statement::of).toList();
            response.addHeader("Vary", "Accept");
            ParsedRequest parsed = new ParsedRequest(statements);
            if (CsvReply.isWanted(request)) {
                CsvReply.send(query, response, spool, reading(parsed, request, query));
            } else {
                CsvReply.refuseOptions(query);
                read(parsed, request, query, response);
            }
        }
    }

    /**
     * {@code POST /db/request}: statements of any kind. If all of them only read, they run as a query; otherwise as a
     * write that includes the reads.
     */
    void request(HttpServletRequest request, Arguments query, HttpServletResponse response) throws IOException {
        try (RequestMemory.Share memory = body.share(timeout(query))) {
            ParsedRequest statements = new ParsedRequest(body.statements(request, memory, false));
            if (statements.isQuery()) {
                read(statements, request, query, response);
            } else {
                write(statements, request, query, response);
            }
        }
    }

    private void read(
            ParsedRequest statements, HttpServletRequest request, Arguments query, HttpServletResponse response)
            throws IOException {
        ResultWriter.Kind kind = isAtomic(query) ? ResultWriter.Kind.ATOMIC_READ : ResultWriter.Kind.READ;
        ReplyFormat format = CommonParameters.format(query);
        Replies.Work work = reading(statements, request, query);
        if (request.getProtocol().equals("HTTP/1.0")) { // it has no chunks, whose missing end would show a cut
            Replies.spooledResults(response, spool, format, kind, work);
        } else {
            Replies.results(response, format, kind, work);
        }
    }

    private Replies.Work reading(ParsedRequest statements, HttpServletRequest request, Arguments query) {
        ReadOptions options = new ReadOptions(level(query), freshness(query), timeout(query), hasTimeout(query));
        return results -> inNewSession(statements, request, query, options, results, (session, sink) -> {
            engine.query(session, statements, options, sink);
        });
    }

    private void write(
            ParsedRequest statements, HttpServletRequest request, Arguments query, HttpServletResponse response)
            throws IOException {
        boolean atomic = isAtomic(query);
        String key = key(request);
        ResultWriter results = Replies.writer(response, CommonParameters.format(query), ResultWriter.Kind.WRITE);
        WriteOptions options = new WriteOptions(atomic, timeout(query), hasTimeout(query), key);
        Failed error = null;
        try {
            ReadOptions reads = new ReadOptions(ReadLevel.LINEARIZABLE, null, timeout(query));
            inNewSession(statements, request, query, reads, results, (session, sink) -> {
                engine.execute(session, statements, options, sink);
            });
        } catch (KeyReusedException e) {
            throw new HttpError(UNPROCESSABLE, SqlErrors.KEY_REUSED, Replies.message(e));
        } catch (ReplicaException e) {
            boolean isSafeToRetry = key != null || !(e instanceof ReplicaException.OutcomeUnknown);
            if (isSafeToRetry) {
                throw e;
            }
            error = new Failed(SqlErrors.OUTCOME_UNKNOWN, Replies.message(e));
        } catch (RuntimeException | OutOfMemoryError e) { // for example from a long result, after the commit
            log.error("A write failed unexpectedly", e);
            if (key != null && !response.isCommitted()) {
                throw ReplicaException.OutcomeUnknown.withKey();
            }
            error = new Failed(SqlErrors.OUTCOME_UNKNOWN, "outcome unknown: " + Replies.message(e));
        }
        if (error != null) {
            results.failRest(atomic ? 1 : statements.given().size(), error.code(), error.message());
        }
        results.finish(error, query.isOn(QUEUE) ? lastSequenceNumber.incrementAndGet() : null);
    }

    /** Runs the statements of a request, if it has any. Cancels them if the client disconnects. */
    private void inNewSession(
            ParsedRequest statements,
            HttpServletRequest request,
            Arguments query,
            ReadOptions options,
            ResultSink results,
            Work work)
            throws IOException {
        if (statements.given().isEmpty()) {
            return;
        }
        clients.checkCapacity();
        Session session = new Session();
        User.applyTo(session, request);
        Runnable stopWatching = clients.watch(request, session::cancel);
        try {
            ResultSink sink = query.isOn(QualifiedColumns.PARAMETER)
                    ? QualifiedColumns.wrap(results, engine, session, statements, options)
                    : results;
            work.callEngine(session, sink);
        } catch (ReplicaException.Rejected e) {
            LoginGuard.checkAgain(request); // if the login was the reason, answer as for a wrong one
            throw e;
        } finally {
            stopWatching.run();
            engine.close(session);
        }
    }

    private static @Nullable String key(HttpServletRequest request) {
        List<String> keys = Collections.list(request.getHeaders(KEY_HEADER));
        if (keys.size() > 1) {
            throw HttpError.badRequest("there are " + keys.size() + " " + KEY_HEADER + " headers; send one");
        }
        return keys.isEmpty() ? null : Utf8.decode(keys.get(0), "the " + KEY_HEADER);
    }

    private static boolean isAtomic(Arguments query) {
        return query.isOn(TRANSACTION) || query.isOn(ATOMIC);
    }

    /** Returns the freshness that the client asks for, or null for none. Zero means none, as in rqlite. */
    private static @Nullable Duration freshness(Arguments query) {
        Duration asked = query.get(FRESHNESS);
        return asked == null || asked.isZero() ? null : asked;
    }

    /**
     * Returns the read level. It is linearizable by default, unlike in rqlite.
     * {@code freshness_strict} promises that a local read is not behind the commits, so it makes the read linearizable.
     */
    private static ReadLevel level(Arguments query) {
        if (query.isOn(FRESHNESS_STRICT) && query.get(FRESHNESS) == null) {
            throw HttpError.badRequest("freshness_strict requires freshness");
        }
        ReadLevel level = query.getOr(Parameter.LEVEL, ReadLevel.LINEARIZABLE);
        boolean local = level == ReadLevel.NONE || level == ReadLevel.AUTO;
        return local && query.isOn(FRESHNESS_STRICT) ? ReadLevel.LINEARIZABLE : level;
    }
}
