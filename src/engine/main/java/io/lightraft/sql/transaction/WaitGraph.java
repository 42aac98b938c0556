package io.lightraft.sql.transaction;

import io.lightraft.sql.transaction.leader.LeaderTransaction;
import io.lightraft.sql.transaction.leader.TransactionState.Queued;
import io.lightraft.sql.transaction.lock.LockTable;
import io.lightraft.sql.transaction.lock.RowLocks;
import io.lightraft.sql.transaction.lock.RowLocks.Locker;
import io.lightraft.sql.transaction.report.TransactionReport;
import io.lightraft.sql.transaction.report.WaitReason;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** Who waits for whom at one moment, for a report. */
final class WaitGraph {

    private final Map<UUID, LockTable.Wait<Locker>> forRows = new HashMap<>();

    /** The holder of the write lock, if there is one. */
    private final List<UUID> holder;

    WaitGraph(Collection<ServedTransaction> open, RowLocks locks) {
        locks.waits().forEach(wait -> forRows.put(wait.waiter().transaction(), wait));
        holder = open.stream()
                .map(served -> served.transaction)
                .filter(transaction -> transaction.state().writeLock().isPresent())
                .map(LeaderTransaction::id)
                .toList();
    }

    /** Returns what a transaction's statement or COMMIT waits for. */
    Optional<TransactionReport.Wait> waitOf(ServedTransaction served, long nowNanos) {
        LeaderTransaction transaction = served.transaction;
        if (transaction.state() instanceof Queued && !holder.isEmpty()) {
            return Optional.of(describe(transaction, WaitReason.WRITE_LOCK, nowNanos - served.usedNanos()));
        }
        return transaction
                .currentWait()
                .map(wait -> describe(transaction, wait.reason(), nowNanos - wait.sinceNanos()));
    }

    private TransactionReport.Wait describe(LeaderTransaction waiter, WaitReason reason, long nanos) {
        long millis = Math.max(0, TimeUnit.NANOSECONDS.toMillis(nanos));
        LockTable.Wait<Locker> row = forRows.get(waiter.id());
        if (reason == WaitReason.ROW_LOCK && row != null) {
            return new TransactionReport.Wait(
                    reason,
                    millis,
                    row.key().toString(),
                    row.blockers().stream().map(Locker::transaction).toList());
        }
        boolean needsWriter = reason == WaitReason.WRITE_LOCK || reason == WaitReason.SHARED_WRITER;
        return new TransactionReport.Wait(reason, millis, null, needsWriter ? holder : List.of());
    }
}
