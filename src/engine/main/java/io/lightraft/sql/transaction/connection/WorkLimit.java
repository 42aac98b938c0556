package io.lightraft.sql.transaction.connection;

import io.lightraft.sql.connection.Cleanup;
import io.lightraft.sql.transaction.protocol.TransactionTime;
import io.lightraft.sql.watchdog.StatementWatch;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Measures and limits the current thread's work from now on, in SQLite's steps, which don't depend on the machine's load.
 * A single step can take long, as in {@code count(*)} or a full-text search, so CPU time counts where it comes to more.
 * Any thread may check it.
 */
public final class WorkLimit implements StatementWatch.TimeLimit {

    /** Several times what an ordinary step takes. */
    private static final int NANOS_PER_STEP = 40;

    static final long UNLIMITED = Long.MAX_VALUE / NANOS_PER_STEP;

    /** Reading the CPU clock is a system call. Shorter work than this is measured by elapsed time instead. */
    private static final long PRECISION_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final ThreadLocal<RecentCpuTime> RECENT = ThreadLocal.withInitial(RecentCpuTime::new);

    public static final WorkLimit NONE = ofCpu(UNLIMITED, TransactionTime.SYSTEM);

    /** Others wait for the work, so it also ends after this many times its limit, however little CPU it has had. */
    private static final int MAX_SLOWDOWN = 5;

    private final LongSupplier steps;
    private final long startSteps;
    private final long maxSteps;
    private volatile BooleanSupplier isCancelled = () -> false;
    private final long threadId = Thread.currentThread().threadId();
    private final TransactionTime time;
    private volatile long startNanos;
    private volatile boolean isPaused;
    private volatile long startCpuNanos = RECENT.get().at(System.nanoTime());

    /**
     * @param steps counts the steps of a connection
     * @param time while it stands still, only the steps count
     */
    WorkLimit(LongSupplier steps, long maxSteps, TransactionTime time) {
        this.time = time;
        startNanos = time.nanoTime();
        this.steps = steps;
        this.maxSteps = maxSteps;
        startSteps = steps.getAsLong();
    }

    /** Limits work that is not all on one connection, by its CPU time alone. */
    public static WorkLimit ofCpu(long maxSteps, TransactionTime time) {
        return new WorkLimit(() -> 0, maxSteps, time);
    }

    /** Returns the CPU time of a thread, or the elapsed time where the JVM doesn't measure that. */
    private static long cpuNanos(long threadId) {
        long cpu = Threads.BEAN.isThreadCpuTimeSupported() ? Threads.BEAN.getThreadCpuTime(threadId) : -1;
        return cpu < 0 ? System.nanoTime() : cpu;
    }

    /** Makes the limit count as exceeded once a condition holds. */
    public void orUntil(BooleanSupplier cancelled) {
        isCancelled = cancelled;
    }

    /** Runs work on this limit's thread whose time doesn't count. Nothing but a cancellation stops it. */
    void leaveOut(Cleanup work) throws SQLException {
        if (this == NONE) {
            work.close();
            return;
        }
        long pausedNanos = time.nanoTime();
        long pausedCpuNanos = cpuNanos(threadId);
        isPaused = true;
        try {
            work.close();
        } finally {
            long laterNanos = startNanos + time.nanoTime() - pausedNanos; // only this thread writes them
            long laterCpuNanos = startCpuNanos + cpuNanos(threadId) - pausedCpuNanos;
            startNanos = laterNanos;
            startCpuNanos = laterCpuNanos;
            isPaused = false;
            RECENT.remove(); // or the next limit would count this work
        }
    }

    /** Counts SQLite's steps alone, so identical runs give the same. */
    public long usedSteps() {
        return steps.getAsLong() - startSteps;
    }

    /** Returns the smallest limit that the work so far would have kept. */
    public long usedLimit() {
        return Math.max(usedSteps(), usedNanos() / NANOS_PER_STEP);
    }

    private long usedNanos() {
        long elapsed = time.nanoTime() - startNanos;
        return elapsed < PRECISION_NANOS ? elapsed : Math.min(elapsed, cpuNanos(threadId) - startCpuNanos);
    }

    public boolean isExceeded() {
        long nanos = maxSteps * NANOS_PER_STEP;
        return isCancelled.getAsBoolean()
                || steps.getAsLong() - startSteps > maxSteps
                || (!isPaused && time.nanoTime() - startNanos > nanos && usedNanos() > nanos);
    }

    @Override
    public boolean isExceeded(long watchedMillis) {
        long elapsed = Math.min(TimeUnit.MILLISECONDS.toNanos(watchedMillis), time.nanoTime() - startNanos);
        return (!isPaused && elapsed / MAX_SLOWDOWN > maxSteps * NANOS_PER_STEP) || isExceeded();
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
                cpuNanos = cpuNanos(Thread.currentThread().threadId());
            }
            return cpuNanos;
        }
    }

    /** Loaded with the first transaction, not at the start. */
    private static final class Threads {
        static final ThreadMXBean BEAN = ManagementFactory.getThreadMXBean();
    }
}
