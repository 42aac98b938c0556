package io.lightraft.sql.transaction.report;

import io.lightraft.sql.transaction.report.TransactionReport.LockCause;
import io.lightraft.sql.transaction.report.TransactionReport.StatementLocks;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts why transactions took the write lock. Most hold it too briefly to be seen in a report, so the latest causes are
 * kept. Thread-safe.
 */
public final class LockCounts {

    private static final int MAX_CAUSES = 100;

    /** In the order in which they last took the lock. */
    private final Map<LockCause, StatementLocks> causes = new LinkedHashMap<>();

    private final Map<LockReason, Long> totals = new EnumMap<>(LockReason.class);

    synchronized void add(LockCause cause, long nowMillis) {
        totals.merge(cause.reason(), 1L, Long::sum);
        StatementLocks before = causes.remove(cause);
        causes.put(cause, new StatementLocks(cause, before == null ? 1 : before.count() + 1, nowMillis));
        if (causes.size() > MAX_CAUSES) {
            causes.remove(causes.keySet().iterator().next());
        }
    }

    public synchronized long total(LockReason reason) {
        return totals.getOrDefault(reason, 0L);
    }

    /** Returns the latest causes, most frequent first. */
    public synchronized List<StatementLocks> report() {
        return causes.values().stream()
                .sorted(Comparator.comparingLong(StatementLocks::count).reversed())
                .toList();
    }
}
