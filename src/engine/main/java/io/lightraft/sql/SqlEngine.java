package io.lightraft.sql;

import io.lightraft.sql.api.Description;
import io.lightraft.sql.api.KeyReusedException;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.plan.ParsedRequest;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.QueuedStatement;
import io.lightraft.sql.schema.SqlDialect;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The interface through which the servers run SQL. Calls block until the request is done. Errors of statements go to
 * the sink. Errors of the whole request (no quorum, busy, outcome unknown) are thrown as {@link
 * io.lightraft.node.api.ReplicaException}, before the sink is called for the affected statement.
 */
public interface SqlEngine {

    /** Runs one statement of any kind. A write goes through the log; a read is answered here, at the given level. */
    void run(Session session, Statement statement, ReadOptions options, ResultSink sink) throws IOException;

    /**
     * Like {@link #run}, if the statement is small and has nothing to wait for. Any thread may call this, even one with a
     * small stack or its interrupt flag set.
     *
     * @return false if nothing was done, and the sink was not called
     */
    default boolean tryRunAtOnce(Session session, Statement statement, ReadOptions options, ResultSink sink)
            throws IOException {
        return false;
    }

    /**
     * Runs the first statement of a {@link StatementQueue}, and those after it that don't have to wait for an answer.
     * Answers go to the sink, which may take the statements off the queue. An exception refers to the first unanswered
     * statement.
     *
     * <p>Stops early after a failure if the next statement needed a success, if it is {@linkplain
     * SqlErrors#isOfLightraft not SQLite's}, or if it ended an open transaction: the client may not want the rest to run
     * then. At least one statement is answered.
     */
    void runQueued(Session session, Collection<QueuedStatement> queue, ReadOptions options, ResultSink sink)
            throws IOException;

    /**
     * Describes one statement without running it, within the session's transaction if one is open.
     *
     * @throws io.lightraft.sql.api.SqlFailure if the statement can't be run
     */
    Description describe(Session session, ParsedStatement statement, ReadOptions options) throws IOException;

    /** Returns the dialect of the tables that this node has now, or empty if it has none. It needs no quorum. */
    Optional<SqlDialect> dialect();

    /** Waits until this node's schema is as fresh as the options' level requires. Throws the same exceptions as a read. */
    void awaitSchema(ReadOptions options);

    /** Rolls back the session's open transaction, if any. Must also be called when a session is no longer used. */
    void close(Session session);

    /**
     * Runs statements as one log entry. Some statements can't be part of an entry because their answer differs from
     * node to node, such as a query plan. Without an idempotency key, the statements then run as a transaction or one
     * by one, as the options say.
     *
     * @throws KeyReusedException if the idempotency key was used before with other statements; nothing was done
     */
    void execute(Session session, ParsedRequest request, WriteOptions options, ResultSink sink) throws IOException;

    default void execute(Session session, List<Statement> strings, WriteOptions options, ResultSink sink)
            throws IOException {
        execute(session, new ParsedRequest(strings), options, sink);
    }

    /** Runs read-only statements, all in one snapshot. A statement that would write fails. */
    void query(Session session, ParsedRequest request, ReadOptions options, ResultSink sink) throws IOException;

    default void query(Session session, List<Statement> strings, ReadOptions options, ResultSink sink)
            throws IOException {
        query(session, new ParsedRequest(strings), options, sink);
    }
}
