package io.lightraft.node.read;

import io.lightraft.node.api.ReadPoint;
import io.lightraft.raft.api.Entry;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The committed entries that the apply worker has been given, and has not reported as applied. Owned by the raft loop. */
final class ApplyBacklog {
    /** After two ticks, at least one whole tick has passed. Waiting less than that is cheaper than checking entries. */
    private static final int STALLED_TICKS = 2;

    private final Deque<Entry> entries = new ArrayDeque<>();
    private int ticksWithoutProgress;

    void add(List<Entry> handedOut) {
        for (Entry entry : handedOut) {
            if (!entries.isEmpty() && entries.getLast().index() + 1 != entry.index()) {
                entries.clear(); // applying starts again, or continues after a snapshot
            }
            entries.addLast(entry);
        }
    }

    void applied(long index) {
        while (!entries.isEmpty() && entries.getFirst().index() <= index) {
            entries.removeFirst();
            ticksWithoutProgress = 0;
        }
    }

    void tick() {
        ticksWithoutProgress = entries.isEmpty() ? 0 : Math.min(STALLED_TICKS, ticksWithoutProgress + 1);
    }

    /** Whether applying is slow, and this has the entries that follow the applied index. */
    boolean isStalledAfter(long appliedIndex) {
        return ticksWithoutProgress == STALLED_TICKS
                && !entries.isEmpty()
                && entries.getFirst().index() == appliedIndex + 1;
    }

    /** Returns the read point with all commands up to an index, or null if some have not been handed out yet. */
    @Nullable
    ReadPoint upTo(long index) {
        if (entries.getLast().index() < index) {
            return null;
        }
        return PendingEntries.between(0, index, entries);
    }
}
