package io.lightraft.node.storage;

import io.lightraft.common.DaemonThreads;
import io.lightraft.node.storage.segment.DiskFullException;
import io.lightraft.node.storage.segment.DurableState;
import io.lightraft.node.storage.segment.LogBatch;
import io.lightraft.node.storage.segment.LogFiles;
import io.lightraft.node.storage.segment.LogIdentity;
import io.lightraft.node.storage.segment.LogPoint;
import io.lightraft.node.storage.segment.Receipt;
import io.lightraft.node.storage.segment.SegmentStore;
import io.lightraft.node.storage.segment.SegmentWriter;
import io.lightraft.node.storage.segment.StorageException;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.HardState;
import io.lightraft.raft.api.Snapshot;
import io.lightraft.raft.api.SnapshotMetadata;
import io.lightraft.raft.log.LogEnd;
import io.lightraft.raft.log.LogStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The log of one node: entries and hard state in segment files, made durable in batches of one write and one fsync.
 *
 * <p>{@link #append}, {@link #installSnapshot}, {@link #compactTo} and {@link #sync} are for the storage thread, and
 * the {@link LogStorage} methods are for the raft loop. Appended entries are visible to readers at once, before they
 * are durable: the core keeps such entries itself until they are acknowledged, so it reads the same ones either way. A
 * third thread, the log's own, loads entries that are no longer in memory, allocates the next segment and deletes old
 * ones.
 *
 * <p>None of these threads may be interrupted while it uses the log: the JDK closes a file when a thread that uses it
 * is interrupted.
 */
public final class DurableLog implements LogStorage, AutoCloseable {

    private final DurableLogOptions options;
    private final SegmentStore store;
    private final LogMemory memory;
    private final SegmentWriter writer;
    private final EntryLoader loader;
    private final Executor maintenance;
    private final HardState initialHardState;
    private final Optional<LogEnd> endBeforeDamage;
    private final LogBatch batch = new LogBatch();

    /** The state on disk. The next batch makes it equal to {@code hardState} and {@code memory}. */
    private DurableState durable;

    private HardState hardState;
    private boolean deletionDue;
    private volatile LogListener listener = new LogListener() {};

    /** The failure that has stopped all writing; null while the log works. */
    private volatile StorageException.@Nullable Failed failure;

    private DurableLog(
            SegmentStore store, LogRecovery.Result recovered, DurableLogOptions options, Executor maintenance) {
        this.options = options;
        this.store = store;
        this.memory = recovered.memory();
        this.writer = recovered.writer();
        this.maintenance = maintenance;
        this.loader = new EntryLoader(memory, store, options.loadBytes(), maintenance);
        this.durable = recovered.state();
        this.initialHardState = durable.hardState();
        this.endBeforeDamage = recovered.endBeforeDamage();
        this.hardState = durable.hardState();
    }

    /**
     * Opens the log in {@code directory}, or creates it. Reads all of it, and cuts off a torn or damaged last batch.
     *
     * @throws StorageException.InUse when the directory is locked
     * @throws StorageException.Foreign when it holds the log of another node or cluster
     * @throws StorageException.UnknownFormat when a newer version has written it
     * @throws StorageException.Damaged when anything else is missing or altered
     * @throws StorageException.Failed when the disk is full or does not work
     */
    public static DurableLog open(Path directory, LogIdentity identity, DurableLogOptions options) {
        ThreadPoolExecutor maintenance = new ThreadPoolExecutor(
                1,
                1,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                DaemonThreads.named("log-" + identity.nodeId()),
                new ThreadPoolExecutor.DiscardPolicy());
        maintenance.allowCoreThreadTimeOut(true);
        return open(DiskFiles.open(directory), identity, options, maintenance);
    }

    /** Opens the log for a single-threaded command. Entries that are not in memory are loaded on the calling thread. */
    public static DurableLog openOffline(Path directory, LogIdentity identity) {
        return open(DiskFiles.open(directory), identity, DurableLogOptions.DEFAULTS, Runnable::run);
    }

    /**
     * Opens the log on the given file system. Closing the log closes the file system too.
     *
     * @param maintenance runs loads, preparations and deletions, one at a time; shut down by {@link #close} if it is an
     *     {@link ExecutorService}
     */
    public static DurableLog open(
            LogFiles files, LogIdentity identity, DurableLogOptions options, Executor maintenance) {
        SegmentStore store = new SegmentStore(files, options.segmentBytes());
        try {
            LogRecovery.Result recovered = new LogRecovery(store, identity, options).run();
            return new DurableLog(store, recovered, options, maintenance);
        } catch (IOException e) {
            closeQuietly(store);
            throw StorageException.Failed.of("can't open the log in " + files.describe(""), e);
        } catch (RuntimeException | Error e) {
            closeQuietly(store);
            throw e;
        }
    }

    /** Sets the listener. Call this before anything else uses the log. */
    public void listen(LogListener newListener) {
        listener = newListener;
    }

    /**
     * Adds to the batch that the next {@link #sync} makes durable. The entries replace whatever the log holds from the
     * first one's index on.
     *
     * @param hardStateOrEmpty the new hard state, or {@link HardState#EMPTY} if it has not changed
     * @throws IllegalArgumentException if the entries leave a gap or overwrite compacted ones; nothing has changed then
     * @throws StorageException.Failed as in {@link #sync}, because a batch that grows too large is written in parts
     */
    public void append(HardState hardStateOrEmpty, List<Entry> entries) {
        requireAlive();
        memory.requireFits(entries);
        if (hardStateOrEmpty.isEmpty()) {
            appendEntries(entries);
        } else if (batch.frameBytesWith(entries) <= options.batchBytes()) {
            setHardState(hardStateOrEmpty);
            appendEntries(entries);
        } else {
            // A crash may come between the parts. Term and vote must be on disk no later than the entries, and the
            // commit index no earlier: it would point past the log, or at entries that were about to be replaced.
            setHardState(new HardState(hardStateOrEmpty.term(), hardStateOrEmpty.vote(), hardState.commit()));
            appendEntries(entries);
            setHardState(hardStateOrEmpty);
        }
    }

    private void setHardState(HardState state) {
        hardState = state;
        batch.hardState(state);
    }

    private void appendEntries(List<Entry> entries) {
        for (Entry entry : entries) {
            if (!batch.isEmpty() && batch.frameBytes() + (long) entry.data().length > options.batchBytes()) {
                flush();
            }
            memory.append(entry);
            batch.entry(entry);
        }
    }

    /**
     * Makes all that was appended since the last call durable: one write and one fsync.
     *
     * <p>With a full disk it waits as long as {@link LogListener#awaitDiskSpace} wants to.
     *
     * @throws StorageException.Failed when that failed. It is not retried: what is on disk is unknown until the log is
     *     opened again, and until then nothing more can be appended
     */
    public void sync() {
        requireAlive();
        if (!batch.isEmpty()) {
            flush();
            maintain();
        }
    }

    /** Returns the total size of the log's files on disk. Thread-safe. */
    public long fileBytes() {
        return store.all().stream()
                .mapToLong(segment -> segment.header().fileBytes())
                .sum();
    }

    private void flush() {
        try {
            long location = write();
            if (batch.firstIndex() != 0) {
                memory.written(batch.firstIndex(), batch.lastIndex(), location);
            }
            durable = new DurableState(hardState, memory.compacted(), memory.last());
            store.receipts().write(new Receipt(writer.lastBatch(), durable));
            batch.clear();
        } catch (IOException | RuntimeException | Error e) {
            StorageException.Failed reason = StorageException.Failed.of("can't write the log in " + directory(), e);
            failure = reason;
            throw reason;
        }
    }

    private long write() throws IOException {
        boolean waited = false;
        while (true) {
            try {
                long location = writer.write(batch, durable);
                if (waited) {
                    listener.diskSpaceFound();
                }
                return location;
            } catch (DiskFullException full) {
                if (!listener.awaitDiskSpace(
                        "disk full: not enough space for the next log segment in " + directory(), !waited)) {
                    throw full;
                }
                waited = true;
            }
        }
    }

    /**
     * Restarts the log after a snapshot, and raises the hard state's term to at least the snapshot's. Part of the
     * batch, like {@link #append}.
     */
    public void installSnapshot(SnapshotMetadata metadata) {
        requireAlive();
        if (hardState.term() < metadata.term()) {
            // Otherwise a crash right after this would leave a node whose term is lower than that of its own log.
            setHardState(new HardState(metadata.term(), 0, hardState.commit()));
        }
        LogPoint point = new LogPoint(metadata.index(), metadata.term());
        batch.restart(point);
        memory.restart(point);
        deletionDue = true;
    }

    /**
     * Discards the entries up to {@code index}; readers no longer see them. Part of the batch, like {@link #append}:
     * files that are no longer needed are deleted after the next {@link #sync}. Does nothing if the index is already
     * compacted.
     *
     * @throws IllegalArgumentException if the index is after the last entry
     */
    public void compactTo(long index) {
        requireAlive();
        if (index <= memory.compacted().index()) {
            return;
        }
        LogPoint point = new LogPoint(index, memory.term(index));
        batch.compaction(point);
        memory.compact(point);
        deletionDue = true;
    }

    /** Sets the snapshot that {@link #snapshot} returns from now on. Thread-safe. */
    public void setSnapshot(Snapshot snapshot) {
        memory.setSnapshot(snapshot);
    }

    @Override
    public HardState initialHardState() {
        return initialHardState;
    }

    @Override
    public Optional<LogEnd> endBeforeDamage() {
        return endBeforeDamage;
    }

    /** Whether this entry may have been in a damaged batch that was cut off. */
    public boolean hasLost(long index, long term) {
        LogPoint entry = new LogPoint(index, term);
        return index >= firstIndex()
                && !memory.has(entry)
                && endBeforeDamage.filter(end -> end.isAtLeast(entry.asEnd())).isPresent();
    }

    @Override
    public long firstIndex() {
        return memory.compacted().index() + 1;
    }

    @Override
    public long lastIndex() {
        return memory.lastIndex();
    }

    @Override
    public long term(long index) {
        return memory.term(index);
    }

    /**
     * Returns entries as {@link LogStorage#entries} does, but stops at the first one that is not in memory, and starts
     * loading it. Returns at least one entry, or throws.
     */
    @Override
    public List<Entry> entries(long low, long high, long maxBytes) {
        LogMemory.Lookup found = memory.find(low, high, maxBytes);
        if (found.missing() != 0) {
            loader.request(found.missing(), listener);
            if (found.entries().isEmpty()) {
                throw new TemporarilyUnavailableException("entry " + low + " is being loaded from disk");
            }
        }
        return found.entries();
    }

    /**
     * Returns entries for callers other than the raft loop. Waits for the disk, and doesn't evict entries that are in
     * memory for followers. May be called on any thread that is never interrupted.
     *
     * @param high the exclusive end; at most one past a committed entry
     * @throws CompactedException if the first entry was compacted
     * @throws IOException if the entries can't be read, possibly because of damage; the listener is not told
     */
    public List<Entry> read(long low, long high, long maxBytes) throws IOException {
        List<Entry> inMemory = memory.find(low, high, maxBytes).entries();
        LogMemory.FrameLocation place = memory.locate(low);
        if (!inMemory.isEmpty() || place == null) {
            return inMemory;
        }
        try {
            return loader.read(low, place, high, maxBytes);
        } catch (IOException | RuntimeException e) {
            memory.find(low, low + 1, 0); // throws if the entry was compacted meanwhile
            throw e instanceof IOException io ? io : new IOException(e.getMessage(), e);
        }
    }

    @Override
    public Snapshot snapshot() {
        try {
            return memory.snapshot();
        } catch (TemporarilyUnavailableException none) {
            listener.snapshotWanted();
            throw none;
        }
    }

    /**
     * Closes the log; what was not synced may be lost. Call it on the storage thread, or on any thread after that one
     * has ended. Closing twice is harmless.
     */
    @Override
    public void close() {
        if (failure == null) {
            failure = new StorageException.Failed("the log in " + directory() + " is closed", null);
        }
        if (maintenance instanceof ExecutorService executor) {
            executor.shutdown();
            try {
                executor.awaitTermination(10, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        closeQuietly(store);
    }

    /**
     * Prepares the next segment and deletes old ones. Called between batches only: a file may be deleted once what replaces
     * it is durable.
     */
    private void maintain() {
        if (deletionDue) {
            deletionDue = false;
            long needed = Math.min(memory.oldestNeededSegment(), writer.tailNumber());
            maintenance.execute(() -> store.deleteBefore(needed));
        }
        if (writer.isHalfFull() && store.claimPreparation()) {
            maintenance.execute(store::prepare);
        }
    }

    private String directory() {
        return store.files().describe("");
    }

    private void requireAlive() {
        StorageException.Failed reason = failure;
        if (reason != null) {
            throw reason;
        }
    }

    private static void closeQuietly(SegmentStore store) {
        try {
            store.close();
        } catch (IOException e) {
            // Harmless: everything that was acknowledged is already synced.
        }
    }
}
