package io.lightraft.sql;

import java.util.concurrent.TimeUnit;
import org.HdrHistogram.AtomicHistogram;
import org.HdrHistogram.Histogram;

/** A histogram of durations in nanoseconds, accurate to a percent or a microsecond. Thread-safe and lock-free. */
public final class Latencies {

    private static final long MAX_NANOS = TimeUnit.DAYS.toNanos(1);

    private final Histogram all = new AtomicHistogram(1_000, MAX_NANOS, 2);

    public void add(long nanos) {
        all.recordValue(Math.max(0, Math.min(nanos, MAX_NANOS)));
    }

    /** Returns a copy of all durations so far. */
    public Histogram snapshot() {
        return all.copy();
    }
}
