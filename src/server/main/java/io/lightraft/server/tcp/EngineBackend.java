package io.lightraft.server.tcp;

import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.server.shell.ShellBackend;
import io.lightraft.sql.Session;
import io.lightraft.sql.SqlEngine;
import io.lightraft.sql.StatementQueue;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.plan.QueuedStatement;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;

/** Runs the SQL of an nc session on this node's engine. Confined to the session. */
final class EngineBackend implements ShellBackend {

    private final SqlEngine engine;
    private final Session session;
    private final Supplier<ReplicaStatus> status;
    private final Supplier<ReadOptions> options;
    private final StatementQueue queue;

    EngineBackend(SqlEngine engine, Session session, Supplier<ReplicaStatus> status, Supplier<ReadOptions> options) {
        this.engine = engine;
        this.session = session;
        this.status = status;
        this.options = options;
        this.queue = new StatementQueue(engine, session, options);
    }

    @Override
    public void add(QueuedStatement statement) throws IOException {
        queue.add(statement);
    }

    @Override
    public boolean hasPending() {
        return !queue.isEmpty();
    }

    @Override
    public void flush() throws IOException {
        queue.flush();
    }

    @Override
    public void query(Statement statement, ResultSink sink) throws IOException {
        engine.run(session, statement, options.get(), sink);
    }

    @Override
    public void writeOnce(String key, List<Statement> statements, ResultSink sink) throws IOException {
        engine.execute(
                session,
                statements,
                new WriteOptions(statements.size() > 1, options.get().timeout(), key),
                sink);
    }

    @Override
    public boolean isInTransaction() {
        return session.isInTransaction();
    }

    @Override
    public void rollBack() {
        engine.close(session);
    }

    @Override
    public ReplicaStatus status() {
        return status.get();
    }
}
