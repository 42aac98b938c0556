package io.lightraft.app.meter;

import io.lightraft.sql.transaction.TransactionServer;
import io.lightraft.sql.transaction.lock.RowLocks;
import io.lightraft.sql.transaction.report.ConflictCounts;
import io.lightraft.sql.transaction.report.FallbackCause;
import io.lightraft.sql.transaction.report.LockReason;
import io.lightraft.sql.transaction.report.TransactionStats;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Metrics of interactive transactions. They run on the leader, so only its values change. */
public final class TransactionMeters implements MeterBinder {

    private final TransactionServer transactions;

    public TransactionMeters(TransactionServer transactions) {
        this.transactions = transactions;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        TransactionStats stats = transactions.stats();
        Gauge.builder("lightraft.sql.transactions", transactions, TransactionServer::openTransactions)
                .description("On the leader: open transactions in the whole cluster")
                .register(registry);
        Gauge.builder("lightraft.sql.lock.waiting", transactions, TransactionServer::waitingForLock)
                .description("On the leader: writes, statements and COMMITs that are waiting for the write lock")
                .register(registry);
        TimeGauge.builder("lightraft.sql.lock.held", stats, TimeUnit.MILLISECONDS, TransactionStats::lockHeldMillis)
                .description("On the leader: how long the current holder has held the write lock")
                .register(registry);
        for (LockReason reason : LockReason.values()) {
            FunctionCounter.builder("lightraft.sql.lock.taken", stats.locks(), locks -> locks.total(reason))
                    .tag("reason", reason.name().toLowerCase(Locale.ROOT))
                    .description(
                            "Times that a transaction took the write lock; GET /admin/transactions shows the statements")
                    .register(registry);
        }
        for (FallbackCause cause : FallbackCause.values()) {
            FunctionCounter.builder("lightraft.sql.fallbacks", stats.fallbacks(), counts -> counts.total(cause))
                    .tag("cause", cause.name().toLowerCase(Locale.ROOT))
                    .description(
                            "READ COMMITTED transactions that stopped all writers, as a write could not be logged as rows")
                    .register(registry);
        }
        new Timers(registry)
                .show(
                        "lightraft.sql.lock.wait",
                        Tags.empty(),
                        "Time that statements of transactions waited for the write lock",
                        stats.lockWaits());
        FunctionCounter.builder(
                        "lightraft.sql.commit.groups",
                        stats,
                        now -> now.groups().count())
                .description("Number of group commits of concurrent transactions")
                .register(registry);
        FunctionCounter.builder(
                        "lightraft.sql.commit.group.members",
                        stats,
                        now -> now.groups().transactions())
                .description("Concurrent transactions that were committed in groups")
                .register(registry);
        FunctionCounter.builder("lightraft.sql.conflicts", stats.conflicts(), ConflictCounts::total)
                .description("Transactions that failed because of a conflict with another write")
                .register(registry);
        stats.conflicts().onConflict(new StatementCounters(registry)::increment);
        bindRowLocks(registry, transactions.rowLocks());
    }

    private static void bindRowLocks(MeterRegistry registry, RowLocks locks) {
        Gauge.builder("lightraft.sql.row.locks", locks, RowLocks::size)
                .description("On the leader: locks that are held on rows, keys and tables")
                .register(registry);
        Gauge.builder("lightraft.sql.row.lock.waiting", locks, RowLocks::waiterCount)
                .description("On the leader: statements that are waiting for a row, key or table")
                .register(registry);
        new Timers(registry)
                .show(
                        "lightraft.sql.row.lock.wait",
                        Tags.empty(),
                        "Time that statements waited for a row, key or table",
                        locks.waitTimes());
        FunctionCounter.builder("lightraft.sql.deadlocks", locks, RowLocks::deadlocks)
                .description("Transactions that were rolled back because of a deadlock")
                .register(registry);
        FunctionCounter.builder("lightraft.sql.row.lock.escalations", locks, RowLocks::escalations)
                .description("Statements that locked tables because they had too many rows")
                .register(registry);
    }

    /**
     * A counter for each of the first statements that conflict, and one for the rest. The label is an id rather than the
     * SQL, which the role {@code metrics} may not see.
     */
    private static final class StatementCounters {

        private final MeterRegistry registry;
        private final Map<String, Counter> counters = new HashMap<>();
        private final Counter other;

        StatementCounters(MeterRegistry registry) {
            this.registry = registry;
            other = register("other");
        }

        synchronized void increment(String id) {
            if (counters.size() < ConflictCounts.MAX_STATEMENTS) {
                counters.computeIfAbsent(id, this::register);
            }
            counters.getOrDefault(id, other).increment();
        }

        private Counter register(String id) {
            return Counter.builder("lightraft.sql.statement.conflicts")
                    .tag("statement", id)
                    .description("Conflicts by statement; GET /admin/transactions shows the SQL for each id")
                    .register(registry);
        }
    }
}
