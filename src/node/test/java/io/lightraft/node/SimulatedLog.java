package io.lightraft.node;

import io.lightraft.node.membership.ClusterBootstrap;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.HardState;
import io.lightraft.raft.api.Snapshot;
import io.lightraft.raft.api.SnapshotMetadata;
import io.lightraft.raft.log.EntrySizes;
import io.lightraft.raft.log.LogStorage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A log that is durable as soon as it is written, and outlives the replica that writes it. */
public final class SimulatedLog implements LogStorage {

    private HardState hardState = HardState.EMPTY;
    private final List<Entry> entries = new ArrayList<>();
    private long compactedIndex;
    private long compactedTerm;
    private @Nullable Snapshot snapshot;

    /** Creates a log that already holds the bootstrap state of a cluster. */
    static SimulatedLog begun() {
        SimulatedLog log = new SimulatedLog();
        log.hardState = Begun.HARD_STATE;
        log.compactedIndex = ClusterBootstrap.FIRST_INDEX;
        log.compactedTerm = ClusterBootstrap.FIRST_TERM;
        return log;
    }

    public void write(HardState newHardState, List<Entry> newEntries) {
        if (!newHardState.isEmpty()) {
            hardState = newHardState;
        }
        for (Entry entry : newEntries) {
            while (lastIndex() >= entry.index()) {
                entries.remove(entries.size() - 1);
            }
            entries.add(entry);
        }
    }

    void restart(SnapshotMetadata metadata) {
        entries.clear();
        compactedIndex = metadata.index();
        compactedTerm = metadata.term();
    }

    void compactTo(long index) {
        if (index > compactedIndex) {
            compactedTerm = term(index);
            entries.subList(0, (int) (index - compactedIndex)).clear();
            compactedIndex = index;
        }
    }

    void setSnapshot(Snapshot newest) {
        snapshot = newest;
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
        if (index > lastIndex()) {
            throw new IllegalArgumentException("term of " + index);
        }
        return index == compactedIndex
                ? compactedTerm
                : entries.get((int) (index - firstIndex())).term();
    }

    @Override
    public List<Entry> entries(long low, long high, long maxBytes) {
        if (high > lastIndex() + 1) {
            throw new IllegalArgumentException("entries up to " + high);
        }
        return List.copyOf(
                EntrySizes.limit(entries.subList((int) (low - firstIndex()), (int) (high - firstIndex())), maxBytes));
    }

    @Override
    public Snapshot snapshot() {
        if (snapshot == null || snapshot.metadata().index() < compactedIndex) {
            throw new TemporarilyUnavailableException("no snapshot is ready");
        }
        return snapshot;
    }
}
