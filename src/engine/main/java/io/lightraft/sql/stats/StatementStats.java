package io.lightraft.sql.stats;

import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.StatementShape;
import io.lightraft.sql.text.TextCache;
import io.lightraft.sql.text.WrittenSql;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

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

        /** The driver's latest translation; null if there is none. */
        volatile @Nullable String translated;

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
                    rows.sum(),
                    translated);
        }
    }

    /** Where the runs of one text count. The steps of a statement add their time to it, and the driver's own count nowhere. */
    private record Counted(Counters counters, WrittenSql.Author author) {}

    /** Guarded by this. */
    private final Map<String, Counters> byShape = new HashMap<>();

    /** Has only counters that are in {@link #byShape}, and {@link #unlisted}. */
    private volatile TextCache<Counted> byText = new TextCache<>();

    private final Counted unlisted = new Counted(new Counters(new StatementShape("", true)), WrittenSql.Author.DRIVER);

    private final Predicate<String> isInSchema;

    /** Takes the predicate of {@link StatementShape#of}. */
    public StatementStats(Predicate<String> isInSchema) {
        this.isInSchema = isInSchema;
    }

    /** Counts one call of a statement. */
    public void addCall(SqlText text, long runningNanos, long waitingNanos, long rows) {
        Counted counted = counted(text);
        Counters counters = counted.counters;
        if (counted.author == WrittenSql.Author.APPLICATION) {
            counters.calls.increment();
            counters.rows.add(rows);
        }
        counters.runningNanos.add(runningNanos);
        counters.waitingNanos.add(waitingNanos);
    }

    /** Charges a statement with a run that no client asked for, such as a replay. */
    public void addRun(SqlText text, long nanos) {
        // Writes to the statistics are mostly the node's own. So are the texts with which it restores settings and
        // savepoints.
        if (!text.head().isStatisticsTable()
                && text.kind() != SqlText.Kind.SETTING
                && text.kind() != SqlText.Kind.CONTROL) {
            counted(text).counters.runningNanos.add(nanos);
        }
    }

    /** Returns the totals since the node started, in no order. */
    public synchronized List<StatementTotals> totals() {
        return byShape.values().stream().map(Counters::totals).toList();
    }

    private Counted counted(SqlText text) {
        String sql = text.given();
        Counted known = byText.get(sql);
        if (known != null) {
            return known;
        }
        WrittenSql written = text.written();
        if (written.author() == WrittenSql.Author.DRIVER) {
            return byText.put(sql, unlisted);
        }
        Counted counted = register(sql, StatementShape.of(written, isInSchema), written.author());
        written.translatedShape(isInSchema).ifPresent(shape -> counted.counters.translated = shape);
        return counted;
    }

    private synchronized Counted register(String sql, StatementShape shape, WrittenSql.Author author) {
        if (byShape.size() >= MAX_SHAPES && !byShape.containsKey(shape.sql())) {
            dropCheapest();
        }
        return byText.put(sql, new Counted(byShape.computeIfAbsent(shape.sql(), key -> new Counters(shape)), author));
    }

    private void dropCheapest() {
        totals().stream()
                .sorted(Comparator.comparingDouble(totals -> totals.runningMillis() + totals.waitingMillis()))
                .limit(DROPPED_AT_ONCE)
                .forEach(totals -> byShape.remove(totals.sql()));
        byText = new TextCache<>();
    }
}
