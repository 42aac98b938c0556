package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.stats.StatementStats;
import io.lightraft.sql.transaction.connection.TransactionConnections;
import io.lightraft.sql.transaction.lock.RowLocks;

/** What the records of a leader's transactions share. */
public record RecordServices(
        RowLocks locks,
        SharedPlans plans,
        TransactionConnections connections,
        TableChanges tables,
        StatementStats replays) {}
