package io.lightraft.sql.transaction;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * A limit on the current thread's work from now on. It counts CPU time, so a busy machine or a paused process doesn't
 * make cheap statements look expensive.
 */
final class WorkLimit implements BooleanSupplier {

    static final BooleanSupplier NONE = () -> false;

    private final long nanos;
    private final long startNanos = System.nanoTime();
    private final long startCpuNanos = cpuNanos();

    WorkLimit(Duration work) {
        nanos = work.toNanos();
    }

    /** Returns the CPU time of the current thread, or the elapsed time where the JVM doesn't measure that. */
    static long cpuNanos() {
        long cpu = Threads.BEAN.isCurrentThreadCpuTimeSupported() ? Threads.BEAN.getCurrentThreadCpuTime() : -1;
        return cpu < 0 ? System.nanoTime() : cpu;
    }

    long usedNanos() {
        return cpuNanos() - startCpuNanos;
    }

    /** Whether the limit is exceeded. */
    @Override
    public boolean getAsBoolean() {
        return System.nanoTime() - startNanos > nanos && usedNanos() > nanos;
    }

    /** Loaded with the first transaction, not at the start. */
    private static final class Threads {
        static final ThreadMXBean BEAN = ManagementFactory.getThreadMXBean();
    }
}
