package io.lightraft.sql.transaction.leader;

import io.lightraft.node.api.Replicator;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.transaction.commit.GroupCommit;
import io.lightraft.sql.transaction.protocol.TransactionTime;
import io.lightraft.sql.transaction.readcommitted.ReadCommittedServices;
import io.lightraft.sql.transaction.replay.SharedWriter;
import io.lightraft.sql.transaction.replay.TransactionConnections;
import io.lightraft.sql.transaction.report.TransactionStats;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * What all transactions on a leader share.
 *
 * @param appenders append long transactions, which may take longer than the session waits for an answer
 * @param maxLoggedBytes the limit on the size of a transaction's writes
 */
public record LeaderServices(
        Replicator<List<StatementResult>> replicator,
        TransactionConnections connections,
        SharedWriter writer,
        GroupCommit groups,
        ReadPoints readPoints,
        ReadCommittedServices readCommitted,
        TransactionStats stats,
        TransactionTime time,
        Executor appenders,
        SqliteStateMachine machine,
        long maxLoggedBytes) {}
