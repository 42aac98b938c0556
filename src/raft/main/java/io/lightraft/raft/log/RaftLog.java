package io.lightraft.raft.log;

import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.EntryType;
import io.lightraft.raft.api.Snapshot;
import java.util.ArrayList;
import java.util.List;

/**
 * The log as the core sees it: the stored entries, followed by those that are not stored yet.
 *
 * <pre>{@code
 *   1 2 3 4 5 6 7 8 9
 *       |   |     |   applied <= applying <= committed <= lastIndex
 *       |   |     committed: a majority has it (Raft, figure 2: commitIndex)
 *       |   applying: handed out to be applied
 *       applied: in the state machine (lastApplied)
 * }</pre>
 */
public final class RaftLog {

    private static final String SET_BACK =
            ". A disk lost acknowledged writes, or was restored from an old copy. Find the node that has all data,"
                    + " stop the others, and see docs/recovery.md";

    /** Stands for the term of an entry that is compacted, or not there yet. */
    public static final long UNKNOWN_TERM = -1;

    /** The end of the log that is not on disk yet. */
    public final UnstableLog unstable;

    private final LogStorage storage;

    /** Whether committed entries may be applied before this node has them on disk. */
    private final boolean applyUnstable;

    private final long maxApplyingBytes;
    private long committed;
    private long applying;
    private long applied;
    private long applyingBytes;

    /** The byte limit is reached. No more entries are handed out until some are applied. */
    private boolean applyLimitReached;

    /** The storage did not have the next entries in memory. None are handed out until {@link #retry}. */
    private boolean applyBlocked;

    /** The caller has paused applying with {@link #pauseApplying}. */
    private boolean applyPaused;

    public RaftLog(LogStorage storage, long maxApplyingBytes, boolean applyUnstable) {
        this.storage = storage;
        this.maxApplyingBytes = maxApplyingBytes;
        this.applyUnstable = applyUnstable;
        unstable = new UnstableLog(storage.lastIndex() + 1);
        committed = storage.firstIndex() - 1;
        applying = committed;
        applied = committed;
    }

    /**
     * Restores the commit and applied indexes after a restart. Applied entries count as committed, even if the commit
     * index on disk is older.
     */
    public void start(long knownCommit, long appliedIndex) {
        long commit = Math.max(Math.max(knownCommit, appliedIndex), committed);
        Invariant.check(commit <= lastIndex(), "commit index ", commit, " is beyond the last log index ", lastIndex());
        committed = commit;
        if (appliedIndex > 0) {
            appliedTo(appliedIndex, 0);
        }
    }

    public long firstIndex() {
        Snapshot snapshot = unstable.snapshot();
        return snapshot.isEmpty() ? storage.firstIndex() : snapshot.metadata().index() + 1;
    }

    public long lastIndex() {
        long last = unstable.lastIndex();
        return last == -1 ? storage.lastIndex() : last;
    }

    public long lastTerm() {
        long term = termAt(lastIndex());
        Invariant.check(term != UNKNOWN_TERM, "the term of the last log entry (", lastIndex(), ") is unknown");
        return term;
    }

    /** The term of the entry at {@code index}, or {@link #UNKNOWN_TERM}. */
    public long termAt(long index) {
        long term = unstable.termAt(index);
        if (term != UNKNOWN_TERM) {
            return term;
        }
        // The compaction point has no entry any more, but its term is kept, to match appends against.
        if (index + 1 < firstIndex() || index > lastIndex()) {
            return UNKNOWN_TERM;
        }
        try {
            return storage.term(index);
        } catch (LogStorage.CompactedException e) { // the storage thread has just compacted it
            return UNKNOWN_TERM;
        }
    }

    public boolean matches(long index, long term) {
        return termAt(index) == term;
    }

    /**
     * Checks an index that a follower acknowledged. It can't be beyond the leader's log, unless the leader's disk lost
     * something.
     */
    public void checkAcknowledged(long index, long follower) {
        Invariant.check(
                index <= lastIndex(),
                "node ",
                follower - 1,
                " has committed entries up to ",
                index,
                ", but the log of this node, the leader, ends at ",
                lastIndex(),
                SET_BACK);
    }

    /**
     * Checks that an entry of the leader's log does not conflict with one that is committed here. It can only conflict
     * if a disk has lost what it had acknowledged.
     */
    public void checkCommitted(long index, long term) {
        long here = index > committed ? UNKNOWN_TERM : termAt(index);
        Invariant.check(
                here == UNKNOWN_TERM || here == term,
                "the entry at ",
                index,
                " is committed here with term ",
                here,
                ", and the leader has one of term ",
                term,
                SET_BACK);
    }

