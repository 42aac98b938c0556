package io.lightraft.sql.watchdog;

import io.lightraft.sql.connection.ClusterLimits;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The native memory that all running statements share. When the process has grown by more during a statement, that
 * statement is stopped. Used by the watchdog's thread.
 */
public final class MemoryBudget {

    private static final long MIN_BYTES = 256L << 20;
    private static final int VALUES_IN_BUDGET = 8;

    /** A write gets this much more, for its page cache and for sorting. So queries are stopped first. */
    private static final long WRITE_BYTES = 48L << 20;

    /** How long to wait for a stopped statement to free its memory, before another one is blamed. */
    private static final long MAX_RELEASE_MILLIS = 1_000;

    /** How many checks to skip after Java's heap has shrunk. */
    private static final int CHECKS_AFTER_SHRINKING = 10;

    private final Supplier<ClusterLimits> limits;
    private final LongSupplier nativeBytes;
    private @Nullable StatementWatch stopped;
    private long heapBytes;
    private int checksToSkip;

    MemoryBudget(Supplier<ClusterLimits> limits, LongSupplier nativeBytes) {
        this.limits = limits;
        this.nativeBytes = nativeBytes;
    }

    /** Returns how much the process may grow while a statement runs. */
    public static long bytes(ClusterLimits limits) {
        long ofValues = (long) VALUES_IN_BUDGET * limits.maxValueBytes();
        return Math.max(Math.max(MIN_BYTES, ofValues), Runtime.getRuntime().maxMemory() / 2);
    }

    /** Stops one statement during which the process has grown too much: the newest one, if there are several. */
    void enforce(List<StatementWatch> running) {
        StatementWatch last = stopped;
        if (last != null) {
            if (isStillEnding(last, running)) {
                return;
            }
            stopped = null;
            NativeMemory.OF_PROCESS.trim(); // returns the stopped statement's memory to the system
        }
        if (running.isEmpty()) {
            return;
        }
        long now = nativeBytes.getAsLong();
        trackHeap();
        if (checksToSkip == 0) {
            stopNewestOverBudget(running, now);
        }
    }

    private void stopNewestOverBudget(List<StatementWatch> running, long nativeBytesNow) {
        long budget = bytes(limits.get());
        StatementWatch newest = null;
        long leastGrowth = Long.MAX_VALUE;
        for (StatementWatch watch : running) {
            long growth = watch.memoryGrowth(nativeBytesNow);
            boolean exceeds = growth > (watch.holdsWriteLock() ? budget + WRITE_BYTES : budget);
            boolean isNewer = growth < leastGrowth; // it began when the process had grown more
            if (exceeds && isNewer && watch.isWorking() && watch.stopReason() == null) {
                newest = watch;
                leastGrowth = growth;
            }
        }
        if (newest != null) {
            newest.stopForMemory();
            stopped = newest;
        }
    }

    /** A collector may unmap the heap's pages a little later. Until then they would count as native memory. */
    private void trackHeap() {
        long before = heapBytes;
        heapBytes = Runtime.getRuntime().totalMemory();
        checksToSkip = heapBytes < before ? CHECKS_AFTER_SHRINKING : Math.max(0, checksToSkip - 1);
    }

    private static boolean isStillEnding(StatementWatch watch, List<StatementWatch> running) {
        return running.contains(watch) && watch.stopReason() != null && watch.stoppedMillis() < MAX_RELEASE_MILLIS;
    }
}
