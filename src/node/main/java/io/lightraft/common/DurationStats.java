package io.lightraft.common;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/** Records how often an operation ran, its total time, and its longest recent time. Thread-safe. */
public final class DurationStats {

    private static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final LongSupplier nanoTime;
    private final LongAdder count = new LongAdder();
    private final LongAdder nanos = new LongAdder();
    private final AtomicLong longest = new AtomicLong();

    private long longestBefore;
    private long windowSince;

    public DurationStats() {
        this(System::nanoTime);
    }

    DurationStats(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        windowSince = nanoTime.getAsLong();
    }

    public void add(long tookNanos) {
        count.increment();
        nanos.add(tookNanos);
        if (tookNanos > longest.get()) {
            longest.accumulateAndGet(tookNanos, Math::max);
        }
    }

    public long count() {
        return count.sum();
    }

    public long totalNanos() {
        return nanos.sum();
    }

    /**
     * Returns the longest time of the last one to two minutes. If calls are further apart, it covers the time since the
     * last call.
     */
    public synchronized long longestNanos() {
        long now = nanoTime.getAsLong();
        if (now - windowSince >= WINDOW_NANOS) {
            longestBefore = longest.getAndSet(0);
            windowSince = now;
        }
        return Math.max(longestBefore, longest.get());
    }
}
