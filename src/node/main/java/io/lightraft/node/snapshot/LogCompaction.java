package io.lightraft.node.snapshot;

import io.lightraft.node.api.state.StateFile;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Decides when the log is compacted, and up to which entry. An entry may go when the state has it on disk, and no lagging
 * follower is likely to need it ({@link LogRetention}). Owned by the apply worker.
 */
public final class LogCompaction {

    /**
     * The most entries between two attempts to compact. Attempts are spaced out, because syncing the state takes time.
     */
    private static final long MAX_ENTRIES_PER_TRY = 100;

    private static final long BYTES_PER_MARK = 1 << 20;

    /** The total size of the commands applied from startup up to {@code index}. */
    private record Mark(long index, long bytes) {}

    private final LogRetention retention;
    private final StateFile state;
    private final LongSupplier pinnedIndex;
    private final LongConsumer compactLog;
    private final Deque<Mark> marks = new ArrayDeque<>();
    private long compactedIndex;
    private long appliedIndex;
    private final AtomicLong appliedBytes = new AtomicLong();
    private long nextTryIndex;

    /** Entries up to this index are compacted as soon as possible; 0 for none. */
    private long unwantedUpTo;

    private final NavigableSet<Long> dropped = new ConcurrentSkipListSet<>();

    /** Entries after this index are kept for the backup. */
    private volatile long savedIndex = Long.MAX_VALUE;

    private volatile LongSupplier leastAppliedElsewhere = () -> Long.MAX_VALUE;

    /**
     * Starts from the log's current compaction point.
     *
     * @param compactedIndex the index after which the log begins
     * @param pinnedIndex entries after this index are kept for followers that catch up from a snapshot; {@link
     *     Long#MAX_VALUE} when there are none
     * @param compactLog asks the storage worker to delete the entries up to an index
     */
    public LogCompaction(
            LogRetention retention,
            StateFile state,
            long compactedIndex,
            LongSupplier pinnedIndex,
            LongConsumer compactLog) {
        this.retention = retention;
        this.state = state;
        this.compactedIndex = compactedIndex;
        this.pinnedIndex = pinnedIndex;
        this.compactLog = compactLog;
        marks.add(new Mark(compactedIndex, 0));
    }

    public void applied(long index, long bytes) {
        appliedIndex = index;
        long all = appliedBytes.addAndGet(bytes);
        if (all - marks.getLast().bytes() >= BYTES_PER_MARK) {
            marks.add(new Mark(index, all));
        }
    }

    /** Records that a snapshot was installed, and the log now begins after it. */
    public void restarted(long snapshotIndex) {
        appliedIndex = snapshotIndex;
        compactedIndex = snapshotIndex;
        marks.clear();
        marks.add(new Mark(snapshotIndex, appliedBytes.get()));
    }

    /**
     * Marks an entry that no node could apply, so that {@link #compactIfDue} removes it as soon as it can. A follower
     * that lacks the entry must get a snapshot instead.
     */
    public void drop(long index) {
        unwantedUpTo = index;
        dropped.add(index);
    }

    /**
     * Returns the first entry at or after {@code index} that was {@linkplain #drop dropped} since startup, or {@link
     * Long#MAX_VALUE} if there is none. Thread-safe.
     */
    public long droppedFrom(long index) {
        Long next = dropped.ceiling(index);
        return next == null ? Long.MAX_VALUE : next;
    }

    /**
     * Keeps the entries that the backup does not have yet. Thread-safe.
     *
     * @param index the last entry that the backup has; {@link Long#MAX_VALUE} to keep none
     */
    public void keepUnsaved(long index) {
        savedIndex = index;
    }

    /**
     * Keeps the entries that another member lacks, as long as they are {@linkplain StateFile#bytesWorthACopy cheaper than
     * a snapshot}. Followers do it too, as any of them may lead when that member returns.
     */
    public void keepForAbsent(LongSupplier leastAppliedIndex) {
        leastAppliedElsewhere = leastAppliedIndex;
    }

    /** Returns the total size of the commands applied since startup. Thread-safe. */
    public long appliedBytes() {
        return appliedBytes.get();
    }

    /** Compacts the log if it has grown too long, or holds a dropped entry. Called between batches. */
    public void compactIfDue() {
        if (unwantedUpTo > compactedIndex) {
            compact(unwantedUpTo);
        }
        boolean due = appliedIndex - compactedIndex > retention.entries() * 3 / 2
                || appliedBytes.get() - marks.getFirst().bytes() > retention.bytes() * 3 / 2;
        if (due && appliedIndex >= nextTryIndex) {
            nextTryIndex = appliedIndex + Math.min(MAX_ENTRIES_PER_TRY, retention.entries());
            long wanted = Math.max(appliedIndex - retention.entries(), indexOfKept(retention.bytes()));
            compact(Math.min(saved(wanted), replicated(wanted)));
        }
    }

    private long saved(long wanted) {
        return Math.min(wanted, Math.max(savedIndex, indexOfKept(retention.unsavedBytes())));
    }

    private long replicated(long wanted) {
        long elsewhere = leastAppliedElsewhere.getAsLong();
        long allowedBytes = elsewhere < wanted ? Math.min(state.bytesWorthACopy(), retention.pinnedBytes()) : 0;
        if (allowedBytes == 0) {
            return wanted;
        }
        long oldest = Math.max(appliedIndex - retention.pinnedEntries(), indexOfKept(allowedBytes));
        // After a loss of power, a node's log may end a little before the entry that it has applied.
        return Math.min(wanted, Math.max(elsewhere - retention.entries(), oldest));
    }

    private long indexOfKept(long bytes) {
        long index = 0;
        for (Mark mark : marks) {
            if (appliedBytes.get() - mark.bytes() < bytes) {
                break;
            }
            index = mark.index();
        }
        return index;
    }

    private void compact(long wanted) {
        long mostPinned = Math.max(appliedIndex - retention.pinnedEntries(), indexOfKept(retention.pinnedBytes()));
        long target = Math.min(wanted, Math.max(pinnedIndex.getAsLong(), mostPinned));
        if (target > compactedIndex && !state.makeDurable()) {
            target = Math.min(target, state.durableIndex()); // under steady reads, it may never succeed
        }
        if (target > compactedIndex) {
            compactedIndex = target;
            while (marks.size() > 1 && marks.getFirst().index() < target) {
                marks.poll();
            }
            compactLog.accept(target);
        }
    }
}