    /** Whether a log with this last index and term is at least as up to date as this one (Raft §5.4.1). */
    public boolean isUpToDate(long otherLastIndex, long otherLastTerm) {
        long term = lastTerm();
        return otherLastTerm > term || (otherLastTerm == term && otherLastIndex >= lastIndex());
    }

    /** Appends entries after the last one, or replaces uncommitted entries with them. */
    public void append(List<Entry> entries) {
        if (entries.isEmpty()) {
            return;
        }
        long first = entries.get(0).index();
        Invariant.check(first > committed, "append at ", first, " would change committed entries up to ", committed);
        unstable.truncateAndAppend(entries);
    }

    /**
     * Handles AppendEntries on a follower (Raft, figure 2). Entries that are already here are left alone, so an old
     * message never truncates what a newer one brought.
     *
     * @return the index up to which this log is now verified to match the sender's, or -1 on a mismatch
     */
    public long maybeAppend(long prevIndex, long prevTerm, List<Entry> entries, long leaderCommit) {
        if (!matches(prevIndex, prevTerm)) {
            return -1;
        }
        int known = 0;
        while (known < entries.size()
                && matches(entries.get(known).index(), entries.get(known).term())) {
            known++;
        }
        append(entries.subList(known, entries.size()));
        long checked = prevIndex + entries.size();
        commitTo(Math.min(leaderCommit, checked));
        return checked;
    }

    /**
     * Returns the highest index, at most {@code index}, at which this log may match another one that has {@code term}
     * there. Terms never decrease along a log, so this log's entries of a higher term can't be in the other. Compacted
     * entries may match. Follower and leader both use it when an append is rejected, so that one round skips whole
     * terms:
     *
     * <pre>
     *   index       1 2 3 4 5 6 7 8
     *   leader      1 1 1 4 4 4 5 5    sends 8, after 7 of term 5
     *   follower    1 1 1 2 2 3        rejects; hint: 6 of term 3, the end of its log
     *                                  the leader skips its entries of term 4: next probe after 3, which matches
     *
     *   leader      1 1 2 2 5          sends 5, after 4 of term 2
     *   follower    1 1 3 3 3 3        rejects; skips its entries of term 3; hint: 2 of term 1, which matches
     * </pre>
     */
    public long findConflictByTerm(long index, long term) {
        long guess = index;
        while (guess > 0 && termAt(guess) > term) {
            guess--;
        }
        return guess;
    }

    public void commitTo(long index) {
        if (index > committed) {
            Invariant.check(
                    index <= lastIndex(),
                    "commit index ",
                    index,
                    " is beyond the last log index ",
                    lastIndex(),
                    ": this node has lost acknowledged entries, perhaps because its data was restored from an older"
                            + " copy. Delete its data and restart it");
            committed = index;
        }
    }

    /**
     * Commits up to the entry with this index and term, if the log has it.
     *
     * @return whether the commit index advanced
     */
    public boolean learnCommit(long index, long term) {
        boolean isNew = index > committed && matches(index, term);
        if (isNew) {
            commitTo(index);
        }
        return isNew;
    }

    /** Commits up to an index that a majority has, but only if that entry is of the leader's own term (Raft §5.4.2). */
    public boolean maybeCommit(long index, long leaderTerm) {
        if (index <= committed || !matches(index, leaderTerm)) {
            return false;
        }
        commitTo(index);
        return true;
    }

    /**
     * Returns the entries starting at {@code from}, up to {@code maxBytes} but at least one. Empty if {@code from} is
     * past the end of the log.
     *
     * @throws LogStorage.CompactedException when they are no longer there
     * @throws LogStorage.TemporarilyUnavailableException when they are not in memory right now
     */
    public List<Entry> entries(long from, long maxBytes) {
        return from > lastIndex() ? List.of() : slice(from, lastIndex() + 1, maxBytes);
    }

    /** Returns all unapplied entries up to an index, or none if some are not in memory or they exceed the size. */
    public List<Entry> unappliedUpTo(long index, long maxBytes) {
        if (index <= applied || index > lastIndex()) {
            return List.of();
        }
        try {
            List<Entry> entries = slice(applied + 1, index + 1, maxBytes);
            boolean areAll = entries.size() == index - applied && EntrySizes.payloadBytes(entries) <= maxBytes;
            return areAll ? List.copyOf(entries) : List.of();
        } catch (LogStorage.CompactedException | LogStorage.TemporarilyUnavailableException e) {
            return List.of();
        }
    }

