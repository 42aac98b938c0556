package io.lightraft.jdbc.hrana;

import java.lang.ref.WeakReference;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Gives a tick four times a second to whatever is in use. Its daemon threads end when nothing is, and it keeps nothing
 * from being collected, so a connection that the program has leaked falls silent. Thread-safe.
 */
public final class Ticker {

    public static final int TICK_MILLIS = 250;

    private static final long KEEP_THREADS_SECONDS = 2;
    private static final ScheduledThreadPoolExecutor TIMER = timer();
    private static final ExecutorService WORKERS = new ThreadPoolExecutor(
            0, Integer.MAX_VALUE, KEEP_THREADS_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), Ticker::thread);

    /** Gets ticks, one at a time. Neither method may block. */
    public interface Listener {
        boolean needsTicks();

        void tick();
    }

    private final WeakReference<Listener> listener;
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final AtomicBoolean working = new AtomicBoolean();

    public Ticker(Listener listener) {
        this.listener = new WeakReference<>(listener);
    }

    private static ScheduledThreadPoolExecutor timer() {
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, Ticker::thread);
        timer.setKeepAliveTime(KEEP_THREADS_SECONDS, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
        return timer;
    }

    private static Thread thread(Runnable task) {
        Thread thread = new Thread(null, task, "lightraft-jdbc-heartbeat", 0, false);
        thread.setDaemon(true);
        return thread;
    }

    /** Call this after the listener has come to need ticks. It costs next to nothing while it gets them. */
    public void start() {
        if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
            TIMER.schedule(this::tick, TICK_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void tick() {
        Listener now = listener.get();
        if (now == null) {
            return;
        }
        try {
            now.tick();
        } finally {
            scheduled.set(false);
            if (now.needsTicks()) {
                start();
            }
        }
    }

    /** Runs work that may block, unless this ticker's previous work is still running. */
    public void offer(Runnable work) {
        if (working.compareAndSet(false, true)) {
            inBackground(() -> {
                try {
                    work.run();
                } finally {
                    working.set(false);
                }
            });
        }
    }

    static void inBackground(Runnable work) {
        WORKERS.execute(work);
    }
}
