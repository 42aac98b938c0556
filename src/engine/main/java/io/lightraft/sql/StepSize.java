package io.lightraft.sql;

import java.time.Duration;

/** Chooses how many rows the next step of an index build adds, from the times of the steps before. */
final class StepSize {

    /** How long a step's rows should take. A write waits for one step at most. */
    static final Duration TIME = Duration.ofMillis(100);

    private static final int MIN_ROWS = 256;

    /** Bounds the time of a step whose rows turn out to be much slower than those before. */
    private static final int MAX_ROWS = 32_768;

    private int rows = MIN_ROWS;

    /** The time of the fastest step. It stands for what any step costs, such as the round trip to other nodes. */
    private long overheadNanos;

    int rows() {
        return rows;
    }

    void adapt(Duration lastStep) {
        long nanos = Math.max(1, lastStep.toNanos());
        // The smallest step measures it again, or a busy machine would keep the steps small.
        overheadNanos = rows == MIN_ROWS ? nanos : Math.min(overheadNanos, nanos);
        long fitting = rows * (TIME.toNanos() + overheadNanos) / nanos;
        rows = (int) Math.max(MIN_ROWS, Math.min(fitting, Math.min(2L * rows, MAX_ROWS)));
    }
}
