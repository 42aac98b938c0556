package io.lightraft.sql.transaction;

import io.lightraft.sql.watchdog.StatementWatch;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * A limit on the current thread's work from now on. It counts CPU time, so a busy machine or a paused process doesn't
 * make cheap statements look expensive. Any thread may check it.
 */
final class WorkLimit implements BooleanSupplier, StatementWatch.TimeLimit {

    /** Reading the CPU clock is a system call. Shorter work than this is measured by elapsed time instead. */
    private static final long PRECISION_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final ThreadLocal<RecentCpuTime> RECENT = ThreadLocal.withInitial(RecentCpuTime::new);

    static final WorkLimit NONE = new WorkLimit();

    /** Others wait for the work, so it also ends after this many times its limit, however little CPU it has had. */
    private static final int MAX_SLOWDOWN = 5;

    private final long nanos;
    private final long threadId = Thread.currentThread().getId();
    private final long startNanos = System.nanoTime();
    private final long startCpuNanos = RECENT.get().at(startNanos);

    /** Starts to measure work, without a limit. */
    WorkLimit() {
        nanos = Long.MAX_VALUE;
    }

    WorkLimit(Duration work) {
        nanos = work.toNanos();
    }

    /** Returns the CPU time of a thread, or the elapsed time where the JVM doesn't measure that. */
    private static long cpuNanos(long threadId) {
        long cpu = Threads.BEAN.isThreadCpuTimeSupported() ? Threads.BEAN.getThreadCpuTime(threadId) : -1;
        return cpu < 0 ? System.nanoTime() : cpu;
    }

    long usedNanos() {
        long elapsed = System.nanoTime() - startNanos;
        return elapsed < PRECISION_NANOS ? elapsed : Math.min(elapsed, cpuNanos(threadId) - startCpuNanos);
    }

    boolean isExceeded() {
        return System.nanoTime() - startNanos > nanos && usedNanos() > nanos;
    }

    /** The same as {@link #isExceeded()}, as the condition on which statements are stopped. */
    @Override
    public boolean getAsBoolean() {
        return isExceeded();
    }

    @Override
    public boolean isExceeded(long watchedMillis) {
        return TimeUnit.MILLISECONDS.toNanos(watchedMillis) / MAX_SLOWDOWN > nanos || isExceeded();
    }

    /**
     * The last reading of a thread's CPU clock. An older reading makes work that had to wait for a processor seem longer,
     * by at most what the thread has done since.
     */
    private static final class RecentCpuTime {

        private static final long MAX_AGE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
        private long readNanos = System.nanoTime() - 2 * MAX_AGE_NANOS;
        private long cpuNanos;

        long at(long nowNanos) {
            if (nowNanos - readNanos > MAX_AGE_NANOS) {
                readNanos = nowNanos;
                cpuNanos = cpuNanos(Thread.currentThread().getId());
            }
            return cpuNanos;
        }
    }

    /** Loaded with the first transaction, not at the start. */
    private static final class Threads {
        static final ThreadMXBean BEAN = ManagementFactory.getThreadMXBean();
    }
}
