package io.lightraft.node;

import io.lightraft.common.FileSizes;
import io.lightraft.node.snapshot.LogCompaction;
import io.lightraft.node.snapshot.SnapshotFiles;
import io.lightraft.node.snapshot.Snapshots;
import io.lightraft.raft.api.SnapshotMetadata;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Makes snapshots, and rewrites the database file without free space, when an operator asks for it. Thread-safe. */
public final class Maintenance {

    private final Snapshots snapshots;
    private final LogCompaction compaction;
    private final ApplyWorker<?> apply;
    private final Consumer<Throwable> fail;

    /**
     * Creates the maintenance operations of one replica.
     *
     * @param fail stops the node
     */
    Maintenance(Snapshots snapshots, LogCompaction compaction, ApplyWorker<?> apply, Consumer<Throwable> fail) {
        this.snapshots = snapshots;
        this.compaction = compaction;
        this.apply = apply;
        this.fail = fail;
    }

    /**
     * Makes a snapshot of this node's state now. The log is not compacted, or a follower that lags by a few entries
     * would need the whole snapshot.
     *
     * @return the snapshot's index; fails when it can't be made, or not within the timeout
     */
    public CompletableFuture<Long> takeSnapshot(Duration timeout) {
        return snapshots.take().thenApply(SnapshotMetadata::index).orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /**
     * Frees the disk space of deleted rows, by replacing this node's file with a fresh one. This node applies nothing
     * meanwhile, so don't run it on all nodes at once.
     *
     * @return the file's size before and after; fails when it can't be done, or not within the timeout
     */
    public CompletableFuture<FileSizes> rewriteFile(Duration timeout) {
        return snapshots
                .runExclusively(() -> apply.runBetween(this::rewriteFile))
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private FileSizes rewriteFile() throws IOException {
        SnapshotFiles files = snapshots.files();
        Path rewritten = files.directory().resolve("rewritten");
        FileSizes sizes = files.write("rewritten", unfinished -> {
            long before = snapshots.state().rewriteTo(unfinished);
            files.complete(unfinished, rewritten);
            return new FileSizes(before, rewritten.toFile().length());
        });
        try {
            snapshots.state().replaceWith(rewritten);
        } catch (IOException | RuntimeException e) {
            // The state may be half replaced.
            fail.accept(e);
            throw e;
        }
        return sizes;
    }

    /** Keeps the log entries after {@code savedIndex} for the backup. See {@link LogCompaction#keepUnsaved}. */
    public void keepUnsaved(long savedIndex) {
        compaction.keepUnsaved(savedIndex);
    }

    /**
     * Returns the first entry from {@code index} on that was applied as a failed write. See {@link
     * LogCompaction#droppedFrom}.
     */
    public long failedFrom(long index) {
        return compaction.droppedFrom(index);
    }

    /** Returns the total size of the commands applied since the node started. */
    public long appliedBytes() {
        return compaction.appliedBytes();
    }
}
