package io.lightraft.sql.memory;

import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.ReplicaException;
import java.time.Duration;

/** The heap that decoded requests, open transactions and the entries being applied share. Thread-safe. */
public final class HeapBudget {
    /** What a node needs without any request. */
    private static final long RESERVED_BYTES = 32L << 20;

    /** Claims are counted in these units, rounded down. So small requests take no lock, and are never refused. */
    private static final long UNIT_BYTES = 64 << 10;

    /** The budget of all nodes in this process, which have one heap. */
    public static final HeapBudget OF_PROCESS = ofHeap(Runtime.getRuntime().maxMemory());

    private final long bytes;

    /** Negative while entries take more than was free. */
    private long free;

    HeapBudget(long bytes) {
        this.bytes = bytes;
        free = bytes;
    }

    /** Leaves a tenth of the heap to the collector. */
    private static HeapBudget ofHeap(long heapBytes) {
        return new HeapBudget(Math.max(heapBytes / 2, heapBytes / 10 * 9 - RESERVED_BYTES));
    }

    /** Returns an empty claim. Close it when its objects are no longer needed. */
    public Claim claim() {
        return new Claim();
    }

    /** Throws {@link ReplicaException.Rejected} if this is more than the whole budget. */
    public void checkFits(long total) {
        if (total > bytes) {
            throw tooLarge();
        }
    }

    private synchronized void take(long more, Deadline deadline) {
        while (free < more) {
            long millis = deadline.remaining().toMillis();
            if (millis == 0) {
                throw busy();
            }
            try {
                wait(millis);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new ReplicaException.Stopped("this node is stopping. Nothing was done; use another node.");
            }
        }
        free -= more;
    }

    private synchronized void changeFree(long difference) {
        free += difference;
        notifyAll();
    }

    public static ReplicaException.Busy busy() {
        return new ReplicaException.Busy(
                "this node has no memory left for another large request. Nothing was done; try again,"
                        + " or use another node.");
    }

    public static ReplicaException.Rejected tooLarge() {
        return new ReplicaException.TooLarge(
                "this request needs more memory than the node allows per request. Nothing was done;"
                        + " send less at once, or give the node a larger heap (-Xmx).");
    }

    /** A part of the budget. For one thread at a time. */
    public final class Claim implements AutoCloseable {
        private long wanted;
        private long taken;

        private Claim() {}

        /**
         * Claims more. It doesn't wait, as claims that hold some memory and wait for more could deadlock.
         *
         * @throws ReplicaException.Busy if others have the memory
         * @throws ReplicaException.Rejected if the claim exceeds the whole budget
         */
        public void add(long more) {
            add(more, Duration.ZERO);
        }

        /** Like {@link #add(long)}, but waits for others. For a request that claims all its memory at once. */
        public void add(long more, Duration timeout) {
            long missing = missingFor(wanted + more);
            if (missing > 0) {
                checkFits(taken + missing);
                take(missing, Deadline.in(timeout));
                taken += missing;
            }
            wanted += more;
        }

        /** Like {@link #add(long)}, for what is missing of a total. */
        public void growTo(long total) {
            add(Math.max(0, total - wanted));
        }

        /** Claims more even if the budget is used up, for work that can't be refused. */
        public void force(long more) {
            wanted += more;
            long missing = missingFor(wanted);
            if (missing > 0) {
                changeFree(-missing);
                taken += missing;
            }
        }

        private long missingFor(long total) {
            return total - total % UNIT_BYTES - taken;
        }

        /** Gives everything back. The claim can be used again. */
        @Override
        public void close() {
            if (taken > 0) {
                changeFree(taken);
            }
            taken = 0;
            wanted = 0;
        }
    }
}
