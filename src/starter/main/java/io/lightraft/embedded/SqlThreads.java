package io.lightraft.embedded;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.NodeId;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * The threads on which an embedded node runs SQL. A thread that becomes free spins for a moment, since waking it would
 * take longer than a short query. Only a few threads spin at once, and they yield to other threads.
 */
final class SqlThreads {

    private static final long AWAKE_NANOS = 100_000;
    private static final int IDLE_TIMEOUT_SECONDS = 30;

    private final ThreadPoolExecutor threads;
    private final AtomicReferenceArray<@Nullable Worker> awake =
            new AtomicReferenceArray<>(Math.max(1, Runtime.getRuntime().availableProcessors() / 2));

    SqlThreads(NodeId node) {
        threads = new ThreadPoolExecutor(
                0,
                Integer.MAX_VALUE,
                IDLE_TIMEOUT_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                new DaemonThreads(node, "sql"));
    }

    /** Sets whether idle threads are kept for a while. Those of a stopped node would keep its classes loaded. */
    void keepIdle(boolean kept) {
        threads.setKeepAliveTime(kept ? IDLE_TIMEOUT_SECONDS : 0, TimeUnit.SECONDS);
    }

    void run(Runnable task) {
        for (int i = 0; i < awake.length(); i++) {
            Worker worker = awake.get(i);
            if (worker != null && awake.compareAndSet(i, worker, null)) {
                worker.next = task;
                return;
            }
        }
        threads.execute(new Worker(task));
    }

    /** Runs tasks on one thread, until no new task arrives while it spins. */
    private final class Worker implements Runnable {

        private volatile @Nullable Runnable next;

        Worker(Runnable first) {
            next = first;
        }

        @Override
        public void run() {
            for (Runnable task = next; task != null; task = await()) {
                next = null;
                task.run();
            }
        }

        private @Nullable Runnable await() {
            for (int i = 0; i < awake.length(); i++) {
                if (awake.get(i) == null && awake.compareAndSet(i, null, this)) {
                    return await(i);
                }
            }
            return null;
        }

        private @Nullable Runnable await(int place) {
            long begin = System.nanoTime();
            while (next == null) {
                if (System.nanoTime() - begin > AWAKE_NANOS && awake.compareAndSet(place, this, null)) {
                    return null;
                }
                Thread.yield();
            }
            return next;
        }
    }
}
