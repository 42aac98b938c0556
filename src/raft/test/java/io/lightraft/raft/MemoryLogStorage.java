package io.lightraft.raft;

import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.HardState;
import io.lightraft.raft.api.Snapshot;
import io.lightraft.raft.log.EntrySizes;
import io.lightraft.raft.log.LogEnd;
import io.lightraft.raft.log.LogStorage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A log in memory, for tests; can pretend that its entries are on disk only. */
class MemoryLogStorage implements LogStorage {

    private HardState hardState = HardState.EMPTY;
    private Snapshot snapshot = Snapshot.EMPTY;
    private long compactedIndex;
    private long compactedTerm;
    private List<Entry> entries = new ArrayList<>();
    private boolean entriesUnavailable;
    private Optional<LogEnd> endBeforeDamage = Optional.empty();

    @Override
    public Optional<LogEnd> endBeforeDamage() {
        return endBeforeDamage;
    }

    void damageLastEntry() {
        Entry lost = entries.remove(entries.size() - 1);
        LogEnd end = new LogEnd(lost.index(), lost.term());
        endBeforeDamage = Optional.of(
                endBeforeDamage.filter(earlier -> earlier.isAtLeast(end)).orElse(end));
        hardState = new HardState(hardState.term() + 1, 0, Math.min(hardState.commit(), lastIndex()));
    }

    @Override
    public HardState initialHardState() {
        return hardState;
    }

    @Override
    public long firstIndex() {
        return compactedIndex + 1;
    }

    @Override
    public long lastIndex() {
        return compactedIndex + entries.size();
    }

    @Override
    public long term(long index) {
        if (index < compactedIndex) {
            throw new CompactedException("term of " + index);
        }
        if (index > lastIndex()) {
            throw new IllegalArgumentException("term of " + index);
        }
        return index == compactedIndex ? compactedTerm : at(index).term();
    }

    @Override
    public List<Entry> entries(long low, long high, long maxBytes) {
        if (low < firstIndex()) {
            throw new CompactedException("entry " + low);
        }
        if (high > lastIndex() + 1) {
            throw new IllegalArgumentException("entries up to " + high);
        }
        if (entriesUnavailable) {
            throw new TemporarilyUnavailableException("entry " + low);
        }
        return List.copyOf(EntrySizes.limit(entries.subList(offset(low), offset(high)), maxBytes));
    }

    @Override
    public Snapshot snapshot() {
        return snapshot;
    }

    private Entry at(long index) {
        return entries.get(offset(index));
    }

    private int offset(long index) {
        return (int) (index - compactedIndex - 1);
    }

    void save(HardState state) {
        if (!state.isEmpty()) {
            hardState = state;
        }
    }

    /** Appends entries, replacing any at or after the index of the first new one. */
    void append(List<Entry> more) {
        if (!more.isEmpty()) {
            entries = new ArrayList<>(entries.subList(0, offset(more.get(0).index())));
            entries.addAll(more);
        }
    }

    void install(Snapshot newSnapshot) {
        snapshot = newSnapshot;
        compactedIndex = newSnapshot.metadata().index();
        compactedTerm = newSnapshot.metadata().term();
        entries = new ArrayList<>();
    }

    /** Sets the snapshot that is handed out, without touching the log. */
    void offer(Snapshot newSnapshot) {
        snapshot = newSnapshot;
    }

    void compactTo(long index) {
        long term = term(index);
        entries = new ArrayList<>(entries.subList(offset(index) + 1, entries.size()));
        compactedIndex = index;
        compactedTerm = term;
    }

    void entriesUnavailable(boolean unavailable) {
        entriesUnavailable = unavailable;
    }

    /** Returns all entries that are not compacted. */
    List<Entry> all() {
        return List.copyOf(entries);
    }
}
