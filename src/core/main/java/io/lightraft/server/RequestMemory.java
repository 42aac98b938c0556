package io.lightraft.server;

import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.ReplicaException;
import java.time.Duration;

/**
 * Limits how many bytes of long requests are in memory at once. Each request is held several times while it is read,
 * replicated and applied, and a full heap would end the node. Nodes of one process share one limit. Thread-safe.
 */
public final class RequestMemory {

    /**
     * The most heap that one byte of a request takes, on the node that received it and on each node that applies it.
     */
    private static final int HEAP_BYTES_PER_BYTE = 10;

    /** Requests up to this size aren't counted: the number of threads already limits how many there are. */
    private static final int FREE_BYTES = 64 << 10;

    private final long bytes;
    private long free;
    /** Whether a request that holds some memory waits for more. */
    private boolean growing;

    /**
     * Creates a limit.
     *
     * @param bytes the most bytes that all requests together may have in memory
     */
    public RequestMemory(long bytes) {
        this.bytes = bytes;
        free = bytes;
    }

    /** Returns the limit that fits this process's heap, given how many nodes run in it. */
    public static RequestMemory ofHeap(int nodes) {
        return ofHeap(nodes, Runtime.getRuntime().maxMemory());
    }

    /** Returns the limit that fits the given amount of heap, given how many nodes share it. */
    public static RequestMemory ofHeap(int nodes, long heapBytes) {
        return new RequestMemory(heapBytes / (HEAP_BYTES_PER_BYTE * (1L + nodes)));
    }

    /**
     * Returns an empty share for one request. Close it when the request is answered.
     *
     * @param timeout how long the request may wait for memory, in total
     */
    public Share share(Duration timeout) {
        return new Share(Deadline.in(timeout));
    }

    /**
     * Waits for memory and takes it. Two requests that hold some memory and wait for more could deadlock. So only one
     * may do that, and it comes before the requests that hold nothing yet.
     */
    private synchronized void acquire(long more, boolean holds, Deadline deadline) throws InterruptedException {
        boolean grows = holds && free < more;
        if (grows && growing) {
            throw busy();
        }
        growing |= grows;
        try {
            while (free < more || growing && !holds) {
                long millis = deadline.remaining().toMillis();
                if (millis == 0) {
                    throw busy();
                }
                wait(millis);
            }
            free -= more;
        } finally {
            if (grows) {
                growing = false;
                notifyAll();
            }
        }
    }

    private synchronized void release(long taken) {
        free += taken;
        notifyAll();
    }

    private static ReplicaException busy() {
        return new ReplicaException.Busy(
                "this node has no memory left for another large request. Nothing was done; try again,"
                        + " or use another node.");
    }

    /** The memory that one request has claimed. Confined to its thread. */
    public final class Share implements AutoCloseable {

        private final Deadline deadline;
        private long taken;

        private Share(Deadline deadline) {
            this.deadline = deadline;
        }

        /**
         * Claims memory for the request, and waits for other requests to end if necessary. Call this before the bytes
         * are in memory.
         *
         * @param total how many bytes the request needs in all
         * @throws ReplicaException.Busy if the memory did not become free in time
         * @throws ReplicaException.Rejected if the request needs more than the whole limit
         */
        public void growTo(long total) {
            if (total <= FREE_BYTES || total <= taken) {
                return;
            }
            if (total > bytes) {
                throw new ReplicaException.Rejected(
                        "this request needs more memory than the node allows per request. Nothing was done;"
                                + " send less at once, or give the node a larger heap (-Xmx).");
            }
            try {
                acquire(total - taken, taken > 0, deadline);
                taken = total;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new ReplicaException.Stopped("this node is stopping. Nothing was done; use another node.");
            }
        }

        @Override
        public void close() {
            if (taken > 0) {
                release(taken);
                taken = 0;
            }
        }
    }
}
