package io.lightraft.sql.connection;

import io.lightraft.common.DaemonThreads;
import io.lightraft.sql.command.SqlErrors;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checkpoints the write-ahead log on another thread after a large write, so that entries are applied meanwhile. The apply
 * worker then checkpoints what they have added, as SQLite can reset the log only if nothing is left. Confined to the apply
 * worker.
 */
public final class BackgroundCheckpoint implements FileUser {

    private static final Logger log = LoggerFactory.getLogger(BackgroundCheckpoint.class);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** Lets the writes that have waited go first, as a checkpoint keeps the disk busy, and lets old snapshots end. */
    private static final long DELAY_MILLIS = 1_000;

    /**
     * SQLite syncs only at the end of a checkpoint. The system would collect gigabytes until then, and each sync of the
     * Raft log would wait behind those.
     */
    private static final long SYNC_INTERVAL_MILLIS = 50;

    /** Who makes the next checkpoint. */
    public enum Turn {
        /** The apply worker, when one is due. */
        USUAL,
        /** This class has taken it over. */
        BACKGROUND,
        /** The apply worker, at once. */
        REMAINDER
    }

    private final Path file;
    private final DatabaseHandle handle;

    /** Gives the next turn. It never fails. */
    private CompletableFuture<Turn> attempt = CompletableFuture.completedFuture(Turn.USUAL);

    /** Ends the delay. */
    private CountDownLatch hurry = new CountDownLatch(0);

    private long framesAtStart;
    private volatile @Nullable SQLException failure;

    public BackgroundCheckpoint(DatabaseHandle handle) {
        this.handle = handle;
        file = handle.file();
    }

    /** Starts a checkpoint if the log is long, given its frames since the last one. */
    public Turn startIfDue(long frames, ClusterLimits limits) {
        if (frames >= 2 * framesAtStart) {
            finish(); // writes must not outrun the checkpoints
        }
        Turn next = attempt.getNow(Turn.BACKGROUND);
        if (next == Turn.REMAINDER) {
            attempt = CompletableFuture.completedFuture(Turn.USUAL);
        } else if (next == Turn.USUAL && frames >= WriteAheadLog.FRAMES_OF_LARGE_WRITE) {
            framesAtStart = frames;
            CountDownLatch go = new CountDownLatch(1);
            hurry = go;
            attempt = withSyncs(start("checkpoint-", () -> checkpoint(go, frames, limits)));
            return Turn.BACKGROUND;
        }
        return next;
    }

    private CompletableFuture<Turn> start(String name, Supplier<Turn> work) {
        return CompletableFuture.supplyAsync(
                work,
                task -> DaemonThreads.create(name + file.getFileName(), task).start());
    }

    /** The result waits for the last sync too, which may report a lost write. */
    private CompletableFuture<Turn> withSyncs(CompletableFuture<Turn> checkpoint) {
        try {
            FileChannel channel = handle.channel();
            return start("checkpoint-sync-", () -> syncUntil(checkpoint, channel));
        } catch (IOException e) {
            log.debug("Only SQLite syncs this checkpoint of {}", file, e);
            return checkpoint;
        }
    }

    private Turn syncUntil(CompletableFuture<Turn> checkpoint, FileChannel channel) {
        while (true) {
            Turn next = checkpoint
                    .copy()
                    .completeOnTimeout(Turn.BACKGROUND, SYNC_INTERVAL_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
            if (next != Turn.BACKGROUND) {
                return next;
            }
            try {
                channel.force(/* metaData= */ false);
            } catch (ClosedChannelException e) {
                // The file has been replaced or closed without waiting for this checkpoint.
            } catch (IOException e) {
                failure = new SQLException("can't sync " + file + " to disk: " + e, e);
            }
        }
    }

    private Turn checkpoint(CountDownLatch go, long frames, ClusterLimits limits) {
        try {
            boolean unused = go.await(DELAY_MILLIS, TimeUnit.MILLISECONDS);
            try (WriteConnection connection = new WriteConnection(file, limits)) {
                return WriteAheadLog.checkpointsMostOf(connection, frames) ? Turn.REMAINDER : Turn.USUAL;
            }
        } catch (SQLException e) {
            if (SqlErrors.isPrimary(e, SqlErrors.IO_ERROR) && !SqlErrors.isDiskFull(e)) {
                failure = e;
            }
        } catch (InterruptedException | RuntimeException | Error e) {
            log.debug("A checkpoint of {} is left to the apply worker", file, e);
        }
        return Turn.REMAINDER;
    }

    /**
     * Whether no checkpoint is running here.
     *
     * @throws SQLException if one could not write. Some systems report a lost write only once, so the next may succeed
     */
    public boolean isIdle() throws SQLException {
        boolean isDone = attempt.isDone();
        SQLException failed = failure;
        if (failed != null) {
            throw failed;
        }
        return isDone;
    }

    /** Waits for a running checkpoint. */
    public void finish() {
        hurry.countDown();
        try {
            attempt.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            log.warn("A checkpoint of {} has not ended within {} s; check the disk", file, TIMEOUT.toSeconds());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void suspend() {
        finish();
    }

    @Override
    public void resume() {
        // Each checkpoint reopens the file.
    }
}
