package io.lightraft.node;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.NodeId;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * The threads of a replica, named after the node and their work. An uncaught exception in any of them stops the
 * replica.
 */
final class ReplicaThreads {

    private final NodeId nodeId;
    private final Consumer<Throwable> onFault;
    private final Map<String, Thread> threads = new ConcurrentHashMap<>();

    /**
     * Creates an empty set of threads.
     *
     * @param onFault called with an uncaught exception, on the thread that threw it
     */
    ReplicaThreads(NodeId nodeId, Consumer<Throwable> onFault) {
        this.nodeId = nodeId;
        this.onFault = onFault;
    }

    void start(String name, Runnable work) {
        // These are daemon threads, because the application decides how long its process lives.
        Thread thread = new DaemonThreads(nodeId, name).newThread(() -> {
            try {
                work.run();
            } catch (Throwable fault) {
                onFault.accept(fault);
            }
        });
        threads.put(name, thread);
        thread.start();
    }

    /** Waits for a thread to end, if it was started. Returns false if it is still running after the timeout. */
    boolean join(String name, Duration timeout) {
        Thread thread = threads.get(name);
        if (thread == null) {
            return true;
        }
        try {
            thread.join(timeout.toMillis());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return !thread.isAlive();
    }
}
