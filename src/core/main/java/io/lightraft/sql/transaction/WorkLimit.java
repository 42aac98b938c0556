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

    static final WorkLimit NONE = new WorkLimit(Duration.ofNanos(Long.MAX_VALUE));

    /** Others wait for the work, so it also ends after this many times its limit, however little CPU it has had. */
    private static final int MAX_SLOWDOWN = 5;

    private final long nanos;
    private final long threadId = Thread.currentThread().getId();
    private final long startNanos = System.nanoTime();
    private final long startCpuNanos = cpuNanos(threadId);

    WorkLimit(Duration work) {
        nanos = work.toNanos();
    }

    /** Returns the CPU time of the current thread, or the elapsed time where the JVM doesn't measure that. */
    static long cpuNanos() {
        return cpuNanos(Thread.currentThread().getId());
    }

    private static long cpuNanos(long threadId) {
        long cpu = Threads.BEAN.isThreadCpuTimeSupported() ? Threads.BEAN.getThreadCpuTime(threadId) : -1;
        return cpu < 0 ? System.nanoTime() : cpu;
    }

    long usedNanos() {
        return cpuNanos(threadId) - startCpuNanos;
    }

    /** Whether the limit is exceeded. */
    @Override
    public boolean getAsBoolean() {
        return System.nanoTime() - startNanos > nanos && usedNanos() > nanos;
    }

    @Override
    public boolean isExceeded(long watchedMillis) {
        return TimeUnit.MILLISECONDS.toNanos(watchedMillis) / MAX_SLOWDOWN > nanos || getAsBoolean();
    }

    /** Loaded with the first transaction, not at the start. */
    private static final class Threads {
        static final ThreadMXBean BEAN = ManagementFactory.getThreadMXBean();
    }
}
