package io.lightraft.server.console;

import io.lightraft.sql.Latencies;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Measures writes per second and how long the slowest take, over the last seconds. It compares counts between two calls, so
 * it costs nothing while nobody asks. Thread-safe.
 */
final class WriteRate {

    private static final long SPAN_NANOS = TimeUnit.MILLISECONDS.toNanos(900);
    private static final long OLDEST_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final double SLOWEST_PERCENTILE = 99;

    /**
     * @param slowestMillis the 99th percentile of the durations; null if there were no writes
     */
    record Rate(double perSecond, @Nullable Double slowestMillis) {}

    private record Sample(long nanos, Histogram durations) {}

    private final Latencies writes;
    private final LongSupplier nanoTime;
    private final Deque<Sample> samples = new ArrayDeque<>();

    WriteRate(Latencies writes, LongSupplier nanoTime) {
        this.writes = writes;
        this.nanoTime = nanoTime;
    }

    /**
     * Returns the rate since the latest sample that is about a second old or older, as several nodes may ask within a
     * second. Returns null if there is no such sample from the last ten seconds.
     */
    synchronized @Nullable Rate sample() {
        Sample now = new Sample(nanoTime.getAsLong(), writes.snapshot());
        Sample since = null;
        while (!samples.isEmpty() && now.nanos() - samples.getFirst().nanos() >= SPAN_NANOS) {
            since = samples.removeFirst();
        }
        if (since != null) {
            samples.addFirst(since); // a call a moment later needs it, too
        }
        samples.addLast(now);
        if (since == null || now.nanos() - since.nanos() > OLDEST_NANOS) {
            return null;
        }
        Histogram recent = now.durations().copy();
        recent.subtract(since.durations());
        long count = recent.getTotalCount();
        double seconds = (now.nanos() - since.nanos()) / 1e9;
        long slowest = recent.getValueAtPercentile(SLOWEST_PERCENTILE);
        return new Rate(count / seconds, count == 0 ? null : slowest / 1e6);
    }
}
