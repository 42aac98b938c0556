package io.lightraft.server.shell;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.plan.QueuedStatement;
import java.io.IOException;
import java.util.List;

/**
 * Runs the SQL of one shell session. Errors of statements go to the sink; errors of the cluster may also be thrown as
 * {@link ReplicaException}.
 */
public interface ShellBackend {

    /** Queues a statement, so that it can run together with those that follow. */
    void add(QueuedStatement statement) throws IOException;

    boolean hasPending();

    /** Runs the queued statements. */
    void flush() throws IOException;

    /** Runs a query at once, within the open transaction if there is one. */
    void query(Statement statement, ResultSink sink) throws IOException;

    /** Runs statements as one atomic write with an idempotency key. */
    void writeOnce(String key, List<Statement> statements, ResultSink sink) throws IOException;

    /** Whether a transaction is open. While a sink receives the end of an answer, this is the state after it. */
    boolean isInTransaction();

    /** Rolls back the open transaction, if any. */
    void rollBack();

    ReplicaStatus status();
}
