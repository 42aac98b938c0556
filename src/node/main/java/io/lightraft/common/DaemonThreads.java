package io.lightraft.common;

import java.util.concurrent.ThreadFactory;
import org.slf4j.MDC;

/** Creates a node's daemon threads. They are named like {@code n0-NAME}, and their log lines carry the node id. */
public record DaemonThreads(NodeId nodeId, String name) implements ThreadFactory {

    /**
     * The stack size of every thread that runs SQL. SQLite recurses over the wildcards of a pattern, generated columns
     * that depend on each other, triggers, and views of views. The deepest recursion that it allows takes 4 MB, and
     * some kinds can be nested. Java's default of 1 MB would crash the process.
     *
     * <p>The stack is only reserved, and used as far as needed. Its size is not a multiple of 2 MB, or Linux might give
     * each thread a huge page.
     */
    public static final long STACK_BYTES = 16_000L << 10;

    @Override
    public Thread newThread(Runnable task) {
        return create("n" + nodeId + "-" + name, () -> {
            MDC.put("node", nodeId.toString());
            task.run();
        });
    }

    /** Returns a factory for the threads of a component that doesn't know its node. */
    public static ThreadFactory named(String name) {
        return task -> create(name, task);
    }

    /** Creates a thread without a node id, and doesn't start it. */
    public static Thread create(String name, Runnable task) {
        Thread thread = new Thread(null, task, name, STACK_BYTES);
        thread.setDaemon(true);
        // Don't inherit the caller's class loader: a web server that stops would report the thread as a leak.
        thread.setContextClassLoader(DaemonThreads.class.getClassLoader());
        return thread;
    }
}
