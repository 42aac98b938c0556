package io.lightraft.node.snapshot;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.DurationStats;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.state.StateFile;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.node.transport.snapshot.SnapshotSender;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.Snapshot;
import io.lightraft.raft.api.SnapshotMetadata;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes snapshots of this node's state and sends them to followers, on threads of its own: one that makes them, and one
 * for each that is being sent. A snapshot's file is kept while it is the newest one or is being sent. Thread-safe.
 */
public final class Snapshots implements AutoCloseable {

    private static final Logger logger = LoggerFactory.getLogger(Snapshots.class);

    /** The core sends a snapshot within this time after it has asked for one. */
    private static final long UNSENT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    /**
     * The delay before a failed transfer is reported. Without it, a follower with a full disk would keep this node
     * busy.
     */
    private static final long RETRY_MILLIS = 500;

    /** Receives the outcome of background work. Called on the threads of {@link Snapshots}. */
    public interface Listener {

        /** Called when a snapshot is ready for the core to send. */
        default void snapshotMade() {}

        /** Called when a {@link #send} has finished. */
        default void snapshotSent(long to, boolean delivered) {}

        /** Whether the state is known to be wrong, so that no snapshot may be sent. */
        default boolean isStateWrong() {
            return false;
        }

        /** Called when the state should be checked for damage, which copying its pages doesn't notice. */
        default void checkState() {}

        /** Called when a {@link #replaceState} has succeeded. */
        default void stateReplaced() {}

        /** Called when a {@link #replaceState} has failed. The state may be half replaced, so the node can't go on. */
        default void replacementFailed(Throwable fault) {}
    }

    /** Replaces this node's state by the one in a file. */
    public interface SnapshotRestorer {
        void with(Path received) throws IOException, InterruptedException;
    }

    private record SnapshotFile(SnapshotMetadata metadata, Path file) {}

    private final DurationStats durations = new DurationStats();
    private final SnapshotFiles files;
    private final StateFile state;
    private final DurableLog log;
    private final SnapshotSender sender;
    private final ExecutorService maker;
    private final ExecutorService senders;
    private final Set<Long> healing = ConcurrentHashMap.newKeySet();
    private final Map<String, String> failures = new ConcurrentHashMap<>();
    private volatile Listener listener = new Listener() {};

    /** The snapshots being sent, one element per transfer. This and the following fields are guarded by this. */
    private final List<SnapshotFile> transfers = new ArrayList<>();

    private @Nullable SnapshotFile newest;
    private boolean making;
    private long madeAtNanos = System.nanoTime() - UNSENT_TIMEOUT_NANOS;

    /**
     * Creates the snapshot threads of one node.
     *
     * @param sender must be closed by its owner
     */
    public Snapshots(SnapshotFiles files, StateFile state, DurableLog log, SnapshotSender sender, NodeId nodeId) {
        this.files = files;
        this.state = state;
        this.log = log;
        this.sender = sender;
        this.maker = Executors.newSingleThreadExecutor(new DaemonThreads(nodeId, "snapshot"));
        this.senders = Executors.newCachedThreadPool(new DaemonThreads(nodeId, "snapshot-send"));
    }

    public void start(Listener newListener) {
        listener = newListener;
    }

    public StateFile state() {
        return state;
    }

    public SnapshotFiles files() {
        return files;
    }

    /** How long it took to make snapshots. */
    public DurationStats durations() {
        return durations;
    }

    /** Makes a snapshot for a follower that needs one, unless one is being made. */
    public void wanted() {
        synchronized (this) {
            if (making) {
                return;
            }
            making = true;
        }
        submit(maker, () -> {
            boolean made = tryMake() != null;
            synchronized (this) {
                making = false;
                madeAtNanos = made ? System.nanoTime() : madeAtNanos;
            }
            if (made) {
                listener.snapshotMade();
            }
        });
    }

    /** Makes a snapshot, or returns null if that fails. The follower's next response then makes the core ask again. */
    private @Nullable SnapshotMetadata tryMake() {
        String what = "can't create a snapshot";
        try {
            SnapshotMetadata made = make();
            failures.remove(what);
            return made;
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            warnOnce(what, e);
            return null;
        }
    }

    /** Makes a snapshot now. */
    public CompletableFuture<SnapshotMetadata> take() {
        listener.checkState(); // no receiver will
        return runExclusively(this::make);
    }

    private SnapshotMetadata make() throws IOException {
        long start = System.nanoTime();
        SnapshotFile made = files.write("made", unfinished -> {
            StateMachine.AppliedPosition applied = state.copyTo(unfinished);
            SnapshotMetadata metadata = new SnapshotMetadata(applied.confState(), applied.index(), applied.term());
            files.complete(unfinished, files.made(metadata));
            return new SnapshotFile(metadata, files.made(metadata));
        });
        setNewest(made);
        long nanos = System.nanoTime() - start;
        durations.add(nanos);
        logger.info(
                "created a snapshot at index {} ({} bytes) in {} ms",
                made.metadata().index(),
                made.file().toFile().length(),
                nanos / 1_000_000);
        return made.metadata();
    }

    /**
     * Offers a new snapshot to the core, or none, and deletes the previous one if it is unused. Called only on the
     * snapshot thread.
     */
    private void setNewest(@Nullable SnapshotFile made) {
        SnapshotFile before;
        synchronized (this) {
            before = newest;
            newest = made;
        }
        log.setSnapshot(made == null ? Snapshot.EMPTY : new Snapshot(made.metadata(), new byte[0]));
        if (before != null) {
            deleteIfUnused(before);
        }
    }

    /** Stops offering the newest snapshot if it is {@code unusable}. */
    private void withdraw(Predicate<SnapshotFile> unusable) {
        submit(maker, () -> {
            SnapshotFile made;
            synchronized (this) {
                made = newest;
            }
            if (made != null && unusable.test(made)) {
                setNewest(null);
            }
        });
    }

