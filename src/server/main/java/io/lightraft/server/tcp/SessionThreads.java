package io.lightraft.server.tcp;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.NodeId;
import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.MDC;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.core.task.TaskDecorator;

/**
 * The threads of nc sessions: virtual ones. SQL itself runs on platform threads, as a virtual thread blocks one of the
 * few carriers while it is in SQLite's native code.
 */
final class SessionThreads {

    interface Work {
        void serve() throws IOException;
    }

    private final SimpleAsyncTaskExecutor waiting;
    private final ExecutorService working;

    SessionThreads(NodeId nodeId) {
        // Lets the node's index appear in every line that the threads log.
        TaskDecorator withNode = task -> () -> {
            MDC.put("node", nodeId.toString());
            task.run();
        };
        waiting = new SimpleAsyncTaskExecutor("n" + nodeId + "-nc-");
        waiting.setVirtualThreads(true);
        waiting.setTaskDecorator(withNode);
        working = Executors.newCachedThreadPool(new DaemonThreads(nodeId, "nc-statement"));
    }

    /** Starts a session's thread. Throws an {@link OutOfMemoryError} if no more threads can be created. */
    void start(Runnable session) {
        waiting.execute(session);
    }

    /** Runs work for the calling session on a platform thread, and waits for it. */
    void runOnSessionThread(Work work) throws IOException {
        try {
            working.submit(() -> {
                        work.serve();
                        return null;
                    })
                    .get();
        } catch (InterruptedException e) {
            throw new IOException("Interrupted", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException runtime) {
                throw runtime;
            }
            throw e.getCause() instanceof IOException io ? io : new IOException(e.getCause());
        }
    }
}
