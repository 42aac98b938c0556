package io.lightraft.sql.transaction.report;

import io.lightraft.sql.text.StatementShape;
import io.lightraft.sql.transaction.protocol.TransactionTime;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts and logs the transactions that fall back to logging statements, by their {@link FallbackCause}. Thread-safe. */
public final class FallbackCounts {

    private static final Logger LOG = LoggerFactory.getLogger(FallbackCounts.class);

    /** An application may fall back in every request, so each cause is logged at most this often. */
    private static final long LOG_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Map<FallbackCause, Long> totals = new EnumMap<>(FallbackCause.class);
    private final Map<FallbackCause, Long> loggedNanos = new EnumMap<>(FallbackCause.class);
    private final TransactionTime time;
    private final Predicate<String> isInSchema;

    FallbackCounts(TransactionTime time, Predicate<String> isInSchema) {
        this.time = time;
        this.isInSchema = isInSchema;
    }

    /** Counts a transaction, and may log its statement without the constants. */
    public synchronized void add(FallbackCause cause, String sql) {
        long total = totals.merge(cause, 1L, Long::sum);
        long nowNanos = time.nanoTime();
        Long last = loggedNanos.get(cause);
        if (last == null || nowNanos - last >= LOG_INTERVAL_NANOS) {
            loggedNanos.put(cause, nowNanos);
            LOG.info(
                    "A transaction stops all other writers because {} ({}, {} so far): {}. See"
                            + " docs/limits.md#writes-that-lock-tables",
                    cause.explanation(),
                    cause,
                    total,
                    StatementShape.of(sql, isInSchema).sql());
        }
    }

    public synchronized long total(FallbackCause cause) {
        return totals.getOrDefault(cause, 0L);
    }
}
