package io.lightraft.sql.memory;

import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.ReplicaException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The heap that connections, decoded requests, open transactions and the entries being applied share. Thread-safe. */
public final class HeapBudget {
    /** What a node needs without any request. */
    private static final long RESERVED_BYTES = 32L << 20;

    /** Claims are counted in these units, rounded down. So small requests take no lock, and are never refused. */
    private static final long UNIT_BYTES = 64 << 10;

    /** Nobody reports a connection that closes, so a claim that waits looks again this often. */
    private static final long CLIENTS_POLL_MILLIS = 100;

    /** How much of {@link #RESERVED_BYTES} an idle node leaves unused. */
    private static final long SPARE_BYTES = RESERVED_BYTES / 4;

    /** The budget of all nodes in this process, which have one heap. */
    public static final HeapBudget OF_PROCESS = ofHeap(Runtime.getRuntime().maxMemory());

    private final long bytes;

    /** Negative while entries take more than was free. */
    private long free;

    private final Set<LongSupplier> clients = new CopyOnWriteArraySet<>();

    /** The transaction that has grown to three quarters of what connections leave, if there is one. */
    private volatile @Nullable Claim largeTransaction;

    HeapBudget(long bytes) {
        this.bytes = bytes;
        free = bytes;
    }

    /** Leaves a tenth of the heap to the collector. */
    private static HeapBudget ofHeap(long heapBytes) {
        return new HeapBudget(Math.max(heapBytes / 2, heapBytes / 10 * 9 - RESERVED_BYTES));
    }

    public long bytes() {
        return bytes;
    }

    /** Returns an empty claim. Close it when its objects are no longer needed. */
    public Claim claim() {
        return new Claim();
    }

    /**
     * Counts what connections or sessions take merely by being open. They can't be refused here, so claims get the rest.
     *
     * @param takenBytes must return at once
     * @return stops counting them
     */
    public Runnable countClients(LongSupplier takenBytes) {
        clients.add(takenBytes);
        return () -> clients.remove(takenBytes);
    }

    private long clientBytes() {
        long sum = 0;
        for (LongSupplier taken : clients) {
            sum += taken.getAsLong();
        }
        return sum;
    }

    /** Whether one transaction has so much of the budget that its own size is to blame for a shortage. */
    public boolean isFilledByOneTransaction() {
        return largeTransaction != null;
    }

    /** Whether so many clients have connected beside such a transaction that the heap may run out. */
    public synchronized boolean isOverdrawnByOneTransaction() {
        return isFilledByOneTransaction() && clientBytes() - free > SPARE_BYTES;
    }

    /** Throws {@link ReplicaException.Rejected} if this is more than the whole budget. */
    public void checkFits(long total) {
        if (total > bytes) {
            throw tooLarge();
        }
    }

    private synchronized void take(long more, long own, Deadline deadline) {
        while (free - clientBytes() < more) {
            if (free + own == bytes && own + more > clientBytes()) {
                throw tooLarge(); // no other claim will make room, and the connections are the smaller part
            }
            long millis = deadline.remaining().toMillis();
            if (millis == 0) {
                throw busy();
            }
            try {
                wait(Math.min(millis, CLIENTS_POLL_MILLIS));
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

    /** Decodes a request, and claims memory as it goes. */
    public interface Decoding<T, E extends Exception> {
        T run() throws E;
    }

    /** A part of the budget. For one thread at a time. */
    public final class Claim implements AutoCloseable {
        private long wanted;
        private long taken;

        /** The total that was last refused because others had the memory; 0 if none was. */
        private long refused;

        private Claim() {}

        /**
         * Runs a decoding that {@linkplain #add(long) adds} to this claim. If others have the memory, it gives its own
         * back, waits for what it has needed so far, and decodes again. So requests never wait for each other's part.
         *
         * @throws ReplicaException.Busy after the timeout
         */
        public <T, E extends Exception> T decode(Duration timeout, Decoding<T, E> decoding) throws E {
            Deadline deadline = Deadline.in(timeout);
            long before = wanted;
            while (true) {
                refused = 0;
                try {
                    return decoding.run();
                } catch (ReplicaException.Busy e) {
                    if (refused == 0) {
                        throw e;
                    }
                }
                close();
                add(refused, deadline.remaining());
                wanted = before;
            }
        }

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
                refused = wanted + more;
                take(missing, taken, Deadline.in(timeout));
                refused = 0;
                taken += missing;
            }
            wanted += more;
        }

        /**
         * Like {@link #add(long)}, for what is missing of all that a transaction keeps. It can't have the whole budget,
         * as its requests need some too.
         *
         * @throws ReplicaException.Rejected also if it runs short while it {@linkplain #isFilledByOneTransaction fills}
         *     the budget, since a retry would get no further
         */
        public void growTo(long total) {
            if (total > bytes / 4 && total > (bytes - clientBytes()) / 4 * 3) {
                largeTransaction = this;
            }
            try {
                add(Math.max(0, total - wanted));
            } catch (ReplicaException.Busy e) {
                throw largeTransaction == this ? tooLarge() : e;
            }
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
            if (largeTransaction == this) {
                largeTransaction = null;
            }
            taken = 0;
            wanted = 0;
        }
    }
}
