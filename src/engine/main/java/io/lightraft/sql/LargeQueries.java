package io.lightraft.sql;

import io.lightraft.sql.text.TextCache;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Remembers the queries that {@link QuickStatements} keeps giving up, so that most of their runs get no attempt. A single
 * failure says little: the thread may have lost its processor, or the next values may find fewer rows. Thread-safe.
 */
final class LargeQueries {

    private static final int MAX_SKIPPED_RUNS = 100;

    private static final class Failures {
        final AtomicInteger runsToSkip = new AtomicInteger();

        /** How many runs are skipped after the next failure. */
        final AtomicInteger nextPause = new AtomicInteger();
    }

    private final TextCache<Failures> bySql = new TextCache<>();

    /** Counts a run, and returns whether it should do without an attempt. */
    boolean skips(String sql) {
        Failures failures = bySql.get(sql);
        return failures != null && failures.runsToSkip.get() > 0 && failures.runsToSkip.getAndDecrement() > 0;
    }

    void gaveUp(String sql) {
        Failures known = bySql.get(sql);
        Failures failures = known != null ? known : bySql.put(sql, new Failures());
        failures.runsToSkip.set(failures.nextPause.getAndUpdate(runs -> Math.min(2 * runs + 1, MAX_SKIPPED_RUNS)));
    }

    void succeeded(String sql) {
        Failures failures = bySql.get(sql);
        if (failures != null && failures.nextPause.get() > 0) { // a write would slow down the other threads' reads
            failures.nextPause.set(0);
        }
    }
}
