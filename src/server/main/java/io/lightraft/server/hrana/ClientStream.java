package io.lightraft.server.hrana;

import io.lightraft.server.dialect.DriverSql;
import io.lightraft.server.hrana.request.Stmt;
import io.lightraft.sql.Session;
import io.lightraft.sql.SqlEngine;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.text.TransactionControl;
import io.lightraft.sql.transaction.protocol.TransactionStatus;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A Hrana stream, which clients call a connection: a session, and the SQL texts that the client has stored. An application
 * with an embedded node calls the public methods directly, without JSON. For one request at a time; only {@link #cancel}
 * may come from other threads.
 */
public final class ClientStream {

    private static final int OWN_BYTES = 1_000;
    private static final int BYTES_PER_TEXT = 100;

    final SqlEngine engine;
    final Session session;
    private final Map<Integer, String> texts = new HashMap<>();
    private final @Nullable HranaException expiredError;

    /** Whether the client has begun a transaction, and has yet to end it. */
    private boolean begun;

    /** Null unless the console's editor uses the stream. */
    private volatile @Nullable ConsoleSession console;

    /** The session whose user this stream runs for, if that is another one. */
    private @Nullable Session owner;

    private boolean hasKey;
    private RequestOptions options = RequestOptions.NONE;

    ClientStream(SqlEngine engine) {
        this(engine, newSession(), null);
    }

    /** Creates a stream that continues a session from another node. */
    ClientStream(SqlEngine engine, Session.State state) {
        this(engine, new Session(state), null);
    }

    /**
     * Creates a stream for direct use.
     *
     * @param user supplies the name under which the stream's user appears in the log
     */
    public ClientStream(SqlEngine engine, Supplier<String> user) {
        this(engine);
        session.usedBy(user);
    }

    /**
     * Creates a stand-in for a stream that can't be reached any more.
     *
     * @param expiredError the error with which every statement fails
     */
    ClientStream(SqlEngine engine, HranaException expiredError) {
        this(engine, newSession(), expiredError);
    }

    private ClientStream(SqlEngine engine, Session session, @Nullable HranaException expiredError) {
        this.engine = engine;
        this.session = session;
        this.expiredError = expiredError;
    }

    /** Creates a stream for direct use. Each request has the role and limits that the owner's user has at that time. */
    public static ClientStream actingFor(Session owner, SqlEngine engine) {
        ClientStream stream = new ClientStream(engine);
        stream.owner = owner;
        stream.session.actFor(owner);
        return stream;
    }

    ConsoleSession console(DriverSql.Factory drivers) {
        ConsoleSession known = console;
        if (known == null) {
            known = new ConsoleSession(this, drivers);
            console = known;
        }
        return known;
    }

    private Optional<DriverSql> driver() {
        return Optional.ofNullable(console).map(known -> known.driver);
    }

    /** Whether the engine has a transaction open for the stream, or the driver for its console. */
    boolean hasOpenTransaction() {
        return session.isInTransaction()
                || driver().filter(DriverSql::isInTransaction).isPresent();
    }

    private static Session newSession() {
        return new Session(Settings.NONE.with(Setting.FOREIGN_KEYS, true));
    }

    /** Whether it only stands in for a stream that is gone. */
    boolean isExpired() {
        return expiredError != null;
    }

    /**
     * Runs the steps of a request from the driver.
     *
     * @param key the idempotency key, by which a repeated write is recognized; null for none
     * @throws IOException if the sink throws it; the stream has to be ended then
     */
    public void run(List<DriverStep> steps, ReadOptions reading, @Nullable String key, StepSink sink)
            throws IOException {
        beginRequest(RequestOptions.ofDriver(reading), key);
        new BatchRun(this, steps, sink).runSteps();
    }

    /** The steps of a request that have yet to run. */
    public interface Remainder {
        void run() throws IOException;
    }

    /**
     * Begins what {@link #run} does, with the steps that any thread can {@linkplain SqlEngine#tryRunAtOnce run at once}.
     *
     * @return the others, if there are any
     */
    public Optional<Remainder> runAtOnce(
            List<DriverStep> steps, ReadOptions reading, @Nullable String key, StepSink sink) throws IOException {
        beginRequest(RequestOptions.ofDriver(reading), key);
        BatchRun batch = new BatchRun(this, steps, sink);
        return batch.runStepsAtOnce() ? Optional.empty() : Optional.of(batch::runSteps);
    }

    /** Sets the options and the idempotency key, null for none, of the request that begins. */
    void beginRequest(RequestOptions requested, @Nullable String key) {
        if (owner != null) {
            session.actFor(owner);
        }
        options = requested;
        hasKey = key != null;
        session.useKey(key);
    }

    /** The options of the current request. */
    RequestOptions options() {
        return options;
    }

    boolean hasKey() {
        return hasKey;
    }

    /** Gives the sink the columns of a statement, as a step without rows. The statement doesn't run. */
    public void describe(String sql, ReadOptions reading, StepSink sink) throws IOException {
        options = RequestOptions.ofDriver(reading);
        try {
            sink.columns(0, engine.describe(session, single(sql), reading).columns());
            sink.done(0, null);
        } catch (RuntimeException e) {
            sink.failed(0, error(e));
        }
    }

    /** Converts a failure to the error that the client gets. */
    public HranaError error(RuntimeException failure) {
        return options.error(failure);
    }

    /** Cancels the statement that is running. May be called from any thread. */
    public void cancel() {
        session.cancel();
        driver().ifPresent(DriverSql::cancel);
    }

    /** Like {@link #cancel}, but also for statements that have yet to start. Only {@link #end} may follow. */
    public void abandon() {
        session.abandon();
    }

    /** Ends the stream, and rolls back its open transaction. */
    public void end() {
        driver().ifPresent(DriverSql::close);
        engine.close(session);
    }

    /** Rolls back the open transaction; the stream continues. */
    void endTransaction() {
        engine.close(session);
        begun = false;
    }

    /** Notes that a statement has succeeded, to track whether the client has begun a transaction. */
    void succeeded(TransactionControl control) {
        if (control.isBegin()) {
            begun = true;
        } else if (control.ends()) {
            begun = false;
        }
    }

    /** Whether the client has a transaction to end, even if a failure has already rolled it back. */
    public boolean isInTransaction() {
        return begun || hasOpenTransaction();
    }

    /** The state of the transaction that the engine has open for the stream. */
    public TransactionStatus transactionStatus() {
        return session.transactionStatus();
    }

    /** Whether other writers may have to wait for the open transaction. */
    boolean mayBlockOthers() {
        TransactionStatus status = transactionStatus();
        return status == TransactionStatus.LOCKED || status == TransactionStatus.WRITING;
    }

    /** Whether a query is running on this node's own file. May be called from any thread. */
    boolean isReading() {
        return session.isReading();
    }

    /** Stores an SQL text, so that later statements can refer to it by this id. */
    void store(int id, String sql) {
        texts.put(id, sql);
    }

    Optional<String> stored(int id) {
        return Optional.ofNullable(texts.get(id));
    }

    void forget(int id) {
        texts.remove(id);
    }

    /** Estimates how much memory the stream takes. */
    long bytes() {
        long bytes = OWN_BYTES + (console == null ? 0 : ConsoleSession.BYTES);
        for (String text : texts.values()) {
            bytes += BYTES_PER_TEXT + text.length();
        }
        return bytes;
    }

    /**
     * Returns the given SQL text, or the stored text with the given id.
     *
     * @throws HranaException unless there is either a text or the id of a stored text
     */
    String text(@Nullable String sql, @Nullable Integer id) {
        if (expiredError != null) {
            throw expiredError;
        }
        if (id == null) {
            if (sql == null) {
                throw new HranaException(
                        "the statement has neither sql nor sql_id. Send one of them.", "SQL_NOT_FOUND");
            }
            return sql;
        }
        String text = texts.get(id);
        if (text == null || sql != null) {
            throw new HranaException(
                    "sql_id " + id
                            + " is unknown, or was sent together with sql. Use store_sql first, and send only sql_id.",
                    "SQL_NOT_FOUND");
        }
        return text;
    }

    /**
     * Parses a client's statement, and attaches its values.
     *
     * @throws HranaException unless it is exactly one statement
     */
    static ParsedStatement parse(Statement given) {
        ParsedStatement parsed = single(given.sql());
        return new ParsedStatement(
                new Statement(parsed.text().sql(), given.positional(), given.named()), parsed.text());
    }

    /** The statement as the client wrote it. */
    Statement given(Stmt stmt) {
        String sql = text(stmt.sql(), stmt.sqlId());
        try {
            return stmt.statement(sql);
        } catch (IllegalArgumentException e) {
            throw new HranaException("the parameters can't be bound: " + e.getMessage(), "ARGS_INVALID");
        }
    }

    /**
     * Parses a text.
     *
     * @throws HranaException unless the text is exactly one statement
     */
    static ParsedStatement single(String sql) {
        List<ParsedStatement> parsed = ParsedStatement.parse(Statement.of(sql));
        if (parsed.isEmpty()) {
            throw new HranaException("the SQL text contains no statement", "SQL_NO_STATEMENT");
        }
        if (parsed.size() > 1) {
            throw new HranaException(
                    "the SQL text contains " + parsed.size()
                            + " statements. Send a sequence request, or one statement at a time.",
                    "SQL_MANY_STATEMENTS");
        }
        return parsed.get(0);
    }
}
