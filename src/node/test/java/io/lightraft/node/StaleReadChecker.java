package io.lightraft.node;

import io.lightraft.node.api.PendingCache;
import io.lightraft.node.api.ReadPoint;
import io.lightraft.node.read.LeasedReads;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Checks that a read under a lease would see every write that any node has shown, which is whenever one applies it. */
final class StaleReadChecker {

    static final String STALE = "a read under a lease misses a write that was shown";

    /** The term of each command that some node has applied, by its index. */
    private final NavigableMap<Long, Long> shown = new TreeMap<>();

    /** What each node's readers know of its entries. An entry's term stands for the tables that it writes. */
    private final Map<Long, PendingCache<Long>> known = new HashMap<>();

    void shown(long index, long term) {
        shown.put(index, term);
    }

    /** Reads at a node in both ways. Returns whether it could answer without its raft loop. */
    boolean read(long node, LeasedReads reads, long appliedIndex) {
        reads.readIndex().ifPresent(index -> check(node, appliedIndex, List.of()));
        return reads.readPoint()
                .map(point -> check(node, appliedIndex, point.pending()))
                .orElse(false);
    }

    private boolean check(long node, long appliedIndex, List<ReadPoint.Pending> pending) {
        PendingCache<Long> cache = known.computeIfAbsent(node, id -> new PendingCache<>());
        Map<Long, Long> expected = new HashMap<>();
        pending.forEach(entry -> expected.put(entry.index(), cache.computeIfAbsent(entry, ReadPoint.Pending::term)));
        shown.tailMap(appliedIndex, false)
                .forEach((index, term) ->
                        SimulationInvariants.check(term.equals(expected.get(index)), STALE, node, appliedIndex, index));
        return true;
    }
}
