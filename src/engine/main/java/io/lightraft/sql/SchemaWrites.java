package io.lightraft.sql;

import io.lightraft.node.api.Leadership;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult.Failed;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.Step;
import io.lightraft.sql.text.Isolation;
import io.lightraft.sql.transaction.TransactionClient;
import io.lightraft.sql.transaction.client.ClientTransaction;
import io.lightraft.sql.transaction.protocol.TransactionReply;
import io.lightraft.sql.transaction.protocol.TransactionReply.Status;
import io.lightraft.sql.transaction.protocol.TransactionRequest.RowLocking;
import io.lightraft.sql.transaction.protocol.WriteOutcome;
import io.lightraft.sql.transaction.rewrite.RedefinedTables;
import java.io.IOException;
import java.util.List;

/**
 * Makes DDL outside of transactions wait for the transactions that use its tables. It still runs like any other write, while
 * a transaction that does nothing else holds the tables. Thread-safe.
 */
final class SchemaWrites {

    /** Runs the write. */
    interface Run {
        WriteOutcome run() throws IOException;
    }

    private final TransactionClient client;
    private final ClusterCommands commands;

    SchemaWrites(TransactionClient client, ClusterCommands commands) {
        this.client = client;
        this.commands = commands;
    }

    /** @throws ReplicaException.Busy if nothing was done */
    WriteOutcome withTablesLocked(RequestContext call, Step step, Command.Write write, Run action) throws IOException {
        List<Statement> definitions = step.statements().stream()
                .filter(statement -> RedefinedTables.mayHaveAny(statement.text()))
                .map(ParsedStatement::statement)
                .toList();
        if (definitions.isEmpty() || !commands.rules().hasSchemaLocks()) {
            return action.run();
        }
        while (true) {
            Leadership before = client.leadership();
            ClientTransaction holder = client.open(write.session(), call.session()::user);
            try {
                TransactionReply reply = lock(call, holder, definitions);
                if (reply.status() == Status.OPEN && reply.results().isEmpty()) {
                    return runAndAwaitLeader(call, holder, action);
                } else if (!LockingWrites.mayPassNextTime(reply, before, client.leadership())
                        || call.deadline().hasPassed()) {
                    return notDone(call, write, reply);
                }
            } finally {
                holder.close();
            }
        }
    }

    private static TransactionReply lock(RequestContext call, ClientTransaction holder, List<Statement> definitions) {
        Session session = call.session();
        if (session.isolation() == Isolation.READ_COMMITTED) {
            holder.lockRows(RowLocking.ON);
        }
        session.setCanceller(holder::close);
        try {
            return holder.lockTablesOf(definitions, call.deadline(), call.work());
        } finally {
            session.setCanceller(null);
        }
    }

    /** This node may apply the write before the leader does, where the waiters must not find the old schema. */
    private static WriteOutcome runAndAwaitLeader(RequestContext call, ClientTransaction holder, Run action)
            throws IOException {
        WriteOutcome outcome = action.run();
        try {
            holder.lockTablesOf(List.of(), call.deadline(), call.work());
        } catch (ReplicaException.Stopped e) {
            // The write is done all the same.
        }
        return outcome;
    }

    private static WriteOutcome notDone(RequestContext call, Command.Write write, TransactionReply reply) {
        Failed failure = HeavyWrites.lastFailure(reply.results());
        return failure == null ? HeavyWrites.notDone(call, write, reply) : HeavyWrites.failedAsWhole(write, failure);
    }
}
