package io.lightraft.sql.watchdog;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.RepeatedTask;
import io.lightraft.sql.apply.SqliteStateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.LongSupplier;
import org.sqlite.SQLiteConnection;

/**
 * Looks at the running statements of one node twenty times a second, and interrupts those that exceed their time or
 * the memory budget. SQLite's progress handler alone is too slow when single instructions work on long values. Time is
 * counted in checks, so that a pause of the process doesn't count. Thread-safe.
 */
public final class Watchdog implements AutoCloseable {

    private static final long INTERVAL_MILLIS = 50;
    private static final long TRIM_INTERVAL_MILLIS = 1_000;

    /** Longer than an interrupted write needs to end, even on a busy machine. */
    private static final long MAX_BLOCKING_MILLIS = 2_500;

    private final Set<StatementWatch> watches = ConcurrentHashMap.newKeySet();
    private final MemoryBudget memory;
    private final ScheduledThreadPoolExecutor clock;
    private volatile boolean writerStuck;

    public Watchdog(SqliteStateMachine machine) {
        this(machine, NativeMemory::bytes);
    }

    /** Creates a watchdog with another measure of the native memory of the process. */
    public Watchdog(SqliteStateMachine machine, LongSupplier nativeBytes) {
        memory = new MemoryBudget(machine::limits, nativeBytes);
        clock = new ScheduledThreadPoolExecutor(
                1, DaemonThreads.named("watchdog-" + machine.file().getFileName()));
        RepeatedTask.start(clock, this::check, INTERVAL_MILLIS, INTERVAL_MILLIS);
        RepeatedTask.start(clock, NativeMemory.OF_PROCESS::trimIfGrown, TRIM_INTERVAL_MILLIS, TRIM_INTERVAL_MILLIS);
    }

    /** Registers a connection, once, so that its statements share nothing with those of other connections. */
    public StatementWatch watch(SQLiteConnection connection) {
        StatementWatch watch = new StatementWatch(connection, watches::remove);
        watches.add(watch);
        return watch;
    }

    /** Whether a statement ignores its interrupt while it keeps all others from writing to the file. */
    public boolean isWriterStuck() {
        return writerStuck;
    }

    private void check() {
        List<StatementWatch> running = new ArrayList<>();
        for (StatementWatch watch : watches) {
            if (watch.tick(INTERVAL_MILLIS)) {
                running.add(watch);
            }
        }
        memory.enforce(running);
        writerStuck = running.stream()
                .anyMatch(watch -> watch.holdsWriteLock() && watch.stoppedMillis() > MAX_BLOCKING_MILLIS);
    }

    @Override
    public void close() {
        clock.shutdownNow();
    }
}
