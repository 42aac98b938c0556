package io.lightraft.node.health;

import io.lightraft.node.api.state.StateMachine;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether a node's disk is short of space. There are two stages. First {@link DiskSpaceMonitor} finds less free
 * space than the minimum. Then a worker fails to write, and waits here until it can. Thread-safe; only the workers
 * block.
 */
public final class DiskSpace implements StateMachine.DiskSpaceWaiter, AutoCloseable {

    /** Receives changes of the shortage. Must not block. */
    public interface Listener {
        /**
         * Called when a shortage begins, changes or ends.
         *
         * @param shortage describes the shortage; null when it is over
         * @param workerWaits whether a worker waits for space
         */
        void shortage(@Nullable String shortage, boolean workerWaits);
    }

    private static final Logger log = LoggerFactory.getLogger(DiskSpace.class);
    private static final int MIN_RETRY_MILLIS = 300;

    /** The longest pause between retries. They back off, because each one may write until the disk is full again. */
    private static final int MAX_RETRY_MILLIS = 3_000;

    private final Listener listener;
    private final CountDownLatch closed = new CountDownLatch(1);

    /**
     * Describes that free space is below the minimum; null if it is not. This and the following fields are changed
     * only under this object's lock.
     */
    private volatile @Nullable String low;

    private int waitingWorkers;
    private int tries;

    /** What a worker could not write, and why. */
    private @Nullable String failedWrite;

    private @Nullable String lastShortage;

    public DiskSpace(Listener listener) {
        this.listener = listener;
    }

    /**
     * Records whether free space is below the minimum.
     *
     * @param shortage describes the shortage; null when there is enough space
     */
    public synchronized void low(@Nullable String shortage) {
        low = shortage;
        // Don't log while a worker waits: each of its retries fills the disk, and then frees the space again.
        if (waitingWorkers == 0) {
            logShortage();
        }
        reportChange();
    }

    public boolean isLow() {
        return low != null;
    }

    private void logShortage() {
        if (low == null) {
            log.info("Enough disk space is free again; this node accepts writes");
        } else {
            log.warn("{}. As the leader, this node refuses writes that need disk space until some is freed", low);
        }
    }

    @Override
    public boolean awaitDiskSpace(String what, boolean first) {
        if (first) {
            log.warn("{}. This node waits until that is fixed; no acknowledged write is lost", what);
            synchronized (this) {
                waitingWorkers++;
                failedWrite = what;
                tries = 0;
                reportChange();
            }
        }
        try {
            return !closed.await(nextRetryMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private synchronized int nextRetryMillis() {
        return Math.min(MAX_RETRY_MILLIS, MIN_RETRY_MILLIS * ++tries);
    }

    @Override
    public void diskSpaceFound() {
        log.info("Disk problem cleared; resuming");
        synchronized (this) {
            if (--waitingWorkers == 0) {
                failedWrite = null;
                if (low != null) {
                    logShortage();
                }
            }
            reportChange();
        }
    }

    /** Wakes up all waiting workers, and tells them not to retry. */
    @Override
    public void close() {
        closed.countDown();
    }

    private void reportChange() {
        String shortage = failedWrite == null ? low : failedWrite;
        if (!Objects.equals(shortage, lastShortage)) {
            lastShortage = shortage;
            listener.shortage(shortage, failedWrite != null);
        }
    }
}
