package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.rows.Spool;
import io.lightraft.sql.stats.StatementStats;
import io.lightraft.sql.transaction.connection.TransactionConnections;
import io.lightraft.sql.transaction.lock.RowLocks;
import io.lightraft.sql.transaction.report.FallbackCounts;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/**
 * What the records of a leader's transactions share.
 *
 * @param maxRowBytes how large the rows of one may be
 */
public record RecordServices(
        RowLocks locks,
        SharedPlans plans,
        TransactionConnections connections,
        TableChanges tables,
        LocklessWrites lockless,
        StatementStats replays,
        FallbackCounts fallbacks,
        Path database,
        long maxRowBytes,
        BooleanSupplier isLowOnDisk) {

    Spool newSpool() {
        return new Spool(database, connections.meter());
    }
}
