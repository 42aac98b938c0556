package io.lightraft.sql.stats;

import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.StatementShape;
import io.lightraft.sql.text.TextCache;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;

/**
 * Counts statements by their {@link StatementShape}. A text that was seen before costs one hash lookup, and no lock. When
 * there are too many shapes, those that have taken the least time are dropped. Thread-safe.
 */
public final class StatementStats {

    public static final int MAX_SHAPES = 1_000;

    /** Dropping many at once gives a new shape time to show what it costs. */
    private static final int DROPPED_AT_ONCE = MAX_SHAPES / 10;

    private static final double NANOS_PER_MILLI = 1e6;

    private static final class Counters {
        final StatementShape shape;
        final LongAdder calls = new LongAdder();
        final LongAdder runningNanos = new LongAdder();
        final LongAdder waitingNanos = new LongAdder();
        final LongAdder rows = new LongAdder();

        Counters(StatementShape shape) {
            this.shape = shape;
        }

        StatementTotals totals() {
            return new StatementTotals(
                    shape.sql(),
                    shape.whole(),
                    calls.sum(),
                    runningNanos.sum() / NANOS_PER_MILLI,
                    waitingNanos.sum() / NANOS_PER_MILLI,
                    rows.sum());
        }
    }

    /** Guarded by this. */
    private final Map<String, Counters> byShape = new HashMap<>();

    /** Has only counters that are in {@link #byShape}. */
    private volatile TextCache<Counters> byText = new TextCache<>();

    private final Predicate<String> isInSchema;

    /** Takes the predicate of {@link StatementShape#of}. */
    public StatementStats(Predicate<String> isInSchema) {
        this.isInSchema = isInSchema;
    }

    /** Counts one call of a statement. */
    public void addCall(SqlText text, long runningNanos, long waitingNanos, long rows) {
        Counters counters = countersOf(text);
        counters.calls.increment();
        counters.runningNanos.add(runningNanos);
        counters.waitingNanos.add(waitingNanos);
        counters.rows.add(rows);
    }

    /** Charges a statement with a run that no client asked for, such as a replay. */
    public void addRun(SqlText text, long nanos) {
        if (!text.head().isStatisticsTable()) { // those are mostly the node's own writes
            countersOf(text).runningNanos.add(nanos);
        }
    }

    /** Returns the totals since the node started, in no order. */
    public synchronized List<StatementTotals> totals() {
        return byShape.values().stream().map(Counters::totals).toList();
    }

    private Counters countersOf(SqlText text) {
        String sql = text.withLocks();
        Counters known = byText.get(sql);
        return known != null ? known : register(sql, text.shape(isInSchema));
    }

    private synchronized Counters register(String sql, StatementShape shape) {
        if (byShape.size() >= MAX_SHAPES && !byShape.containsKey(shape.sql())) {
            dropCheapest();
        }
        return byText.put(sql, byShape.computeIfAbsent(shape.sql(), key -> new Counters(shape)));
    }

    private void dropCheapest() {
        totals().stream()
                .sorted(Comparator.comparingDouble(totals -> totals.runningMillis() + totals.waitingMillis()))
                .limit(DROPPED_AT_ONCE)
                .forEach(totals -> byShape.remove(totals.sql()));
        byText = new TextCache<>();
    }
}