    /** Like {@link #entries}, but only up to {@code high} (exclusive). */
    List<Entry> slice(long low, long high, long maxBytes) {
        Invariant.check(low <= high && high <= lastIndex() + 1, "log range [", low, ", ", high, ") is out of bounds");
        if (low < firstIndex()) {
            throw new LogStorage.CompactedException("entry " + low + " was compacted");
        }
        long offset = unstable.offset();
        if (low >= offset) {
            return EntrySizes.limit(unstable.slice(low, high), maxBytes);
        }
        long storedEnd = Math.min(high, offset);
        List<Entry> stored = storage.entries(low, storedEnd, maxBytes);
        if (high <= offset || stored.size() < storedEnd - low) {
            return EntrySizes.limit(stored, maxBytes);
        }
        List<Entry> all = new ArrayList<>(stored);
        all.addAll(unstable.slice(offset, high));
        return EntrySizes.limit(all, maxBytes);
    }

    /**
     * Returns the unapplied membership changes up to {@code high} (exclusive), in order. Compacted entries count as
     * applied, even if the core hasn't been told yet.
     *
     * @throws LogStorage.TemporarilyUnavailableException when some of the entries are not in memory right now
     */
    public List<Entry> unappliedConfChanges(long high) {
        List<Entry> changes = new ArrayList<>();
        long next = applied + 1;
        while (next < high) {
            try {
                List<Entry> page = slice(next, high, maxApplyingBytes);
                page.stream().filter(entry -> entry.type() != EntryType.NORMAL).forEach(changes::add);
                next += page.size();
            } catch (LogStorage.CompactedException e) {
                next = firstIndex();
            }
        }
        return changes;
    }

    /** Returns the snapshot for a follower that needs entries before {@link #firstIndex}. */
    public Snapshot snapshot() {
        Snapshot pending = unstable.snapshot();
        return pending.isEmpty() ? storage.snapshot() : pending;
    }

    public void restore(Snapshot snapshot) {
        committed = snapshot.metadata().index();
        unstable.restore(snapshot);
    }

    public boolean hasNextCommitted() {
        return !applyLimitReached
                && !applyBlocked
                && !applyPaused
                && !hasPendingSnapshot()
                && applying < maxAppliableIndex();
    }

    /** Returns the next entries to apply. Empty if there are none, or if they are not in memory right now. */
    public List<Entry> nextCommitted() {
        if (!hasNextCommitted()) {
            return List.of();
        }
        try {
            return slice(applying + 1, maxAppliableIndex() + 1, maxApplyingBytes - applyingBytes);
        } catch (LogStorage.TemporarilyUnavailableException e) {
            applyBlocked = true;
            return List.of();
        }
    }

    /** Whether entries were handed out that are not applied yet. */
    public boolean isApplying() {
        return applying > applied;
    }

    /** Makes the unapplied entries available to be handed out again. */
    public void applyAgain() {
        applying = applied;
        applyingBytes = 0;
        applyLimitReached = false;
    }

    public void pauseApplying(boolean paused) {
        applyPaused = paused;
    }

    /** Whether a state as of this entry may replace the applied state, and no snapshot is pending. */
    public boolean canReplaceStateAt(long index, long term) {
        return !hasPendingSnapshot() && applying <= index && index <= maxAppliableIndex() && matches(index, term);
    }

    private long maxAppliableIndex() {
        return applyUnstable ? committed : Math.min(committed, unstable.offset() - 1);
    }

    /** Tries again to read entries that the storage did not have in memory. */
    public void retry() {
        applyBlocked = false;
    }

    /** Records that these entries were handed out to be applied. */
    public void acceptApplying(List<Entry> entries) {
        applying = entries.get(entries.size() - 1).index();
        applyingBytes += EntrySizes.sizeOf(entries);
        // Also stop if entries were left out: they did not fit, even though the limit is not reached.
        applyLimitReached = applyingBytes >= maxApplyingBytes || applying < maxAppliableIndex();
    }

    /**
     * Records that the entries up to {@code index} are applied.
     *
     * @param bytes their size, which no longer counts against the limit
     */
    public void appliedTo(long index, long bytes) {
        Invariant.check(
                applied <= index && index <= committed,
                "applied ",
                index,
                " is outside the range [applied ",
                applied,
                ", committed ",
                committed,
                "]");
        applied = index;
        applying = Math.max(applying, index);
        applyingBytes = Math.max(0, applyingBytes - bytes);
        applyLimitReached = applyingBytes >= maxApplyingBytes;
    }

    /** Whether a snapshot waits to be installed or is being installed. */
    public boolean hasPendingSnapshot() {
        return !unstable.snapshot().isEmpty();
    }

    public long committed() {
        return committed;
    }

    public long applied() {
        return applied;
    }
}
