package io.lightraft.sql.transaction;

import io.lightraft.node.api.Replicator;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.StatementResult;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * What all transactions on a leader share.
 *
 * @param appenders append long transactions, which may take longer than the session waits for an answer
 * @param isLocked whether a transaction holds the write lock
 */
record LeaderServices(
        Replicator<List<StatementResult>> replicator,
        SharedWriter writer,
        GroupCommit groups,
        ReadPoints readPoints,
        TransactionStats stats,
        TransactionTime time,
        Executor appenders,
        SqliteStateMachine machine,
        BooleanSupplier isLocked) {}
