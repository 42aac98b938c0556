package io.lightraft.sql.feed.read;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.feed.read.FeedPages.Page;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Keeps the feed's readers from taking the threads, memory and connections that other clients need. Thread-safe. */
final class ReaderLimits {

    /** Each waiting reader holds a thread of its port, which answers up to 900 requests at once. */
    private static final int MAX_WAITING = 600;

    /** Twice what a waiting reader takes with its connection, so that half of the heap stays free. */
    private static final int HEAP_BYTES_PER_WAITING = 384 << 10;

    private static final int HEAP_BYTES_PER_LARGE_PAGE = 24 << 20;

    /** How many of the node's read connections may read pages, and how many more may send snapshots. */
    private static final int CONNECTIONS = 6;

    interface Snapshot<T> {
        T send() throws IOException;
    }

    private final int maxWaiting;
    private final Semaphore waiting;
    private final Semaphore largePages;
    private final Semaphore reading = new Semaphore(CONNECTIONS, true);
    private final Semaphore snapshots = new Semaphore(CONNECTIONS, true);

    ReaderLimits(long heapBytes) {
        maxWaiting = (int) Math.min(MAX_WAITING, heapBytes / HEAP_BYTES_PER_WAITING);
        waiting = new Semaphore(maxWaiting);
        largePages = new Semaphore((int) Math.min(MAX_WAITING, 1 + heapBytes / HEAP_BYTES_PER_LARGE_PAGE));
    }

    /** How many readers that may wait are open. */
    int waiting() {
        return maxWaiting - waiting.availablePermits();
    }

    /** @throws ReplicaException.Busy if the reader may wait, and too many do */
    Share admit(boolean waits) {
        if (waits && !waiting.tryAcquire()) {
            throw new ReplicaException.Busy("busy: " + maxWaiting
                    + " readers are already waiting for changes on this node. Retry later, or use another node.");
        }
        return new Share(waits);
    }

    <T> T snapshot(Duration timeout, Snapshot<T> snapshot) throws IOException {
        acquire(snapshots, timeout);
        try {
            return snapshot.send();
        } finally {
            snapshots.release();
        }
    }

    private static void acquire(Semaphore permits, Duration timeout) {
        try {
            if (permits.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new ReplicaException.Busy(
                "busy: too many clients are reading changes on this node. Retry later, or use another node.");
    }

    /** What one reader holds. Used by one thread. */
    final class Share implements AutoCloseable {
        private boolean waits;
        private boolean holdsLargePage;

        private Share(boolean waits) {
            this.waits = waits;
        }

        /**
         * Reads a large page if there is memory for it, else a small one. So slow clients, which hold their pages for
         * long, delay only those whose next change is large by itself.
         *
         * @param read reads a page of about the given size
         */
        Page readPage(Duration timeout, IntFunction<Page> read) {
            if (!largePages.tryAcquire()) {
                Page small = unlessLarge(read(timeout, read, FeedPages.SMALL_BYTES));
                if (small != null) {
                    return small;
                }
                acquire(largePages, timeout);
            }
            holdsLargePage = true;
            Page page = read(timeout, read, FeedPages.LARGE_BYTES);
            if (!page.isLarge()) {
                releasePage();
            }
            return page;
        }

        private static @Nullable Page unlessLarge(Page page) {
            return page.isLarge() ? null : page;
        }

        private Page read(Duration timeout, IntFunction<Page> read, int bytes) {
            acquire(reading, timeout);
            try {
                return read.apply(bytes);
            } finally {
                reading.release();
            }
        }

        /** Called when the last page has been sent. */
        void releasePage() {
            if (holdsLargePage) {
                holdsLargePage = false;
                largePages.release();
            }
        }

        @Override
        public void close() {
            releasePage();
            if (waits) {
                waits = false;
                waiting.release();
            }
        }
    }
}
