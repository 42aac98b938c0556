package io.lightraft.sql.latency;

import java.util.concurrent.atomic.LongAdder;

/**
 * A histogram of durations, for quantiles such as the 99th percentile. Each bucket is at most 25% wide. Adding a
 * duration takes a few nanoseconds, even under contention. Thread-safe.
 */
public final class Latencies {

    /** A duration's bucket is chosen by its highest bit and this many bits after it. */
    private static final int STEP_BITS = 2;

    private static final int STEPS = 1 << STEP_BITS;
    private static final int UNIT_BITS = 8;
    private static final int CLASSES = STEPS * (Long.SIZE - 1 - UNIT_BITS - STEP_BITS);

    private final LongAdder[] counts = new LongAdder[CLASSES];

    public Latencies() {
        for (int i = 0; i < CLASSES; i++) {
            counts[i] = new LongAdder();
        }
    }

    public void add(long nanos) {
        counts[classOf(nanos)].increment();
    }

    private static int classOf(long nanos) {
        long units = Math.max(nanos >> UNIT_BITS, STEPS);
        int shift = Long.SIZE - 1 - Long.numberOfLeadingZeros(units) - STEP_BITS;
        return shift * STEPS + (int) (units >> shift) - STEPS;
    }

    /** The longest duration in a bucket. */
    private static long longestNanos(int classIndex) {
        return classIndex == CLASSES - 1
                ? Long.MAX_VALUE
                : (long) (STEPS + classIndex % STEPS + 1) << classIndex / STEPS + UNIT_BITS;
    }

    /** All counts as they are now, for {@link #quantileNanos}. */
    public long[] counts() {
        long[] now = new long[CLASSES];
        for (int i = 0; i < CLASSES; i++) {
            now[i] = counts[i].sum();
        }
        return now;
    }

    /**
     * Returns a quantile of the durations added between two calls of {@link #counts}, or 0 if there were none. The
     * result is at most 25% too high.
     *
     * @param quantile for example 0.99 for the 99th percentile
     */
    public static long quantileNanos(long[] before, long[] after, double quantile) {
        long all = 0;
        for (int i = 0; i < CLASSES; i++) {
            all += after[i] - before[i];
        }
        long missing = (long) Math.ceil(all * quantile);
        for (int i = 0; missing > 0 && i < CLASSES; i++) {
            missing -= after[i] - before[i];
            if (missing <= 0) {
                return longestNanos(i);
            }
        }
        return 0;
    }
}
