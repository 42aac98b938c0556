package io.lightraft.raft.log;

import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.Snapshot;
import java.util.ArrayList;
import java.util.List;

/**
 * The end of the log that the storage has not confirmed yet, and a snapshot on its way into it.
 *
 * <pre>
 *   storage      1 2 3 4 5 6
 *   entries              5 6 7 8 9
 *                        |     |
 *                   offset     offsetInProgress
 * </pre>
 *
 * <p>Here 5 to 7 are being written, and 8 and 9 go out with the next {@code Ready}. The storage's 5 and 6 are either
 * the same entries, not acknowledged yet, or older ones that these replace. So reads from {@code offset} on are
 * answered here.
 */
public final class UnstableLog {

    private List<Entry> entries = new ArrayList<>();

    /** The index of {@code entries.get(0)}, or where it will be. */
    private long offset;

    /** Entries below this index were handed out to be written; {@code offset <= offsetInProgress}. */
    private long offsetInProgress;

    private Snapshot snapshot = Snapshot.EMPTY;
    private boolean snapshotInProgress;

    UnstableLog(long offset) {
        this.offset = offset;
        this.offsetInProgress = offset;
    }

    long offset() {
        return offset;
    }

    public boolean hasEntries() {
        return !entries.isEmpty();
    }

    /** The snapshot to be installed or being installed; empty when there is none. */
    Snapshot snapshot() {
        return snapshot;
    }

    /** The last index, or -1 when there is neither an entry nor a snapshot. */
    long lastIndex() {
        if (!entries.isEmpty()) {
            return offset + entries.size() - 1;
        }
        return snapshot.isEmpty() ? -1 : snapshot.metadata().index();
    }

    /** The term at an index, or {@link RaftLog#UNKNOWN_TERM} when it is not here. */
    long termAt(long index) {
        if (index >= offset) {
            return index < offset + entries.size()
                    ? entries.get((int) (index - offset)).term()
                    : RaftLog.UNKNOWN_TERM;
        }
        boolean isSnapshot = !snapshot.isEmpty() && snapshot.metadata().index() == index;
        return isSnapshot ? snapshot.metadata().term() : RaftLog.UNKNOWN_TERM;
    }

    /** A copy of the entries from {@code low} (inclusive) to {@code high} (exclusive), which must be here. */
    List<Entry> slice(long low, long high) {
        Invariant.check(
                offset <= low && low <= high && high <= offset + entries.size(),
                "unpersisted log entries [",
                low,
                ", ",
                high,
                ") are outside the range [",
                offset,
                ", ",
                offset + entries.size(),
                ")");
        return List.copyOf(entries.subList((int) (low - offset), (int) (high - offset)));
    }

    public boolean hasNextEntries() {
        return offset + entries.size() > offsetInProgress;
    }

    /** Returns the entries that the storage has to write next. */
    public List<Entry> nextEntries() {
        return slice(offsetInProgress, offset + entries.size());
    }

    /** Returns the snapshot that the storage has to install next; empty if there is none. */
    public Snapshot nextSnapshot() {
        return snapshotInProgress ? Snapshot.EMPTY : snapshot;
    }

    /** Records that all entries and the snapshot were handed to the storage. */
    public void acceptInProgress() {
        offsetInProgress = offset + entries.size();
        snapshotInProgress = !snapshot.isEmpty();
    }

    /**
     * Records that the storage has all entries up to this one. Ignored if the entry was replaced since: the write that
     * replaces it is acknowledged later.
     */
    public void stableTo(long index, long term) {
        if (index < offset || termAt(index) != term) {
            return;
        }
        entries.subList(0, (int) (index + 1 - offset)).clear();
        offset = index + 1;
        offsetInProgress = Math.max(offsetInProgress, offset);
    }

    public void stableSnapshotTo(long index) {
        if (snapshot.metadata().index() == index) {
            snapshot = Snapshot.EMPTY;
            snapshotInProgress = false;
        }
    }

    /** Drops all entries, and continues from the snapshot. */
    void restore(Snapshot next) {
        offset = next.metadata().index() + 1;
        offsetInProgress = offset;
        entries = new ArrayList<>();
        snapshot = next;
        snapshotInProgress = false;
    }

    /** Drops the entries at and after the index of the first new one, then appends the new ones. */
    void truncateAndAppend(List<Entry> more) {
        long from = more.get(0).index();
        if (from <= offset) {
            entries = new ArrayList<>(more);
            offset = from;
            offsetInProgress = from;
            return;
        }
        Invariant.check(from <= offset + entries.size(), "append at ", from, " leaves a gap after ", lastIndex());
        entries.subList((int) (from - offset), entries.size()).clear();
        entries.addAll(more);
        offsetInProgress = Math.min(offsetInProgress, from);
    }
}
