package io.lightraft.sql.connection;

import io.lightraft.common.DaemonThreads;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Syncs the write-ahead log on another thread while it grows. A checkpoint begins with a sync of that file, for which all
 * writes wait, and so finds little left to do. Durability doesn't depend on this. Confined to the apply worker.
 */
public final class BackgroundSync implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(BackgroundSync.class);

    /** About 2 MB. The Raft log's syncs queue behind these on the disk. */
    private static final int FRAMES_PER_SYNC = 500;

    private final Path wal;
    private final ExecutorService thread;
    private final Semaphore idle = new Semaphore(1);
    private long syncedFrames;
    private volatile @Nullable IOException failure;

    public BackgroundSync(Path database) {
        wal = Path.of(database + "-wal");
        thread = Executors.newSingleThreadExecutor(DaemonThreads.named("wal-sync-" + database.getFileName()));
    }

    /** Starts a sync if the log has grown enough, given its frames since the last checkpoint. */
    public void startIfDue(long frames) {
        syncedFrames = Math.min(syncedFrames, frames);
        if (frames - syncedFrames >= FRAMES_PER_SYNC && !thread.isShutdown() && idle.tryAcquire()) {
            syncedFrames = frames;
            thread.execute(this::sync);
        }
    }

    /** SQLite keeps no locks on this file, so closing it releases none. */
    private void sync() {
        try (FileChannel file = FileChannel.open(wal, StandardOpenOption.WRITE)) {
            file.force(/* metaData= */ false);
        } catch (FileSystemException e) {
            // It can't be opened, as while the database is being replaced. The checkpoint syncs it anyway.
        } catch (IOException e) {
            log.error("Can't sync {} to disk: {}", wal, e.toString());
            failure = e;
        } finally {
            idle.release();
        }
    }

    public boolean hasFailed() {
        return failure != null;
    }

    /**
     * Waits for a running sync, which takes no longer than the checkpoint's own would.
     *
     * @return false if it is still running
     * @throws IOException if any sync has failed. Some systems report a lost write only once, so SQLite may not learn of it
     */
    public boolean finish(Duration timeout) throws IOException {
        try {
            // The timed call throws on an interrupted thread, even if no sync is running.
            if (!idle.tryAcquire() && !idle.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                return false;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        idle.release();
        IOException failed = failure;
        if (failed != null) {
            throw failed;
        }
        return true;
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
