package io.lightraft.server.local;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.NodeId;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The threads on which a node runs the SQL of a driver in its own process. */
public final class SqlThreads {

    private static final int IDLE_TIMEOUT_SECONDS = 30;

    private final ThreadPoolExecutor threads;

    public SqlThreads(NodeId node) {
        threads = new ThreadPoolExecutor(
                0,
                Integer.MAX_VALUE,
                IDLE_TIMEOUT_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                new DaemonThreads(node, "sql"));
    }

    /** Sets whether idle threads are kept for a while. Those of a stopped node would keep its classes loaded. */
    public void keepIdle(boolean kept) {
        threads.setKeepAliveTime(kept ? IDLE_TIMEOUT_SECONDS : 0, TimeUnit.SECONDS);
    }

    public void run(Runnable task) {
        threads.execute(task);
    }
}
