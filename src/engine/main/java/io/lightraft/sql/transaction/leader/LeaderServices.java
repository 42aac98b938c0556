package io.lightraft.sql.transaction.leader;

import io.lightraft.common.Disks;
import io.lightraft.node.api.Replicator;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.StatementShape;
import io.lightraft.sql.transaction.commit.GroupCommit;
import io.lightraft.sql.transaction.connection.SharedWriter;
import io.lightraft.sql.transaction.connection.TransactionConnections;
import io.lightraft.sql.transaction.connection.UnseenWrites;
import io.lightraft.sql.transaction.protocol.TransactionTime;
import io.lightraft.sql.transaction.replay.RecordServices;
import io.lightraft.sql.transaction.report.TransactionStats;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * What all transactions on a leader share.
 *
 * @param appenders append long transactions, which may take longer than the session waits for an answer
 * @param maxLoggedBytes the limit on the size of a transaction's writes
 * @param maxIdleHold how long an idle transaction may keep a write lock that only saves it replays
 */
public record LeaderServices(
        Replicator<List<StatementResult>> replicator,
        TransactionConnections connections,
        SharedWriter writer,
        GroupCommit groups,
        UnseenWrites unseen,
        RecordServices records,
        TransactionStats stats,
        TransactionTime time,
        Executor appenders,
        SqliteStateMachine machine,
        long maxLoggedBytes,
        Duration maxIdleHold,
        long minFreeBytes) {

    /** Enough of a statement for {@link #shapeOf}. It may begin with the driver's comments, and go on for megabytes. */
    private static final int MAX_KEPT_CHARS = 10_000;

    /** Returns the part of a statement that is worth keeping for {@link #shapeOf}. */
    public static String startOf(String sql) {
        return sql.substring(0, Math.min(sql.length(), MAX_KEPT_CHARS));
    }

    /** Returns a statement as operators and other users may see it. */
    public String shapeOf(String sql) {
        return StatementShape.of(sql, machine.analyzer()::isInSchema).sql();
    }

    /** Returns how much may be written to the database's disk before writes are refused. */
    long spareDiskBytes() {
        return Disks.freeBytesBeside(machine.file()) - minFreeBytes;
    }
}
