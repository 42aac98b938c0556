package io.lightraft.sql.watchdog;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.RepeatedTask;
import io.lightraft.sql.apply.SqliteStateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteConnection;

/**
 * Looks at the running statements of one node twenty times a second, and interrupts those that exceed their time or
 * the memory budget. SQLite's progress handler alone is too slow when single instructions work on long values. Time is
 * counted in checks, so that a pause of the process doesn't count. Thread-safe.
 */
public final class Watchdog implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Watchdog.class);

    private static final long INTERVAL_MILLIS = 50;
    private static final long TRIM_INTERVAL_MILLIS = 1_000;

    /** Longer than an interrupted write needs to end, even on a busy machine. */
    private static final long MAX_BLOCKING_MILLIS = 2_500;

    /** Each stuck statement keeps a core busy. From this many on, statements that may get stuck are refused. */
    private static final int MAX_STUCK = 4;

    private final Set<StatementWatch> watches = ConcurrentHashMap.newKeySet();
    private final MemoryBudget memory;
    private final ScheduledThreadPoolExecutor clock;
    private final Executor background;
    private final WalGuard wal;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile boolean writerStuck;
    private volatile boolean writerHung;
    private volatile int lastStuckCount;

    public Watchdog(SqliteStateMachine machine) {
        this(machine, NativeMemory::bytes);
    }

    /** Creates a watchdog with another measure of the native memory of the process. */
    public Watchdog(SqliteStateMachine machine, LongSupplier nativeBytes) {
        memory = new MemoryBudget(machine::limits, nativeBytes);
        background = Executors.newCachedThreadPool(
                DaemonThreads.named("statement-" + machine.file().getFileName()));
        wal = new WalGuard(machine.walRestart(), background);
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

    /** Runs a task after each check, on the watchdog's thread. It must not block. */
    public void afterEachCheck(Runnable task) {
        listeners.add(task);
    }

    public WalGuard wal() {
        return wal;
    }

    /** The threads for work that may get stuck. They end when they are idle. */
    public Executor background() {
        return background;
    }

    /** Returns how many statements are still running after their end, because SQLite can't interrupt them. */
    public int stuckCount() {
        return (int) watches.stream().filter(StatementWatch::isStuck).count();
    }

    public boolean areTooManyStuck() {
        return lastStuckCount >= MAX_STUCK && stuckCount() >= MAX_STUCK;
    }

    /** Whether a statement ignores its interrupt while it keeps all others from writing to the file. */
    public boolean isWriterStuck() {
        return writerStuck;
    }

    /** Whether a statement waits for a disk that doesn't respond, while it keeps all others from writing. */
    public boolean isWriterHung() {
        return writerHung;
    }

    private void check() {
        List<StatementWatch> running = new ArrayList<>();
        List<OpenSnapshot> snapshots = new ArrayList<>();
        for (StatementWatch watch : watches) {
            if (watch.tick(INTERVAL_MILLIS)) {
                running.add(watch);
            }
            OpenSnapshot snapshot = watch.snapshot();
            if (snapshot != null) {
                snapshots.add(snapshot);
            }
        }
        reportStuck((int) running.stream().filter(StatementWatch::isStuck).count());
        memory.enforce(running);
        writerStuck = running.stream()
                .anyMatch(watch -> watch.holdsWriteLock() && watch.stoppedMillis() > MAX_BLOCKING_MILLIS);
        writerHung = running.stream().anyMatch(StatementWatch::isHungWriter);
        wal.tick(INTERVAL_MILLIS, snapshots);
        listeners.forEach(Runnable::run);
    }

    private void reportStuck(int count) {
        int before = lastStuckCount;
        lastStuckCount = count;
        if (count > before) {
            log.warn(
                    "{} stuck queries: SQLite can't interrupt them, so each uses a core until it ends."
                            + " The log of slow statements names them. Restart the node to end them sooner.",
                    count);
        } else if (count == 0 && before > 0) {
            log.info("All stuck queries have ended");
        }
    }

    @Override
    public void close() {
        clock.shutdownNow();
        wal.close();
    }
}
