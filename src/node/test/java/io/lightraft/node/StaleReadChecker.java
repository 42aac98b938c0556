package io.lightraft.node;

import io.lightraft.node.api.ReadPoint;
import io.lightraft.node.read.LeasedReads;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Checks that a read under a lease would see every write that any node has shown, which is whenever one applies it. */
final class StaleReadChecker {

    static final String STALE = "a read under a lease misses a write that was shown";

    /** The term of each command that some node has applied, by its index. */
    private final NavigableMap<Long, Long> shown = new TreeMap<>();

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
        shown.tailMap(appliedIndex, false)
                .forEach((index, term) -> SimulationInvariants.check(
                        pending.stream().anyMatch(entry -> entry.index() == index && entry.term() == term),
                        STALE,
                        node,
                        appliedIndex,
                        index));
        return true;
    }
}
