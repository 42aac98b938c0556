package io.lightraft.sql;

import io.lightraft.sql.command.Command.BuildIndex.Size;
import java.time.Duration;

/** Chooses how much the next step of an index build does, from the times of the steps before. */
final class StepSize {

    /** How long a step's rows should take, unless the rest of the step takes longer. */
    static final Duration TIME = Duration.ofMillis(150);

    private static final int MIN_ROWS = 256;

    /** Bounds the time of a step whose rows turn out to be much slower than those before. */
    private static final int MAX_ROWS = 65_536;

    /** With more, a row is merged less often, but each step and each write to the table has more indexes to look at. */
    private static final int RUNS_PER_MERGE = 32;

    /** Dropping an index is about this much faster than filling it. */
    private static final int DROPPED_KEYS_PER_ROW = 128;

    private int rows = MIN_ROWS;

    int rows() {
        return rows;
    }

    Size next() {
        return new Size(rows, RUNS_PER_MERGE, DROPPED_KEYS_PER_ROW * rows);
    }

    /**
     * The rest of a step takes as long however few rows it has: the round trip, the commit, and reading the schema again.
     * On a busy machine that varies too much to be told from the rows by the whole time alone.
     *
     * @param onRows the part of the last step that this node has spent on its rows
     */
    void adapt(Duration lastStep, Duration onRows) {
        long allowedNanos = Math.max(TIME.toNanos(), lastStep.minus(onRows).toNanos());
        double fitting = (double) rows * allowedNanos / Math.max(1, onRows.toNanos());
        int most = Math.min(rows + rows / 2, MAX_ROWS); // a step may be quick because it had little to do
        rows = (int) Math.max(MIN_ROWS, Math.min(fitting, most));
    }
}
