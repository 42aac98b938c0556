package io.lightraft.server;

import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.memory.HeapBudget;
import java.time.Duration;

/**
 * Limits how many bytes of long requests are in memory at once. Each request is held several times while it is read,
 * replicated and applied, and a full heap would end the node. Nodes of one process share one limit. Requests wait
 * here before they are read; what they then decode to comes from the {@link HeapBudget}. Thread-safe.
 */
public final class RequestMemory {

    /**
     * The most heap that one byte of a request takes, on the node that received it and on each node that applies it.
     */
    private static final int HEAP_BYTES_PER_BYTE = 10;

    /** Requests up to this size aren't counted: the number of threads already limits how many there are. */
    private static final int FREE_BYTES = 64 << 10;

    /** Buffers are in memory only once, so they may have this many times the limit. */
    private static final int BUFFERED_BYTES_PER_BYTE = 4;

    private final long bytes;
    private long free;
    private long buffered;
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
        return new Share(timeout);
    }

    /**
     * Waits for memory and takes it. Two requests that hold some memory and wait for more could deadlock. So only one
     * may do that, and it comes before the requests that hold nothing yet.
     */
    private synchronized void acquire(long more, boolean holds, Deadline deadline) throws InterruptedException {
        boolean grows = holds && free < more;
        if (grows && growing) {
            throw HeapBudget.busy();
        }
        growing |= grows;
        try {
            while (free < more || growing && !holds) {
                long millis = deadline.remaining().toMillis();
                if (millis == 0) {
                    throw HeapBudget.busy();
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

    private synchronized boolean tryBuffer(long more) {
        boolean fits = (buffered + more) / BUFFERED_BYTES_PER_BYTE <= bytes;
        buffered += fits ? more : 0;
        return fits;
    }

    private synchronized void release(long taken, long bufferBytes) {
        free += taken;
        buffered -= bufferBytes;
        notifyAll();
    }

    /** The memory that one request has claimed. Confined to its thread. */
    public final class Share implements AutoCloseable {

        private final HeapBudget.Claim heap = HeapBudget.OF_PROCESS.claim();
        private Duration patience;
        private long bufferBytes;
        private long taken;

        private Share(Duration patience) {
            this.patience = patience;
        }

        /** Returns the claim for what the request decodes to. It is closed with this share. */
        public HeapBudget.Claim heap() {
            return heap;
        }

        /** Decodes the request, and waits while others have the heap for that; see {@link HeapBudget.Claim#decode}. */
        public <T, E extends Exception> T decode(HeapBudget.Decoding<T, E> decoding) throws E {
            return heap.decode(patience, decoding);
        }

        /**
         * Claims a buffer for a request whose length is not known yet. If there are too many of those, it waits for the
         * whole limit, so that it never has to wait again while it holds some.
         */
        public void bufferUpTo(long length) {
            if (length <= FREE_BYTES || taken > 0) {
                return;
            }
            if (tryBuffer(length - bufferBytes)) {
                bufferBytes = length;
            } else {
                growTo(bytes);
            }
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
                throw HeapBudget.tooLarge();
            }
            try {
                Deadline deadline = Deadline.in(patience);
                acquire(total - taken, taken > 0, deadline);
                patience = deadline.remaining();
                taken = total;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new ReplicaException.Stopped("this node is stopping. Nothing was done; use another node.");
            }
        }

        @Override
        public void close() {
            heap.close();
            if (taken > 0 || bufferBytes > 0) {
                release(taken, bufferBytes);
                bufferBytes = 0;
                taken = 0;
            }
        }
    }
}
