package io.lightraft.node.health;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * Measures how long a thread needs to get a little CPU time. It has to use that time: a scheduler wakes idle threads
 * promptly, however busy the machine is, and a container's load average is that of its host. Owned by the raft loop.
 */
public final class CpuProbe {

    /** Several of a scheduler's time slices. */
    private static final long WORK_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

    /** By then the result is high enough for any purpose. */
    private static final long LIMIT_NANOS = 40 * WORK_NANOS;

    private final ThreadFactory threads;
    private CompletableFuture<Double> last = CompletableFuture.completedFuture(1.0);

    public CpuProbe(ThreadFactory threads) {
        this.threads = threads;
    }

    /** See {@link Starvation.Effects#measureSlowdown}. A measurement that is under way is shared. */
    public CompletableFuture<Double> measureSlowdown() {
        if (last.isDone()) {
            last = CompletableFuture.supplyAsync(
                            CpuProbe::measure, task -> threads.newThread(task).start())
                    .exceptionally(unsupported -> 1.0);
        }
        return last;
    }

    private static double measure() {
        ThreadMXBean clock = ManagementFactory.getThreadMXBean();
        if (!clock.isThreadCpuTimeEnabled()) {
            return 1;
        }
        long endCpuNanos = clock.getCurrentThreadCpuTime() + WORK_NANOS;
        long startNanos = System.nanoTime();
        while (clock.getCurrentThreadCpuTime() < endCpuNanos && System.nanoTime() - startNanos < LIMIT_NANOS) {
            Thread.onSpinWait();
        }
        return (double) (System.nanoTime() - startNanos) / WORK_NANOS;
    }
}
