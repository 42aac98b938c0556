package io.lightraft.node.health;

import io.lightraft.common.ContentDigest;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.ContentHashes;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.raft.api.ConfState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The hashes that the nodes report of their state at one index, and what follows from them.
 *
 * <p>A copy has the damage of its source, so only {@linkplain Frame.Witness#INDEPENDENT independent} voters are witnesses.
 * A hash is proven if at least two witnesses have it, and they are a majority even if all silent voters turn out to be
 * witnesses against it. A node that may have dropped a write which a differing node has applied is no witness: a client may
 * have been told that the write succeeded, and rebuilding that node would lose it.
 */
final class Comparison {

    private static final int MIN_WITNESSES = 2;

    private final Supplier<ConfState> membership;

    /** By the raft id of the sender. */
    private final Map<Long, Frame.Hash> reports = new TreeMap<>();

    Comparison(Supplier<ConfState> membership) {
        this.membership = membership;
    }

    /** Returns whether the report is news. */
    boolean add(long from, Frame.Hash report) {
        return !report.equals(reports.put(from, report));
    }

    Frame.@Nullable Hash reportOf(long id) {
        return reports.get(id);
    }

    boolean isComplete() {
        return hasReportsOf(any -> true);
    }

    boolean hasReportsOf(LongPredicate expected) {
        return membership.get().members().stream().filter(expected::test).allMatch(reports::containsKey);
    }

    boolean isEqual() {
        return reports.values().stream().map(Frame.Hash::hash).distinct().count() <= 1;
    }

    /** Returns the hash that is proven by the {@code counted} reports. */
    Optional<String> proven(Predicate<Frame.Hash> counted) {
        Map<String, Integer> votes = new HashMap<>();
        int possibleWitnesses = 0;
        for (long voter : membership.get().voters()) {
            Frame.Hash report = reports.get(voter);
            if (report == null || report.witness() == Frame.Witness.INDEPENDENT) {
                possibleWitnesses++;
                if (report != null && counted.test(report) && !mayLackWrites(report)) {
                    votes.merge(report.hash(), 1, Integer::sum);
                }
            }
        }
        int needed = Math.max(MIN_WITNESSES, possibleWitnesses / 2 + 1);
        return votes.entrySet().stream()
                .filter(vote -> vote.getValue() >= needed)
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Whether a node may have dropped a write that a node with another hash has applied. */
    boolean mayLackWrites(Frame.Hash report) {
        return reports.values().stream()
                .anyMatch(other -> !other.hash().equals(report.hash()) && !hasDroppedAllOf(other, report));
    }

    private static boolean hasDroppedAllOf(Frame.Hash one, Frame.Hash other) {
        return one.dropped().isPresent()
                && other.dropped().filter(one.dropped().get()::includes).isPresent();
    }

    /** Returns the hash that is proven, or that all voters have: then there is no other state that copies could outvote. */
    Optional<String> accepted() {
        boolean isUnanimous =
                isEqual() && reports.keySet().containsAll(membership.get().voters());
        return isUnanimous ? reports.values().stream().map(Frame.Hash::hash).findFirst() : proven(any -> true);
    }

    /** Returns the raft ids of the nodes whose reports match. */
    List<Long> nodesWith(Predicate<Frame.Hash> wanted) {
        return reports.entrySet().stream()
                .filter(entry -> wanted.test(entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    List<String> differences() {
        return ContentDigest.differences(reports.values().stream()
                .map(report -> new ContentDigest(report.hash(), report.parts()))
                .toList());
    }

    ContentHashes result(long index) {
        Optional<String> right = accepted();
        List<ContentHashes.OfNode> nodes = new ArrayList<>();
        for (long id : membership.get().members()) {
            Optional<String> hash = Optional.ofNullable(reports.get(id)).map(Frame.Hash::hash);
            nodes.add(new ContentHashes.OfNode(
                    NodeId.ofRaftId(id),
                    hash.orElse(null),
                    hash.flatMap(own -> right.map(own::equals)).orElse(null)));
        }
        Boolean equal = isEqual() ? (isComplete() ? Boolean.TRUE : null) : Boolean.FALSE;
        return new ContentHashes(index, equal, nodes, differences());
    }
}
