package io.lightraft.node.read;

import io.lightraft.node.api.ReadPoint;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.UnappliableEntryException;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.EntryType;
import java.util.Collection;

/** Presents entries of the log to readers, which decide whether they have to wait for them. */
final class PendingEntries {

    private PendingEntries() {}

    /** Returns the read point at an index, with the commands after the applied index. The entries must cover both. */
    static ReadPoint between(long appliedIndex, long index, Collection<Entry> entries) {
        return new ReadPoint(
                index,
                entries.stream()
                        .dropWhile(entry -> entry.index() <= appliedIndex)
                        .takeWhile(entry -> entry.index() <= index)
                        .filter(entry -> entry.type() == EntryType.NORMAL && entry.data().length > 0)
                        .map(PendingEntries::pending)
                        .toList());
    }

    private static ReadPoint.Pending pending(Entry entry) {
        try {
            return new ReadPoint.Pending(
                    entry.index(), entry.term(), CommittedEntry.of(entry, false).command());
        } catch (UnappliableEntryException e) {
            return new ReadPoint.Pending(entry.index(), entry.term(), null);
        }
    }
}
