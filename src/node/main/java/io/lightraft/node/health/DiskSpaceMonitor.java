package io.lightraft.node.health;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.Disks;
import io.lightraft.common.NodeId;
import io.lightraft.common.RepeatedTask;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the free space of a node's disk several times a second. It has a thread of its own, as the check hangs if the disk
 * does. The space that is kept free is for votes, elections, and writes that have begun.
 */
public final class DiskSpaceMonitor implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(DiskSpaceMonitor.class);
    private static final long INTERVAL_MILLIS = 200;
    private static final long MIB = 1 << 20;

    private final ScheduledExecutorService thread;
    private final List<Path> directories;
    private final long minFreeBytes;
    private final LongSupplier reusableBytes;
    private final Consumer<Throwable> lost;
    private final Consumer<@Nullable String> lowOnDisk;
    private boolean low;
    private boolean warned;

    /**
     * Creates a monitor, which runs after {@link #start}.
     *
     * @param directories existing directories, on one disk or several; the fullest disk counts
     * @param minFreeBytes how much space should be free; 0 for no check
     * @param reusableBytes the free space within the database; see {@link Disks#isShort}
     * @param lost called when a directory has disappeared
     * @param lowOnDisk called with a description when less space is free, and with null when there is enough again
     */
    public DiskSpaceMonitor(
            NodeId nodeId,
            List<Path> directories,
            long minFreeBytes,
            LongSupplier reusableBytes,
            Consumer<Throwable> lost,
            Consumer<@Nullable String> lowOnDisk) {
        this.thread = Executors.newSingleThreadScheduledExecutor(new DaemonThreads(nodeId, "disk-space"));
        this.directories = List.copyOf(directories);
        this.minFreeBytes = minFreeBytes;
        this.reusableBytes = reusableBytes;
        this.lost = lost;
        this.lowOnDisk = lowOnDisk;
    }

    public void start() {
        if (minFreeBytes > 0) {
            RepeatedTask.start(thread, this::check, 0, INTERVAL_MILLIS);
        }
    }

    @Override
    public void close() {
        thread.shutdown();
    }

    private void check() {
        long free = Long.MAX_VALUE;
        Path fullest = directories.get(0);
        for (Path directory : directories) {
            try {
                long usable = Disks.freeBytes(directory);
                fullest = usable < free ? directory : fullest;
                free = Math.min(free, usable);
            } catch (NoSuchFileException e) {
                // Writes acknowledged from now on would be lost when the process ends.
                lost.accept(new IllegalStateException(
                        directory + " was deleted while this node was running. Restart the node: it gets its"
                                + " data from the other nodes, if there are any",
                        e));
                return;
            } catch (IOException e) {
                warnOnce(e);
                return;
            }
        }
        boolean isShort = Disks.isShort(free, minFreeBytes, reusableBytes);
        if (isShort == low) {
            return;
        }
        low = isShort;
        String shortage =
                "disk full: less than " + minFreeBytes / MIB + " MiB (minFreeBytes) are free on the disk of " + fullest;
        lowOnDisk.accept(low ? shortage : null);
    }

    private void warnOnce(IOException e) {
        if (!warned) {
            warned = true;
            log.warn("Can't determine the free disk space: {}", e.toString());
        }
    }
}
