package io.lightraft.sql.watchdog;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.TimeUnit;

/**
 * Tells a statement that hangs in a call to the disk from one that is long: it takes no steps, and its thread uses
 * practically no CPU. Before its COMMIT no other node runs it, so there is nothing to compare it with.
 */
final class HangDetector {

    private static final long HUNG_MILLIS = 5_000;

    /** Less than a thread uses in {@link #HUNG_MILLIS} if it only reads pages from a slow disk. */
    private static final long WORKING_CPU_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private long threadId;
    private long idleMillis;
    private long cpuNanosBefore;

    /** Called by the statement's thread, when it begins and as it takes steps. */
    void progressed() {
        threadId = Thread.currentThread().threadId();
        idleMillis = 0;
    }

    void tick(long intervalMillis) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long cpuNanos = threads.isThreadCpuTimeSupported() ? threads.getThreadCpuTime(threadId) : -1;
        if (idleMillis == 0 || cpuNanos < 0 || cpuNanos - cpuNanosBefore > WORKING_CPU_NANOS) {
            cpuNanosBefore = cpuNanos;
            idleMillis = 0;
        }
        idleMillis += intervalMillis;
    }

    boolean isHung() {
        return idleMillis > HUNG_MILLIS;
    }
}
