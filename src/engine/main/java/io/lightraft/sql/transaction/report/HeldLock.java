package io.lightraft.sql.transaction.report;

import io.lightraft.node.api.WriteLock;
import io.lightraft.sql.command.StatementResult;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The write lock of a transaction, and why and when it was taken. */
public record HeldLock(WriteLock<List<StatementResult>> lock, TransactionReport.LockCause cause, long sinceNanos) {

    public long heldMillis(long nowNanos) {
        return TimeUnit.NANOSECONDS.toMillis(nowNanos - sinceNanos);
    }
}