    /** Sends the file of the snapshot that the message names, in the background. */
    public void send(Message.InstallSnapshot message) {
        submit(senders, () -> deliver(message));
    }

    private void deliver(Message.InstallSnapshot message) {
        boolean delivered = false;
        String what = "can't send a snapshot to node " + NodeId.ofRaftId(message.to());
        SnapshotFile made = acquire(message.snapshot().metadata().index());
        try {
            if (listener.isStateWrong()) {
                throw new IOException("this node is in quarantine");
            }
            if (made != null) {
                sender.send(message.to(), message, made.file());
                delivered = true;
                logger.info(
                        "node {} received the snapshot at index {}",
                        NodeId.ofRaftId(message.to()),
                        made.metadata().index());
            }
            failures.remove(what);
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            warnOnce(what, e);
            if (e instanceof SnapshotSender.UnusableException) {
                // The file may be damaged on this disk. A new one is made when the follower asks again.
                withdraw(each -> each.equals(made));
                listener.checkState();
            }
            pause();
        } finally {
            listener.snapshotSent(message.to(), delivered);
            if (made != null) {
                release(made);
            }
        }
    }

    private static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Makes a snapshot for a peer in quarantine and sends it, unless one is on its way there.
     *
     * @param leastIndex an older snapshot is of no use to the peer
     */
    public void heal(long self, long to, long term, long leastIndex) {
        if (!healing.add(to)) {
            return;
        }
        submit(maker, () -> {
            SnapshotMetadata made = tryMake();
            if (made == null || made.index() < leastIndex) {
                healing.remove(to);
                return;
            }
            submit(senders, () -> {
                try {
                    deliver(new Message.InstallSnapshot(self, to, term, new Snapshot(made, new byte[0])));
                } finally {
                    healing.remove(to);
                }
            });
        });
    }

    /** Replaces this node's state, which is wrong, by a received snapshot. Snapshots made of the old one are deleted. */
    public void replaceState(SnapshotMetadata metadata, SnapshotRestorer replacement) {
        runExclusively(() -> {
                    replacement.with(files.received(metadata.index(), metadata.term()));
                    setNewest(null);
                    return metadata.index();
                })
                .whenComplete((index, fault) -> {
                    if (fault == null) {
                        logger.info("this node's database was replaced by the snapshot at index {}", index);
                        listener.stateReplaced();
                    } else {
                        listener.replacementFailed(fault);
                    }
                });
    }

    /** Runs a task while no snapshot is made and the state is not replaced by one. */
    public <T> CompletableFuture<T> runExclusively(Callable<T> task) {
        CompletableFuture<T> future = new CompletableFuture<>();
        submit(maker, () -> {
            try {
                future.complete(task.call());
            } catch (Exception | Error e) {
                future.completeExceptionally(e);
            }
        });
        return future;
    }

    /**
     * Returns the index of the oldest snapshot that is being sent or soon will be. The log must keep all entries after
     * it, for the followers that get it. Returns 0 while a snapshot is being made, as its index is not known yet, and
     * {@link Long#MAX_VALUE} if there is none.
     */
    public synchronized long oldestInUse() {
        if (making) {
            return 0;
        }
        boolean unsent = newest != null && System.nanoTime() - madeAtNanos < UNSENT_TIMEOUT_NANOS;
        return Stream.concat(transfers.stream(), unsent ? Stream.of(newest) : Stream.empty())
                .mapToLong(made -> made.metadata().index())
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Deletes the snapshots older than the log's new compaction point, as the entries that follow them are gone. */
    public void logCompacted(long index) {
        withdraw(made -> made.metadata().index() < index);
        submit(maker, () -> {
            try {
                files.deleteReceivedBefore(index);
            } catch (IOException e) {
                logger.warn("can't clear {}: {}", files.directory(), e.getMessage());
            }
        });
    }

    /** Returns the snapshot at this index, and keeps its file until {@link #release}. Null if there is none. */
    private synchronized @Nullable SnapshotFile acquire(long index) {
        SnapshotFile found = Stream.concat(Stream.ofNullable(newest), transfers.stream())
                .filter(made -> made.metadata().index() == index)
                .findFirst()
                .orElse(null);
        if (found != null) {
            transfers.add(found);
        }
        return found;
    }

    private void release(SnapshotFile made) {
        synchronized (this) {
            transfers.remove(made);
        }
        deleteIfUnused(made);
    }

    /**
     * Deletes a snapshot's file unless it is in use. Deleting a large file is slow and {@link #wanted} must not wait,
     * so that happens outside the lock. The file is renamed first, as a new snapshot may take its name meanwhile.
     */
    private void deleteIfUnused(SnapshotFile made) {
        try {
            Path unused;
            synchronized (this) {
                if (made.equals(newest) || transfers.contains(made)) {
                    return;
                }
                unused = files.setAside(made.file());
            }
            files.delete(unused);
        } catch (IOException e) {
            logger.warn("can't delete {}: {}", made.file(), e.getMessage());
        }
    }

    /** Logs a repeated failure only once, until its reason changes. */
    private void warnOnce(String what, Throwable e) {
        String reason = String.valueOf(e.getMessage());
        if (!reason.equals(failures.put(what, reason))) {
            logger.warn("{}; will keep retrying: {}", what, reason);
        }
    }

    private static void submit(ExecutorService executor, Runnable task) {
        try {
            executor.execute(task);
        } catch (RejectedExecutionException closing) {
            // The node stops, and needs no snapshot any more.
        }
    }

    @Override
    public void close() {
        maker.shutdownNow();
        senders.shutdownNow();
    }
}
